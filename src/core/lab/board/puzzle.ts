/** A puzzle: time is paused, and the student decides what the network, the timers and the machines do next. */
import type { Miss } from '../events/goal-results.ts'
import type { Json } from '../../base/json.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Outcome } from '../../model/operation.ts'
import type { Config } from '../../protocol/contract.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { BoardRules, Budget, MadeMove, Move, Position } from './board.ts'
import type { LocalizedText } from '../lab.ts'
import type { Score } from '../grading/score.ts'
import type { EventGoal } from '../events/event-goal.ts'

export { movesMax } from '../../model/settings/move-limit.ts'

/** In its texts, `{n3}` stands for the node that has the role of n3 in the student's puzzle. */
export interface PuzzleStep extends PuzzleRules {
  readonly kind: 'puzzle'
  readonly id: string
  readonly points?: number
  /** The goal in a few words. */
  readonly title: LocalizedText
  /** The situation, and the bug if there is one. */
  readonly text: LocalizedText
  /** From the vaguest to the most explicit. They cost no points. */
  readonly hints: readonly LocalizedText[]
  /** The protocol on which a win is replayed. Absent if the puzzle's own protocol is the correct one. */
  readonly correct?: CorrectProtocol
  /** Shown at the end: after the replay, or after the win if there is none. */
  readonly why?: LocalizedText
  /** Groups of nodes whose roles are shuffled for each student. A member may list further names that go with it. */
  readonly roles: readonly (readonly string[])[]
  /** The opening is followed by 1 to this many deliveries and drops, drawn for each student. */
  readonly randomMoves: number
  /** A win earns full points with up to this many moves more than the solution. */
  readonly spareMoves: number
  /** A win. The student's screen gets an empty list. */
  readonly solution: readonly string[]
  /** In homework as students get it. There is no solution, so `spareMoves` is the whole limit. */
  readonly isSealed?: true
  /** In homework as students get it: the teacher's copy has further goals. */
  readonly hasHiddenGoals?: boolean
  /** Derived from the student's name, if the puzzle differs by student. */
  readonly seed?: number
}

export function differsByStudent({ roles, randomMoves }: PuzzleStep): boolean {
  return roles.length > 0 || randomMoves > 0
}

/** The length of a play, for its points. Dropping a message costs nothing, since it could as well stay in flight, and neither does an isolation, which only drops. */
export function countedMoves(moves: readonly string[]): number {
  return moves.filter((move) => !/^(drop|isolate|reconnect) /.test(move)).length
}

export interface PuzzleRules extends BoardRules {
  readonly budget: Budget
  readonly timers: readonly string[]
  /** The puzzle is won when all conditions hold. */
  readonly goal: readonly GoalCondition[]
}

export type GoalCondition = {
  readonly label: LocalizedText
  /** It would give the solution away, so homework omits it. */
  readonly hidden?: boolean
} & (
  | EventGoal
  | { readonly kind: 'violated'; readonly check: string }
  /** At least `min` operations have ended with this outcome. */
  | { readonly kind: 'completed'; readonly outcome: Outcome; readonly min: number }
  /** The nodes have written between `min` and `max` notes of this kind, with these fields. */
  | {
      readonly kind: 'noted'
      readonly note: string
      /** Only this node's notes. */
      readonly node?: NodeId
      readonly where?: { readonly [field: string]: Json }
      readonly min: number
      readonly max?: number
    }
  /** Without a `value`, the node has any. */
  | { readonly kind: 'stored'; readonly node: NodeId; readonly key: string; readonly value?: Json }
  /** The board states this fact, such as `chosen` or `committed`, with these values. */
  | { readonly kind: 'fact'; readonly fact: string; readonly where?: { readonly [name: string]: Json } }
  /** The entries in the node's log have these terms. */
  | { readonly kind: 'log'; readonly node: NodeId; readonly terms: readonly number[] }
  /** The entries in the logs of all running nodes have the same terms. */
  | { readonly kind: 'same-logs' }
  /** No message is in flight. */
  | { readonly kind: 'quiet' }
  /** A running node stays blocked even if every message now arrives and every timer fires. */
  | { readonly kind: 'blocked' }
)

/** The puzzle's experiment without its injected bug, and with these settings. */
export interface CorrectProtocol {
  readonly config: Config
  /** Asks for the move at which this protocol first acts differently. */
  readonly question: LocalizedText
  /** The message types and kinds of note in which a difference counts. */
  readonly differsIn: readonly string[]
}

/** A student's work on a puzzle, as progress files and submissions store it. */
export interface StoredPlay {
  /** The moves on the board. */
  readonly moves: readonly string[]
  /** The shortest win so far. */
  readonly best?: readonly string[]
  /** The first prediction, which is final: the win that it is about, and the number of a move, from 1. */
  readonly prediction?: { readonly moves: readonly string[]; readonly move: number }
  /** For the student's own screen. The grader replays the moves instead. */
  readonly points?: number
}

/** Everything that the board shows. */
export interface PuzzleView {
  /** With the student's roles, also in its texts, and without the solution. */
  readonly step: PuzzleStep
  readonly opening: readonly MadeMove[]
  readonly moves: readonly MadeMove[]
  readonly position: Position
  /** Empty once the puzzle is won. */
  readonly legalMoves: readonly Move[]
  /** The remaining number of each move that the puzzle budgets. */
  readonly budgetLeft: Budget
  /** Whether each condition of `step.goal` holds. */
  readonly goal: readonly boolean[]
  /** For each, why it does not. Only an event can have another answer than `no`. */
  readonly misses: readonly Miss[]
  readonly isWon: boolean
  /** No sequence of the remaining moves wins. False also if there are too many sequences to try. */
  readonly isLost: boolean
  /** The nodes that are there only for the shuffling of roles: neither the student nor the solution involves them. */
  readonly idleNodes: readonly NodeId[]
  /** In a sealed puzzle: the move that the student has named, which only the teacher marks. */
  readonly namedMove?: number
  /** The checker's finding, if the goal names a check and that is violated. */
  readonly violation: CatalogueText | null
  /** The length of the reference solution, and of the student's shortest one. */
  readonly bestKnown: number
  readonly ownBest: number | null
  /** Both without their drops, as the screen counts moves. */
  readonly countedBestKnown: number
  readonly countedBest: number | null
  /** Null until the student has predicted, and always if the step has no `correct`. */
  readonly replay: PuzzleReplay | null
  /** Null until the first win. */
  readonly score: Score | null
  /** The reason why stored moves are not on the board, as after a change of name. They stay stored until the next move. */
  readonly problem: CatalogueText | null
}

/** A win, move by move, beside the same moves on the correct protocol. */
export interface PuzzleReplay {
  /** The number of the move that the student named, from 1. */
  readonly predicted: number
  /** The number of the move at which the correct protocol first acts differently; null if none shows that. */
  readonly differsAt: number | null
  /** The nodes that act differently at that move. */
  readonly differingNodes: readonly NodeId[]
  readonly frames: readonly {
    readonly played: MadeMove & { readonly position: Position }
    /** `move` is null if it is impossible there, as when its message was never sent. */
    readonly correct: Omit<MadeMove, 'move'> & { readonly move: Move | null; readonly position: Position }
  }[]
}
