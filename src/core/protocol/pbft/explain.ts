import { unreachable } from '../../base/unreachable.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { PaperNames } from '../../model/display/message-names.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { PbftNote } from './messages.ts'

export const paperNames: PaperNames = {
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
  Checkpoint: 'CHECKPOINT',
  ViewChange: 'VIEW-CHANGE',
  NewView: 'NEW-VIEW',
}

/** The event feed's sentence for a note; null for the notes that every request produces. */
export function explain(note: Note, node: NodeId): CatalogueText | null {
  const fact = note as PbftNote
  switch (fact.kind) {
    case 'role':
      return textFor(`pbft.note.${fact.leads ? 'leads' : 'follows'}`, {
        node,
        role: fact.role,
        view: fact.epoch,
      })
    case 'restored':
      return textFor('pbft.note.restored', {
        node,
        view: fact.view,
        executed: fact.executed,
        held: fact.held,
      })
    case 'refused': {
      const { from, type, reason } = fact
      if (reason === 'window' || reason === 'view') return null
      return textFor('pbft.note.refused', {
        node,
        from,
        message: paperNames[type] ?? type,
        reason: `pbft.refusal.${reason}`,
      })
    }
    case 'astray':
      return textFor('pbft.note.astray', { node, seq: fact.seq })
    case 'transferred':
      return textFor('pbft.note.transferred', { node, seq: fact.seq, from: fact.from })
    case 'viewChangeBegun':
      return textFor(`pbft.note.begun.${fact.reason}`, { node, view: fact.view })
    case 'viewEntered':
      return textFor('pbft.note.entered', { node, view: fact.view, orders: fact.toSeq - fact.fromSeq })
    case 'declined':
      return textFor('pbft.note.declined', { node, command: fact.command })
    case 'accepted':
    case 'prepared':
    case 'committed':
    case 'executed':
    case 'stable':
    case 'repairing':
    case 'whole':
      return null
    default:
      return unreachable(fact)
  }
}
