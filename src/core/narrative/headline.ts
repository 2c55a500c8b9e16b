/** The one-sentence headline of a run's summary. */
import { findFaultKind } from '../fault/kinds/index.ts'
import { isLivenessCheck } from '../model/check-table.ts'
import type { Disruption } from '../model/disruption.ts'
import { linkConditions } from '../model/link-condition.ts'
import { briefReason, isAbortNote } from '../model/process-note.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import {
  costUs,
  disruptionClause,
  extendOverAdjacent,
  hasLeaderKeptQuorum,
  hasMechanism,
  isCauseNamed,
  outageClause,
} from './disruption-rows.ts'
import type { KeyFigure } from './key-figures/key-figure.ts'
import { isInvariantOf, type ViolatedCheck, type Contradiction } from './summary-violations.ts'
import { incidentClause, type Incident } from './incidents.ts'
import type { NarratedRun } from './narrated-run.ts'
import { checkName } from '../i18n/verdict-text.ts'
import { namedSites } from '../trace/injection.ts'
import type { ViolationKind } from '../model/finding.ts'

interface AnalysedRun extends NarratedRun {
  readonly info: ProtocolInfo
  readonly incidents: readonly Incident[]
  readonly figures: readonly KeyFigure[]
  readonly broken: readonly ViolatedCheck[]
  readonly contradiction: Contradiction | null
  readonly largest: Disruption | null
}

/** For a smaller disruption, the headline uses the protocol's own key figure instead. */
const majorCostUs = 750_000
/** With more faults than this, only their number is shown. */
const namedFaultsMax = 2

/** A headline's clauses: the safety violation or stall, or why the run was aborted, or else faults, largest effect and outcome. */
export function headlineOf(run: AnalysedRun): readonly CatalogueText[] {
  const { info, broken: violations, contradiction, figures } = run
  // The history shows overwritten writes only as stale reads, and undecodable ones only as failed reads.
  const discarded = figures.find(({ name }) =>
    ['overwrittenWrites', 'unrecoverableKeys'].includes(name),
  )?.clause
  if (discarded !== undefined && violations.every(({ verdict }) => verdict.promised === false))
    return [...faultClauses(run), discarded]
  if (contradiction !== null) return [anomalyClause(contradiction.anomaly, run)]
  const first = violations.find(({ verdict }) => !isLivenessCheck(verdict.check))
  if (first !== undefined) return [textFor('story.violated', { name: checkName(first.verdict.check, info) })]
  if (violations.length > 0) return [...faultClauses(run), textFor('story.stalled')]
  const [abort] = run.narratedEvents.flatMap((event) =>
    event.kind === 'noted' && isAbortNote(event.note) ? event.note : [],
  )
  if (abort !== undefined) return [textFor('external.aborted', { reason: briefReason(abort) })]
  const { clause, explains } = effectClause(run)
  const { largest } = run
  const causingIncidents = run.incidents.filter(({ events }) =>
    events.some(({ fault }) => largest?.faults.includes(fault)),
  )
  // A deposed leader alone does not identify the fault, so the faults are named too.
  const needsFaults =
    largest !== null &&
    (largest.evidence.leaderWas === 'deposed' || hasLeaderKeptQuorum(largest, run.measures!)) &&
    causingIncidents.length > 0 &&
    causingIncidents.length <= namedFaultsMax
  // A cause that involves several faults explains more than a list or a count of them.
  // A cause names nodes, so a site's name would be lost.
  const siteIncidents = causingIncidents.filter(({ events }) =>
    events.some((event) => namedSites(event).length > 0),
  )
  const namesSites = siteIncidents.length > 0 && causingIncidents.length <= namedFaultsMax
  const isSelfContained =
    !namesSites &&
    (explains === 'outage' ||
      (explains === 'disruption' &&
        !needsFaults &&
        (largest?.evidence.intervention !== undefined ||
          new Set(run.incidents.map(({ kind, nodes }) => `${kind} ${nodes.join()}`)).size > 1)))
  const runWithNamedFaults =
    (explains === 'disruption' && needsFaults) || (explains !== undefined && namesSites)
      ? { ...run, incidents: causingIncidents }
      : run
  const clauses = [
    ...(isSelfContained ? [] : faultClauses(runWithNamedFaults)),
    ...(clause === undefined ? [] : [clause]),
  ]
  const problem = problemClause(run)
  if (problem !== null) return [...clauses, problem]
  return clauses.length > 2 ? clauses : [...clauses, ...successClause(run)]
}

function anomalyClause(anomaly: ViolationKind, { measures }: AnalysedRun): CatalogueText {
  const { lostWrites, staleReads } = measures?.consistency ?? {}
  const count = (anomaly === 'lost-write' ? lostWrites : anomaly === 'stale-read' ? staleReads : null) ?? 0
  return count > 1 ? textFor(`violation.${anomaly}.many`, { count }) : textFor(`violation.${anomaly}`)
}

interface EffectClause {
  readonly clause: CatalogueText | undefined
  /** Present if the clause gives all causes of the longest outage, or the cause of the largest disruption. */
  readonly explains?: 'outage' | 'disruption'
}

