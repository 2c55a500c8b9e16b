import type { MessageMark } from '../contract/session.ts'
import { fieldsOf } from '../core/model/display/message-fields.ts'
import { isClient } from '../core/model/identity.ts'
import type { ProtocolInfo } from '../core/protocol/contract.ts'
import { aboutSubject } from '../core/text/brief-name.ts'
import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { EventOf } from '../core/trace/event.ts'

/** The part of a protocol that puts its messages into words. */
export type Speaker = Pick<ProtocolInfo, 'messages' | 'paraphrase' | 'subjectOf' | 'isHousekeeping'>

/** Summarises a message for display. `says` holds its main fields and `fate` its outcome so far. */
export function messageMark(
  sent: EventOf<'sent'>,
  { endUs, fate }: Pick<MessageMark, 'endUs' | 'fate'>,
  speaker: Speaker | null = null,
): MessageMark {
  const { id, seq, from, to, message, timeUs } = sent
  const mark = { id, seq, from, to, type: message.type, says: fieldsOf(message), sentUs: timeUs, endUs, fate }
  const words = speaker === null ? null : wordsOf(speaker, sent)
  return words === null ? mark : { ...mark, ...words }
}

/** Null for a message that is not the protocol's own, or that a fault has put out of shape. */
function wordsOf(
  speaker: Speaker,
  { from, to, message }: EventOf<'sent'>,
): Pick<MessageMark, 'words' | 'subject' | 'isHousekeeping'> | null {
  if (isClient(from) || isClient(to) || !Object.hasOwn(speaker.messages, message.type)) return null
  try {
    const words = speaker.paraphrase?.(message) ?? null
    if (words === null || !isWhole(words)) return null
    const subject = speaker.subjectOf?.(message)
    return {
      ...(typeof subject === 'string' ? { words: aboutSubject(subject, words), subject } : { words }),
      ...(speaker.isHousekeeping?.(message) === true && { isHousekeeping: true }),
    }
  } catch {
    return null
  }
}

function isWhole({ values }: CatalogueText): boolean {
  return Object.values(values).every((value) =>
    typeof value === 'object' ? isWhole(value) : typeof value === 'string' || Number.isFinite(value),
  )
}
