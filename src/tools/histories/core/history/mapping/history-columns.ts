import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { RecordedHistory } from '../../../../../core/history/recorded-history.ts'

/** A history in columnar form for drawing, with one entry per operation and without inputs and outputs. */
export interface HistoryColumns {
  readonly call: Float64Array
  /** Infinity if the operation's end is unknown. */
  readonly return: Float64Array
  /** Indexes into `processes` and `keys`. */
  readonly process: Uint32Array
  readonly key: Uint32Array
  /** 0 ok, 1 fail, 2 info. */
  readonly outcome: Uint8Array
  /** The process names, in order of their first call. */
  readonly processes: readonly string[]
  /** The keys as JSON, in order of their first call; `null` for operations without a key. */
  readonly keys: readonly string[]
}

const outcomes = ['ok', 'fail', 'info'] as const

export function historyColumns({ operations }: RecordedHistory): HistoryColumns {
  const count = operations.length
  const columns = {
    call: new Float64Array(count),
    return: new Float64Array(count),
    process: new Uint32Array(count),
    key: new Uint32Array(count),
    outcome: new Uint8Array(count),
  }
  const processes = new Map<string, number>()
  const keys = new Map<string, number>()
  operations.forEach((op, i) => {
    columns.call[i] = op.call
    columns.return[i] = op.return
    columns.process[i] = internIndex(op.process, processes)
    columns.key[i] = internIndex(canonicalJson(op.key), keys)
    columns.outcome[i] = outcomes.indexOf(op.outcome)
  })
  return { ...columns, processes: [...processes.keys()], keys: [...keys.keys()] }
}

function internIndex(name: string, indexes: Map<string, number>): number {
  const existing = indexes.get(name)
  if (existing !== undefined) return existing
  indexes.set(name, indexes.size)
  return indexes.size - 1
}
