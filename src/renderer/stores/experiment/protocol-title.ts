import { findProtocolInfo } from '../../../core/protocol/protocol-info-of.ts'
import { t } from '../../kit/text/text.ts'

/** The title of a protocol of which only the id is known. A user's protocol is shown by its name. */
export function protocolTitle(id: string): string {
  const info = findProtocolInfo({ protocol: id })
  return info === null ? id.replace(/^custom-/, '') : t(info.title)
}
