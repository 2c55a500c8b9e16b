/** Finds where Step ends in a recording. */
import { isClient } from '../model/identity.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

/** The kinds of events that `stepEndUs` reads. */
export const stepEventKinds = ['sent', 'delivered', 'dropped', 'fired', 'synced'] as const

/** A delivery or timeout. A lost message counts, too. */
export function endsStep(event: TraceEvent): event is EventOf<'delivered' | 'dropped' | 'fired'> {
  return event.kind === 'delivered' || event.kind === 'dropped' || event.kind === 'fired'
}

/**
 * The time of the first delivery or timeout among the `later` events; null if there is none. If they also send that
 * message, the step ends with it in flight. A live node syncs and answers in the same turn, so its step includes that.
 */
export function stepEndUs(
  later: readonly TraceEvent[],
  isLive: (event: TraceEvent) => boolean,
): number | null {
  const input = later.find(endsStep)
  if (input === undefined) return null
  const sends = later.filter((event) => event.kind === 'sent').filter(({ timeUs }) => timeUs < input.timeUs)
  const endedIds = later
    .filter(endsStep)
    .flatMap((event) => (event.kind !== 'fired' && event.timeUs === input.timeUs ? event.id : []))
  if (sends.some(({ id }) => endedIds.includes(id))) return sends.at(-1)!.timeUs
  const node = input.kind === 'fired' ? input.node : input.to
  if (!isLive(input) || isClient(node)) return input.timeUs
  const nextUs = later.find((event) => endsStep(event) && event.timeUs > input.timeUs)?.timeUs ?? Infinity
  const isOutput = (event: TraceEvent): boolean =>
    event.kind === 'sent' ? event.from === node : event.kind === 'synced' && event.node === node
  return later.findLast((event) => event === input || (event.timeUs < nextUs && isOutput(event)))!.timeUs
}
