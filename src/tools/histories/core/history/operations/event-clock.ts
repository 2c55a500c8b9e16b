import type { TextLocation } from '../history-problem.ts'
import type { HistoryEvent } from './history-event.ts'

/** Tracks how the times of a log's events, in microseconds, relate to the order of its lines. */
export class EventClock {
  #lastUs = -Infinity
  #lastEndUs = -Infinity
  #lastCompletingProcess: string | null = null
  #earliestUs = Infinity
  #latestUs = -Infinity
  #regressionUsMax = 0
  /** The first entry without a time. */
  firstMissingTime: TextLocation | null = null
  firstRegressionLine: number | null = null
  /** The first invocation with the same time as a preceding completion of another process. */
  tieLine: number | null = null
  areEndsMonotonic = true

  get hasAllTimes(): boolean {
    return this.firstMissingTime === null
  }

  /**
   * Whether time goes backwards by only a small part of the log's span, as when a thread reads its clock and logs a
   * moment later.
   */
  get isJitter(): boolean {
    return this.#regressionUsMax <= (this.#latestUs - this.#earliestUs) / 10
  }

  observe({ type, timeUs, location, process }: HistoryEvent): number {
    if (timeUs === null) {
      this.firstMissingTime ??= location
      return 0
    }
    if (timeUs < this.#lastUs) {
      this.firstRegressionLine ??= location.line
      this.#regressionUsMax = Math.max(this.#regressionUsMax, this.#latestUs - timeUs)
    }
    this.#lastUs = timeUs
    if (timeUs > this.#latestUs) this.#latestUs = timeUs
    if (timeUs < this.#earliestUs) this.#earliestUs = timeUs
    if (type === 'invoke') {
      if (timeUs === this.#lastEndUs && process !== this.#lastCompletingProcess)
        this.tieLine ??= location.line
      return timeUs
    }
    if (timeUs < this.#lastEndUs) this.areEndsMonotonic = false
    this.#lastEndUs = timeUs
    this.#lastCompletingProcess = process
    return timeUs
  }
}
