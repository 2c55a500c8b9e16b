/** Converts between the messages of programs and those of the trace, which need a short `type` and have no envelope. */
import type { Json } from '../../../../core/base/json.ts'
import type { Message } from '../../../../core/model/message.ts'
import { isBody, type Body } from './wire-message.ts'

/** A body, and the parts of its envelope that differ from the link on which it travels. */
export interface Payload {
  readonly body: Json
  /** A node may forward a message without changing its source. */
  readonly src?: string | undefined
  /** A service answers the source, which may not be the node that forwarded the request. */
  readonly dest?: string | undefined
  /** Set by seq-kv on an answer from an old state. Each member is JSON text. */
  readonly stale?: { readonly key: string; readonly value: string; readonly latest: string } | undefined
}

/** The types of Faultline's own messages. */
const reservedTypes = ['Request', 'Response', 'Detector']
const typeLengthMax = 100

/** The body itself if possible, so that its members can be shown, matched and edited. */
export function traceMessage({ body, ...envelope }: Payload): Message {
  const type = isBody(body) ? body['type'] : null
  const isUsable =
    typeof type === 'string' && type !== '' && type.length <= typeLengthMax && !reservedTypes.includes(type)
  const extras = Object.entries(envelope).filter(([, value]) => value !== undefined)
  if (isUsable && extras.length === 0 && !('@body' in (body as Body))) return body as unknown as Message
  return { type: isUsable ? type : 'message', '@body': body, ...Object.fromEntries(extras) } as Message
}

export function payloadOf(message: Message): Payload {
  if (!('@body' in message)) return { body: message as unknown as Json }
  return { ...message, body: message['@body'] as Json }
}
