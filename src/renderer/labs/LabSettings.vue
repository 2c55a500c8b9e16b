<script setup lang="ts">
import { computed } from 'vue'
import ClientPolicyFields from '../experiment/ClientPolicyFields.vue'
import ConfigFields from '../experiment/ConfigFields.vue'
import DiskFields from '../experiment/DiskFields.vue'

/** What the learner may change of an experiment before it runs: nothing else counts, so nothing else is shown. */
const { free } = defineProps<{ free: readonly string[] }>()
const config = computed(() =>
  free.flatMap((path) => (path.startsWith('config.') ? [path.slice('config.'.length)] : [])),
)
const hasPolicy = computed(() => free.some((path) => path.startsWith('workload.policy')))
const hasDisk = computed(() => free.includes('disk'))
</script>

<template>
  <div v-if="config.length > 0 || hasPolicy || hasDisk" class="settings">
    <div v-if="config.length > 0" class="config">
      <ConfigFields :only="config" />
    </div>
    <DiskFields v-if="hasDisk" open />
    <ClientPolicyFields v-if="hasPolicy" open />
  </div>
</template>

<style scoped>
.settings {
  max-width: 420px;
  margin: 4px 0 12px;
  padding: 10px 12px;
  border: 1px solid var(--line);
  border-radius: 6px;
  background: var(--ground);
}

/* The choices are sentences, and reading them is the task. */
.config :deep(.field) {
  grid-template-columns: 1fr;
  padding: 4px 0;
}

.config :deep(label) {
  overflow: visible;
}
</style>
