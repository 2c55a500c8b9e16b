/** The key events of the run on the workbench, and the event that Timeline's window is about. */
import { computed, shallowRef, watch, type ComputedRef, type ShallowRef } from 'vue'
import type { KeyMoment } from '../../../core/narrative/key-moments.ts'
import type { RunNarrative } from '../../../core/narrative/run-summary.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useRunSummary } from '../../stores/run/result/run-summary.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { keyEventsOf, openingEvent } from './key-events.ts'
import { throttled } from '../../kit/scoped-timing.ts'

export interface KeyEvents {
  readonly all: ComputedRef<readonly KeyMoment[]>
  /** Undefined until the summary of a finished run has arrived. */
  readonly opening: ComputedRef<KeyMoment | null | undefined>
  /** The event at the playhead, or else the nearest key event in the window. */
  readonly subject: ComputedRef<KeyMoment | null>
  /** The key event that the user went to last, which matters if several share a time. */
  readonly chosen: ShallowRef<KeyMoment | null>
}

/** Summarising a run in progress is too slow for every frame. */
const summaryIntervalMs = 1_000

export function useKeyEvents(): KeyEvents {
  const workbench = useWorkbench()
  const summaries = useRunSummary()
  const view = useTimelineView()
  const chosen = shallowRef<KeyMoment | null>(null)
  const isDone = computed(() => workbench.phase === 'done')
  const soFar = shallowRef<{ summary: RunNarrative | null; endUs: number }>({ summary: null, endUs: 0 })
  watch(
    [() => workbench.runId, () => workbench.elapsedUs, () => workbench.measures],
    throttled(
      summaryIntervalMs,
      () => (soFar.value = { summary: summaries.summary, endUs: workbench.elapsedUs }),
    ),
    { immediate: true },
  )
  const narrated = computed(() =>
    isDone.value ? { summary: summaries.summary, endUs: workbench.elapsedUs } : soFar.value,
  )
  const all = computed(() => {
    const { summary, endUs } = narrated.value
    return summary === null ? [] : keyEventsOf(summary, endUs)
  })
  const opening = computed(() => {
    const { summary } = narrated.value
    if (summaries.pending) return undefined
    return summary === null
      ? null
      : openingEvent(
          all.value,
          summary,
          workbench.measures ?? { leaders: [], faults: [] },
          workbench.experiment.durationSeconds * 1_000_000,
        )
  })

  function momentOf(event: TraceEvent): KeyMoment | null {
    const [sentence] = workbench.lineOf(event)
    const nodes = 'node' in event ? [event.node] : event.kind === 'injected' ? event.targets : []
    return sentence === undefined ? null : { atUs: event.timeUs, sentence, tag: null, nodes }
  }
  const subject = computed(() => {
    const atUs = Math.round(workbench.nowUs)
    const keys = all.value.filter((event) => event.atUs === atUs)
    const isPicked = view.pickedEvent?.timeUs === atUs
    const listed = isPicked
      ? view.pickedEvent
      : (workbench.feedEvents.find(({ timeUs }) => timeUs === atUs) ?? null)
    const line = listed === null ? null : momentOf(listed)
    const key = isPicked
      ? keys.find(({ nodes }) => nodes[0] === line?.nodes[0])
      : (keys.find(({ sentence }) => sentence.key === chosen.value?.sentence.key) ?? keys[0])
    const distance = (event: KeyMoment): number => Math.abs(event.atUs - atUs)
    const inWindow = all.value.filter((event) => view.isShown(event.atUs, event.atUs))
    return key ?? line ?? inWindow.sort((a, b) => distance(a) - distance(b))[0] ?? null
  })
  return { all, opening, subject, chosen }
}
