import { required } from '../base/assert.ts'
import type { Protocol, ProtocolChoice } from './contract.ts'
import { withoutMachine } from './_external/external-info.ts'
import { externalInfos } from './_external/external-infos.ts'
import { systemInfo } from './_external/system-info.ts'
import { systemProtocol } from './_external/system-manifest.ts'
import { protocols } from './registry.ts'
import { codeProtocol } from './_user-code/code-machine.ts'

/** The state machine of a validated experiment's protocol. Code that does not run it uses `protocolInfoOf`. */
export function protocolOf(choice: ProtocolChoice): Protocol {
  const { protocol, code, seed = 0 } = choice
  if (code !== undefined) return codeProtocol(code, seed)
  if (protocol === systemProtocol) return withoutMachine(systemInfo(choice))
  const external = externalInfos.find(({ id }) => id === protocol)
  if (external !== undefined) return withoutMachine(external)
  return required(
    protocols.find(({ id }) => id === protocol),
    `There is no protocol ${protocol}.`,
  )
}
