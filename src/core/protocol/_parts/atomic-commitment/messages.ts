/** The messages that two- and three-phase commit share: those up to the votes, and those that end a transaction. */
import type { Change, Write } from '../../../model/clients/bank.ts'
import type { ClientId, NodeId } from '../../../model/identity.ts'
import type { BlockedNote, RoleNote } from '../../../model/note.ts'
import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import type { DecisionCode } from '../../../model/clients/rejection.ts'

export type Vote = 'yes' | 'no' | 'read-only'
export type Decision = 'commit' | 'abort'

/**
 * The reason for a no vote or an abort. `insufficient funds`: permanent. `locked`: a lock wait timed out. `late`: a
 * younger transaction holds the lock. `earlier life`: addressed to an earlier incarnation of the participant.
 * `given up`: a unilateral abort. `no vote in time`: the coordinator timed out. `coordinator lost`: the termination
 * protocol found all participants uncertain. `declined`: a random no vote (`voteNoPercent`), which is not retried.
 */
export type AbortReason =
  | Extract<DecisionCode, 'insufficient funds' | 'declined' | 'locked' | 'late'>
  | 'earlier life'
  | 'given up'
  | 'no vote in time'
  | 'coordinator lost'

/**
 * A vote request with the work to vote on: `Prepare` in two-phase and `CanCommit` in three-phase commit. `life` is
 * the participant's incarnation as last known to the coordinator. Every transaction below `floor` has ended: it is
 * decided and, if committed, acknowledged by all.
 */
export type VoteRequest<T extends string = 'Prepare' | 'CanCommit'> = {
  readonly type: T
  readonly txid: Txid
  readonly life: number
  readonly floor: Txid
  readonly participants: readonly NodeId[]
  readonly changes: readonly Change[]
  readonly readOnly: boolean
}

export type CommitmentMessage =
  /**
   * Sent by a participant when it starts, or in reply to the Hello of a restarted coordinator. `life` is the
   * sender's incarnation.
   */
  | { readonly type: 'Hello'; readonly life: number }
  | {
      readonly type: 'Read'
      readonly txid: Txid
      readonly life: number
      readonly floor: Txid
      readonly accounts: readonly string[]
    }
  | {
      readonly type: 'Values'
      readonly txid: Txid
      readonly balances: { readonly [account: string]: number }
    }
  /** `life` is the participant's own incarnation. */
  | {
      readonly type: 'Vote'
      readonly txid: Txid
      readonly vote: Vote
      readonly reason: AbortReason | null
      readonly life: number
    }
  /** The coordinator has decided to abort. */
  | { readonly type: 'Abort'; readonly txid: Txid }
  /** The commit is on disk. */
  | { readonly type: 'Ack'; readonly txid: Txid }

export type MessageOf<T extends CommitmentMessage['type']> = CommitmentMessage & { readonly type: T }

/** The cause of a decision. Three-phase commit adds fields. */
export type DecisionCause = { readonly reason: AbortReason | null }

/** The notes that both protocols record in the trace. */
export type CommitmentNote<G extends DecisionCause = DecisionCause> =
  | RoleNote
  | {
      readonly kind: 'began'
      readonly txid: Txid
      readonly client: ClientId
      readonly seq: number
      readonly participants: readonly NodeId[]
      readonly readOnly: boolean
    }
  /** A participant's locks are not free: it waits for these older transactions. */
  | {
      readonly kind: 'waited'
      readonly txid: Txid
      readonly accounts: readonly string[]
      readonly holders: readonly Txid[]
    }
  /** A participant read these accounts under shared locks. */
  | { readonly kind: 'read'; readonly txid: Txid; readonly accounts: readonly string[] }
  /** For a yes vote the record is durable, and `writes` are the prepared writes. */
  | {
      readonly kind: 'voted'
      readonly txid: Txid
      readonly vote: Vote
      readonly reason: AbortReason | null
      readonly writes: readonly Write[]
    }
  /** `writes` is empty at the coordinator and for an abort. */
  | ({
      readonly kind: 'decided'
      readonly txid: Txid
      readonly decision: Decision
      readonly at: 'coordinator' | 'participant'
      readonly writes: readonly Write[]
    } & G)
  /** The coordinator has all acknowledgements and forgets the transaction. */
  | { readonly kind: 'ended'; readonly txid: Txid }
  /**
   * A participant is blocked: it cannot decide a transaction on its own. `about` is the transaction id. `restored` is
   * true if the participant recovered the transaction from disk.
   */
  | (BlockedNote & {
      readonly kind: 'blocked'
      readonly accounts: readonly string[]
      readonly writes: readonly Write[]
      readonly restored: boolean
    })
  /**
   * A blocked participant learned the decision from the node `from`. `forUs` is the time for which it was in doubt, in
   * microseconds.
   */
  | (BlockedNote & {
      readonly kind: 'unblocked'
      readonly decision: Decision
      readonly forUs: number
      readonly from: NodeId
    })