/** The largest disruption, unless a key figure says more: the disruption is minor, or the trace shows no mechanism for it. */
function effectClause({ figures, largest, incidents, measures }: AnalysedRun): EffectClause {
  const figure = figures.find(({ clause }) => clause !== undefined)
  if (largest === null) return { clause: figure?.clause }
  const isMinor = costUs(largest) < majorCostUs
  const prefersFigure =
    figure?.isAboutService === true ? figure.isMechanism === true && !hasMechanism(largest) : isMinor
  if (prefersFigure && figure !== undefined) return { clause: figure.clause }
  const outage = outageClause(measures!)
  if (outage !== null) return { clause: outage.clause, ...(outage.namesAllCauses && { explains: 'outage' }) }
  const extended = extendOverAdjacent(
    largest,
    measures!.disruptions,
    ({ cause, faults }) => cause === largest.cause && largest.faults.every((item) => faults.includes(item)),
  )
  const areFaultsNamed = incidents.length > 0 && incidents.length <= namedFaultsMax
  return {
    clause: disruptionClause(extended, areFaultsNamed, measures!),
    ...(isCauseNamed(extended, areFaultsNamed) && { explains: 'disruption' }),
  }
}

function faultClauses({
  incidents,
  experiment,
  narratedEvents,
  measures,
}: AnalysedRun): readonly CatalogueText[] {
  const refused = new Set(
    measures?.faults.flatMap(({ fault, inert, refusals }) => (inert && refusals?.length ? [fault] : [])),
  )
  const inert = new Set(measures?.faults.flatMap((item) => (item.inert ? [item.fault] : [])))
  const effective = incidents.filter(({ events }) => events.some(({ fault }) => !inert.has(fault)))
  const clauses = (effective.length > 0 ? effective : incidents).map((incident) => {
    if (incident.events.every(({ fault }) => refused.has(fault))) return textFor('story.had.refused')
    const isOnLinks = findFaultKind(incident.kind)?.group === 'network' && incident.kind !== 'partition'
    if (isOnLinks && incident.events.every(({ fault }) => inert.has(fault)))
      return textFor('story.had.noMessage')
    return incidentClause(incident, experiment.nodes)
  })
  const [fault] = clauses
  if (fault === undefined) {
    const interventionEffects =
      measures?.interventions?.map(({ matches }) => matches !== 0) ??
      narratedEvents.flatMap((event) => (event.kind === 'intervened' ? event.isVain !== true : []))
    const count = interventionEffects.filter((hasEffect) => hasEffect).length
    if (count === 0 && interventionEffects.length > 0) return [textFor('story.had.interventions.vain')]
    if (count > 0) return [textFor('story.had.interventions', { count })]
    const isUneven = linkConditions(experiment).some((item) => 'links' in item && item.links !== 'all')
    return [textFor(isUneven ? 'story.had.slowLinks' : 'story.had.nothing')]
  }
  const count = clauses.length
  if (count > 1 && new Set(clauses.map((item) => JSON.stringify(item))).size === 1)
    return [textFor(count === 2 ? 'story.had.twice' : 'story.had.repeated', { fault, count })]
  if (count <= namedFaultsMax) return clauses
  const injected = narratedEvents.filter((event) => event.kind === 'injected')
  const key = injected.every(({ faultKind }) => faultKind === 'crash')
    ? 'story.had.crashes'
    : 'story.had.many'
  return [textFor(key, { count: injected.length })]
}

/** A bad or uncertain outcome that no check reports as a violation. */
function problemClause({ measures, verdicts }: AnalysedRun): CatalogueText | null {
  if (measures === null) return null
  if (measures.operations.ok === 0) return textFor('story.nobodyAnswered')
  const count = measures.consistency.lostWrites ?? 0
  if (count > 0) return textFor('story.writesLost', { count })
  if (
    [
      ...measures.stalls,
      ...measures.disruptions.filter(
        ({ faults, evidence }) => faults.length > 0 || evidence.intervention !== undefined,
      ),
    ].some(({ isOpen }) => isOpen)
  )
    return textFor('story.notRecovered')
  return verdicts?.some(({ answer }) => answer === 'unknown') ? textFor('story.undecided') : null
}

/** Only final reads and a check of the clients' history show that nothing was lost. */
function successClause({ info, experiment, measures, verdicts }: AnalysedRun): readonly CatalogueText[] {
  if (measures === null || verdicts === null) return []
  const safety = verdicts.filter(({ check }) => !isLivenessCheck(check))
  if (safety.length === 0) return []
  const { lostWrites, overwrittenWrites = 0 } = measures.consistency
  // A register's history does not show the writes that last-writer-wins discarded.
  const isChecked =
    lostWrites === 0 && overwrittenWrites === 0 && safety.some(({ check }) => !isInvariantOf(info, check))
  if (!isChecked) return [textFor('story.allHeld')]
  // In a sum, an increment of unknown outcome can mask a lost increment.
  const mayHideLoss = experiment.workload.kind === 'counter' && measures.operations.info > 0
  return [textFor(mayHideLoss ? 'story.noLossDetected' : 'story.nothingLost')]
}
