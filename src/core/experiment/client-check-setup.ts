import { clientChecks, promisedChecks } from '../check/run/check-names.ts'
import type { CheckSetup } from '../check/run/check-setup.ts'
import { nodeIdsOf } from '../model/identity.ts'
import { maelstromSettings } from '../model/external/maelstrom-settings.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { completeConfig, type ProtocolInfo } from '../protocol/contract.ts'
import { systemProtocol } from '../protocol/_external/system-manifest.ts'
import type { Experiment } from './experiment.ts'

/** The setup for checking what clients observed. It needs only the `ProtocolInfo`; `checkSetup` adds the invariants. */
export function clientCheckSetup(
  experiment: Experiment,
  info: ProtocolInfo = protocolInfoOf(experiment),
): CheckSetup {
  const workload = experiment.workload.kind
  const config = completeConfig(info.configFields, experiment.config)
  const hasReplicas = info.restMs !== undefined
  const maelstrom = maelstromChecks(experiment)
  const system = systemChecksOf(experiment)
  return {
    nodes: nodeIdsOf(experiment),
    config,
    workload,
    accounts: experiment.workload.accounts,
    copies: hasReplicas,
    consistency: info.code?.manifest.consistency,
    ...(maelstrom && { maelstrom }),
    ...(system && { system }),
    promises: info.guarantees?.(config, workload) ?? null,
    tables: info.tables,
    invariants: [],
    durability: [],
    // Light recordings and external systems show no disk writes. Checks that need them answer `unknown` if requested by name.
    checks:
      experiment.checks ??
      (system && promisedChecks(workload, experiment.system?.promises ?? null)) ??
      (experiment.recording === 'light' || info.external !== undefined
        ? clientChecks({ workload, copies: hasReplicas, maelstrom })
        : null),
  }
}

function systemChecksOf({ protocol, faults, durationSeconds }: Experiment): CheckSetup['system'] {
  if (protocol !== systemProtocol) return undefined
  return { unreachedFaults: faults.filter(({ atMs }) => atMs > durationSeconds * 1000).length }
}

function maelstromChecks(experiment: Experiment): CheckSetup['maelstrom'] {
  const settings = maelstromSettings(experiment)
  if (settings === null) return undefined
  const quietUs = Math.round(settings.recoveryMs * 1000)
  return {
    okFractionMin: settings.availability,
    finalReadsUs: Math.round(experiment.durationSeconds * 1_000_000) + quietUs,
    quietUs,
    timeoutUs: Math.round(experiment.workload.policy.timeoutMs * 1000),
  }
}
