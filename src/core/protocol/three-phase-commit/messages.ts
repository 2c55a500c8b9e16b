import { roleNotes, type NoteTableOf } from '../../model/note.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type {
  CommitmentMessage,
  CommitmentNote,
  Decision,
  DecisionCause as BaseDecisionCause,
  VoteRequest,
} from '../_parts/atomic-commitment/messages.ts'

/**
 * A site's stage in a transaction. `uncertain`: the site voted yes (Skeen's state w). `pre-aborted` exists only under
 * the majority rule. A `recovering` site has crashed since it voted, and only asks for the decision.
 */
export type Stage = 'uncertain' | 'pre-committed' | 'pre-aborted'
export type SiteState = Stage | Decision | 'recovering'

export type ThreePhaseMessage =
  | CommitmentMessage
  | VoteRequest<'CanCommit'>
  | { readonly type: 'PreCommit'; readonly txid: Txid }
  /** `logged`: the PRECOMMIT record is on disk, so that it counts for a majority. */
  | { readonly type: 'PreCommitAck'; readonly txid: Txid; readonly logged: boolean }
  | { readonly type: 'DoCommit'; readonly txid: Txid }
  /** Termination with the majority rule: the counterpart of PreCommit. */
  | { readonly type: 'PreAbort'; readonly txid: Txid }
  | { readonly type: 'PreAbortAck'; readonly txid: Txid }
  /**
   * Requests a site's state. The asker is either a terminator (the site that runs the termination protocol) or a
   * recovered site that needs the decision.
   */
  | { readonly type: 'StateRequest'; readonly txid: Txid; readonly asker: 'terminator' | 'recovered' }
  | { readonly type: 'StateReport'; readonly txid: Txid; readonly state: SiteState }

export type MessageOf<T extends ThreePhaseMessage['type']> = ThreePhaseMessage & { readonly type: T }

/** The cause of a decision, for the trace. */
export type DecisionCause = {
  /** The source of the decision. `told`: a site that had already decided. `log`: a record found after a crash. */
  readonly by: 'votes' | 'acknowledgements' | 'termination' | 'total failure' | 'told' | 'log'
  /** The sites that did not answer in time and were presumed crashed. */
  readonly without: readonly NodeId[]
  /** The other sites' reported states when this decision was made. */
  readonly states: { readonly [site: NodeId]: SiteState }
} & BaseDecisionCause

/** The notes recorded in the trace. */
export type ThreePhaseNote =
  | CommitmentNote<DecisionCause>
  /** A site entered PRECOMMIT or PREABORT; the coordinator does so once its record is durable. */
  | { readonly kind: 'staged'; readonly txid: Txid; readonly stage: Stage }
  /** A participant suspects `suspect` and starts the termination protocol. */
  | { readonly kind: 'terminating'; readonly txid: Txid; readonly suspect: NodeId }
  /** A site learns that the site `other` decided differently. `own` and `theirs` are the two decisions. */
  | {
      readonly kind: 'split'
      readonly txid: Txid
      readonly own: Decision
      readonly other: NodeId
      readonly theirs: Decision
    }

export type NoteOf<K extends ThreePhaseNote['kind']> = ThreePhaseNote & { readonly kind: K }

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  began: { txid: 'text', client: 'text', seq: 'number', readOnly: 'flag' },
  waited: { txid: 'text' },
  read: { txid: 'text' },
  voted: { txid: 'text', vote: 'text', reason: 'text' },
  ended: { txid: 'text' },
  blocked: { about: 'text', forUs: 'number', restored: 'flag' },
  unblocked: { about: 'text', forUs: 'number', decision: 'text', from: 'text' },
  decided: { txid: 'text', decision: 'text', at: 'text', by: 'text', reason: 'text' },
  staged: { txid: 'text', stage: 'text' },
  terminating: { txid: 'text', suspect: 'text' },
  split: { txid: 'text', own: 'text', other: 'text', theirs: 'text' },
} satisfies NoteTableOf<ThreePhaseNote>
