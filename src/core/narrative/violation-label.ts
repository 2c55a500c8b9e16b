/** Labels the violations that a campaign found. */
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { findProtocolInfo } from '../protocol/protocol-info-of.ts'
import type { ProtocolChoice } from '../protocol/contract.ts'
import { checkName } from './verdict-text.ts'

/** "Election Safety violated", as the title of a campaign's group. The cell's settings may choose another protocol. */
export function violationLabel(
  check: string,
  experiment: ProtocolChoice,
  settings: readonly { readonly path: string; readonly value: unknown }[],
): CatalogueText {
  const varied = settings.find(({ path }) => path === 'protocol')?.value
  const info = findProtocolInfo(typeof varied === 'string' ? { protocol: varied } : experiment)
  return textFor('result.illegal', { name: checkName(check, info) })
}
