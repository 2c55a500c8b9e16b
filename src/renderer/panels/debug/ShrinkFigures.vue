<script setup lang="ts">
import { computed } from 'vue'
import { changedSizes } from '../../stores/run/use-origin-text.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** The size of a shrunk run beside that of the run it came from. */
const workbench = useWorkbench()

const origin = computed(() => {
  const { origin } = workbench
  return origin?.kind === 'shrunk' ? origin : null
})
const rows = computed(() => {
  if (origin.value === null) return null
  const { before, after } = origin.value
  return changedSizes(before, after).map((field) => ({ field, text: `${before[field]} → ${after[field]}` }))
})
</script>

<template>
  <section v-if="rows !== null" class="shrunk" data-testid="shrunk">
    <h3 class="panel-heading">{{ t('runs.shrunkFrom') }}</h3>
    <p v-if="origin?.isCutShort" class="soft">{{ t('sequence.cutShort') }}</p>
    <p v-else-if="rows.length === 0" class="soft">{{ t('runs.alreadyMinimal') }}</p>
    <dl v-if="rows.length > 0">
      <div v-for="{ field, text } in rows" :key="field">
        <dt class="soft">{{ t(`runs.size-${field}`) }}</dt>
        <dd class="mono">{{ text }}</dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
.shrunk > :not(h3) {
  margin: 0;
  padding: 0 16px;
}

dl > div {
  display: flex;
  justify-content: space-between;
}
</style>
