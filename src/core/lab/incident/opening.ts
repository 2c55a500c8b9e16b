import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import type { EventOf } from '../../trace/event.ts'

export type MoveEvent = EventOf<'injected' | 'healed' | 'intervened'>

/** Matches the faults and interventions before the student's call with the lab's schedule. */
export class Opening {
  readonly #experiment: Experiment
  /** The ids of the scheduled faults that have begun, by their index. */
  readonly faultIds = new Map<number, string>()
  /** The ends of faults, and the interventions, that are still to come. */
  readonly #expected: string[]

  constructor(experiment: Experiment) {
    this.#experiment = experiment
    this.#expected = (experiment.deeds ?? []).map(({ atMs, ...deed }) => keyOf(atMs * 1000, deed))
  }

  get isComplete(): boolean {
    return this.#expected.length === 0 && this.faultIds.size === this.#experiment.faults.length
  }

  /** Returns false if the schedule does not have the move. */
  take(event: MoveEvent): boolean {
    if (event.kind === 'injected') return this.#takeFault(event)
    const index = this.#expected.indexOf(
      keyOf(event.timeUs, event.kind === 'healed' ? event.fault : event.deed),
    )
    if (index !== -1) this.#expected.splice(index, 1)
    return index !== -1
  }

  #takeFault(event: EventOf<'injected'>): boolean {
    const key = 'action' in event ? keyOf(event.timeUs, event.action) : null
    for (const [index, { atMs, untilMs, ...action }] of this.#experiment.faults.entries()) {
      if (this.faultIds.has(index) || keyOf(atMs * 1000, action) !== key) continue
      this.faultIds.set(index, event.fault)
      if (untilMs !== null) this.#expected.push(keyOf(untilMs * 1000, event.fault))
      return true
    }
    return false
  }
}

function keyOf(timeUs: number, move: object | string): string {
  return canonicalJson([Math.round(timeUs), move as Json])
}
