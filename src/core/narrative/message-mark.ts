/** The summary of a message that diagrams and the transcript show. */
import { fieldsOf, type MessageFields } from '../model/display/message-fields.ts'
import { isClient } from '../model/identity.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { aboutSubject } from '../text/brief-name.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { DropReason, EventOf } from '../trace/event.ts'
import type { LogicalTimestamp } from '../trace/logical-clocks.ts'

/** A message summarised for display: its endpoints, its type and its outcome. */
export interface MessageMark {
  readonly id: number
  /** The `seq` of its send event in the trace. */
  readonly seq: number
  readonly from: string
  readonly to: string
  readonly type: string
  /** The main fields of the message. */
  readonly fields: MessageFields
  /** The message in its sender's words, if its protocol has them. A recording gives them only on request. */
  readonly words?: CatalogueText
  /** With the words: the decree, transaction or lock that they are about, and whether they belong to a periodic poll. */
  readonly subject?: string
  readonly isHousekeeping?: true
  readonly sentUs: number
  /** The time of its delivery or loss. For a message in flight, its due time in the simulator and null in a live run. */
  readonly endUs: number | null
  /**
   * The outcome: delivered, or the reason for the drop. Null if the message was still in flight when the frame was
   * built.
   */
  readonly fate: 'delivered' | DropReason | null
  /** Only on request, and only for messages between nodes. `received` is null unless it was delivered. */
  readonly timestamps?: { readonly sent: LogicalTimestamp; readonly received: LogicalTimestamp | null }
}

/** The part of a protocol that puts its messages into words. */
export type Speaker = Pick<ProtocolInfo, 'messages' | 'paraphrase' | 'subjectOf' | 'isHousekeeping'>

/** Summarises a message for display. `says` holds its main fields and `fate` its outcome so far. */
export function messageMark(
  sent: EventOf<'sent'>,
  { endUs, fate }: Pick<MessageMark, 'endUs' | 'fate'>,
  speaker: Speaker | null = null,
): MessageMark {
  const { id, seq, from, to, message, timeUs } = sent
  const mark = {
    id,
    seq,
    from,
    to,
    type: message.type,
    fields: fieldsOf(message),
    sentUs: timeUs,
    endUs,
    fate,
  }
  const words = speaker === null ? null : wordsOf(speaker, sent)
  return words === null ? mark : { ...mark, ...words }
}

/** Null for a message that is not the protocol's own, or that a fault has corrupted. */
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

/** False if a value is missing or not a finite number, as in a text about a corrupted message. */
function isWhole({ values }: CatalogueText): boolean {
  return Object.values(values).every((value) =>
    typeof value === 'object' ? isWhole(value) : typeof value === 'string' || Number.isFinite(value),
  )
}
