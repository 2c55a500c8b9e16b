import type { DurableWrite } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from './event.ts'

/** Calls `visit` for each write when it becomes durable. A write may survive a crash without a sync event. */
export function onDurableWrites(
  visit: (node: NodeId, write: DurableWrite, seq: number) => void,
): (event: TraceEvent) => void {
  const waiting = new Map<NodeId, EventOf<'wrote'>[]>()
  return (event) => {
    const { kind } = event
    if (kind === 'wrote') {
      waiting.getOrInsert(event.node, []).push(event)
      return
    }
    if (kind !== 'synced' && kind !== 'crashed') return
    const list = waiting.get(event.node) ?? []
    const isDurable = (wroteEvent: EventOf<'wrote'>): boolean =>
      event.kind === 'synced' ? wroteEvent.version <= event.upTo : !event.lost.includes(wroteEvent.version)
    for (const wroteEvent of list)
      if (isDurable(wroteEvent)) for (const write of wroteEvent.writes) visit(event.node, write, event.seq)
    waiting.set(
      event.node,
      event.kind === 'crashed' ? [] : list.filter((wroteEvent) => !isDurable(wroteEvent)),
    )
  }
}
