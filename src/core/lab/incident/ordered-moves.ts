import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { isFaultMove, type ScriptMove } from '../../model/meaning.ts'
import type { MoveEvent } from './opening.ts'

/** The moves that an attempt has asked of its driver. Its trace may have these and no others. */
export class OrderedMoves {
  readonly #unsent: ScriptMove[] = []
  readonly #unseen = new Set<ScriptMove>()

  order(move: ScriptMove): void {
    this.#unsent.push(move)
    this.#unseen.add(move)
  }

  /** Returns each move once, unless the trace already has it. */
  takeUnsent(): ScriptMove[] {
    return this.#unsent.splice(0).filter((move) => this.#unseen.has(move))
  }

  isAwaited(move: ScriptMove): boolean {
    return this.#unseen.has(move)
  }

  /** Returns false if the event is of no ordered move. */
  take(event: MoveEvent): boolean {
    const move = [...this.#unseen].find((ordered) => isEventOf(ordered, event))
    return move !== undefined && this.#unseen.delete(move)
  }
}

function isEventOf(move: ScriptMove, event: MoveEvent): boolean {
  if (move.kind === 'heal') return event.kind === 'healed' && event.fault === move.fault
  if (isFaultMove(move))
    return (
      event.kind === 'injected' &&
      event.faultKind === move.kind &&
      'target' in move &&
      event.targets.join() === move.target
    )
  return (
    event.kind === 'intervened' &&
    canonicalJson({ ...event.deed, atMs: move.atMs } as Json) === canonicalJson(move as unknown as Json)
  )
}
