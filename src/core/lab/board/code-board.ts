/** The board for a user's own protocol. Every timer is held, and a move shows the lines that ran and the fields that changed. */
import type { StateChange } from '../../code/node-state.ts'
import type { CodeFailure } from '../../code/notes.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import type { NodeId } from '../../model/identity.ts'
import type { BoardRules, MadeMove } from './board.ts'

/** It has no code, so that its moves can be replayed after an edit. */
export interface CodeBoard
  extends
    Pick<Experiment, 'nodes' | 'seed' | 'config' | 'mutant'>,
    Pick<BoardRules, 'requests' | 'automatic'> {}

/** The move that delivers every message and fires every timer, again and again until no state changes. */
export const settleMove = 'settle'

/** One input of a node. */
export interface CodeStep {
  readonly node: NodeId
  /** The lines of the whole source, with its imported files, in the order in which they first ran. */
  readonly lines: readonly number[]
  /** For a restart, these are relative to the state before the crash. */
  readonly changes: readonly StateChange[]
  /** The value of `ctx.now`. */
  readonly clockMs: number
  /** The handler threw or never returned. The node takes no further step until it restarts. */
  readonly failure: CodeFailure | null
  /** The node will crash before its write is durable. The write and everything that waits for it are lost. */
  readonly isUnsynced: boolean
}

export interface CodeMadeMove extends MadeMove {
  /** The move as it is stored. It names a message by the move that sent it, and so keeps its meaning after an edit. */
  readonly name: string
  readonly steps: readonly CodeStep[]
  /** How often the move was made. If more than once, `parts` has each time. */
  readonly count: number
}

/** A failed test as moves on the board. */
export interface FailurePlay {
  readonly board: CodeBoard
  readonly moves: readonly string[]
  readonly check: string
  /**
   * `safety`: the last move violates the check. `convergence`: the replicas are wrong even after `settleMove`.
   * `liveness`: no move is wrong, but the last request stays unanswered.
   */
  readonly kind: 'safety' | 'convergence' | 'liveness'
  /** The number of moves that are made when the board opens. */
  readonly opensAt: number
  /** Whether the test injected a fault or held back a message. */
  readonly hasFaults: boolean
  /** False if the moves follow the test's run but do not show its failure. */
  readonly recurs: boolean
}
