import { jsonDifference } from '../../base/json-difference.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { inFirstNotation } from '../../trace/injection.ts'
import { differenceAt, type Difference } from './difference.ts'

/** Holds another trace against a recorded one, event by event. */
export class TraceComparison {
  readonly #recorded: Iterator<TraceEvent>
  readonly #reason: 'again' | 'apart'
  #difference: Difference | null = null

  /** `again`: the other trace is of the same run, carried out once more; `apart`: of another one. */
  constructor(recorded: Iterable<TraceEvent>, reason: 'again' | 'apart') {
    this.#recorded = recorded[Symbol.iterator]()
    this.#reason = reason
  }

  /** The first so far. */
  get difference(): Difference | null {
    return this.#difference
  }

  see(other: TraceEvent): void {
    if (this.#difference !== null) return
    const next = this.#recorded.next()
    this.#compare(next.done === true ? undefined : next.value, other)
  }

  /** The other trace is over; the recorded one must be too. */
  end(): Difference | null {
    if (this.#difference !== null) return this.#difference
    const next = this.#recorded.next()
    if (next.done !== true) this.#compare(next.value, undefined)
    return this.#difference
  }

  #compare(recorded: TraceEvent | undefined, other: TraceEvent | undefined): void {
    // Between an earlier lab and a later one only the notation of faults may differ.
    const isOlder = [recorded, other].some((one) => one?.kind === 'injected' && 'text' in one)
    const [left, right] = [other, recorded].map((one) =>
      isOlder && one !== undefined ? inFirstNotation(one) : one,
    )
    const found = jsonDifference(left, right)
    const event = recorded ?? other
    if (found !== null && event !== undefined)
      this.#difference = differenceAt(event, { reason: this.#reason, ...found })
  }
}
