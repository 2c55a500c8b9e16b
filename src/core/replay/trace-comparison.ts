/** Finds the first difference between two traces. */
import { jsonDifference } from '../base/json-difference.ts'
import type { TraceEvent } from '../trace/event.ts'
import { withLegacyNotation } from '../trace/injection.ts'
import { differenceAt, type ReplayDifference } from './difference.ts'

/** Compares a stream of events with a recorded trace. */
export class TraceComparison {
  readonly #recorded: Iterator<TraceEvent>
  readonly #reason: 'again' | 'apart'
  #difference: ReplayDifference | null = null

  /** `again`: the events come from a rerun of the same experiment; `apart`: from a different run. */
  constructor(recorded: Iterable<TraceEvent>, reason: 'again' | 'apart') {
    this.#recorded = recorded[Symbol.iterator]()
    this.#reason = reason
  }

  /** The first difference so far. */
  get difference(): ReplayDifference | null {
    return this.#difference
  }

  observe(other: TraceEvent): void {
    if (this.#difference !== null) return
    const next = this.#recorded.next()
    this.#compare(next.done === true ? undefined : next.value, other)
  }

  /** Ends the stream and returns the first difference. Leftover recorded events count as a difference. */
  end(): ReplayDifference | null {
    if (this.#difference !== null) return this.#difference
    const next = this.#recorded.next()
    if (next.done !== true) this.#compare(next.value, undefined)
    return this.#difference
  }

  #compare(recorded: TraceEvent | undefined, other: TraceEvent | undefined): void {
    // Older releases recorded faults in another notation, which is not a difference.
    const isOlder = [recorded, other].some(
      (candidate) => candidate?.kind === 'injected' && 'text' in candidate,
    )
    const [left, right] = [other, recorded].map((candidate) =>
      isOlder && candidate !== undefined ? withLegacyNotation(candidate) : candidate,
    )
    const found = jsonDifference(left, right)
    const event = recorded ?? other
    if (found !== null && event !== undefined)
      this.#difference = differenceAt(event, { reason: this.#reason, ...found })
  }
}
