/**
 * The functions that a protocol provides so that a play can start from a given state. In a play, the user steps a cluster
 * by hand, one move at a time: deliver this message, crash that node. A given state is one that the user types, such as the
 * Raft logs of an exam question.
 */
import type { Prng } from '../../base/prng.ts'
import type { BoardRules } from '../../lab/board/board.ts'
import type { GivenRefusal, GivenState, Outlook } from '../../lab/board/given-state.ts'
import type { ScriptStep } from '../../lab/board/saved-play.ts'
import type { NodeId } from '../../model/identity.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { Play } from '../play.ts'
import type { Stepwise } from '../replay.ts'

export interface GivenStateSupport {
  /** The built-in play whose cluster and settings are the `base` of `pathTo`, such as `raft.three`. */
  readonly basePlayId: string
  /** Finds moves that lead from a new cluster to the typed state, or says why it cannot. */
  pathTo(text: string, base: BoardRules): Stepwise<PathToState | GivenRefusal>
  /** Says which nodes can still be elected (Raft), or which values can still be chosen (Paxos). */
  possibleOutcomes(play: Play): Outlook
  /** The options, right and wrong, of a lab's question about those outcomes. No message may be in flight. */
  answerOptions(play: Play): AnswerOption[]
  /** A state that can occur, as text. Submissions are graded by it, so the same seed must always give the same state. */
  randomState(random: Prng): string
}

export interface PathToState {
  /** The cluster and its settings, with as many nodes as the state needs. */
  readonly board: BoardRules & { readonly given: GivenState }
  /** The moves, in one step for each term or ballot. No message is in flight after any step. */
  readonly steps: readonly ScriptStep[]
  /** The nodes that are down in the end. */
  readonly down: readonly NodeId[]
  /** How the text was read, where that is not obvious. */
  readonly notes: readonly CatalogueText[]
}

/** An outcome to ask about, such as "n2 is elected". */
export interface AnswerOption {
  readonly id: string
  readonly label: CatalogueText
  /** Makes the moves that favour the outcome, and returns whether it came about. */
  readonly tryOut: (play: Play) => boolean
}
