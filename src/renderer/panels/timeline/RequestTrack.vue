<script setup lang="ts">
import { refThrottled, useElementSize, useMediaQuery } from '@vueuse/core'
import { computed, ref, useId } from 'vue'
import { clientIds } from '../../../core/model/identity.ts'
import { axisEdgesPx } from '../../kit/time-axis.ts'
import { t } from '../../kit/text.ts'
import { pendingCounts, stateOf, type Request } from './requests.ts'
import { updateIntervalMs, useRequests } from './use-requests.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import type { TimelineRun } from '../../stores/run/timeline-run.ts'

/** A track with a bar per request from invocation to response or, with many clients, the number of waiting ones. */
const { run } = defineProps<{ run: TimelineRun }>()
const view = useTimeView()
const requests = useRequests(
  () => run,
  () => view.span,
)
const nowUs = refThrottled(
  computed(() => run.elapsedUs),
  updateIntervalMs,
)

/** A short window gets fewer client rows, to leave room for the availability and consistency tracks. */
const isShortWindow = useMediaQuery('(height < 700px)')
const rowsMax = computed(() => (isShortWindow.value ? 4 : 9))
const deadlineUs = computed(() => (run.measures?.deadlineMs ?? Infinity) * 1000)
const hatchId = useId()
const track = ref<HTMLElement | null>(null)
const { width } = useElementSize(track)
const lanePx = computed(() => Math.max(0, width.value - axisEdgesPx.left - axisEdgesPx.right))

const clients = computed(() => clientIds(run.experiment.workload.clients))
const isFolded = computed(() => clients.value.length > rowsMax.value)
const rowPx = computed(() => (isShortWindow.value ? 7 : clients.value.length > 5 ? 9 : 11))
const height = computed(() => (isFolded.value ? 28 : Math.max(18, clients.value.length * rowPx.value + 6)))

/** In pixels: a stretched view box would distort the hatch. */
const x = (us: number): number => Math.max(0, Math.min(1, view.fractionOf(us))) * lanePx.value
const endOf = ({ untilUs }: Request): number => untilUs ?? Math.max(nowUs.value, view.span.fromUs)

function pathOf(subset: readonly Request[]): string {
  const rows = new Map(clients.value.map((client, row) => [client, 4.5 + row * rowPx.value]))
  return subset
    .map((request) => {
      const left = x(request.fromUs)
      const length = Math.max(1.5, x(endOf(request)) - left).toFixed(1)
      return `M${left.toFixed(1)} ${rows.get(request.client) ?? 0}h${length}v${rowPx.value - 3}h-${length}Z`
    })
    .join('')
}
const shown = computed(() =>
  (requests.value ?? []).filter((request) => view.isShown(request.fromUs, endOf(request))),
)
const byState = computed(() => {
  const groups = { onTime: [] as Request[], slow: [] as Request[], unanswered: [] as Request[] }
  for (const request of shown.value) groups[stateOf(request, nowUs.value, deadlineUs.value)].push(request)
  return groups
})
const pendingCountPath = computed(() => {
  if (!isFolded.value || requests.value === null) return ''
  const steps = pendingCounts(requests.value)
  const height = (count: number): number => 26 - (count / clients.value.length) * 24
  return `M0 26${steps.map(({ atUs, count }) => `H${x(atUs).toFixed(1)}V${height(count).toFixed(1)}`).join('')}H${x(nowUs.value)}V26Z`
})
const description = computed(() =>
  requests.value === null
    ? t('tracks.tooMany')
    : t('tracks.requests', {
        onTime: byState.value.onTime.length,
        slow: byState.value.slow.length,
        unanswered: byState.value.unanswered.length,
        deadline: run.measures?.deadlineMs ?? '–',
      }),
)
</script>

<template>
  <div
    ref="track"
    class="track-row"
    role="img"
    :title="description"
    :aria-label="description"
    :style="{ height: `${height}px` }"
  >
    <span class="caption" :style="{ lineHeight: `${height}px` }">{{
      t(isFolded ? 'tracks.waiting' : 'tracks.clients')
    }}</span>
    <p v-if="requests === null" class="lane many soft small">{{ description }}</p>
    <svg v-else class="lane" aria-hidden="true">
      <pattern :id="hatchId" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect class="hatch" width="1.5" height="5" />
      </pattern>
      <path v-if="isFolded" class="crowd" :d="pendingCountPath" />
      <template v-else>
        <path class="soon" :d="pathOf(byState.onTime)" />
        <path class="late" :d="pathOf(byState.slow)" :fill="`url(#${hatchId})`" />
        <path class="unanswered" :d="pathOf(byState.unanswered)" />
      </template>
    </svg>
  </div>
</template>

<style scoped>
.many {
  line-height: 28px;
}

.soon,
.hatch {
  fill: var(--text-soft);
}

.late {
  stroke: var(--text-soft);
}

.unanswered {
  fill: var(--violation-ground);
  stroke: var(--violation);
}

.crowd {
  fill: var(--text-soft);
  opacity: 0.6;
}
</style>
