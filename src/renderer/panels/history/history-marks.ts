import type { RecordedOperation } from '../../../core/history/recorded-history.ts'
import type { CycleEdge, Verdict, Witness } from '../../../core/model/verdict.ts'

/** A verdict's highlights in the timeline. */
export interface HistoryMarks {
  /** The indexes of the counterexample's operations, in call order. */
  readonly counterexample: readonly number[]
  readonly counterexampleSet: ReadonlySet<number>
  /** The operation that no order can explain, or null. */
  readonly blocked: number | null
  /** A valid order that respects real time: its operations and their non-decreasing linearization points. */
  readonly order: Int32Array
  readonly pointTimes: Float64Array
  readonly cycle: readonly CycleEdge[]
}

const noMarks: HistoryMarks = {
  counterexample: [],
  counterexampleSet: new Set(),
  blocked: null,
  order: new Int32Array(),
  pointTimes: new Float64Array(),
  cycle: [],
}

/**
 * Returns the highlights for a verdict. Skips indexes beyond `operations`, because the timeline may hold only the start
 * of the history.
 */
export function marksOf(verdict: Verdict | null, operations: readonly RecordedOperation[]): HistoryMarks {
  if (verdict === null) return noMarks
  const { order = [], blocked, cycle = [] } = verdict.witness
  const counterexample = counterexampleIndexes(verdict.witness).filter(
    (index) => operations[index] !== undefined,
  )
  const loadedOrder = order.filter((index) => operations[index] !== undefined)
  const points = drawnPoints(loadedOrder.map((index) => operations[index]!))
  return {
    counterexample,
    counterexampleSet: new Set(counterexample),
    blocked: blocked !== undefined && operations[blocked] !== undefined ? blocked : null,
    order: Int32Array.from(points === null ? [] : loadedOrder),
    pointTimes: points ?? new Float64Array(),
    cycle: cycle.filter(({ from, to }) => operations[from] !== undefined && operations[to] !== undefined),
  }
}

/**
 * A linearization point in each bar. Each takes a third of the time that is left to it, so that the order can be read
 * from left to right. Null if the order ignores real time, as a sequentially consistent or a serial one may.
 */
function drawnPoints(order: readonly RecordedOperation[]): Float64Array | null {
  const latest = new Float64Array(order.length)
  for (let i = order.length - 1; i >= 0; i--)
    latest[i] = Math.min(order[i]!.return, latest[i + 1] ?? Infinity)
  const points = new Float64Array(order.length)
  for (const [i, { call }] of order.entries()) {
    const earliest = Math.max(call, points[i - 1] ?? -Infinity)
    if (earliest > latest[i]!) return null
    points[i] = Number.isFinite(latest[i]) ? earliest + (latest[i]! - earliest) / 3 : earliest
  }
  return points
}

function counterexampleIndexes({ operations, blocked, cycle = [] }: Witness): number[] {
  const all = [...operations, ...(blocked === undefined ? [] : [blocked])]
  return [...new Set([...all, ...cycle.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b)
}
