import { required } from '../base/assert.ts'
import type { Protocol, ProtocolChoice } from './contract.ts'
import { protocols } from './registry.ts'

/** The state machine of a validated experiment's protocol. Code that does not run it uses `cardOf`. */
export function protocolOf({ protocol }: ProtocolChoice): Protocol {
  return required(
    protocols.find(({ id }) => id === protocol),
    `There is no protocol ${protocol}.`,
  )
}
