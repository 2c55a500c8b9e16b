/** Multiplexes a node's timers onto one real timer. */
import { timerDelayMs } from '../cross-thread/run-clock.ts'

/** Times are whole microseconds of the node's local clock. */
export class NodeTimers {
  readonly #due = new Map<string, number>()
  readonly #onDue: () => void
  #alarm: NodeJS.Timeout | null = null
  #alarmUs = Infinity
  #rate = 1

  /** `onDue` is called when a timer may be due. */
  constructor(onDue: () => void) {
    this.#onDue = onDue
  }

  /** Sets a timer, replacing any with that name. */
  set(timer: string, dueUs: number): void {
    // Delete first to keep insertion order, which breaks ties between equal deadlines.
    this.#due.delete(timer)
    this.#due.set(timer, dueUs)
  }

  /** The pending timers and their deadlines. */
  get all(): ReadonlyMap<string, number> {
    return this.#due
  }

  cancel(timer: string): void {
    this.#due.delete(timer)
  }

  /** The earliest deadline; Infinity if no timer is set. */
  get nextDueUs(): number {
    let next = Infinity
    for (const dueUs of this.#due.values()) if (dueUs < next) next = dueUs
    return next
  }

  /** Removes and returns the most overdue timer, if any. */
  takeDue(nowUs: number): string | null {
    let earliest: string | null = null
    let earliestUs = nowUs
    for (const [timer, dueUs] of this.#due) {
      if (dueUs > earliestUs || (dueUs === earliestUs && earliest !== null)) continue
      earliest = timer
      earliestUs = dueUs
    }
    if (earliest !== null) this.#due.delete(earliest)
    return earliest
  }

  /** Arms the real timer for the next deadline. Call it whenever the timers or the clock rate may have changed. */
  arm(nowUs: number, rate = 1): void {
    const next = this.nextDueUs
    // An early alarm is harmless: it arms the next one.
    if (next >= this.#alarmUs && rate === this.#rate) return
    this.#rate = rate
    if (next === Infinity) return
    if (this.#alarm !== null) clearTimeout(this.#alarm)
    this.#alarmUs = next
    this.#alarm = setTimeout(() => this.#onAlarm(), timerDelayMs(next - nowUs, rate))
  }

  stop(): void {
    if (this.#alarm !== null) clearTimeout(this.#alarm)
    this.#alarm = null
    this.#due.clear()
  }

  #onAlarm(): void {
    this.#alarm = null
    this.#alarmUs = Infinity
    this.#onDue()
  }
}
