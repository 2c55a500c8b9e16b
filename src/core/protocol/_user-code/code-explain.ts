/** The texts for user protocols. */
import type { ProtocolCode } from '../../code/manifest.ts'
import { formatLocation, type CodeFailure, type CodeNote } from '../../code/notes.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { hasMessage } from '../../text/catalogue.ts'
import { literal, literalText, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey } from '../../text/format.ts'

/** Returns the event feed's text for a note, or null. A note loaded from a run file may have arbitrary fields. */
export function explainCodeNote(fact: Note, node: NodeId, code: ProtocolCode): CatalogueText | null {
  const note = fact as CodeNote
  if (note.kind === 'deliver') return textFor('broadcast.delivers', { node, value: note.value })
  if (note.kind === 'disconnected') return textFor('code.disconnected', { node, peer: note.peer })
  if (note.kind === 'log') return textFor('code.log', { node, text: note.text })
  if (note.kind === 'role' && shownRoleKey(note.role) !== note.role)
    return textFor('trace.follows', { node, role: shownRoleKey(note.role) })
  return note.kind === 'exception' ? exceptionText(note, node, code) : null
}

/** `node` is null for an exception in an invariant. */
export function exceptionText(failure: CodeFailure, node: NodeId | null, code: ProtocolCode): CatalogueText {
  const values = { place: literal(formatLocation(failure, code)), message: literal(failure.message) }
  return node === null
    ? textFor('code.exception.invariant', values)
    : textFor('code.exception', { ...values, node })
}

/** The catalogue key of a role that a view names. */
export function roleKey(role: string | undefined): string {
  if (role === undefined) return 'code.role.node'
  return ['leader', 'follower', 'candidate'].includes(role) ? `code.role.${role}` : literal(role)
}

/** Translates a role that the catalogue knows. Traces and views keep it as written. */
export function shownRoleKey(key: string): string {
  const translated = `code.role.${literalText(key)?.replaceAll(' ', '-')}`
  return hasMessage(translated) && formatKey(translated, 'en') === literalText(key) ? translated : key
}
