/** A Maelstrom test's `history.edn`: Jepsen's format with the names, keys and nemesis entries that Maelstrom writes. */
import type { Json } from '../../../../core/base/json.ts'
import { polledIn } from '../../../../core/model/clients/kafka-result.ts'
import { wireKey, type MaelstromWorkload } from '../../../../core/model/external/maelstrom-settings.ts'
import type { TransactionStep } from '../../../../core/model/operation.ts'
import type { EventOf, TraceEvent } from '../../../../core/trace/event.ts'
import type { HistoryOperation } from '../../../../core/trace/history.ts'
import { injectionTargetText } from '../../../../core/trace/injection.ts'
import { ednTransaction, ednValue } from '../../../../core/report/edn-value.ts'
import {
  linesOf,
  renderLine,
  ednFieldsOf,
  type EdnLine,
  type EdnFields,
} from '../../../../core/report/edn.ts'

type FaultEvent = EventOf<'injected' | 'healed'>

/** The `:f` of a fault's start and end, where Jepsen's combined nemesis does not use `start-` and `stop-`. */
const processFaults: { readonly [faultKind: string]: readonly [start: string, end: string] } = {
  crash: ['kill', 'start'],
  pause: ['pause', 'resume'],
}

/** Whether an event adds information that the operations lack: a fault, or the time at which a client gave up. */
export function isHistoryEvent(event: TraceEvent): boolean {
  return isFaultEvent(event) || (event.kind === 'completed' && event.outcome === 'info')
}

/** The lines, each with its line break. `events` has at least those that pass `isHistoryEvent`. */
export function* maelstromHistory(
  workload: MaelstromWorkload,
  history: readonly HistoryOperation[],
  events: readonly TraceEvent[],
): Generator<string> {
  const timesUs = new Map(events.map(({ seq, timeUs }) => [seq, timeUs]))
  const faults = events.filter(isFaultEvent)
  const injections = new Map(
    faults.flatMap((faultEvent) => (faultEvent.kind === 'injected' ? [[faultEvent.fault, faultEvent]] : [])),
  )
  let [index, next] = [0, 0]
  function* faultsBefore(seq: number): Generator<string> {
    for (; next < faults.length && faults[next]!.seq < seq; next++) {
      const event = faults[next]!
      const { f, value } = faultFields(event, injections.get(event.fault)?.targets ?? [])
      // Jepsen records a nemesis operation twice, as it begins and as it ends, and its tools read them in pairs.
      for (const lineIndex of [index++, index++])
        yield `{:index ${lineIndex}, :type :info, :process :nemesis, :f :${f}, :value ${value}, :time ${event.timeUs * 1000}}\n`
    }
  }
  for (const line of linesOf(history)) {
    const seq = line.operation.events[line.type === 'invoke' ? 0 : 1]!
    yield* faultsBefore(seq)
    yield renderLine(line, line.timeUs ?? timesUs.get(seq)!, index++, operationFields(line, workload))
  }
  yield* faultsBefore(Infinity)
}

function isFaultEvent(event: TraceEvent): event is FaultEvent {
  return event.kind === 'injected' || event.kind === 'healed'
}

function faultFields(event: FaultEvent, targets: readonly string[]): EdnFields {
  const { faultKind } = event
  const names = processFaults[faultKind]
  if (names !== undefined) return { f: names[event.kind === 'injected' ? 0 : 1], value: ednValue(targets) }
  return event.kind === 'injected'
    ? { f: `start-${faultKind}`, value: ednValue(injectionTargetText(faultKind, event)) }
    : { f: `stop-${faultKind}`, value: 'nil' }
}

function operationFields(line: EdnLine, workload: MaelstromWorkload): EdnFields {
  const { operation, value: result } = line.operation
  const { f, value } = ednFieldsOf(line, false)
  const isAnswer = line.type === 'ok'
  if (operation.f === 'add' && workload === 'broadcast') return { f: 'broadcast', value }
  // A list, as the node sent it: an EDN set with a repeated element cannot be read.
  if (operation.f === 'read-set' && isAnswer) return { f, value: ednValue(result) }
  if (operation.f === 'poll' && isAnswer) {
    const logs = Object.entries(polledIn(result)).map((entry) => entry.map(ednValue).join(' '))
    return { f, value: `[[:poll {${logs.join(', ')}}]]` }
  }
  if (operation.f === 'txn') {
    const steps = isAnswer ? (result as unknown as readonly TransactionStep[]) : operation.steps
    return {
      f,
      value: ednTransaction(steps.map(([step, key, stepValue]): Json => [step, wireKey(key), stepValue])),
    }
  }
  if (workload === 'lin-kv' && 'key' in operation)
    return { f, value: `[${ednValue(wireKey(operation.key))} ${value}]` }
  return { f, value }
}
