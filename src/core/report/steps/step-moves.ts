/**
 * Lists and names the moves that begin the steps in a run's table of steps: faults, their ends, and interventions. A name
 * may carry remarks in which the run qualifies the move, such as that it had no effect, or how long a restart took.
 *
 * A move's `row` is the driver's record of it, with its outcome.
 * A fault's period (`FaultPeriod`) is the time in which it really acted, which may end before or after its scheduled heal.
 */
import { jsonDifference } from '../../base/json-difference.ts'
import { findFaultKind } from '../../fault/kinds/index.ts'
import { shortestOutageUs } from '../../measure/availability/outages.ts'
import type { FaultAction } from '../../model/fault.ts'
import type { Intervention } from '../../model/intervention.ts'
import { movesOf, type FaultMove, type InterventionMove, type Move } from '../../moves/move-list.ts'
import { eventPositionOf } from '../../trace/move-row.ts'
import { faultTitle } from '../../narrative/fault-name.ts'
import { faultPeriods, type FaultPeriod } from '../../narrative/fault-periods.ts'
import { changesText, patternText } from '../../narrative/intervention-text.ts'
import { nameList } from '../../narrative/name-list.ts'
import { refusalTexts } from '../../narrative/refusal-text.ts'
import { duration } from '../../protocol/_parts/key-figure.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { moveName } from '../result/move-name.ts'
import type { PicturedRun } from '../result/pictured-cluster.ts'
import type { InterventionReport } from '../../measure/intervention-log.ts'

export interface StepMove {
  readonly atUs: number
  /** A function, because a run may have very many moves of which only a few are shown. */
  readonly name: () => CatalogueText
  readonly fault?: FaultAction
}

/** In order. A request changes nothing in the cluster, so it is not among them. */
export function stepMoves(run: PicturedRun, endUs: number): StepMove[] {
  const { experiment, measures, events, moveRows } = run
  const periods = faultPeriods({ experiment, faults: measures.faults, narratedEvents: events })
  const periodOf = new Map(periods.map((period) => [period.faults[0].fault, period]))
  const all = movesOf({ experiment, faults: measures.faults, events, moveRows })
  const moves = all.flatMap((move): StepMove[] => {
    if (move.kind === 'intervention') return interventionSteps(move, all, run)
    const period = periodOf.get(move.fault.fault)
    return period === undefined ? [] : faultSteps(move, period, run)
  })
  return moves.filter(({ atUs }) => atUs <= endUs).sort((a, b) => a.atUs - b.atUs)
}

function interventionSteps(move: InterventionMove, all: readonly Move[], run: PicturedRun): StepMove[] {
  const isRequest = move.action.kind === 'ask'
  if (isRequest) return []
  const name = (): CatalogueText => remarked(actionName(move.action, run), outcomeRemarks(move, all, run))
  return [{ atUs: move.atUs, name }]
}

/**
 * The table's entries for a fault's start or heal. If the fault ended before its heal, the start gives both entries, and the
 * heal none.
 */
function faultSteps({ kind, atUs, fault }: FaultMove, period: FaultPeriod, run: PicturedRun): StepMove[] {
  const endAt = (us: number): StepMove => ({ atUs: us, name: () => endName(period, us, run) })
  // A supervisor can end a crash before it is healed, and a rolling restart ends by itself.
  const actualEndUs = period.untilUs ?? Infinity
  const endsBeforeHeal = actualEndUs < (fault.untilUs ?? Infinity)
  if (kind === 'heal') return endsBeforeHeal ? [] : [endAt(atUs)]
  const start: StepMove = {
    atUs,
    name: () => startName(period),
    // A fault that another program has caused (`outside`) has no settings to show.
    ...('action' in fault && !fault.outside && { fault: fault.action }),
  }
  return endsBeforeHeal && actualEndUs > atUs ? [start, endAt(actualEndUs)] : [start]
}

function startName({ faults: [report], title }: FaultPeriod): CatalogueText {
  if (report.refusals !== undefined) return remarked(title, refusalTexts(report))
  if (report.inert === true) return remarked(title, [textFor('fault.effect.inert')])
  const cutsClients =
    'action' in report && report.action.kind === 'partition' && report.action.clients === 'home'
  return cutsClients ? textFor('steps.move.withClients', { fault: title }) : title
}

