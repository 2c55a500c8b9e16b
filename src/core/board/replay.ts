/** Replays a learner's moves on a board whose rules may have changed since, so that some moves may be impossible. */
import { TraceMonitor } from '../check/run/trace-monitor.ts'
import { singleMoves, type BoardRules, type MadeMove } from '../lab/board/board.ts'
import type { PlayOutcome, SavedPlay, Violation } from '../lab/board/saved-play.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { checkSetup } from '../experiment/run-setup.ts'
import { isClient } from '../model/identity.ts'
import { switched } from '../protocol/_parts/guide.ts'
import { protocolOf } from '../protocol/protocol-of.ts'
import type { TraceEvent } from '../trace/event.ts'
import { violationsOf } from './goal.ts'
import { Play } from './play.ts'

/** Work that pauses after each move, so that its caller can answer other requests meanwhile. */
export type Stepwise<Result> = Generator<void, Result, void>

/** A list of moves as it was played. It can be continued, and a further move costs only that move. */
export class Replay {
  play: Play
  readonly moves: string[] = []
  /** One item for each move; null if it was impossible, or if the replay ended before it. */
  readonly made: (MadeMove | null)[] = []
  /** A move in which a node threw, as one may without its rules. The replay ends before it. */
  failure: { readonly index: number; readonly move: string; readonly message: string } | null = null
  /** The ids of the rules that the nodes have named, from the opening on. */
  readonly usedRules: Set<string>
  readonly #monitor: TraceMonitor

  constructor(rules: BoardRules) {
    this.play = new Play(rules)
    this.usedRules = new Set(rulesNamedIn(this.play.opening))
    this.#monitor = new TraceMonitor(checkSetup(rules.experiment))
    this.#checkNewEvents()
  }

  get violations(): Violation[] {
    return violationsOf({ rules: this.play.rules, trace: this.#monitor })
  }

  /** Makes the rest of these moves, which begin with those that are made. */
  *continueTo(moves: readonly string[]): Stepwise<this> {
    for (const move of moves.slice(this.moves.length)) {
      const made = this.failure === null ? yield* this.#take(move) : null
      this.moves.push(move)
      this.made.push(made)
      for (const rule of rulesNamedIn(made === null ? [] : [made])) this.usedRules.add(rule)
      this.#checkNewEvents()
      yield
    }
    return this
  }

  *#take(move: string): Stepwise<MadeMove | null> {
    try {
      return this.play.take(move)
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error)
      this.failure = { index: this.moves.length, move, message }
      // The move is half made. The monitor has not seen it, and the same moves give the same trace again.
      this.play = (yield* new Replay(this.play.rules).continueTo(this.moves)).play
      return null
    }
  }

  #checkNewEvents(): void {
    for (const event of this.play.trace.slice(this.#monitor.length)) this.#monitor.observe(event)
  }
}

export function replay(rules: BoardRules, moves: readonly string[]): Replay {
  return atOnce(new Replay(rules).continueTo(moves))
}

/** Does the work without a pause. */
export function atOnce<Result>(work: Stepwise<Result>): Result {
  let step = work.next()
  while (step.done !== true) step = work.next()
  return step.value
}

export function outcomeOf({ play, made, failure, violations }: Replay): PlayOutcome {
  const skippedCount = made.slice(0, failure?.index).filter((move) => move === null).length
  return { position: play.position, violations, skippedCount }
}

export function rulesNamedIn(moves: readonly MadeMove[]): string[] {
  return singleMoves(moves).flatMap(({ reasons }) => reasons.flatMap(({ rules }) => rules))
}

/** A message as the board shows it. Fields that its words leave out make no difference to a learner. */
export function shownMessage(
  { experiment }: BoardRules,
  { from, to, message }: TraceEvent & { kind: 'sent' },
): unknown {
  const words = isClient(from) || isClient(to) ? null : protocolOf(experiment).paraphrase?.(message)
  return [from, to, message.type, words ?? message]
}

/** The moves of the script up to the step with that index. */
export function scriptMoves({ script }: SavedPlay, step = script.length - 1): string[] {
  return script.slice(0, step + 1).flatMap(({ moves }) => moves)
}

/** The board with the switches of these rules flipped. */
export function withSwitches(board: BoardRules, rules: readonly string[]): BoardRules {
  return withExperiment(board, switched(protocolOf(board.experiment), board.experiment, rules))
}

export function withExperiment(board: BoardRules, change: Partial<Experiment>): BoardRules {
  return { ...board, experiment: { ...board.experiment, ...change } }
}
