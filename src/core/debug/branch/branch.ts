import { canonicalJson } from '../../base/canonical-json.ts'
import type { Fault } from '../../model/fault.ts'
import type { Intervention, Handling, MessagePattern } from '../../model/intervention.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import { phrase, type Sentence } from '../../model/sentence.ts'
import type { Card, Config } from '../../protocol/contract.ts'
import { interventionProblem } from '../../experiment/validation/intervention-problem.ts'
import { driverAbilities, type Experiment } from '../../experiment/experiment.ts'
import { faultProblem } from '../../experiment/validation/fault-problem.ts'
import { allFaults, unbound } from '../../experiment/all-faults.ts'

/**
 * What is to be otherwise from one moment of a run on; what is absent stays. Times count in milliseconds from the run's
 * start, like everywhere; where one is absent, that moment is meant.
 */
export interface BranchChange {
  /** In place of all faults that have not begun by then. */
  readonly faults?: readonly Fault[]
  readonly config?: Config
  /** Null switches the planted mistake off. */
  readonly mutant?: string | null
  /** What clients ask besides their own operations. */
  readonly operations?: readonly {
    readonly atMs?: number
    readonly client: ClientId
    readonly operation: Operation
  }[]
  /** Some on their way (`message`: one by its number in the trace, or those that fit), or those to come (`next`). */
  readonly messages?: readonly {
    readonly atMs?: number
    readonly message?: number | MessagePattern
    readonly next?: MessagePattern
    readonly how: Handling
  }[]
  /** Timers that nodes have set and that go off. */
  readonly timers?: readonly { readonly atMs?: number; readonly node: NodeId; readonly timer: string }[]
}

/** The run that another one was branched off. Nothing of it is needed to read, run and judge the branch. */
export interface RunParent {
  readonly id: string
  readonly fingerprint: string
  /** So long it ran live, with real threads, before it went on in virtual time; 0: never. */
  readonly liveUs: number
  readonly atUs: number
  readonly change: BranchChange
}

/** Whether a run can happen again: no real thread had a part in it. */
export function isRepeatable({
  experiment,
  parent,
}: {
  readonly experiment: Experiment
  readonly parent?: RunParent | null | undefined
}): boolean {
  return driverAbilities[experiment.driver].isDeterministic && (parent?.liveUs ?? 0) === 0
}

/**
 * The experiment whose run is the same up to that moment and goes its own way from there. A simulated run is its
 * experiment and its seed, so nothing has to be copied: what is otherwise stands in the schedule.
 */
export function branchOf(experiment: Experiment, atMs: number, change: BranchChange): Experiment {
  const interventions = [
    ...(experiment.deeds ?? []),
    ...interventionsOf(change, atMs).map(({ deed: intervention }) => intervention),
  ]
  const branch = { ...unbound(experiment), deeds: interventions }
  if (change.faults === undefined) return branch
  const begun = allFaults(experiment).filter((fault) => fault.atMs < atMs)
  return { ...branch, faults: [...begun, ...change.faults], storm: null }
}

/** What a branch has otherwise than the run that it was branched off, one by one. */
export interface BranchDifference {
  /** Faults that only the branch has, and that only the run before it has. */
  readonly added: readonly Fault[]
  readonly leftOut: readonly Fault[]
  readonly deeds: readonly Intervention[]
}

export function branchDifference(
  experiment: Experiment,
  atMs: number,
  change: BranchChange,
): BranchDifference {
  const before = allFaults(experiment).filter((fault) => fault.atMs >= atMs)
  const after = change.faults ?? before
  const without = (some: readonly Fault[], others: readonly Fault[]): Fault[] => {
    const known = new Set(others.map((fault) => canonicalJson({ ...fault })))
    return some.filter((fault) => !known.has(canonicalJson({ ...fault })))
  }
  return {
    added: without(after, before),
    leftOut: without(before, after),
    deeds: interventionsOf(change, atMs).map(({ deed: intervention }) => intervention),
  }
}

/** What is wrong with a change, as one sentence with the path, or null. Its shape is right already. */
export function branchProblem(
  experiment: Experiment,
  atMs: number,
  change: BranchChange,
  protocol: Card,
): Sentence | null {
  const early = (timeMs: number): Sentence | null =>
    timeMs < atMs ? phrase`atMs: ${timeMs} is before the branch point, ${atMs}` : null
  for (const [index, fault] of (change.faults ?? []).entries()) {
    const problem = early(fault.atMs) ?? faultProblem(fault, experiment, protocol)
    if (problem !== null) return phrase`faults[${index}].${problem}`
  }
  for (const { place, deed: intervention } of interventionsOf(change, atMs)) {
    const problem = early(intervention.atMs) ?? interventionProblem(intervention, experiment, protocol)
    if (problem !== null) return phrase`${place}${problem}`
  }
  return null
}

/** The changes as deeds, each with the place where people wrote it. */
function interventionsOf(
  { config, mutant, operations = [], messages = [], timers = [] }: BranchChange,
  nowMs: number,
): { readonly place: string; readonly deed: Intervention }[] {
  const given = { ...(config === undefined ? {} : { config }), ...(mutant === undefined ? {} : { mutant }) }
  const isOther = Object.keys(given).length > 0
  return [
    ...(isOther ? [{ place: '', deed: { kind: 'configure', ...given, atMs: nowMs } as const }] : []),
    ...operations.map(({ atMs = nowMs, client, operation }, i) => ({
      place: `operations[${i}].`,
      deed: { kind: 'ask', client, operation, atMs } as const,
    })),
    ...messages.map(({ atMs = nowMs, message, next = {}, how }, i) => ({
      place: `messages[${i}].`,
      deed:
        message === undefined
          ? ({ kind: 'intercept', next, how, atMs } as const)
          : ({ kind: 'handle', message, how, atMs } as const),
    })),
    ...timers.map(({ atMs = nowMs, node, timer }, i) => ({
      place: `timers[${i}].`,
      deed: { kind: 'fire', node, timer, atMs } as const,
    })),
  ]
}
