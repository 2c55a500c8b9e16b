import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { systemProtocol } from '../../../core/protocol/external/system-manifest.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'

/**
 * The key of the text that explains a protocol's setting: its own, or that of a setting which several protocols have.
 * Null for a user's protocol or system, where the same name may mean something else.
 */
export function settingHintKey({ id, code }: Pick<ProtocolInfo, 'id' | 'code'>, name: string): string | null {
  if (code !== undefined || id === systemProtocol) return null
  return [`setting.${id}.${name}`, `setting.shared.${name}`].find((key) => hasMessage(key)) ?? null
}
