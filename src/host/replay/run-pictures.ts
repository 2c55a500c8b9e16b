/**
 * Makes the pictures in a recorded run's result. Each shows the cluster at one moment, with the nodes' roles and files,
 * which come from a replay. The user may have chosen the moments; otherwise the most telling ones are picked.
 */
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
import { replayedMoments } from './replayed-moments.ts'

/** The replay stops after this many events, which take about a second. Later pictures show only roles. */
const replayedEventsMax = 300_000
/** This many more moments than needed are replayed, in case two of them give the same drawing. */
const sparesMax = 2

const defaultCount = 3

/**
 * The pictures of the user's chosen moments, or else of up to `count` others. A caller that has the run's record with its
 * checks passes it as `checked`, so that it is not read again.
 */
export function picturesOfRun(file: RunFile, count = defaultCount, checked?: NarratedRecord): Picture[] {
  const run = picturedRun(file)
  const { durationUs, chosenMoments = [] } = file.record
  if (chosenMoments.length === 0) return automaticPictures(file, run, count, checked ?? checkedRunOf(file))
  const chosen = chosenMoments.map((moment) => ({
    ...moment,
    atUs: Math.min(moment.atUs, durationUs),
    nodes: [],
  }))
  return chosenPictures(run, chosen, replayedMoments(file, chosen, Infinity))
}

function automaticPictures(
  file: RunFile,
  run: PicturedRun,
  count: number,
  checked: NarratedRecord,
): Picture[] {
  const bestFirst = pictureCandidates(run, periodsOfRun(checked), narrativeOfRun(checked))
  const candidates = bestFirst.slice(0, count + sparesMax)
  const wanted = candidates.map((candidate) => ({ ...candidate, atUs: candidate.eventUs }))
  return picturesOf(run, candidates, replayedMoments(file, wanted, replayedEventsMax), count)
}

function picturedRun({ record: { experiment, measures }, majorEvents }: RunFile): PicturedRun {
  const events = [...majorEvents].filter(
    (event) => isClusterEvent(event) || event.kind === 'injected' || event.kind === 'healed',
  )
  return { experiment, measures, events }
}
