<script setup lang="ts">
/** Stays for as long as the page has no host, with the texts that it could not save. */
import { computed } from 'vue'
import { t } from '../kit/text/text.ts'
import { useConnection } from '../stores/host/connection.ts'

const connection = useConnection()
const unsaved = computed(() => [...connection.unsaved].filter(([, { text }]) => text !== ''))
</script>

<template>
  <section v-if="connection.isLost" class="lost-host" data-testid="lost-host">
    <p role="alert"><strong>{{ t('app.hostLost') }}</strong> {{ t('app.hostLostAdvice') }}</p>
    <label v-for="[key, { label, text }] in unsaved" :key="key">
      <span class="small">{{ t(label) }}</span>
      <textarea :value="text" rows="2" readonly />
    </label>
  </section>
</template>

<style scoped>
.lost-host {
  display: grid;
  flex: none;
  gap: 6px;
  max-height: 40vh;
  padding: 8px 12px;
  overflow: auto;
  border-bottom: 1px solid var(--line-strong);
  border-left: 3px solid var(--violation);
  background: var(--raised);
}

textarea {
  display: block;
  width: 100%;
  height: auto;
  resize: vertical;
}
</style>
