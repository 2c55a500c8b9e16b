/** Derives what the liveness monitor requires from a run's fault schedule and the protocol's fault model. */
import type { RunSetup } from '../driver/setup.ts'
import { untoleratedFaults } from '../fault/untolerated-faults.ts'
import { isDamaging } from '../fault/kinds/index.ts'
import { isSelector } from '../fault/selector.ts'
import { membershipFaults, targetsOf, type Fault } from '../model/fault.ts'
import type { Intervention } from '../model/intervention.ts'
import { clientIds } from '../model/identity.ts'
import { clusterOf, servesWithout, servesWithoutLeader } from '../protocol/_parts/tolerance.ts'
import { failsFast } from '../workload/policy/client-policy.ts'
import { scriptEndingOf } from './script-ending.ts'
import type { ServiceRequirements } from './service-check.ts'
import { delaysPerOperation, longestOneWayMs } from '../model/settings/sites.ts'

/** The quiet period in which replicas must converge without the help of a client's write; 0: they need not. */
export function convergenceUs(setup: RunSetup): number {
  const { protocol, nodes, config, faults } = setup
  const { faultModel } = protocol
  const mayDiffer = [...untoleratedFaults(protocol), ...membershipFaults]
  if (
    !faultModel.convergesWhenIdle ||
    isOutsideSchedule(setup) ||
    faults.some(({ kind, untilMs }) => untilMs === null || mayDiffer.includes(kind) || isDamaging({ kind }))
  )
    return 0
  const recoveryMs = faultModel.recoveryMs(clusterOf(protocol, nodes, config).config)
  return recoveryMs === null ? 0 : 1000 * (recoveryMs + travelMs(setup))
}

/** The quiet period after which the final invariants of a user's protocol must hold; 0 if its faults excuse them. */
export function finalQuietUs(setup: RunSetup): number {
  const recoveryMs = setup.protocol.code?.manifest.recoveryMs ?? null
  if (recoveryMs === null || isOutsideSchedule(setup)) return 0
  const untolerated = unservedFaults(setup)
  const isExcused = setup.faults.some((fault) => untolerated.includes(fault.kind) || isDamaging(fault))
  return isExcused ? 0 : Math.round(1000 * (recoveryMs + travelMs(setup)))
}

/**
 * Returns the service that is required after the faults. Returns null if clients may be stuck at a node that does not
 * serve, or if the faults are outside the fault model.
 */
export function requiredService(setup: RunSetup): ServiceRequirements | null {
  const { protocol, nodes, config, faults, workload, durationUs, liveness } = setup
  const { faultModel } = protocol
  const untolerated = unservedFaults(setup)
  const ending = scriptEndingOf(setup)
  const probers = ending?.probers
  // Messages give the time in hundredths of a second.
  const calmUs = ending === null ? durationUs : Math.ceil(ending.atUs / 10_000) * 10_000
  const cluster = clusterOf(protocol, nodes, config)
  const recoveryMs = faultModel.recoveryMs(cluster.config)
  const permanentFaults = faults.filter(({ untilMs }) => untilMs === null)
  if (
    recoveryMs === null ||
    probers?.size === 0 ||
    (liveness === 'generator-1' && convergenceUs(setup) > 0) ||
    workload.targeting === 'home' ||
    failsFast(workload.policy) ||
    isOutsideSchedule(setup) ||
    faults.some(({ kind }) => untolerated.includes(kind)) ||
    !isTolerated(permanentFaults, setup)
  )
    return null
  const impairedNodes = targetsOf([...permanentFaults, ...faults.filter(isDamaging)])
  // Damage to a node chosen by a selector may leave no intact copy.
  if (
    faults.some(isDamaging) &&
    (impairedNodes.some(isSelector) || !servesWithout(protocol, impairedNodes, cluster))
  )
    return null
  const lostNodes = faultModel.repairs === true ? targetsOf(permanentFaults) : impairedNodes
  const partitioned = targetsOf(permanentFaults.filter(({ kind }) => kind !== 'crash'))
  const { timeoutMs, backOff } = workload.policy
  // If the protocol needs matching replies, only the second attempt is sent to all nodes. Each partitioned node may
  // cost one more attempt.
  const attempts = (protocol.replyQuorum === undefined ? 1 : 2) + partitioned.length
  const backOffMs = backOff.kind === 'none' ? 0 : nodes * backOff.maxMs
  const lastChangeMs = faults.reduce((last, { atMs, untilMs }) => Math.max(last, untilMs ?? atMs), 0)
  return {
    partitioned,
    hasStaticRedirects: protocol.family === 'locks',
    isContended: liveness !== 'generator-1' && ['atomic-commitment', 'locks'].includes(protocol.family),
    faultsEndUs: Math.max(calmUs, Math.round(lastChangeMs * 1000)),
    recoveryUs: (recoveryMs + travelMs(setup)) * 1000,
    clientTimeoutUs: (attempts * timeoutMs + backOffMs) * 1000,
    isPartial: lostNodes.length > 0 && faultModel.canServe !== undefined,
    clients: probers === undefined ? clientIds(workload.clients) : [...probers.keys()],
    isProbed: probers !== undefined,
    canServe: (operation) => faultModel.canServe?.(operation, lostNodes, cluster) ?? true,
  }
}

/** The kinds of fault after which the protocol need not recover. */
function unservedFaults({ protocol }: RunSetup): string[] {
  const { servesUnderDrift } = protocol.faultModel
  return untoleratedFaults(protocol).filter((kind) => kind !== 'clock' || servesUnderDrift !== true)
}

/** The time that the messages of a recovery spend between sites. */
function travelMs(setup: RunSetup): number {
  return Math.ceil(delaysPerOperation * longestOneWayMs(setup))
}

/** Whether something other than the fault schedule may keep nodes down or block messages. */
function isOutsideSchedule(setup: RunSetup): boolean {
  const { deeds = [], supervisor = null } = setup
  if (supervisor !== null) return true
  return scriptEndingOf(setup)?.kind === 'calm'
    ? deeds.some(isTampering)
    : deeds.some(({ kind }) => kind !== 'ask')
}

function isTampering(intervention: Intervention): boolean {
  return intervention.kind === 'configure' || ('how' in intervention && intervention.how.kind === 'edit')
}

/** Whether permanent faults only remove single nodes, and the protocol claims to serve without those. */
function isTolerated(permanent: readonly Fault[], { protocol, nodes, config }: RunSetup): boolean {
  if (permanent.length === 0) return true
  const removesNode = (fault: Fault): boolean =>
    fault.kind === 'crash' ||
    (fault.kind === 'pause' && protocol.code?.manifest.majorityServes === true) ||
    (fault.kind === 'partition' && ['isolate', 'one-way'].includes(fault.shape))
  if (!permanent.every(removesNode)) return false
  const cluster = clusterOf(protocol, nodes, config)
  const lost = targetsOf(permanent)
  if (!lost.some(isSelector)) return servesWithout(protocol, lost, cluster)
  return permanent.length === 1 && lost[0] === 'leader' && servesWithoutLeader(protocol, cluster)
}
