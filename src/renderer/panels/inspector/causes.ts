/** The store for the causes and consequences of the selected message. */
import { defineStore } from 'pinia'
import { computed } from 'vue'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSelectedMessage } from '../../stores/actions/use-message-interventions.ts'
import { useQuery } from '../../stores/host/use-query.ts'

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
  const request = computed(() => {
    const { runId: id, isLightRecording } = workbench
    const canReplay = !isLightRecording && workbench.protocol?.external === undefined
    return id === null || !canReplay || selection.message === null ? null : { id, seq: selection.message.seq }
  })

  const { data, error } = useQuery(
    'runs.causes',
    () => request.value && [request.value.id, request.value.seq],
    {
      revision: () => [
        Math.min(workbench.elapsedUs, (mark.value?.endUs ?? Infinity) + pollSpanUs),
        mark.value?.fate,
      ],
      intervalMs: pollIntervalMs,
    },
  )
  const result = computed(() => data.value ?? null)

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
  return { request, result, error, highlights }
})

function idsIn(events: readonly TraceEvent[]): readonly number[] {
  return events.flatMap((event) => ('id' in event ? event.id : []))
}
