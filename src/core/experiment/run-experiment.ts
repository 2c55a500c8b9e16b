/** The experiment that repeats a run with another seed, size, setting or system. */
import type { Fault } from '../model/fault.ts'
import { nodeNamePattern, without, type NodeId } from '../model/identity.ts'
import { addedNodesOf } from '../model/intervention.ts'
import {
  hasMeaning,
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
import { hasEarlierMeanings, inCurrentFormat, withFormat } from './experiment-format.ts'
import { driverCapabilities, type Experiment } from './experiment.ts'
import { plannedScript, type MadeMove } from './planned-script.ts'
import { isOpenEnded } from './sandbox.ts'
import { plannedExperiment, type StoppableRun } from './stopped-run.ts'
import { durationSecondsMax } from '../model/settings/run-length.ts'
import { wasSandbox } from '../workload/workload.ts'

export interface RecordedMoves {
  /** With the names and times of the run. */
  readonly experiment: Experiment
  readonly moveRows: readonly MoveRow[]
}

/**
 * Makes a script of the moves by hand, and gives each the meaning that its row has recorded. A run of a release up to 0.9.0
 * has none, so its moves keep their names, and only the largest side of a partition by hand becomes the rest.
 */
export function experimentByMeaning({ experiment, moveRows }: RecordedMoves): Experiment {
  const isMeant = ({ isManual, planned }: MoveRow): boolean => isManual || planned !== undefined
  const entries = [...experiment.faults, ...(experiment.deeds ?? [])]
  const hasMeanings = moveRows.some(isMeant) || entries.some(({ missed }) => missed !== undefined)
  if (!hasMeanings || driverCapabilities[experiment.driver].needsLaunch) return experiment
  const rows = rowsOfEntries(entries, moveRows)
  const added = addedNodesOf(experiment)
  const made = entries.flatMap((entry, i) => (rows[i]?.isImplied === true ? [] : { entry, row: rows[i] }))
  const isScripted = ({ entry, row }: MadeMove): boolean =>
    row === undefined
      ? hasMeaning(entry) && entry.order !== null && !hasEarlierMeanings(experiment)
      : row.isManual || row.meaning?.order !== undefined
  const script = plannedScript(made.filter(isScripted), experiment.durationSeconds)
  const current = script.moves.size === 0 ? experiment : inCurrentFormat(experiment)
  const moves = made.map((one) => {
    const { entry, row } = one
    const planned = script.moves.get(one)
    if (planned !== undefined) return row === undefined ? planned : meantMove(planned, row, added)
    const alone = row?.planned === undefined ? entry : aloneMove(entry, row, added)
    return hasMeaning(alone) && !hasEarlierMeanings(current) ? { ...alone, order: null } : alone
  })
  const durationSeconds = isOpenEnded(experiment) ? experiment.durationSeconds : script.durationSeconds
  return withMoves({ ...current, durationSeconds }, moves)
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

/** A slowed sandbox is often finished a fraction of a second after its last move, and so before any failover. */
const recoverySecondsMin = 2
const recoverySeconds = 3

/** Lengthens a sandbox that ends too soon after its last move, heals included, for another cluster to show whether it recovers. */
export function withRecoveryTime(experiment: Experiment): Experiment {
  const { faults, deeds = [], durationSeconds } = experiment
  const timesMs = [...faults, ...deeds]
    .flatMap((move) => [move.atMs, (isFaultMove(move) && move.untilMs) || 0])
    .filter((atMs) => atMs > 0 && atMs < 1000 * durationSeconds)
  const lastSeconds = timesMs.reduce((last, atMs) => Math.max(last, atMs), -Infinity) / 1000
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

/** Gives the move the roles of its row. A node that is added has no role until then, so it keeps its name. */
function meantMove(
  move: ScheduledMove,
  { meaning = {}, isManual }: MoveRow,
  added: readonly NodeId[],
): ScheduledMove {
  const { roles = {}, selected } = meaning
  const named = isFaultMove(move) && isManual ? namedFault(move, roles, selected) : move
  return withRoles(named, Object.fromEntries(Object.entries(roles).filter(([name]) => !added.includes(name))))
}

/** A move that has waited alone gets back its own time. */
function aloneMove(entry: ScheduledMove, row: MoveRow, added: readonly NodeId[]): ScheduledMove {
  const { atMoment, momentNode, fromMs = entry.atMs } = row.meaning ?? {}
  const waiting = { ...entry, ...(atMoment && { atMoment }), ...(momentNode && { momentNode }) }
  return meantMove(startingAt(waiting, fromMs), row, added)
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
