/** Chooses the key events that a result shows as pictures. */
import type { RunMoment } from '../../debug/replay/segment.ts'
import { driverCapabilities } from '../../experiment/experiment.ts'
import type { DiskTable, Subject } from '../../model/display/disk-table.ts'
import type { KeyMoment } from '../../narrative/key-moments.ts'
import type { RunNarrative } from '../../narrative/run-summary.ts'
import { endUs } from '../../narrative/summary-violations.ts'
import { verbatim, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ClusterScene, SceneDisks } from '../cluster/scene.ts'
import type { ChosenMoment } from '../run-about.ts'
import {
  picturedCluster,
  stateTable,
  type NodeViews,
  waitingAt,
  type Waiting,
  type PicturedRun,
} from './pictured-cluster.ts'

/** The cluster just after a key event, or at a moment that the author chose. Its title is its caption. */
export interface Picture extends ClusterScene, RunMoment {
  /** The time of the event, as the list of key events has it. A live crash and a write show only a little later. */
  readonly eventUs: number
  /** At `eventUs`, which is the time that the caption states. */
  readonly waiting: Waiting | null
  readonly disks: (SceneDisks & Pick<DiskTable, 'legend'>) | null
  /** What is wrong with the answer that a client got in this event. */
  readonly anomaly: CatalogueText | null
}

/** The replayed state at a moment. */
export interface ReplayedMoment {
  readonly moment: RunMoment
  readonly views: NodeViews
  readonly disks?: DiskTable
  /** The columns in which the files disagreed before, if they agree now. */
  readonly reconciled?: DiskTable
}

type Candidate = KeyMoment & { readonly state: ReplayedMoment }
type Summary = Pick<RunNarrative, 'result' | 'moments' | 'contradiction'>
type Shot = Pick<Picture, 'title' | 'eventUs' | 'anomaly'> & { readonly state: ReplayedMoment }

/** In order of time. `states` has the key events by their index, as far as they were replayed. */
export function picturesOf(
  run: PicturedRun,
  summary: Summary,
  states: ReadonlyMap<number, ReplayedMoment>,
  count = 3,
): Picture[] {
  const { result, moments, contradiction } = summary
  const isDamaged = result.data.state === 'lost' || result.data.state === 'wrong'
  const candidates = moments.map((moment, i): Candidate => ({
    ...moment,
    state: states.get(i) ?? { moment: { atUs: picturedUs(moment) }, views: new Map() },
  }))
  const ranked = isDamaged ? byDamage(candidates, run, summary) : byDisruption(candidates, run)
  const looks = new Map<Candidate, string>()
  for (const candidate of ranked) {
    if (looks.size === count) break
    // At the start, the nodes and their files are still blank.
    if (candidate.atUs === 0 && candidate.tag === null && moments.some(({ atUs }) => atUs > 0)) continue
    const { moment, views, disks } = candidate.state
    const { nodes, grouping } = picturedCluster(run, moment, views)
    const look = JSON.stringify([
      nodes,
      grouping,
      (disks?.columns.length ? disks : stateTable(views))?.files.map(({ cells }) => cells),
    ])
    // Only an event of the counterexample is worth the same drawing again.
    if (candidate.tag !== null || ![...looks.values()].includes(look)) looks.set(candidate, look)
  }
  const shots = candidates
    .filter((candidate) => looks.has(candidate))
    .map(({ sentence, tag, atUs, state }) => ({
      title: sentence,
      eventUs: atUs,
      anomaly: tag === 'seen' ? (contradiction?.lines[0] ?? null) : null,
      state,
    }))
  return pictured(run, shots)
}

export function chosenPictures(
  run: PicturedRun,
  moments: readonly ChosenMoment[],
  states: ReadonlyMap<number, ReplayedMoment>,
): Picture[] {
  const shots = moments.map(({ caption, ...moment }, i): Shot => ({
    title: verbatim(caption),
    eventUs: moment.atUs,
    anomaly: null,
    state: states.get(i) ?? { moment, views: new Map() },
  }))
  return pictured(run, shots)
}

