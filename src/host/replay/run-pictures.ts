/**
 * Makes the pictures in a recorded run's result. Each shows the cluster at one moment, with the nodes' roles and files,
 * which come from a replay. The user may have chosen the moments; otherwise the most telling ones are picked.
 */
import type { Measures } from '../../core/measure/measures.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import type { PicturedRunName } from '../../core/report/outline/moment-figures.ts'
import type { ChosenMoment } from '../../core/report/run-about.ts'
import { isClusterEvent } from '../../core/report/result/node-states.ts'
import type { PicturedRun } from '../../core/report/result/pictured-cluster.ts'
import {
  chosenPictures,
  pictureCandidates,
  picturesOf,
  type Picture,
} from '../../core/report/result/pictures.ts'
import {
  checkedRunOf,
  narrativeOfRun,
  periodsOfRun,
  type NarratedRecord,
} from '../recording/run-narrative.ts'
import type { RunFile } from '../recording/run-file.ts'
import type { ViewedRun } from './cluster-viewer.ts'
import { replayedMoments } from './replayed-moments.ts'

/** The replay stops after this many events, which take about a second. Later pictures show only roles. */
export const picturedEventsMax = 300_000
/** This many more moments than needed are replayed, in case two of them give the same drawing. */
const sparesMax = 2

const defaultCount = 3

/** A picture that the author has chosen, with what names its run. */
export interface TakenPicture {
  readonly run: PicturedRunName
  readonly picture: Picture
}

/** The pictures of the moments that the file holds, or else of the most telling ones. */
export function picturesOfRun(file: RunFile): Picture[] {
  const chosen = heldPictures(file)
  return chosen.length > 0 ? chosen : automaticPictures(file, defaultCount, () => checkedRunOf(file))
}

/** The pictures of the moments that an author has stored in the run's file. */
export function heldPictures(file: RunFile): Picture[] {
  const { durationUs, measures, chosenMoments = [] } = file.record
  const moments = chosenMoments.map((moment) => ({ ...moment, atUs: Math.min(moment.atUs, durationUs) }))
  return moments.length === 0 ? [] : picturesAt(file, measures, moments)
}

/** The run may be in progress. */
export function takePicture(file: ViewedRun, measures: Measures, moment: RunMoment): TakenPicture {
  const { id, experiment, givenName, durationUs = Infinity } = file.record
  const [picture] = picturesAt(file, measures, [
    { ...moment, atUs: Math.min(moment.atUs, durationUs), caption: '' },
  ])
  return { run: { id, name: experiment.name, givenName }, picture: picture! }
}

function picturesAt(file: ViewedRun, measures: Measures, moments: readonly ChosenMoment[]): Picture[] {
  const wanted = moments.map((moment) => ({ ...moment, nodes: [] }))
  return chosenPictures(picturedRun(file, measures), moments, replayedMoments(file, wanted, Infinity))
}

/** The most telling pictures, up to `count`. `checked` gives the run's record with its checks. */
export function automaticPictures(file: RunFile, count: number, checked: () => NarratedRecord): Picture[] {
  const pick = (): Picture[] => pickPictures(file, count, checked())
  return (
    file.derived?.pictures.getOrInsertComputed(`${count} ${file.record.measures.deadlineMs}`, pick) ?? pick()
  )
}

function pickPictures(file: RunFile, count: number, checked: NarratedRecord): Picture[] {
  const run = picturedRun(file, file.record.measures)
  const bestFirst = pictureCandidates(run, periodsOfRun(checked), narrativeOfRun(checked))
  const candidates = bestFirst.slice(0, count + sparesMax)
  const wanted = candidates.map((candidate) => ({ ...candidate, atUs: candidate.eventUs }))
  return picturesOf(run, candidates, replayedMoments(file, wanted, picturedEventsMax), count)
}

function picturedRun({ record: { experiment }, majorEvents }: ViewedRun, measures: Measures): PicturedRun {
  const events = [...majorEvents].filter(
    (event) => isClusterEvent(event) || event.kind === 'injected' || event.kind === 'healed',
  )
  return { experiment, measures, events }
}
