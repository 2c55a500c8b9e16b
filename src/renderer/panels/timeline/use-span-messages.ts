/** Loads the messages of the visible time span. */
import { computed, type ComputedRef } from 'vue'
import type { MessageSample } from '../../../contract/session.ts'
import { apiClient } from '../../api/api-client.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { receivedWithin } from '../../stores/run/session/received-messages.ts'
import type { Span } from '../../stores/run/time-view.ts'
import { useTimelineView } from '../../stores/run/timeline-view.ts'
import { useQuery } from '../../stores/host/use-query.ts'

/** More lines than this are unreadable. */
const shownMax = 4_000

interface LoadedMessages extends MessageSample, Span {
  readonly hasTimestamps: boolean
}

export interface SpanMessages extends MessageSample {
  /** False while messages of the span may still be missing, because they have not been loaded yet. */
  readonly isLoaded: boolean
}

/** For a span that is still being recorded, these are the messages received in frames, which have no timestamps. */
export function useSpanMessages(wantsTimestamps: () => boolean): ComputedRef<SpanMessages> {
  const view = useTimelineView()
  const workbench = useWorkbench()
  const runId = computed(() => {
    const isWritten = workbench.phase === 'done' || view.span.untilUs < workbench.elapsedUs
    return workbench.readsMessages || (isWritten && !workbench.isLightRecording) ? workbench.runId : null
  })

  async function read(id: string, span: Span, timestamps: boolean): Promise<LoadedMessages> {
    // Fetch a margin on both sides, for panning.
    const marginUs = Math.round((span.untilUs - span.fromUs) / 4)
    const fromUs = Math.max(0, Math.round(span.fromUs) - marginUs)
    const untilUs = Math.round(span.untilUs) + marginUs
    const query = { fromUs, untilUs, node: null, countMax: shownMax, timestamps }
    const writtenUs = workbench.phase === 'done' ? untilUs : Math.min(untilUs, workbench.elapsedUs)
    const found = await apiClient().request('runs.messages', id, query)
    return { ...found, fromUs, untilUs: writtenUs, hasTimestamps: timestamps }
  }
  const { data: loaded } = useQuery(
    read,
    () => (runId.value === null ? null : [runId.value, view.span, wantsTimestamps()]),
    {
      subject: () => workbench.runId,
      covers: (messages) => coversSpan(messages, view.span) && (messages.hasTimestamps || !wantsTimestamps()),
    },
  )
  return computed(() => {
    if (runId.value === null)
      return { ...receivedWithin(workbench.receivedMessages, view.span, shownMax), isLoaded: true }
    if (loaded.value === undefined) return { sample: [], of: 0, isLoaded: false }
    const { fromUs, untilUs } = view.span
    const isLoaded = coversSpan(loaded.value, { fromUs, untilUs: Math.min(untilUs, workbench.elapsedUs) })
    return { ...loaded.value, isLoaded }
  })
}

/** A complete result covers every span inside it. A sample does not, because zooming in reveals more. */
function coversSpan(loaded: LoadedMessages, { fromUs, untilUs }: Span): boolean {
  const isWithin = loaded.fromUs <= fromUs && loaded.untilUs >= untilUs
  const isClose = untilUs - fromUs > (loaded.untilUs - loaded.fromUs) / 2
  return isWithin && (loaded.of <= loaded.sample.length || isClose)
}