/** After a picture of files that disagree, the next one shows what has become of that column. */
function pictured(run: PicturedRun, shots: readonly Shot[]): Picture[] {
  const isLive = driverCapabilities[run.experiment.driver].hasNodeThreads
  return shots.map(({ state: { moment, views, disks, reconciled }, ...words }, i) => {
    const shown = {
      ...words,
      ...moment,
      ...picturedCluster(run, moment, views),
      waiting: waitingAt(run.measures, words.eventUs),
    }
    const before = disputed(shots[i - 1]?.state.disks)
    const isSettled = reconciled?.columns.some(({ subject }) => subject === before) === true
    const table = isSettled ? reconciled : disks
    if (table === undefined || table.columns.length === 0) return { ...shown, disks: stateTable(views) }
    const { columns, files, legend } = table
    // Beside a wrong answer, ordinary lag would be taken for its cause.
    const framed = isSettled
      ? before
      : (disputed(table) ?? (words.anomaly === null ? firstMissing(table) : undefined))
    return { ...shown, disks: { columns, files, legend, isLive, ...(framed !== undefined && { framed }) } }
  })
}

function disputed(disks: DiskTable | undefined): Subject | undefined {
  return disks?.columns.find(({ subject, differs }) => differs && subject !== null)?.subject ?? undefined
}

/** The first entry of a log that a file lacks, although it has the one before. */
function firstMissing({ columns, files }: DiskTable): Subject | undefined {
  const isEntry = (i: number): boolean => typeof columns[i]?.subject === 'number'
  const endsBefore = (i: number): boolean =>
    files.some(({ cells }) => cells[i]!.length === 0 && cells[i - 1]!.length > 0)
  return columns.find((_, i) => isEntry(i) && isEntry(i - 1) && endsBefore(i))?.subject ?? undefined
}

/** The time at which the cluster shows a key event. */
export function picturedUs({ atUs, shownUs = atUs }: Pick<KeyMoment, 'atUs' | 'shownUs'>): number {
  return shownUs
}

/**
 * The counterexample's events, and then the nodes' own, above all with two leaders or with nodes that disagree. The
 * start of a fault comes after these, because the chart shows it.
 */
function byDamage(
  candidates: readonly Candidate[],
  { measures }: PicturedRun,
  { contradiction }: Summary,
): Candidate[] {
  const contradictedUs = contradiction?.before ? endUs(contradiction.before) : null
  const rankOf = ({ atUs, tag, nodes, state }: Candidate): number => {
    const reasons = [
      tag === 'seen',
      tag !== null || atUs === contradictedUs,
      nodes.length > 0,
      !measures.faults.some(({ fromUs }) => atUs === fromUs),
      [...state.views.values()].filter(({ leads }) => leads).length > 1,
      disputed(state.disks) !== undefined,
    ]
    return reasons.reduce((rank, holds) => 2 * rank + Number(holds), 0)
  }
  return candidates.toSorted((a, b) => rankOf(b) - rankOf(a))
}

/**
 * The nodes' last event in the worst disruption, files that disagree and then agree again, what began the disruption, the
 * nodes' first event in it, and then the events nearest to it.
 */
function byDisruption(candidates: readonly Candidate[], { measures }: PicturedRun): Candidate[] {
  const { impact, deadlineMs } = measures
  const ofNodes = candidates.filter(({ nodes }) => nodes.length > 0)
  if (impact === null) {
    const firstFaultUs = measures.faults.find(({ fromUs }) => fromUs > 0)?.fromUs ?? 0
    const later = ofNodes.filter(({ atUs }) => atUs >= firstFaultUs)
    return [
      ...later.slice(0, 2),
      ...later.toReversed(),
      ...candidates.filter(({ atUs }) => atUs >= firstFaultUs),
      ...candidates,
    ]
  }
  // The first request that waits can be sent a little before the fault.
  const startsUs = measures.faults.map(({ fromUs }) => fromUs)
  const onset = candidates.findLast(
    ({ atUs }) => atUs <= impact.fromUs + 1000 * deadlineMs && startsUs.includes(atUs),
  )
  const during = ofNodes.filter(({ atUs }) => atUs > (onset?.atUs ?? impact.fromUs) && atUs <= impact.untilUs)
  const distanceUs = ({ atUs }: Candidate): number => Math.max(0, impact.fromUs - atUs, atUs - impact.untilUs)
  return [
    during.slice(-1),
    candidates.find(({ state }) => disputed(state.disks) !== undefined) ?? [],
    candidates.find(({ state }) => state.reconciled !== undefined) ?? [],
    onset ?? [],
    during.slice(0, 1),
    candidates.toSorted((a, b) => distanceUs(a) - distanceUs(b)),
  ].flat()
}
