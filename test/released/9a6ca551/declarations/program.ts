// Calls the library with what 0.6.0 added. It is type-checked, not run.
import { runExperiment, testProtocol } from 'faultline'
import type { System } from 'faultline'
import courier from '../protocols/courier.ts'

const { tested } = await testProtocol(courier, { seeds: 1 })
export const assertsNothing: true | undefined = tested?.assertsNothing

const run = await runExperiment({ name: 'x', protocol: 'raft' })
export const rule: string | null | undefined = run.result.why.rule

export const failover: Pick<System<'client', {}, string>, 'actions' | 'failoverAction'> = {
  actions: { promote: async () => undefined },
  failoverAction: 'promote',
}
