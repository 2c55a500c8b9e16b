/** Timers on the run's clock, which can be paused and slowed. */
import { PriorityQueue } from '../../../core/base/priority-queue.ts'
import { timerDelayMs, type PauseControl, type RunClock } from './run-clock.ts'

/** A real timer may fire this much too early. */
const earlyToleranceUs = 1_000
/** The polling interval while the run is paused. */
const pausePollMs = 20

export interface RunTiming {
  readonly clock: RunClock
  readonly halt: PauseControl
}

interface Alarm {
  readonly atUs: number
  readonly order: number
  readonly callback: () => void
}

/** A set of alarms on one real timer. Those with the same time fire in the order in which they were set. */
export class RunAlarms {
  readonly #timing: RunTiming
  #alarms = alarmQueue()
  #count = 0
  #cancelTimer: () => void = () => undefined

  constructor(timing: RunTiming) {
    this.#timing = timing
  }

  at(atUs: number, callback: () => void): void {
    const alarm = { atUs, order: this.#count++, callback }
    this.#alarms.push(alarm)
    if (this.#alarms.peek() === alarm) this.arm()
  }

  cancelAll(): void {
    this.#alarms = alarmQueue()
    this.#cancelTimer()
  }

  /** Arms the real timer. Call it when the run resumes, or when the clock's rate has changed. */
  arm(): void {
    this.#cancelTimer()
    const delayMs = this.#delayMs()
    if (delayMs === Infinity) return
    // Each alarm has its own task, so that the promises of one have settled before the next.
    if (delayMs === 0) {
      const task = setImmediate(() => this.#onTimer())
      this.#cancelTimer = () => clearImmediate(task)
    } else {
      const timer = setTimeout(() => this.#onTimer(), delayMs)
      this.#cancelTimer = () => clearTimeout(timer)
    }
  }

  /** The real time until the next alarm may be due. */
  #delayMs(): number {
    const { clock, halt } = this.#timing
    const next = this.#alarms.peek()
    if (next === undefined) return Infinity
    const nowUs = clock.nowUs()
    const rate = halt.rateAt(nowUs)
    const delayMs = timerDelayMs(next.atUs - nowUs, rate)
    if (halt.isPaused) return Math.max(pausePollMs, delayMs)
    return next.atUs - nowUs > earlyToleranceUs * rate ? delayMs : 0
  }

  #onTimer(): void {
    if (this.#delayMs() === 0) this.#alarms.pop()!.callback()
    this.arm()
  }
}

function alarmQueue(): PriorityQueue<Alarm> {
  return new PriorityQueue((a, b) => a.atUs < b.atUs || (a.atUs === b.atUs && a.order < b.order))
}