/** The end of a fault is called a restart if it had stopped its nodes, and all of them have started again. */
function endName(period: FaultPeriod, atUs: number, run: PicturedRun): CatalogueText {
  const { faults } = period
  // The period of a fault that stopped nodes lasts until they are back, which can be later than its heal at `atUs`.
  const backUs = period.untilUs!
  const kind = findFaultKind(faults[0].kind)
  const nodes = [...new Set(faults.flatMap(({ targets }) => targets))]
  const started = run.events.flatMap((event) =>
    event.kind === 'started' && event.timeUs >= atUs && event.timeUs <= backUs ? event.node : [],
  )
  // A rolling restart stops its nodes in `turns`.
  const stopsNodesAtOnce =
    kind?.unavailability === 'temporary' && kind.turns === undefined && nodes.length > 0
  if (stopsNodesAtOnce && nodes.every((node) => started.includes(node)))
    return remarked(
      textFor('steps.move.restart', { nodes: nameList(nodes) }),
      restartRemarks(atUs, backUs, run),
    )
  const isPartition = kind?.targetType === 'sides'
  return textFor(isPartition ? 'steps.move.heal' : 'steps.move.end', { fault: faultTitle(faults) })
}

function restartRemarks(fromUs: number, untilUs: number, { experiment }: PicturedRun): CatalogueText[] {
  if (untilUs > experiment.durationSeconds * 1_000_000) return [textFor('steps.move.unfinished')]
  const tookUs = untilUs - fromUs
  return tookUs > shortestOutageUs ? [textFor('steps.move.took', { time: duration(tookUs) })] : []
}

function actionName(action: Intervention, { experiment }: PicturedRun): CatalogueText {
  // `handle` acts on messages in flight, which it names by an id or by a pattern. `intercept` acts on future ones.
  if (action.kind === 'handle' && typeof action.message !== 'number')
    return textFor('deed.name.handle', {
      how: action.how.kind,
      type: patternText(action.message, 'inFlight'),
    })
  if (action.kind === 'intercept')
    return textFor('deed.name.handle', { how: action.how.kind, type: patternText(action.next, 'next') })
  const { text, titled } = moveName(action, experiment, protocolInfoOf(experiment))
  const name = titled ?? text
  if (action.kind !== 'configure') return name
  // The name of a rule does not say which number its switch has set.
  const setsNumber = Object.values(action.config ?? {}).some((value) => typeof value === 'number')
  if (!setsNumber) return name
  const clause = changesText(action, experiment.protocol)
  const isSaidAlready = jsonDifference(name, clause) === null
  return isSaidAlready ? name : textFor('result.explained', { label: name, clause })
}

function outcomeRemarks(
  move: InterventionMove,
  all: readonly Move[],
  { measures }: PicturedRun,
): CatalogueText[] {
  const outcome = move.row?.outcome.kind
  if (outcome === 'lost') return [textFor('steps.move.lost')]
  if (outcome === 'pending') return [textFor('steps.move.pending')]
  // Early releases measured no interventions.
  if (measures.interventions === undefined) return []
  const hadNoEffect = outcome === 'no-effect' || hasFoundNothing(move, all, measures.interventions)
  return hadNoEffect ? [textFor('steps.move.vain')] : []
}

/** Whether the intervention matched nothing, such as a rule to drop messages of a type that was never sent. */
function hasFoundNothing(
  move: InterventionMove,
  all: readonly Move[],
  reports: readonly InterventionReport[],
): boolean {
  const { kind } = move.action
  // A command or a fired timer that has a row has its outcome there, which the caller has already looked at.
  if (kind === 'administer' && move.row !== undefined) return false
  // A timer without a row was never fired.
  if (kind === 'fire') return move.row === undefined
  const timeOf = ({ row, atUs }: Move): number => (row && eventPositionOf(row))?.timeUs ?? atUs
  const atUs = timeOf(move)
  // The measures' reports have no ids. Moves of one kind and time are matched with their reports by their order.
  const simultaneous = all.filter(
    (one) => one.kind === 'intervention' && one.action.kind === kind && timeOf(one) === atUs,
  )
  const candidates = reports.filter((report) => report.action.kind === kind && report.atUs === atUs)
  return candidates[simultaneous.indexOf(move)]?.matches === 0
}

/** The name, followed by each remark. */
function remarked(name: CatalogueText, remarks: readonly CatalogueText[]): CatalogueText {
  return remarks.reduce((text, remark) => textFor('result.remarked', { text, remark }), name)
}
