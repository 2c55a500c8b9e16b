<script setup lang="ts">
/** Says how far the screen trails a run in progress, once a viewer could be misled. */
import { useIntervalFn } from '@vueuse/core'
import { computed, ref, watch } from 'vue'
import { duration } from '../../../core/protocol/_parts/key-figure.ts'
import { localize, t } from '../../kit/text/text.ts'
import { useConnection } from '../../stores/host/connection.ts'
import { useSession } from '../../stores/run/session/session.ts'

const session = useSession()
const connection = useConnection()

/** On the wall clock. The charts always trail by up to a second. */
const noticedMs = { picture: 2_000, charts: 3_000 }
/** The age of the youngest frame on its arrival. A host in a virtual machine may have another time of day. */
let skewMs = Infinity
watch(
  () => session.currency?.takenAtMs,
  (takenAtMs) => (skewMs = takenAtMs === undefined ? Infinity : Math.min(skewMs, Date.now() - takenAtMs)),
  { immediate: true },
)

const lag = ref<{ readonly part: keyof typeof noticedMs; readonly us: number } | null>(null)
/** A timer, because no frame arrives while the picture is frozen. */
useIntervalFn(() => (lag.value = measure()), 1_000)
function measure(): typeof lag.value {
  const { state, currency } = session
  if (state?.phase !== 'running' || currency === null) return null
  const ageMs = Date.now() - currency.takenAtMs - skewMs
  if (ageMs >= noticedMs.picture) return { part: 'picture', us: 1000 * ageMs * state.speed }
  const us = state.nowUs - currency.measuredUs
  return us / 1000 / state.speed >= noticedMs.charts ? { part: 'charts', us } : null
}
const text = computed(() =>
  lag.value === null || connection.isLost || session.state?.phase !== 'running'
    ? null
    : t(`status.behind.${lag.value.part}`, { time: localize(duration(lag.value.us)) }),
)
</script>

<template>
  <strong v-if="text !== null" data-testid="behind" :title="t('status.behind.hint')">{{ text }}</strong>
</template>

<style scoped>
strong {
  flex: none;
  color: var(--unknown);
  white-space: nowrap;
}
</style>
