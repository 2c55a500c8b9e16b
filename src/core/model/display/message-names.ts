import { purposeOf, type MessagePurposes, type Purpose } from './purpose.ts'

/**
 * The paper's names for a protocol's messages and fields, where they differ from the wire names. A key is a message type
 * (`PrePrepare`) or a type and a field (`AppendEntries.prevIndex`). The names are for display only and are not translated.
 */
export type PaperNames = Readonly<Record<string, string>>

interface MessageCatalog {
  readonly messages: MessagePurposes
  readonly paperNames?: PaperNames
}

export function messageName({ paperNames }: MessageCatalog, type: string): string {
  return paperNames?.[type] ?? type
}

export function fieldName({ paperNames }: MessageCatalog, type: string, field: string): string {
  return paperNames?.[`${type}.${field}`] ?? field
}

/** The types of a protocol's messages with the given purpose, responses included, in declaration order. */
export function messageTypesFor({ messages }: MessageCatalog, purpose: Purpose): string[] {
  return Object.keys(messages).filter((type) => purposeOf(messages, type).purpose === purpose)
}

/** The names of a protocol whose messages are wrapped in another's, as `Raft.AppendEntries`. */
export function paperNamesWithin(prefix: string, names: PaperNames = {}): PaperNames {
  return Object.fromEntries(Object.entries(names).map(([key, name]) => [`${prefix}.${key}`, name]))
}
