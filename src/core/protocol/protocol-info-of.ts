import { required } from '../base/assert.ts'
import { protocolInfos } from './protocol-infos.ts'
import type { ProtocolInfo, ProtocolChoice } from './contract.ts'
import { externalInfos } from './_external/external-infos.ts'
import { systemInfo } from './_external/system-info.ts'
import { systemProtocol } from './_external/system-manifest.ts'
import { codeProtocolInfo } from './_user-code/code-info.ts'

/** Returns the `ProtocolInfo` of a validated experiment's protocol. */
export function protocolInfoOf(experiment: ProtocolChoice): ProtocolInfo {
  return required(findProtocolInfo(experiment), `There is no protocol ${experiment.protocol}.`)
}

/** Like `protocolInfoOf`, but returns null if this version does not know the protocol. */
export function findProtocolInfo(choice: ProtocolChoice): ProtocolInfo | null {
  const { protocol, code } = choice
  if (code !== undefined) return codeProtocolInfo(code)
  if (protocol === systemProtocol) return systemInfo(choice)
  return (
    protocolInfos.find(({ id }) => id === protocol) ?? externalInfos.find(({ id }) => id === protocol) ?? null
  )
}

/** The ids that an experiment may name, for error messages. */
export function knownProtocolIds(): string[] {
  return protocolInfos.map(({ id }) => id)
}
