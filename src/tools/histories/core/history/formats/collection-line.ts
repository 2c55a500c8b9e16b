/**
 * The header of the format `history/1`. Each further line is an operation (`linearizability`), a transaction (`txn`) or
 * an event (`workload`).
 */
import type { Json } from '../../../../../core/base/json.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { HistoryParseError, parseError, describeValue, type TextLocation } from '../history-problem.ts'
import type { DraftHistory } from '../operations/operation-draft.ts'
import { timeUnits, type TimeUnit } from '../reading-report.ts'
import type { FaultRecord } from '../../../../../core/history/recorded-history.ts'
import type { Members } from '../mapping/record-fields.ts'

export interface CollectionHeader {
  readonly kind: 'linearizability' | 'txn' | 'workload'
  readonly model: string | null
  readonly initial: Json
  /** False if `initial` is only the default, as in a history converted from EDN or CSV. */
  readonly isInitialKnown: boolean
  readonly order: DraftHistory['order']
  /** The unit of call and return times; null if they are positions in the log. */
  readonly unit: TimeUnit | null
  /** The records of the nemesis, with times in microseconds if there is a unit. */
  readonly faults: readonly FaultRecord[]
}

/** Returns the header, or null if the record is not a header. Throws a HistoryParseError for an invalid one. */
export function collectionHeaderOf(members: Members, location: TextLocation): CollectionHeader | null {
  const { format, kind, model = null, initial = null, initialKnown, order = 'realtime', time } = members
  if (typeof format !== 'string' || !format.startsWith('history/')) return null
  if (format !== 'history/1')
    throw new HistoryParseError(
      location,
      textFor('history.found.format', { format: describeValue(format) }),
      'history/1',
    )
  if (kind !== 'linearizability' && kind !== 'txn' && kind !== 'workload')
    throw parseError(location, 'history.found.kind', 'history.expected.kind', {
      kind: describeValue(kind ?? null),
    })
  if (order !== 'realtime' && order !== 'completions' && order !== 'session')
    throw parseError(location, 'history.found.order', 'history.expected.order', {
      order: describeValue(order),
    })
  const unit = timeUnits.find((candidate) => candidate === time) ?? null
  return {
    kind,
    model: typeof model === 'string' ? model : null,
    initial,
    isInitialKnown: initialKnown !== false,
    order,
    unit,
    faults: faultsOf(members['faults'], unit),
  }
}

/** A header may hold any other members, so `faults` counts only if it has the form that Faultline writes. */
function faultsOf(list: Json | undefined, unit: TimeUnit | null): FaultRecord[] {
  const scaled = (time: number): number =>
    unit === 'ns' ? time / 1000 : time * { us: 1, ms: 1e3, s: 1e6 }[unit ?? 'us']
  return (Array.isArray(list) ? (list as readonly Json[]) : []).flatMap((item) => {
    const { f, value = null, call, return: end = call } = (item ?? {}) as Members
    return typeof f === 'string' && typeof call === 'number' && typeof end === 'number'
      ? [{ f, value, call: scaled(call), return: scaled(end) }]
      : []
  })
}
