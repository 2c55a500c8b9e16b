/** Loads the client requests of the visible time span. */
import { refThrottled } from '@vueuse/core'
import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import type { EventWindow, WindowQuestion } from '../../../contract/run.ts'
import { lab } from '../../api/lab.ts'
import { indexAfter } from '../../kit/index-after.ts'
import { newest } from '../../kit/newest.ts'
import { requestsOf, type Request } from './requests.ts'
import { useSession } from '../stores/session.ts'
import type { Span } from './time-view.ts'
import type { TimedRun } from './timed-run.ts'

/** More bars than this are unreadable and slow to draw. */
const eventsMax = 6_000
/** The update interval. Updating on every frame would not be visible. */
export const lookMs = 200

/** Null if there are too many to show individually. */
export function useRequests(
  run: () => Pick<TimedRun, 'phase' | 'runId' | 'experiment'>,
  span: () => Span,
): ComputedRef<readonly Request[] | null> {
  const session = useSession()
  // Frames carry only a sample of a busy run's operations, and old ones expire; the recording has them all.
  const recordedId = (): string | null =>
    run().phase === 'done' || span().fromUs <= session.expired.untilUs ? run().runId : null
  /** A request that overlaps the span may start or end this far outside it. */
  const marginUs = (): number => run().experiment.workload.policy.giveUpMs * 1000
  const recorded = shallowRef<(EventWindow & { readonly id: string }) | null>(null)
  const ask = newest(async ({ id, fromUs, untilUs }: Span & { readonly id: string }) => {
    const question: WindowQuestion = {
      fromUs: Math.max(0, Math.floor(fromUs - marginUs())),
      untilUs: Math.ceil(untilUs + marginUs()),
      countMax: eventsMax,
      nearUs: null,
      lanes: ['operations'],
      kinds: null,
      node: null,
    }
    const found = await lab().request('runs.window', id, question)
    if (recordedId() === id) recorded.value = { ...found, id }
  })
  watch(
    [recordedId, span],
    // A run that was deleted meanwhile keeps the requests already loaded.
    ([id, { fromUs, untilUs }]) => {
      if (id !== null) ask({ id, fromUs, untilUs }).catch(() => undefined)
    },
    { immediate: true },
  )
  const asked = refThrottled(
    computed(() => session.operations),
    lookMs,
  )
  return computed(() => {
    if (recorded.value?.id === recordedId())
      return recorded.value.of > recorded.value.events.length ? null : requestsOf(recorded.value.events)
    if (run().runId !== session.state?.runId) return []
    const { fromUs, untilUs } = span()
    const events = asked.value
    const [first, end] = [indexAfter(events, fromUs - marginUs()), indexAfter(events, untilUs + marginUs())]
    return end - first > eventsMax ? null : requestsOf(events.slice(first, end))
  })
}
