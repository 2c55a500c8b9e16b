/**
 * A timestamp stands for a whole tick of its clock. If both ends of an operation are timestamps, the ticks cancel out.
 * An end that is computed from a duration may lie up to one tick further out.
 */
import type { ReadingNotes } from '../reading-notes.ts'
import type { OperationDraft } from './operation-draft.ts'

/** Finds the resolution of a log's timestamps and of its durations: the last place that any of them is written to. */
export class ClockTicks {
  #timestamp = Infinity
  #duration = Infinity
  /** Whether every timestamp is a whole millisecond, whatever its unit. */
  #hasWholeMs = true

  /** Each `scale` is the length of the written unit on the history's clock. A date is written in seconds. */
  observe(timestamp: string, timestampScale: number, duration: string, durationScale: number): void {
    this.#timestamp = Math.min(this.#timestamp, lastPlaceOf(timestamp) * timestampScale)
    this.#duration = Math.min(this.#duration, lastPlaceOf(duration) * durationScale)
    this.#hasWholeMs &&= timestampScale <= 1 && timestamp.endsWith(timestampScale === 1 ? '000' : '000000')
  }

  /** The coarser resolution; 0 if no interval came from a duration. Programs scale `Date.now()` to finer units. */
  tick(isWallClock: boolean): number {
    if (this.#timestamp === Infinity) return 0
    return Math.max(isWallClock && this.#hasWholeMs ? 1000 : this.#timestamp, this.#duration)
  }
}

/** The value of the last digit, such as 0.01 for `3.25` and for `12:00:03.25`. */
export function lastPlaceOf(text: string): number {
  const [, fraction = '', exponent = '0'] =
    /[.,](\d+)(?:e([+-]?\d+))?/i.exec(text) ?? /()e(-\d+)$/i.exec(text) ?? []
  return 10 ** (Number(exponent) - fraction.length)
}

/**
 * Moves the computed end of every interval outwards by one tick, but not past the timestamp of the process's
 * neighbouring operation, so that the process keeps its order. `operations` are in the order of the file.
 */
export function widenByTick(
  operations: readonly OperationDraft[],
  tick: number,
  timestampField: 'call' | 'return',
  notes: ReadingNotes,
): void {
  for (const op of operations) op.asWritten ??= { call: op.call, return: op.return }
  const firstCall = operations.reduce((min, { call }) => Math.min(min, call), Infinity)
  const timestampOf = (op: OperationDraft): number => op.asWritten![timestampField]
  for (const own of Map.groupBy(operations, ({ process }) => process).values()) {
    own.sort((a, b) => timestampOf(a) - timestampOf(b) || 0)
    for (const [position, op] of own.entries()) {
      const [previous, next] = [own[position - 1]?.asWritten, own[position + 1]?.asWritten]
      if (previous?.[timestampField] === timestampOf(op)) notes.count('history.tiesInFileOrder', op.line)
      // An overlap of more than a tick is real, and stays.
      if (timestampField === 'return') {
        const limit =
          previous !== undefined && previous.return <= op.call + tick ? previous.return : firstCall
        op.call = Math.max(op.call - tick, limit)
      } else {
        const widened = (end: number): number =>
          Math.min(end + tick, next !== undefined && end <= next.call + tick ? next.call : Infinity)
        op.return = widened(op.return)
        if (op.gaveUpAt !== undefined) op.gaveUpAt = widened(op.gaveUpAt)
      }
    }
  }
}

export function lengthText(length: number, isMicroseconds: boolean): string {
  const [divisor, unit] = length >= 1e6 ? [1e6, 's'] : length >= 1e3 ? [1e3, 'ms'] : [1, 'µs']
  const rounded = (value: number): string => String(Number(value.toPrecision(6)))
  return isMicroseconds ? `${rounded(length / divisor)} ${unit}` : rounded(length)
}
