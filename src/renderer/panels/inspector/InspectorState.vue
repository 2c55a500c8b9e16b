<script setup lang="ts">
import { computed } from 'vue'
import type { NodeFrame } from '../../../contract/session.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { localize, t } from '../../kit/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** The inspector's state tab. `unknown` says why a recorded node's state is unavailable. */
const { frame, unknown } = defineProps<{ frame: NodeFrame | undefined; unknown: string }>()
const workbench = useWorkbench()

const view = computed(() => frame?.view ?? null)
const store = computed(() => Object.entries(view.value?.store ?? {}))
const emptyReason = computed(() => {
  if (workbench.mode === 'empty' || frame === undefined) return t('inspector.whenRunning')
  return frame.up ? '' : t('inspector.downAbout')
})

/**
 * Formats a value. A membership protocol's values are catalogue keys and are translated; other protocols' values are
 * user data.
 */
function formatValue(value: unknown): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  return workbench.protocol?.family === 'detection' ? t(value) : value
}

const leaderLabel = computed(() => {
  const ownKey = `${workbench.protocol?.id}.leaderLabel`
  return t(hasMessage(ownKey) ? ownKey : 'inspector.leader')
})
</script>

<template>
  <p v-if="emptyReason" class="empty">{{ emptyReason }}</p>
  <template v-if="view">
    <p v-if="view.trouble" class="trouble" role="status">{{ localize(view.trouble) }}</p>
    <dl class="facts">
      <div v-if="view.leader && !workbench.protocol?.leadsBriefly" class="fact">
        <dt>{{ leaderLabel }}</dt>
        <dd class="mono">{{ view.leader }}</dd>
      </div>
      <div v-for="fact in view.facts" :key="fact.label" class="fact">
        <dt>{{ t(fact.label) }}</dt>
        <dd class="mono">{{ fact.isKey ? t(fact.value) : fact.value }}</dd>
      </div>
    </dl>
    <p v-if="unknown" class="empty small" role="status">{{ unknown }}</p>
    <template v-if="store.length > 0">
      <h2 class="section section-line">{{ t('inspector.store') }}</h2>
      <dl>
        <div v-for="[key, value] in store" :key="key" class="fact">
          <dt class="mono">{{ key }}</dt>
          <dd class="mono">{{ formatValue(value) }}</dd>
        </div>
      </dl>
    </template>
  </template>
</template>

<style scoped>
.facts {
  padding-top: 6px;
}

.trouble {
  margin: 8px 12px;
  padding: 6px 10px;
  border-left: 3px solid var(--state-blocked);
  background: var(--raised);
}
</style>
