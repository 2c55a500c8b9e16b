import { required } from '../base/assert.ts'
import type { Protocol, ProtocolChoice } from './contract.ts'
import { withoutMachine } from './external/external-info.ts'
import { externalInfos } from './external/external-infos.ts'
import { systemInfo } from './external/system-info.ts'
import { systemProtocol } from './external/system-manifest.ts'
import { protocols } from './registry.ts'
import { codeProtocol } from './code-machine.ts'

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
