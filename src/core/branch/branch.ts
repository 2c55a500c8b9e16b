/** Branching: deriving an experiment that follows a run up to some time and then differs. */
import { canonicalJson } from '../base/canonical-json.ts'
import type { Fault } from '../model/fault.ts'
import type { Intervention, Handling, MessagePattern } from '../model/intervention.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import type { Operation } from '../model/operation.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ProtocolInfo, Config } from '../protocol/contract.ts'
import { interventionProblem } from '../experiment/validation/intervention-problem.ts'
import { driverCapabilities, type Experiment } from '../experiment/experiment.ts'
import { faultProblem } from '../experiment/validation/fault-problem.ts'
import { allFaults, withoutBudget } from '../experiment/all-faults.ts'
import type { RunSegment } from '../replay/segment.ts'

/**
 * The differences between a branch and its parent from the branch point on. Omitted members are unchanged. Times are in
 * milliseconds from the start of the run and default to the branch point.
 */
export interface BranchChange {
  /** Replaces all faults that have not started by the branch point. */
  readonly faults?: readonly Fault[]
  /** Active faults that end at the branch point, by their ids in the trace: `f1` is the run's first fault. */
  readonly heals?: readonly string[]
  readonly config?: Config
  /** Null removes the injected bug. */
  readonly mutant?: string | null
  /** Client operations in addition to the workload's. */
  readonly operations?: readonly {
    readonly atMs?: number
    readonly client: ClientId
    readonly operation: Operation
    readonly byUser?: true
  }[]
  /** Interventions on messages in flight (`message`: by id in the trace, or by pattern) or on future ones (`next`). */
  readonly messages?: readonly {
    readonly atMs?: number
    readonly message?: number | MessagePattern
    readonly next?: MessagePattern
    readonly how: Handling
  }[]
  /** Pending timers to fire early. */
  readonly timers?: readonly { readonly atMs?: number; readonly node: NodeId; readonly timer: string }[]
}

/** The run that a branch was created from. The branch can be read, run and checked without it. */
export interface RunParent {
  readonly id: string
  readonly fingerprint: string
  /** The time spent on the live driver before the branch point. */
  readonly liveUs: number
  readonly atUs: number
  readonly change: BranchChange
  /** Present if the branch went on from its parent's replayed state, instead of simulating the parent again. */
  readonly segments?: readonly RunSegment[]
}

/** The parts of a branch that were copied from its parent. */
export function segmentsOf(parent: RunParent | null | undefined): readonly RunSegment[] {
  const { segments, liveUs = 0 } = parent ?? {}
  return segments ?? (liveUs === 0 ? [] : [{ driver: 'live', untilUs: liveUs }])
}

/** Whether a run's experiment repeats it, which holds if it was simulated in one piece. */
export function isRepeatable({
  experiment,
  parent,
}: {
  readonly experiment: Experiment
  readonly parent?: RunParent | null | undefined
}): boolean {
  return (
    driverCapabilities[experiment.driver].isDeterministic &&
    (parent?.liveUs ?? 0) === 0 &&
    parent?.segments === undefined
  )
}

/**
 * Returns the experiment whose run equals the parent's up to `atMs` and then applies the change. A simulated run is
 * determined by its experiment and seed, so no state is copied: the change goes into the schedule.
 */
export function branchOf(experiment: Experiment, atMs: number, change: BranchChange): Experiment {
  const interventions = [
    ...(experiment.deeds ?? []),
    ...interventionsOf(change, atMs).map(({ intervention }) => intervention),
  ]
  const branch = { ...withoutBudget(experiment), deeds: interventions }
  if (change.faults === undefined && change.heals === undefined) return branch
  const faults = allFaults(experiment).map((fault, i) =>
    change.heals?.includes(idAt(i)) ? { ...fault, untilMs: atMs } : fault,
  )
  const later = change.faults ?? faults.filter((fault) => fault.atMs >= atMs)
  return { ...branch, faults: [...faults.filter((fault) => fault.atMs < atMs), ...later], storm: null }
}

/** The id that the trace gives to the fault at that index of `allFaults`. */
const idAt = (index: number): string => `f${index + 1}`

