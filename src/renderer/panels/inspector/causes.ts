/** The store for the causes and consequences of the selected message. */
import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import type { RunCauses } from '../../../contract/run.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSelectedMessage } from '../../stores/actions/use-message-interventions.ts'
import { throttled } from '../../kit/scoped-timing.ts'

export type MessageHighlights = ReadonlyMap<number, 'cause' | 'consequence'>

/**
 * While a run is in progress, a message can gain consequences, so they are polled for this long after the message ends.
 */
const pollSpanUs = 2_000_000
const pollIntervalMs = 500

export const useCauses = defineStore('causes', () => {
  const workbench = useWorkbench()
  const selection = useSelection()
  const { mark } = useSelectedMessage()
  const result = shallowRef<RunCauses | null>(null)
  const problem = ref('')
  const request = computed(() => {
    const { runId: id, isLightRecording } = workbench
    const canReplay = !isLightRecording && workbench.protocol?.external === undefined
    return id === null || !canReplay || selection.message === null ? null : { id, seq: selection.message.seq }
  })

  const fetchCauses = latestOnly(async ({ id, seq }: { readonly id: string; readonly seq: number }) => {
    const isCurrent = (): boolean => request.value?.id === id && request.value.seq === seq
    if (!isCurrent()) return
    try {
      const found = await apiClient().request('runs.causes', id, seq)
      if (isCurrent()) result.value = found
    } catch (error) {
      if (isCurrent()) problem.value = error instanceof Error ? error.message : String(error)
    }
  })
  watch(
    () => (request.value === null ? '' : `${request.value.id} ${request.value.seq}`),
    () => {
      result.value = null
      problem.value = ''
      if (request.value !== null) void fetchCauses(request.value)
    },
    { immediate: true },
  )
  watch(
    [
      () => Math.min(workbench.elapsedUs, (mark.value?.endUs ?? Infinity) + pollSpanUs),
      () => mark.value?.fate,
    ],
    throttled(pollIntervalMs, () => {
      if (request.value !== null && workbench.mode === 'session') void fetchCauses(request.value)
    }),
  )

  /** The messages that are causes or consequences of the selected message; null if unknown. */
  const highlights = computed<MessageHighlights | null>(() => {
    if (result.value === null || selection.message === null) return null
    const { causes, consequences } = result.value
    const [before, after] = [idsIn(causes.events), idsIn(consequences.events)]
    return new Map([
      ...after.map((id) => [id, 'consequence'] as const),
      ...[selection.message.id, ...before].map((id) => [id, 'cause'] as const),
    ])
  })
  return { request, result, problem, highlights }
})

function idsIn(events: readonly TraceEvent[]): readonly number[] {
  return events.flatMap((event) => ('id' in event ? event.id : []))
}
