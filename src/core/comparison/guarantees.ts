/** Derives from a protocol's declarations what an experiment guarantees, without running it. */
import { clientChecks } from '../check/run/check-names.ts'
import { allFaults } from '../experiment/all-faults.ts'
import { isTampered, leavesIntactReplicas } from '../experiment/budget/fault-budget.ts'
import { reasonsOutsideModel } from '../experiment/budget/outside-model.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { violatedConfigRule } from '../experiment/validation/config-problem.ts'
import { isDamaging } from '../fault/kinds/index.ts'
import { untoleratedFaults } from '../fault/untolerated-faults.ts'
import { nodeIdsOf } from '../model/identity.ts'
import { injectedBugOf, type Handling } from '../model/intervention.ts'
import { completeConfig, driftPercentAllowed, type ProtocolInfo } from '../protocol/contract.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import type { Guarantee } from './compared-run.ts'

/** The fault that has the same effect on a message. */
const equivalentFaults: { readonly [how in Handling['kind']]: string } = {
  hold: 'delay',
  delay: 'delay',
  deliver: 'reorder',
  drop: 'loss',
  double: 'duplicate',
  edit: 'corrupt',
}

export function guaranteeOf(experiment: Experiment): Guarantee {
  const info = protocolInfoOf(experiment)
  const checks = dataChecks(experiment, info)
  if (checks.length === 0) return 'no-data'
  const declared = declaredChecks(experiment)
  const isUnproven = info.code !== undefined || info.external !== undefined
  const isBroken = injectedBugOf(experiment) !== null || violatedConfigRule(experiment, info) !== null
  if (isUnproven || isBroken || isTampered(experiment) || !checks.every((check) => declared.includes(check)))
    return 'none'
  if (isBeyondModel(experiment) || intervenesBeyondModel(experiment, info)) return 'beyond'
  // No check is violated if all replicas of a key rot and say so, but the key is lost.
  const planned = { ...experiment, faults: allFaults(experiment, info) }
  return planned.faults.some(isDamaging) && !leavesIntactReplicas(planned, info) ? 'none' : 'guaranteed'
}

export function isBeyondModel(experiment: Experiment): boolean {
  const info = protocolInfoOf(experiment)
  return reasonsOutsideModel({ ...experiment, faults: allFaults(experiment, info) }, info).length > 0
}

/** The number of lost disks that the data survives; null if the protocol declares none. */
export function toleratedWipesOf(experiment: Experiment): number | null {
  const { faultModel, configFields } = protocolInfoOf(experiment)
  const config = completeConfig(configFields, experiment.config)
  return faultModel.toleratedWipes?.({ nodes: nodeIdsOf(experiment), config }) ?? null
}

/** The checks of the clients' history that the settings guarantee, and the invariants that they leave switched on. */
export function declaredChecks(experiment: Experiment): string[] {
  const info = protocolInfoOf(experiment)
  const config = completeConfig(info.configFields, experiment.config)
  const workload = experiment.workload.kind
  const guaranteed = info.guarantees?.(config, workload)
  const disabled =
    info.disabledInvariants?.({ config, workload, interventions: experiment.deeds ?? [] }) ?? {}
  return [
    ...dataChecks(experiment, info).filter((check) => guaranteed?.includes(check) ?? true),
    ...info.names.invariant.filter((id) => typeof disabled[id] !== 'string'),
  ]
}

/** A timer that is fired early is a clock that leaps. */
function intervenesBeyondModel(
  { deeds: interventions = [], config }: Experiment,
  info: ProtocolInfo,
): boolean {
  const trustsClocks =
    driftPercentAllowed(info.faultModel, completeConfig(info.configFields, config)) < Infinity
  return interventions.some((intervention) =>
    'how' in intervention
      ? untoleratedFaults(info).includes(equivalentFaults[intervention.how.kind])
      : intervention.kind === 'fire' && trustsClocks,
  )
}

function dataChecks({ workload }: Experiment, info: ProtocolInfo): string[] {
  return clientChecks({ workload: workload.kind, copies: info.restMs !== undefined })
}
