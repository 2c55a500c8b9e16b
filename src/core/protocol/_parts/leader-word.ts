import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo } from '../contract.ts'

/** The protocol's word for its leader, such as "primary", without an article. */
export function leaderWord({ roleNames }: ProtocolInfo): CatalogueText {
  return textFor('why.leader', { role: roleNames?.leader ?? 'leader' })
}