/** The differences between a branch and its parent. */
export interface BranchDifference {
  /** Faults that only the branch has, and those that only the parent has. */
  readonly added: readonly Fault[]
  readonly leftOut: readonly Fault[]
  /** Faults that the branch ends earlier. */
  readonly healed?: readonly Fault[]
  /** The interventions that the branch adds. */
  readonly deeds: readonly Intervention[]
}

export function branchDifference(
  experiment: Experiment,
  atMs: number,
  change: BranchChange,
): BranchDifference {
  return {
    ...faultDifference(allFaults(experiment), atMs, change.faults),
    ...(change.heals && { healed: allFaults(experiment).filter((_, i) => change.heals!.includes(idAt(i))) }),
    deeds: interventionsOf(change, atMs).map(({ intervention }) => intervention),
  }
}

/** How a `schedule` from `atMs` on differs from the parent's faults. */
export function faultDifference(
  parentFaults: readonly Fault[],
  atMs: number,
  schedule?: readonly Fault[],
): Pick<BranchDifference, 'added' | 'leftOut'> {
  const before = parentFaults.filter((fault) => fault.atMs >= atMs)
  const after = schedule ?? before
  const without = (faults: readonly Fault[], others: readonly Fault[]): Fault[] => {
    const otherKeys = new Set(others.map((fault) => canonicalJson({ ...fault })))
    return faults.filter((fault) => !otherKeys.has(canonicalJson({ ...fault })))
  }
  return { added: without(after, before), leftOut: without(before, after) }
}

/** Validates a change whose shape is already checked. Returns the first problem with its path, or null. */
export function validateBranchChange(
  experiment: Experiment,
  atMs: number,
  change: BranchChange,
  protocol: ProtocolInfo,
): CatalogueText | null {
  const checkNotBeforeBranch = (timeMs: number): CatalogueText | null =>
    timeMs < atMs ? problemAt('atMs', textFor('experiment.beforeBranchPoint', { timeMs, atMs })) : null
  for (const [index, fault] of (change.faults ?? []).entries()) {
    const problem = checkNotBeforeBranch(fault.atMs) ?? faultProblem(fault, experiment, protocol)
    if (problem !== null) return prefixed(`faults[${index}].`, problem)
  }
  for (const [index, id] of (change.heals ?? []).entries()) {
    const fault = allFaults(experiment).find((_, i) => idAt(i) === id)
    if (fault === undefined || fault.atMs >= atMs || (fault.untilMs ?? Infinity) <= atMs)
      return problemAt(`heals[${index}]`, textFor('experiment.notActiveAtBranchPoint', { id, atMs }))
  }
  for (const { path, intervention } of interventionsOf(change, atMs)) {
    const problem =
      checkNotBeforeBranch(intervention.atMs) ?? interventionProblem(intervention, experiment, protocol)
    if (problem !== null) return textFor('text.joined', { first: path, second: problem })
  }
  return null
}

/** The change as interventions, each with its path in the user's input. */
function interventionsOf(
  { config, mutant, operations = [], messages = [], timers = [] }: BranchChange,
  nowMs: number,
): { readonly path: string; readonly intervention: Intervention }[] {
  const settings = {
    ...(config === undefined ? {} : { config }),
    ...(mutant === undefined ? {} : { mutant }),
  }
  const hasSettings = Object.keys(settings).length > 0
  return [
    ...(hasSettings
      ? [{ path: '', intervention: { kind: 'configure', ...settings, atMs: nowMs } as const }]
      : []),
    ...operations.map(({ atMs = nowMs, client, operation, byUser }, i) => ({
      path: `operations[${i}].`,
      intervention: { kind: 'ask', client, operation, ...(byUser && { byUser }), atMs } as const,
    })),
    ...messages.map(({ atMs = nowMs, message, next = {}, how }, i) => ({
      path: `messages[${i}].`,
      intervention:
        message === undefined
          ? ({ kind: 'intercept', next, how, atMs } as const)
          : ({ kind: 'handle', message, how, atMs } as const),
    })),
    ...timers.map(({ atMs = nowMs, node, timer }, i) => ({
      path: `timers[${i}].`,
      intervention: { kind: 'fire', node, timer, atMs } as const,
    })),
  ]
}
