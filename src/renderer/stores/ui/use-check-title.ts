import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { checkName } from '../../../core/narrative/verdict-text.ts'
import { localize } from '../../kit/text/text.ts'

/** A check's name in the current language. */
export function useCheckTitle(): (check: string, protocol: ProtocolInfo | null) => string {
  return (check, protocol) => localize(checkName(check, protocol))
}
