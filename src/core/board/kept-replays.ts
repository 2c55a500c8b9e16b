import type { BoardRules } from '../lab/board/board.ts'
import { Replay } from './replay.ts'

/** Enough for both sides of a comparison in two windows. A replay holds its whole trace. */
const keptMax = 4

/** The latest replays, so that a further move continues one of them instead of starting over. */
export class KeptReplays {
  /** The oldest first. */
  readonly #kept: { readonly board: string; readonly replay: Replay }[] = []

  /**
   * The longest replay of this board with which the moves begin, or else a new one. It is the caller's alone until
   * `keep`, so two requests never continue the same replay.
   */
  take(rules: BoardRules, moves: readonly string[]): Replay {
    const wanted = JSON.stringify(rules)
    const [longest] = this.#kept
      .filter(({ board, replay }) => board === wanted && replay.moves.every((move, i) => move === moves[i]))
      .sort((a, b) => b.replay.moves.length - a.replay.moves.length)
    if (longest === undefined) return new Replay(rules)
    this.#kept.splice(this.#kept.indexOf(longest), 1)
    return longest.replay
  }

  keep(replay: Replay): void {
    this.#kept.push({ board: JSON.stringify(replay.play.rules), replay })
    if (this.#kept.length > keptMax) this.#kept.shift()
  }
}
