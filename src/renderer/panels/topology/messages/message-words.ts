import type { MessageMark } from '../../../../contract/session.ts'
import { fieldName, messageName } from '../../../../core/model/display/message-names.ts'
import type { ProtocolInfo } from '../../../../core/protocol/contract.ts'
import '../../../kit/text/node-words.ts'
import { localize } from '../../../kit/text/text.ts'

/** The most fields of a message without words. */
const fieldsMax = 5

/** A message as its bubble shows it. */
export function messageWords(
  info: ProtocolInfo,
  { type, words, fields }: MessageMark,
): { readonly name: string; readonly text: string } {
  const name = shortName(info, type)
  if (words !== undefined) return { name, text: localize(words) }
  const shown = Object.entries(fields).slice(0, fieldsMax)
  return { name, text: shown.map(([field, value]) => `${fieldName(info, type, field)} ${value}`).join(', ') }
}

/** The prefix of a wrapped message, as in `Raft.AppendEntries`, says nothing on a group's own links. */
export function shortName(info: ProtocolInfo, type: string): string {
  return info.code === undefined ? messageName(info, type).replace(/^Raft\./, '') : type
}
