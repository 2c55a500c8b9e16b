import type { FaultRecord, RecordedHistory } from '../../../core/history/recorded-history.ts'
import { toRecordedHistory } from '../../../core/history/recorded-operation.ts'
import type { EventOf, TraceEvent } from '../../../core/trace/event.ts'
import { HistoryFold } from '../../../core/trace/history.ts'
import { injectionLabel, shapeOf, sidesOf } from '../../../core/trace/injection.ts'

/** The history of a run, with its faults and with the node whose reply completed each successful operation. */
export function tracedHistory(
  trace: Iterable<TraceEvent>,
  model: string,
  accounts?: number,
): RecordedHistory {
  const fold = new HistoryFold()
  /** For each waiting client, the sender of the last message that it received. */
  const senders = new Map<string, string | undefined>()
  /** By the `seq` of a completion. */
  const nodes = new Map<number | null, string | undefined>()
  const injections: (EventOf<'injected'> & { healedUs?: number })[] = []
  for (const event of trace) {
    fold.observe(event)
    if (event.kind === 'invoked') senders.set(event.client, undefined)
    else if (event.kind === 'delivered' && senders.has(event.to)) senders.set(event.to, event.from)
    else if (event.kind === 'completed' && event.outcome === 'ok')
      nodes.set(event.seq, senders.get(event.client))
    else if (event.kind === 'injected') injections.push({ ...event })
    else if (event.kind === 'healed') {
      const injection = injections.findLast(({ fault }) => fault === event.fault)
      if (injection !== undefined) injection.healedUs = event.timeUs
    }
  }
  const faults = injections.map((injection): FaultRecord => {
    const { faultKind: f, timeUs, healedUs = timeUs } = injection
    const sides = shapeOf(injection) === 'bridge' ? [] : sidesOf(injection)
    return {
      f,
      value: sides.length > 1 ? sides : injectionLabel(f, injection),
      call: timeUs,
      return: healedUs,
    }
  })
  const history = toRecordedHistory(fold.history, model, accounts)
  const operations = history.operations.map((op) => ({
    ...op,
    node: nodes.get(fold.history[op.index]!.events[1]),
  }))
  return { ...history, operations, ...(faults.length > 0 && { faults }) }
}
