import type { Json } from '../../base/json.ts'
import { txidText } from '../../text/argument-types.ts'
import type { Message } from '../message.ts'
import { operationText } from './operation-text.ts'
import type { Operation } from '../operation.ts'

/** A summary of a message's fields: numbers and booleans as they are, other values as text. Unset fields are omitted. */
export interface MessageFields {
  readonly [name: string]: string | number | boolean
}

const txidFields = new Set(['txid', 'floor'])
const textMax = 60
/** For a longer list, only the length is shown. */
const listedMax = 5

export function fieldsOf(message: Message): MessageFields {
  const { type: _, message: inner, ...members } = message as Message & { readonly [name: string]: Json }
  // A replication group's message is wrapped in another message.
  const innerMessage =
    typeof inner === 'object' && inner !== null && 'type' in inner && typeof inner['type'] === 'string'
      ? (inner as unknown as Message)
      : null
  const fields = Object.entries(members).flatMap(([name, value]) => {
    const summary =
      txidFields.has(name) && typeof value === 'string' ? txidText(value) : summarizeValue(value)
    return summary === null ? [] : [[name, summary] as const]
  })
  return {
    ...Object.fromEntries(fields),
    ...(innerMessage === null ? {} : { message: innerMessage.type, ...fieldsOf(innerMessage) }),
  }
}

function summarizeValue(value: Json | undefined): string | number | boolean | null {
  if (value === undefined || value === null) return null
  if (typeof value === 'number' || typeof value === 'boolean') return value
  if (typeof value === 'string') return truncate(value)
  if (Array.isArray(value)) {
    const isShort =
      value.length > 0 && value.length <= listedMax && value.every((item) => typeof item !== 'object')
    return isShort ? truncate(value.join(' ')) : `(${value.length})`
  }
  const operation = 'f' in value ? tryOperationText(value) : null
  if (operation !== null) return truncate(operation)
  const parts = Object.entries(value).flatMap(([name, part]) => {
    const summary = summarizeValue(part)
    return summary === null ? [] : [`${name} ${summary}`]
  })
  return truncate(parts.join(', '))
}

/** Returns null if the value only resembles an operation, since the messages of users' programs may hold anything. */
function tryOperationText(value: object): string | null {
  try {
    const text = operationText(value as Operation)
    return text.includes('undefined') ? null : text
  } catch {
    return null
  }
}

function truncate(text: string): string {
  return text.length > textMax ? `${text.slice(0, textMax - 1)}…` : text
}
