/** Loads the client requests of the visible time span. */
import { refThrottled } from '@vueuse/core'
import { computed, type ComputedRef } from 'vue'
import type { WindowQuery } from '../../../contract/run.ts'
import type { ClientRequest } from '../../../core/report/result/chart-rows.ts'
import { indexAfter } from '../../kit/index-after.ts'
import { requestsOf } from './requests.ts'
import { useSession } from '../../stores/run/session/session.ts'
import type { Span } from '../../stores/run/time-view.ts'
import type { TimelineRun } from '../../stores/run/timeline-run.ts'
import { useQuery } from '../../stores/host/use-query.ts'

/** More bars than this are unreadable and slow to draw. */
const eventsMax = 6_000
/** The update interval. Updating on every frame would not be visible. */
const updateIntervalMs = 200

/** Null if there are too many to show individually. Nothing is loaded while the span is null. */
export function useRequests(
  run: () => Pick<TimelineRun, 'phase' | 'runId' | 'experiment'>,
  span: () => Span | null,
): ComputedRef<readonly ClientRequest[] | null> {
  const session = useSession()
  // Frames carry only a sample of a busy run's operations, and old ones expire; the recording has them all.
  const recordedId = (): string | null =>
    run().phase === 'done' || (span()?.fromUs ?? Infinity) <= session.expired.untilUs ? run().runId : null
  /** A request that overlaps the span may start or end this far outside it. */
  const marginUs = (): number => run().experiment.workload.policy.giveUpMs * 1000
  function parameters(): [string, WindowQuery] | null {
    const [id, shown] = [recordedId(), span()]
    if (id === null || shown === null) return null
    const query: WindowQuery = {
      fromUs: Math.max(0, Math.floor(shown.fromUs - marginUs())),
      untilUs: Math.ceil(shown.untilUs + marginUs()),
      countMax: eventsMax,
      nearUs: null,
      lanes: ['operations'],
      kinds: null,
      node: null,
    }
    return [id, query]
  }
  const { data: recorded } = useQuery('runs.window', parameters, { subject: recordedId })
  const throttledOperations = refThrottled(
    computed(() => session.operations),
    updateIntervalMs,
  )
  return computed(() => {
    if (recorded.value !== undefined)
      return recorded.value.of > recorded.value.events.length ? null : requestsOf(recorded.value.events)
    const shown = span()
    if (shown === null || run().runId !== session.state?.runId) return []
    const { fromUs, untilUs } = shown
    const events = throttledOperations.value
    const [first, end] = [indexAfter(events, fromUs - marginUs()), indexAfter(events, untilUs + marginUs())]
    return end - first > eventsMax ? null : requestsOf(events.slice(first, end))
  })
}
