/** Prepares an experiment for the real system that an adapter describes. */
import { redactPaths } from '#platform/private-paths.ts'
import { launchText, type ModuleLaunch } from '../../../contract/launch.ts'
import { UserError } from '../../../contract/user-error.ts'
import { required } from '../../../core/base/assert.ts'
import type { ExperimentFile } from '../../../core/experiment/experiment-file.ts'
import { kindOfFault } from '../../../core/fault/kinds/index.ts'
import type { Fault } from '../../../core/model/fault.ts'
import {
  typedConfig,
  type DescribedSystem,
  type SystemManifest,
} from '../../../core/protocol/_external/system-manifest.ts'
import type { Config } from '../../../core/protocol/contract.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { driverOf } from '../../../host/run/driver-of.ts'

export { unpromisedCheck } from '../core/experiment/test-plan.ts'
export { firstInvalidRead } from '../../../core/protocol/_user-code/code-validity.ts'

/** Runs the adapter's code in a process of its own, so only the user may have named `path`. */
export function describeSystem(path: string, config: Config, signal?: AbortSignal): Promise<DescribedSystem> {
  const external = driverOf('external')
  return required(external.describeSystem?.(path, config, signal), 'The external driver describes systems.')
}

/** Why this computer cannot inject a power loss, as a clause; null if it can. It probes the temporary folder. */
export function powerLossProblem(): Promise<CatalogueText | null> {
  return required(driverOf('external').powerLossProblem?.(), 'The external driver probes for power loss.')
}

/** Refuses a scheduled power loss that this computer cannot inject. */
export async function checkCanLosePower(faults: readonly Fault[]): Promise<void> {
  const reason = faults.some(({ kind }) => kind === 'power-loss') ? await powerLossProblem() : null
  if (reason !== null) throw new UserError(textFor('power.unavailable', { reason }))
}

/**
 * Returns the fields with the adapter's manifest in place of any stored one, and with the defaults for real systems.
 * They are not validated.
 */
export async function withSystem(
  path: string,
  fields: Partial<ExperimentFile>,
  signal?: AbortSignal,
): Promise<{ readonly file: ExperimentFile & { system: SystemManifest }; readonly launch: ModuleLaunch }> {
  const { protocol = 'system', config = {}, workload = {} } = fields
  if (protocol !== 'system') throw new UserError(textFor('adapter.otherProtocol', { protocol }))
  const {
    failoverMs: _,
    failoverAction: _a,
    canPause: _p,
    ...system
  } = await describeSystem(path, config, signal)
  checkCanInject(fields.faults ?? [], system)
  await checkCanLosePower(fields.faults ?? [])
  const timeoutMs = workload.policy?.timeoutMs ?? 1_500
  const file: ExperimentFile & { system: SystemManifest } = {
    name: system.name,
    ...fields,
    protocol,
    system,
    config: typedConfig(config, system.settings),
    launched: redactPaths(launchText([path])),
    workload: {
      clients: 3 * (fields.nodes ?? system.nodes),
      ratePerSecond: 100,
      targeting: 'home',
      ...workload,
      policy: { timeoutMs, giveUpMs: 2 * timeoutMs, retries: 0, ...workload.policy },
    },
  }
  return { file, launch: { system: 'module', path } }
}

/** Refuses network faults where no proxy can tell the nodes apart, and faults on a leader that no node can be. */
export function checkCanInject(faults: readonly Fault[], { network, hasRoles }: SystemManifest): void {
  const isOnLeader = (fault: Fault): boolean =>
    ('target' in fault && fault.target === 'leader') || ('links' in fault && fault.links === 'leader')
  if (!hasRoles && faults.some(isOnLeader)) throw new UserError(textFor('adapter.leaderNeedsRole'))
  if (network === 'none' && faults.some(({ kind }) => kindOfFault(kind).group === 'network'))
    throw new UserError(textFor('proxy.needsLinux'))
}
