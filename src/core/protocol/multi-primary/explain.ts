import { canonicalJson } from '../../base/canonical-json.ts'
import { unreachable } from '../../base/unreachable.ts'
import { stampText } from '../../model/crdt/lww-register.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { nodeOf } from './membership.ts'
import { dotText, type Intent, type MultiPrimaryNote } from './messages.ts'

/** The event feed's sentence for a note; null to hide it. */
export function explain(fact: Note, node: NodeId): CatalogueText | null {
  const note = fact as MultiPrimaryNote
  switch (note.kind) {
    case 'role':
      return null
    case 'restored':
      if (note.isNew) return textFor('multi-primary.note.new', { node, actor: note.actor })
      return textFor('multi-primary.note.restored', { node, actor: note.actor, keys: note.keys })
    case 'updated': {
      const { key, intent } = note
      const update = intentText(intent)
      return intent.kind === 'write'
        ? textFor('multi-primary.note.written', { node, key, update, timestamp: stampText(intent.stamp) })
        : textFor('multi-primary.note.updated', { node, key, update })
    }
    case 'overwritten':
      return textFor(`multi-primary.note.${note.isConcurrent ? 'concurrent' : 'skewed'}`, {
        key: note.key,
        value: canonicalJson(note.value),
        node: nodeOf(note.dot.split('#')[0]!),
        byValue: canonicalJson(note.byValue),
        by: nodeOf(note.by.split('#')[0]!),
      })
    case 'siblings': {
      const values = note.values.map((value) => canonicalJson(value)).join(' | ')
      return textFor('multi-primary.note.siblings', { node, key: note.key, values })
    }
    case 'caught-up':
      return textFor('multi-primary.note.caughtUp', { node, from: note.from, count: note.updates })
    default:
      return unreachable(note)
  }
}

/** A change in a notation that needs no translation. */
function intentText(intent: Intent): string {
  switch (intent.kind) {
    case 'write':
    case 'version':
      return `= ${canonicalJson(intent.value)}`
    case 'count':
      return intent.by < 0 ? `− ${-intent.by}` : `+ ${intent.by}`
    case 'add':
      return `∪ {${canonicalJson(intent.element)}}`
    case 'remove':
      return `∖ {${intent.dots.map(dotText).join(' ')}}`
    default:
      return unreachable(intent)
  }
}
