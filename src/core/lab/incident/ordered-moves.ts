import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { AttemptMove } from './attempt.ts'
import type { MoveEvent } from './opening.ts'

/** The moves that an attempt has asked of its driver. Its trace may have these and no others. */
export class OrderedMoves {
  readonly #unsent: AttemptMove[] = []
  readonly #unseen = new Set<AttemptMove>()

  order(move: AttemptMove): void {
    this.#unsent.push(move)
    this.#unseen.add(move)
  }

  /** Returns each move once, unless the trace already has it. */
  takeUnsent(): AttemptMove[] {
    return this.#unsent.splice(0).filter((move) => this.#unseen.has(move))
  }

  isAwaited(move: AttemptMove): boolean {
    return this.#unseen.has(move)
  }

  /** Returns false if the event is of no ordered move. */
  take(event: MoveEvent): boolean {
    const move = [...this.#unseen].find((ordered) => isEventOf(ordered, event))
    return move !== undefined && this.#unseen.delete(move)
  }
}

function isEventOf(move: AttemptMove, event: MoveEvent): boolean {
  if (move.kind === 'heal') return event.kind === 'healed' && event.fault === move.fault
  if (move.kind === 'act')
    return (
      event.kind === 'intervened' &&
      canonicalJson(event.deed as Json) === canonicalJson(move.intervention as Json)
    )
  const { fault } = move
  return (
    event.kind === 'injected' &&
    event.faultKind === fault.kind &&
    'target' in fault &&
    event.targets.join() === fault.target
  )
}
