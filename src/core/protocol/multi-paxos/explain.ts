import { unreachable } from '../../base/unreachable.ts'
import { ballotText, type Ballot } from '../../model/algorithms/ballot.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { DiscardNote } from '../../trace/replaced-entries.ts'
import type { PaxosNote } from './messages.ts'

/** The event feed's sentence for a note; null for the notes that every command produces. */
export function explain(note: Note, node: NodeId): CatalogueText | null {
  const fact = note as PaxosNote | DiscardNote
  switch (fact.kind) {
    case 'discarded':
      return textFor('multi-paxos.note.discarded', { node, slot: fact.index, count: fact.count })
    case 'role':
      return textFor(`multi-paxos.note.${fact.leads ? 'leads' : 'follows'}`, { node, role: fact.role })
    case 'restored':
      return textFor('multi-paxos.note.restored', { node, executed: fact.executed, votes: fact.votes })
    case 'suspected':
      if (fact.leader === null) return textFor('multi-paxos.note.missed', { node })
      return textFor('multi-paxos.note.suspected', { node, leader: fact.leader })
    case 'preempted':
      return textFor('multi-paxos.note.preempted', {
        node,
        ballot: formatBallot(fact.ballot),
        by: formatBallot(fact.by),
      })
    case 'quorumLost':
      return textFor('multi-paxos.note.quorumLost', { node, ballot: formatBallot(fact.ballot) })
    case 'adopted':
    case 'filled': {
      const slots = slotsText(fact.slots)
      return textFor(`multi-paxos.note.${fact.kind}`, { node, slots, ballot: formatBallot(fact.ballot) })
    }
    case 'executed':
    case 'repairing':
    case 'whole':
      return null
    case 'snapshotTaken':
      return textFor('multi-paxos.note.snapshotTaken', { node, slot: fact.slot, cleared: fact.clearedUpTo })
    case 'snapshotInstalled':
      return textFor('multi-paxos.note.snapshotInstalled', { node, slot: fact.slot, from: fact.from })
    case 'declined':
      return textFor('multi-paxos.note.declined', { node, command: fact.command })
    default:
      return unreachable(fact)
  }
}

function formatBallot(ballot: Ballot): string {
  return ballotText(ballot)
}

function slotsText(slots: readonly number[]): string {
  const [first, last] = [slots[0] ?? 0, slots.at(-1) ?? 0]
  if (first === last) return String(first)
  return last - first + 1 === slots.length ? `${first}–${last}` : slots.join(', ')
}
