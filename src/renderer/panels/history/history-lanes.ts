import { countWhile } from '../../../core/base/count-while.ts'
import type { RecordedOperation } from '../../../core/history/recorded-history.ts'

/** A bar's style is its operation's outcome. */
const barStates = ['ok', 'fail', 'info'] as const

/** The operations of one process as bars, in call order. Every array has one entry per bar. */
export interface Lane {
  readonly process: string
  /** Indexes in the history. */
  readonly operations: Int32Array
  readonly starts: Float64Array
  /** The return time. For an unknown outcome it is the process's next call, or the end of the history. */
  readonly ends: Float64Array
  /** The running maximum of `ends`. It never decreases, so binary search finds the first visible bar. */
  readonly maxEnds: Float64Array
  /** Indexes into `barStates`. */
  readonly states: Uint8Array
}

/** All lanes on one time axis. */
export interface HistoryLanes {
  readonly lanes: readonly Lane[]
  /** The first call time and the last time in the history. */
  readonly from: number
  readonly to: number
  /** By operation index: its lane and its position in that lane; -1 if it is not shown. */
  readonly laneOf: Int32Array
  readonly positionOf: Int32Array
}

/**
 * Lays out the operations in one lane per process: the processes in `first` on top, then the others in natural order.
 * Omits operations for which `isShown` is false, and empty lanes. O(n log n).
 */
export function historyLanes(
  operations: readonly RecordedOperation[],
  first: ReadonlySet<string>,
  isShown: (operation: RecordedOperation) => boolean,
): HistoryLanes {
  const groups = new Map<string, RecordedOperation[]>()
  let [from, to] = [Infinity, -Infinity]
  for (const operation of operations) {
    from = Math.min(from, operation.call)
    to = Math.max(to, Number.isFinite(operation.return) ? operation.return : operation.call)
    if (!isShown(operation)) continue
    groups.getOrInsert(operation.process, []).push(operation)
  }
  if (from > to) [from, to] = [0, 1]
  // Keeps the time range non-empty, so that a pending operation still gets a visible bar.
  to = Math.max(to, from + 1)
  const laneOf = new Int32Array(operations.length).fill(-1)
  const positionOf = new Int32Array(operations.length).fill(-1)
  const lanes = processesInOrder([...groups.keys()], first).map((process, row) => {
    const group = groups.get(process)!.sort((a, b) => a.call - b.call || a.index - b.index)
    group.forEach(({ index }, position) => {
      laneOf[index] = row
      positionOf[index] = position
    })
    return createLane(process, group, to)
  })
  return { lanes, from, to, laneOf, positionOf }
}

function createLane(process: string, group: readonly RecordedOperation[], to: number): Lane {
  const ends = Float64Array.from(group, (operation, i) => {
    const openEnd = Math.max(operation.call, group[i + 1]?.call ?? to)
    return Number.isFinite(operation.return) && operation.outcome !== 'info' ? operation.return : openEnd
  })
  let maxEnd = -Infinity
  return {
    process,
    operations: Int32Array.from(group, ({ index }) => index),
    starts: Float64Array.from(group, ({ call }) => call),
    ends,
    maxEnds: ends.map((end) => (maxEnd = Math.max(maxEnd, end))),
    states: Uint8Array.from(group, ({ outcome }) => barStates.indexOf(outcome)),
  }
}

/** `p2` sorts before `p10`. */
function processesInOrder(processes: string[], first: ReadonlySet<string>): string[] {
  const rank = (process: string): number => (first.has(process) ? 0 : 1)
  const { compare } = new Intl.Collator('en', { numeric: true })
  return processes.sort((a, b) => rank(a) - rank(b) || compare(a, b))
}

/** Returns the index range [first, end) of the bars that overlap a time span. */
export function barsWithin(lane: Lane, from: number, to: number): readonly [number, number] {
  const first = countWhile(lane.maxEnds, (time) => time < from)
  return [
    first,
    Math.max(
      first,
      countWhile(lane.starts, (time) => time <= to),
    ),
  ]
}

/** Returns the index of the bar at `time`, or of the nearest one within `tolerance`; -1 if there is none. */
export function barAt(lane: Lane, time: number, tolerance: number): number {
  let [nearest, distance] = [-1, tolerance]
  const [first, end] = barsWithin(lane, time - tolerance, time + tolerance)
  for (let i = first; i < end; i++) {
    const gap = Math.max(lane.starts[i]! - time, time - lane.ends[i]!, 0)
    // Where bars overlap, the latest is on top.
    if (gap <= distance) [nearest, distance] = [i, gap]
  }
  return nearest
}
