/** The experiment that repeats a run with another seed, size, setting or system. */
import type { Fault } from '../model/fault.ts'
import { nodeNamePattern, without, type NodeId } from '../model/identity.ts'
import { addedNodesOf } from '../model/intervention.ts'
import {
  isFaultMove,
  namesIn,
  restIndexOf,
  startingAt,
  withRoles,
  type MoveRole,
  type RolesByName,
  type ScheduledMove,
} from '../model/meaning.ts'
import { rowsOfEntries, type MoveRow } from '../trace/move-row.ts'
import { withFormat } from './experiment-format.ts'
import { driverCapabilities, type Experiment } from './experiment.ts'
import { endingAfterStart } from './run-schedule.ts'
import { plannedExperiment, type StoppableRun } from './stopped-run.ts'
import { durationSecondsMax } from '../model/settings/run-length.ts'
import { wasSandbox } from '../workload/workload.ts'

export interface RecordedMoves {
  /** With the names and times of the run. */
  readonly experiment: Experiment
  readonly moveRows: readonly MoveRow[]
}

/**
 * Gives each move the meaning that its row has recorded. A run of a release up to 0.9.0 has none, so its moves keep their
 * names and times, and only the largest side of a partition by hand becomes the rest.
 */
export function experimentByMeaning({ experiment, moveRows }: RecordedMoves): Experiment {
  const isMeant = ({ isManual, planned }: MoveRow): boolean => isManual || planned !== undefined
  if (!moveRows.some(isMeant) || driverCapabilities[experiment.driver].needsLaunch) return experiment
  const entries = [...experiment.faults, ...(experiment.deeds ?? [])]
  const rows = rowsOfEntries(entries, moveRows)
  const added = addedNodesOf(experiment)
  const moves = entries.flatMap((entry, i) => {
    const row = rows[i]
    if (row?.isImplied === true) return []
    return row !== undefined && isMeant(row) ? meantMove(entry, row, moveRows, added) : entry
  })
  return withMoves(experiment, moves)
}

/**
 * The experiment to run again or to share. A simulated run repeats itself exactly. Any other goes differently each time, so
 * it is repeated by its meaning.
 */
export function repeatableExperiment(run: RecordedMoves & StoppableRun): Experiment {
  const experiment = plannedExperiment(run)
  return driverCapabilities[experiment.driver].isDeterministic
    ? experiment
    : experimentByMeaning({ ...run, experiment })
}

/** A slowed sandbox is often finished a fraction of a second after its last fault, and so before any failover. */
const recoverySecondsMin = 2
const recoverySeconds = 3

/** Lengthens a sandbox that ends too soon after its last fault for another cluster to show whether it recovers. */
export function withRecoveryTime(experiment: Experiment): Experiment {
  const { faults, durationSeconds } = experiment
  const startsMs = faults.map(({ atMs }) => atMs).filter((atMs) => atMs > 0 && atMs < 1000 * durationSeconds)
  const lastSeconds = startsMs.reduce((last, atMs) => Math.max(last, atMs), -Infinity) / 1000
  if (!wasSandbox(experiment) || durationSeconds - lastSeconds >= recoverySecondsMin) return experiment
  return {
    ...experiment,
    durationSeconds: Math.min(durationSecondsMax, Math.ceil(lastSeconds + recoverySeconds)),
  }
}

/** The experiment with these faults and interventions. `same` stays only on a name that has had a role. */
export function withMoves(experiment: Experiment, given: readonly ScheduledMove[]): Experiment {
  const firstRoleMs = new Map<NodeId, number>()
  for (const { roles = {}, atMs } of given)
    for (const [name, role] of Object.entries(roles))
      if (role !== 'same') firstRoleMs.set(name, Math.min(atMs, firstRoleMs.get(name) ?? Infinity))
  const moves = given.map((move) => {
    if (move.roles === undefined) return move
    const isKnown = ([name]: [NodeId, MoveRole]): boolean => (firstRoleMs.get(name) ?? Infinity) <= move.atMs
    return withRoles(move, Object.fromEntries(Object.entries(move.roles).filter(isKnown)))
  })
  const { deeds: earlier, ...rest } = experiment
  const deeds = moves.filter((move) => !isFaultMove(move)) as NonNullable<Experiment['deeds']>
  const changed = {
    ...rest,
    faults: moves.filter(isFaultMove),
    ...((deeds.length > 0 || earlier?.length === 0) && { deeds }),
  }
  return withFormat(changed)
}

/** A node that is added has no role until then, so it keeps its name. */
function meantMove(
  entry: ScheduledMove,
  { meaning = {}, isManual }: MoveRow,
  rows: readonly MoveRow[],
  added: readonly NodeId[],
): ScheduledMove {
  const { atMoment, momentNode, fromMs = entry.atMs, selected } = meaning
  // The first move of a pause has the role in which the node reached the moment.
  const first = atMoment === undefined ? undefined : rows.find((row) => row.meaning?.fromMs === fromMs)
  const reachingRole = momentNode === undefined ? undefined : first?.meaning?.roles?.[momentNode]
  const recorded = { ...meaning.roles, ...(reachingRole && { [momentNode!]: reachingRole }) }
  const roles: RolesByName = Object.fromEntries(
    Object.entries(recorded).filter(([name]) => !added.includes(name)),
  )
  const named =
    isFaultMove(entry) && isManual ? namedFault(endingAfterStart(entry), recorded, selected) : entry
  // Random failures are drawn before the run.
  if (named.kind === 'random-failures') return named
  const waiting = { ...named, ...(atMoment && { atMoment }), ...(momentNode && { momentNode }) }
  return withRoles(startingAt(waiting, fromMs), roles)
}

/** Names the node that a selector has hit, and makes the largest side of a partition the rest. */
function namedFault(fault: Fault, roles: RolesByName, selected: NodeId | undefined): Fault {
  if (fault.kind !== 'partition' || fault.shape !== 'groups') {
    if (selected === undefined) return fault
    return 'links' in fault ? { ...fault, links: selected } : { ...fault, target: selected }
  }
  const { groups = [] } = fault
  if (!groups.flat().every((member) => nodeNamePattern.test(member))) return fault
  const alone = without(Object.keys(roles), namesIn(fault)).map((node) => [node])
  const sides = [...groups.filter(({ length }) => length > 0), ...alone]
  return { ...fault, groups: sides.with(restIndexOf(sides), ['all']) }
}
