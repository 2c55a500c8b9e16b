import type { Message } from '../../model/message.ts'
import { unreachable } from '../../base/unreachable.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { DynamoMessage, DynamoNote } from './messages.ts'

/** The event feed shows only unusual events: substitutes, hints, repairs and differences. */
export function explain(rawNote: Note, node: NodeId): CatalogueText | null {
  const note = rawNote as DynamoNote
  switch (note.kind) {
    case 'hinted':
      return textFor('dynamo.note.hinted', { node, key: note.key, owner: note.owner, at: note.at })
    case 'handedOff':
      return textFor('dynamo.note.handedOff', { node, key: note.key, owner: note.owner })
    case 'repaired':
      return textFor('dynamo.note.repaired', { node, key: note.key, nodes: note.nodes.join(' ') })
    case 'doubted':
      return textFor('dynamo.note.doubted', { node, about: note.about })
    case 'exchanged':
      return textFor('dynamo.note.exchanged', { node, peer: note.peer, keys: note.keys.join(' ') })
    case 'gaveUp':
      return textFor(`dynamo.note.${note.isLost ? 'lost' : 'void'}`, {
        node,
        key: note.key,
        actor: note.actor,
      })
    case 'role':
    case 'repairing':
    case 'whole':
    case 'began':
    case 'stored':
    case 'read':
    case 'offered':
    case 'agreed':
      return null
    default:
      return unreachable(note)
  }
}

export function paraphrase(sent: Message): CatalogueText | null {
  const message = sent as DynamoMessage
  if (!('key' in message)) return null
  const { key, type } = message
  if (!('versions' in message)) return textFor(`says.dynamo.${type}`, { key })
  if (message.versions.length === 0) return textFor('says.dynamo.none', { key })
  const value = message.versions.map((version) => JSON.stringify(version.value)).join(', ')
  return textFor(`says.dynamo.${type}`, { key, value })
}
