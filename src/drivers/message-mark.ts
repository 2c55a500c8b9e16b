import type { MessageMark } from '../contract/session.ts'
import { fieldsOf } from '../core/model/display/message-fields.ts'
import type { EventOf } from '../core/trace/event.ts'

/** Summarises a message for display. `says` holds its main fields and `fate` its outcome so far. */
export function messageMark(
  { id, seq, from, to, message, timeUs }: EventOf<'sent'>,
  { endUs, fate }: Pick<MessageMark, 'endUs' | 'fate'>,
): MessageMark {
  return { id, seq, from, to, type: message.type, says: fieldsOf(message), sentUs: timeUs, endUs, fate }
}
