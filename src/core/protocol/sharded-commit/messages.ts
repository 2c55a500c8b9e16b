import type { Change, Write } from '../../model/clients/bank.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { roleNotes, type BlockedNote, type NoteTableOf, type RoleNote } from '../../model/note.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { GroupMessage, GroupNote } from '../_parts/nested.ts'
import type { RaftMessage } from '../raft/machine.ts'
import type { DecisionCode } from '../../model/clients/rejection.ts'

/**
 * The epoch of a transaction id is the term in which its coordinator leads. A term has one leader, and a node never
 * leads the same term twice, so ids are unique.
 */
export function termOf(txid: Txid): number {
  return Number(txid.slice(0, txid.indexOf('.')))
}

export type Decision = 'commit' | 'abort'

/**
 * The reason for a no vote or an abort. `insufficient funds`: permanent. `locked`: another transaction is prepared on
 * the account. `late`: the transaction has ended here, or is below the low watermark. `no vote in time`: the
 * coordinator timed out.
 */
export type AbortReason = Extract<DecisionCode, 'insufficient funds' | 'locked' | 'late'> | 'no vote in time'

export type Balances = { readonly [account: string]: number }

/** The coordinator's vote request to a shard. Every transaction below `floor` has ended. */
export interface Prepare {
  readonly type: 'Prepare'
  readonly txid: Txid
  readonly floor: Txid
  /** Groups that vote. */
  readonly participants: readonly string[]
  readonly changes: readonly Change[]
  /** A read-only transaction: it takes shared locks, and the vote carries the balances. */
  readonly reading: boolean
}

/**
 * A message between groups. `group` is the shard that is asked or answers. `by` is the sending leader, which the
 * receiver addresses next. A replica that does not lead forwards it once (`passed`).
 */
export type InterGroupMessage = {
  readonly group: string
  readonly by: NodeId
  readonly passed?: true
} & (
  | Prepare
  | {
      readonly type: 'Vote'
      readonly txid: Txid
      readonly vote: 'yes' | 'no'
      readonly reason: AbortReason | null
      readonly balances: Balances | null
    }
  | { readonly type: 'Commit'; readonly txid: Txid }
  | { readonly type: 'Abort'; readonly txid: Txid }
  | { readonly type: 'Ack'; readonly txid: Txid }
  /** A shard whose transaction is in doubt asks the coordinator's group. */
  | { readonly type: 'Inquiry'; readonly txid: Txid }
)

export type ShardedMessage = InterGroupMessage | GroupMessage<'Raft', RaftMessage>

/** An outcome of a group's log. Every replica notes it when it applies the entry. */
export type AppliedNote =
  | {
      readonly kind: 'voted'
      readonly txid: Txid
      readonly vote: 'yes' | 'no'
      readonly reason: AbortReason | null
      readonly reading: boolean
      readonly accounts: readonly string[]
      readonly writes: readonly Write[]
    }
  | {
      readonly kind: 'decided'
      readonly txid: Txid
      readonly decision: Decision
      readonly at: 'coordinator' | 'shard'
      readonly reading: boolean
      readonly writes: readonly Write[]
    }

export type ShardedNote =
  | RoleNote
  | GroupNote
  | (AppliedNote & { readonly group: string })
  | {
      readonly kind: 'began'
      readonly txid: Txid
      readonly client: ClientId
      readonly seq: number
      readonly participants: readonly string[]
      readonly reading: boolean
    }
  /** The coordinator's leader abandons the transaction. This is logged only if it ends the client's request. */
  | { readonly kind: 'gaveUp'; readonly txid: Txid; readonly reason: AbortReason }
  /** The coordinator's leader has every acknowledgement. */
  | { readonly kind: 'ended'; readonly txid: Txid }
  /**
   * A group has a new leader that has applied its whole log. `open` is the number of unfinished transactions in that
   * log.
   */
  | { readonly kind: 'tookOver'; readonly group: string; readonly term: number; readonly open: number }
  /** A shard is in doubt about the transaction whose id is `about`, and keeps these accounts locked. */
  | (BlockedNote & { readonly kind: 'blocked'; readonly group: string; readonly accounts: readonly string[] })
  | (BlockedNote & {
      readonly kind: 'unblocked'
      readonly group: string
      readonly decision: Decision
      readonly forUs: number
    })

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  group: { group: 'text' },
  voted: { txid: 'text', vote: 'text', reason: 'text', reading: 'flag', group: 'text' },
  decided: { txid: 'text', decision: 'text', at: 'text', reading: 'flag', group: 'text' },
  began: { txid: 'text', client: 'text', seq: 'number', reading: 'flag' },
  gaveUp: { txid: 'text', reason: 'text' },
  ended: { txid: 'text' },
  tookOver: { group: 'text', term: 'number', open: 'number' },
  blocked: { about: 'text', forUs: 'number', group: 'text' },
  unblocked: { about: 'text', forUs: 'number', group: 'text', decision: 'text' },
} satisfies NoteTableOf<ShardedNote>
