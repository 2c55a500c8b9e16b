import type { KeptState } from '../../core/debug/replay/replayer.ts'
import type { States } from './replayed-run.ts'

const countMax = 12

/**
 * States of a run that goes on, in memory and never more than a few: close together near the newest, where people mostly
 * look, and ever further apart towards the beginning. Copies go in and out, for nodes change their states in place.
 */
export class RecentStates implements States {
  #states: readonly KeptState[] = []

  before(timeUs: number): KeptState | null {
    return structuredClone(this.#states.findLast((state) => state.timeUs <= timeUs) ?? null)
  }

  put(state: KeptState): void {
    if (state.seq <= (this.#states.at(-1)?.seq ?? 0)) return
    const all = [...this.#states, structuredClone(state)]
    // The gap that each would leave, for its age.
    const losses = this.#states.map(
      ({ seq }, i) => (all[i + 1]!.seq - (all[i - 1]?.seq ?? 0)) / (state.seq - seq),
    )
    this.#states = all.length > countMax ? all.toSpliced(losses.indexOf(Math.min(...losses)), 1) : all
  }
}
