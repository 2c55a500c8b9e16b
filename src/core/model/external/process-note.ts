/** The notes that the external driver writes about the processes that it runs. */
import type { Note } from '../effect.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'

/** A line that a node's process wrote to its standard error. */
export interface StderrNote extends Note {
  readonly kind: 'stderr'
  readonly line: string
}

/** Marks an aborted run: a process did not start, exited or violated its protocol. Light recordings keep this note. */
export interface AbortNote extends Note {
  readonly kind: 'aborted'
  readonly reason: CatalogueText
}

/** seq-kv answered the node from an old state, which it is allowed to do. Each member is JSON text, or `absent`. */
export interface StaleReadNote extends Note {
  readonly kind: 'staleRead'
  readonly key: string
  readonly value: string
  readonly latest: string
}

/** The node wrote to a client without the `in_reply_to` of any of its requests. `body` is the start of its JSON text. */
export interface UnmatchedReplyNote extends Note {
  readonly kind: 'unmatchedReply'
  readonly client: string
  readonly body: string
}

export function isUnmatchedReplyNote(note: Note): note is UnmatchedReplyNote {
  if (note.kind !== 'unmatchedReply') return false
  const { client, body } = note as Partial<UnmatchedReplyNote>
  return typeof client === 'string' && typeof body === 'string'
}

export function isStaleReadNote(note: Note): note is StaleReadNote {
  if (note.kind !== 'staleRead') return false
  const { key, value, latest } = note as Partial<StaleReadNote>
  return [key, value, latest].every((text) => typeof text === 'string')
}

export function isStderrNote(note: Note): note is StderrNote {
  return note.kind === 'stderr' && 'line' in note && typeof note.line === 'string'
}

export function isAbortNote(note: Note): note is AbortNote {
  return note.kind === 'aborted' && 'reason' in note && isCatalogueText(note.reason)
}

/** The reason without the process's last lines, which may follow it. */
export function briefReason({ reason }: AbortNote): CatalogueText {
  // Release 0.2.0 stored the English text as the key, with numbered values.
  const hasLines = ['process.withLastLines', '{0} Its last lines:{1}'].includes(reason.key)
  const problem = reason.values['problem'] ?? reason.values[0]
  return hasLines && typeof problem === 'object' ? problem : reason
}

/** Validates the shape at run time, because the members of a note in a run file are not validated when it is opened. */
function isCatalogueText(value: unknown, depthLeft = 8): value is CatalogueText {
  const { key, values } = (value ?? {}) as { readonly [name: string]: unknown }
  if (depthLeft === 0 || typeof key !== 'string' || typeof values !== 'object' || values === null)
    return false
  return Object.values(values).every(
    (member) =>
      typeof member === 'string' || typeof member === 'number' || isCatalogueText(member, depthLeft - 1),
  )
}
