<script setup lang="ts">
import { localize, t } from '../../kit/text/text.ts'
import { useRuns } from '../../stores/library/runs.ts'
import Icon from '../../kit/Icon.vue'

/** Lists the library files that cannot be read, each with the reason and a delete button. */
const emit = defineEmits<{ remove: [id: string] }>()
const runs = useRuns()
</script>

<template>
  <section v-if="runs.unreadable.length > 0" class="unreadable">
    <h2>{{ t('runs.unreadable') }}</h2>
    <ul>
      <li v-for="{ id, problem } in runs.unreadable" :key="id" :data-unreadable="id">
        <span>{{ localize(problem) }}</span>
        <button
          class="button quiet narrow"
          type="button"
          :aria-label="t('runs.delete', { name: id })"
          @click="emit('remove', id)"
        >
          <Icon name="delete" />
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.unreadable {
  margin-top: 16px;
}

li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
  padding: 4px 8px;
  border-bottom: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
