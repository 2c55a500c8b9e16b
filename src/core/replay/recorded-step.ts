/** In a paused cluster, the Step button runs up to the next delivery or timeout. This file finds the same point in a recording. */
import { isClient, type NodeId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

/** The kinds of events that `stepEndUs` reads. */
export const stepEventKinds = ['sent', 'delivered', 'dropped', 'fired', 'synced'] as const

type StepInput = EventOf<'delivered' | 'dropped' | 'fired'>

/** A delivery or timeout. A lost message counts, too. */
export function endsStep(event: TraceEvent): event is StepInput {
  return event.kind === 'delivered' || event.kind === 'dropped' || event.kind === 'fired'
}

/**
 * Where a step ends, given the events that are `later` than the playhead; null if they have no delivery or timeout.
 *
 * - Usually at the first delivery or timeout.
 * - If the delivered message is itself sent among these events, the step stops short, so that the user sees it in flight.
 *   A paused cluster runs everything before that delivery, so the step ends at the last send of any message before it.
 * - On a live node, after the syncs and messages with which the node responds, because it makes them in the same turn.
 */
export function stepEndUs(
  later: readonly TraceEvent[],
  isLive: (event: TraceEvent) => boolean,
): number | null {
  const input = later.find(endsStep)
  if (input === undefined) return null
  const sendsBeforeInput = later
    .filter((event) => event.kind === 'sent')
    .filter(({ timeUs }) => timeUs < input.timeUs)
  const arrivingIds = messagesArrivingAt(input.timeUs, later)
  const wouldSkipFlight = sendsBeforeInput.some(({ id }) => arrivingIds.includes(id))
  if (wouldSkipFlight) return sendsBeforeInput.at(-1)!.timeUs
  const node = input.kind === 'fired' ? input.node : input.to
  return isLive(input) && !isClient(node) ? turnEndUs(node, input, later) : input.timeUs
}

/** The ids of the messages that are delivered or dropped at that time. */
function messagesArrivingAt(timeUs: number, events: readonly TraceEvent[]): number[] {
  return events
    .filter(endsStep)
    .flatMap((event) => (event.kind !== 'fired' && event.timeUs === timeUs ? event.id : []))
}

/** The time of the node's last message or sync before the next input of any node, or else that of its own input. */
function turnEndUs(node: NodeId, input: StepInput, events: readonly TraceEvent[]): number {
  const nextInputUs =
    events.find((event) => endsStep(event) && event.timeUs > input.timeUs)?.timeUs ?? Infinity
  const isOutput = (event: TraceEvent): boolean =>
    (event.kind === 'sent' && event.from === node) || (event.kind === 'synced' && event.node === node)
  return events.findLast((event) => event === input || (event.timeUs < nextInputUs && isOutput(event)))!
    .timeUs
}
