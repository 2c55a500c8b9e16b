import { canonicalJson } from '../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../core/base/json.ts'
import type { Outcome } from '../../../../core/model/operation.ts'
import type { RecordedHistory } from '../../../../core/history/recorded-history.ts'

/** Summary statistics of a history. */
export interface HistorySummary {
  readonly operations: number
  readonly outcomes: { readonly [outcome in Outcome]: number }
  /** The number of keys that operations or transaction steps act on; 0 for a single object without a key. */
  readonly keys: number
  readonly processes: number
  readonly clock: RecordedHistory['clock']
  readonly order: RecordedHistory['order']
  /** The first call, and the last call or return, on that clock. */
  readonly from: number
  readonly to: number
  /** The number of operations with each name. */
  readonly names: { readonly [f: string]: number }
  /** The model that the file declares, or null. */
  readonly model: string | null
}

export function historySummary({ operations, clock, order, model }: RecordedHistory): HistorySummary {
  const outcomes = { ok: 0, fail: 0, info: 0 }
  const keys = new Set<Json>()
  const processes = new Set<string>()
  const names = new Map<string, number>()
  let to = -Infinity
  for (const op of operations) {
    outcomes[op.outcome]++
    processes.add(op.process)
    names.set(op.f, (names.get(op.f) ?? 0) + 1)
    to = Math.max(to, op.call, Number.isFinite(op.return) ? op.return : op.call)
    if (op.key !== null) keys.add(keyName(op.key))
    if (op.f === 'txn' && Array.isArray(op.input))
      for (const step of op.input as readonly Json[])
        if (Array.isArray(step) && step.length > 1) keys.add(keyName(step[1] as Json))
  }
  return {
    operations: operations.length,
    outcomes,
    keys: keys.size,
    processes: processes.size,
    clock,
    order,
    from: operations[0]?.call ?? 0,
    to,
    names: Object.fromEntries(names),
    model,
  }
}

function keyName(key: Json): Json {
  return key !== null && typeof key === 'object' ? canonicalJson(key) : key
}
