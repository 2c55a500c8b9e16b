import type { Txid } from '../../../model/algorithms/transaction-id.ts'
import type { NodeId } from '../../../model/identity.ts'
import { PerDisk, type StoredWrites, type WriteListener } from '../../../trace/stored-writes.ts'
import type { ReplicaSetup } from '../../contract.ts'
import { participantsOf } from './membership.ts'
import type { CommitmentNote } from './messages.ts'

/**
 * The participants replicate decisions. A commit counts from its first durable record on any node, because it is final
 * then, even if its client is never told. A participant that has written its own record keeps the result in its
 * balances, so deleting the record loses nothing. Aborts are presumed, and need no record.
 */
export function storedWrites({ nodes }: ReplicaSetup, listener: WriteListener): StoredWrites {
  const members = participantsOf(nodes)
  const undecided = new Map<Txid, readonly NodeId[]>()
  const committed = new PerDisk(() => new Set<Txid>())
  return {
    members: () => members,
    observe(event) {
      if (event.kind !== 'noted') return
      const note = event.note as CommitmentNote
      if (note.kind !== 'began' || note.readOnly) return
      // A coordinator whose disk was wiped uses its ids again.
      if (members.some((node) => committed.of(node).has(note.txid))) listener.undetermined()
      undecided.set(note.txid, note.participants)
    },
    stored(node, { kind, table, key }) {
      if (kind !== 'put' || (table !== 'commits' && table !== 'decisions')) return
      const txid = String(key)
      if (table === 'decisions') committed.of(node).add(txid)
      const participants = undecided.get(txid)
      if (participants === undefined) return
      undecided.delete(txid)
      listener.expect((member) => !participants.includes(member) || committed.of(member).has(txid))
    },
    wiped: (node) => void committed.delete(node),
  }
}
