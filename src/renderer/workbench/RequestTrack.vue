<script setup lang="ts">
import { refThrottled, useMediaQuery } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { clientIds } from '../../core/model/identity.ts'
import { waitingOf, type Request } from './requests.ts'
import { lookMs, useRequests } from './use-requests.ts'
import { useTimeView } from './time-view.ts'
import type { TimedRun } from './timed-run.ts'

/** Each request from its call to its answer: an outage is people waiting. Of many clients, how many wait. */
const { run } = defineProps<{ run: TimedRun }>()
const { t } = useI18n()
const view = useTimeView()
const requests = useRequests(
  () => run,
  () => view.span,
)
const nowUs = refThrottled(
  computed(() => run.ranUs),
  lookMs,
)

/** In a low window the clients leave room for availability and promises below them. */
const isLow = useMediaQuery('(height < 700px)')
const rowsMax = computed(() => (isLow.value ? 4 : 9))
/** Whoever waits longer than this notices. */
const patienceUs = 200_000

const clients = computed(() => clientIds(run.experiment.workload.clients))
const isFolded = computed(() => clients.value.length > rowsMax.value)
const rowPx = computed(() => (isLow.value ? 7 : clients.value.length > 5 ? 9 : 11))
const height = computed(() => (isFolded.value ? 28 : Math.max(18, clients.value.length * rowPx.value + 6)))

/** Where a moment stands in a picture 1000 wide. */
const x = (us: number): number => Math.max(0, Math.min(1000, view.shareOf(us) * 1000))
const endOf = ({ untilUs }: Request): number => untilUs ?? Math.max(nowUs.value, view.span.fromUs)
const waits = (one: Request): boolean =>
  endOf(one) - one.fromUs > patienceUs || (one.outcome !== null && one.outcome !== 'ok')

function pathOf(some: readonly Request[]): string {
  const rows = new Map(clients.value.map((client, row) => [client, 3 + (row + 0.5) * rowPx.value]))
  return some
    .map((one) => {
      const left = x(one.fromUs)
      return `M${left.toFixed(1)} ${rows.get(one.client) ?? 0}H${Math.max(left + 1.5, x(endOf(one))).toFixed(1)}`
    })
    .join('')
}
const shown = computed(() => (requests.value ?? []).filter((one) => view.isShown(one.fromUs, endOf(one))))
const soon = computed(() => (isFolded.value ? '' : pathOf(shown.value.filter((one) => !waits(one)))))
const late = computed(() => (isFolded.value ? '' : pathOf(shown.value.filter(waits))))
const crowd = computed(() => {
  if (!isFolded.value || requests.value === null) return ''
  const steps = waitingOf(requests.value)
  const height = (count: number): number => 26 - (count / clients.value.length) * 24
  return `M0 26${steps.map(({ atUs, count }) => `H${x(atUs).toFixed(1)}V${height(count).toFixed(1)}`).join('')}H${x(nowUs.value)}V26Z`
})
const sentence = computed(() =>
  requests.value === null
    ? t('tracks.tooMany')
    : t('tracks.requests', { count: shown.value.length, late: shown.value.filter(waits).length }),
)
</script>

<template>
  <div class="track-row" role="img" :aria-label="sentence" :style="{ height: `${height}px` }">
    <span class="caption" :style="{ lineHeight: `${height}px` }">{{
      t(isFolded ? 'tracks.waiting' : 'tracks.clients')
    }}</span>
    <p v-if="requests === null" class="lane many soft small">{{ sentence }}</p>
    <svg v-else class="lane" :viewBox="`0 0 1000 ${height}`" preserveAspectRatio="none" aria-hidden="true">
      <path v-if="isFolded" class="crowd" :d="crowd" />
      <template v-else>
        <path class="soon" :d="soon" :stroke-width="rowPx - 3" />
        <path class="late" :d="late" :stroke-width="rowPx - 3" />
      </template>
    </svg>
  </div>
</template>

<style scoped>
.many {
  line-height: 28px;
}

.soon,
.late {
  stroke: var(--text-soft);
}

.late {
  stroke-dasharray: 2 1.5;
  vector-effect: non-scaling-stroke;
}

.crowd {
  fill: var(--text-soft);
  opacity: 0.6;
}
</style>
