/** Prepares a recorded run for going on from one of its moments. */
import { UserError } from '../../contract/user-error.ts'
import { type RunParent, segmentsOf } from '../../core/branch/branch.ts'
import { FaultProgress, unreadDamage } from '../../core/branch/fault-progress.ts'
import {
  type ManualRecord,
  manualRows,
  rowsUpTo,
  startOf,
  withoutLaterMoves,
} from '../../core/branch/undo.ts'
import type { CuttingReplayer } from '../../core/branch/cutting-replayer.ts'
import { interruptedFingerprint } from '../../core/report/document.ts'
import { type RunMoment, driverAt, driverSpans, isBefore, segmentsUpTo } from '../../core/replay/segment.ts'
import type { Continuation } from '../../core/driver/continuation.ts'
import { withoutLivenessMonitor } from '../../core/experiment/all-faults.ts'
import { type DriverKind, type Experiment, driverCapabilities } from '../../core/experiment/experiment.ts'
import { withoutEnd } from '../../core/experiment/sandbox.ts'
import { plannedExperiment } from '../../core/experiment/stopped-run.ts'
import { scriptEndOf } from '../../core/model/settings/script-end.ts'
import { earlyUsMax } from '../../core/moves/recorded.ts'
import type { RunAbout } from '../../core/report/run-about.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { sandboxDriver } from '../run/driver-of.ts'
import type { Checkpoint } from '../replay/checkpoints.ts'
import { measuresUpTo, type MeasuresCheckpoint } from '../replay/kept-measures.ts'
import { checkCopies } from './copied-code-state.ts'
import { replayableExperiment } from '../replay/replay-setup.ts'
import { type ReplayOptions, type WrittenRun, reasonsKeptUs } from '../replay/replayed-run.ts'
import { checkTimeInRun, replayExactly } from '../replay/run-snapshot.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'

/** A run that begins with the events of another. It is plain data. */
export interface ContinuedRun {
  readonly experiment: Experiment
  readonly parent: RunParent
  readonly manual?: ManualRecord
  /** The parent's, without the conclusion, which was about another outcome. */
  readonly about?: RunAbout
  readonly givenName?: string | undefined
  /** Its trace begins with this many of the parent's events. */
  readonly copiedCount: number
  /** These follow, and complete what was under way. */
  readonly completions: readonly TraceEvent[]
  readonly from: Continuation
  /** The parent's checkpoints before the moment. */
  readonly checkpoints?: readonly Checkpoint[]
  /** The parent's measures up to the moment. */
  readonly keptMeasures?: readonly MeasuresCheckpoint[]
  /** When the last message in flight of a crashed node was sent. Only later events show whether it arrives. */
  readonly doubtfulUs?: number | undefined
}

/** Refuses a moment whose state the trace does not determine. */
export function checkRestorable({ record, majorEvents }: WrittenRun, moment: RunMoment): void {
  const experiment = replayableExperiment(record)
  if (experiment.recording === 'light') throw new UserError(textFor('run.lightRecordingHasNoStates'))
  if (scriptEndOf(experiment) !== null) throw new UserError(textFor('run.continue.board'))
  const progress = new FaultProgress(experiment, segmentsOf(record.parent))
  const later: TraceEvent[] = []
  for (const event of majorEvents)
    if (isBefore(event, moment)) progress.observe(event)
    else later.push(event)
  progress.advanceTo(moment.atUs)
  const { hidden } = unreadDamage(progress, later)
  if (hidden.length > 0)
    throw new UserError(textFor('run.continue.hiddenDamage', { nodes: hidden.join(', ') }))
}

/** The moment from which a run continues on the workbench, by default the last of its workload. Throws the refusal. */
export function continuableMoment(run: WrittenRun, wanted: RunMoment | null): RunMoment {
  const { durationSeconds } = run.record.experiment
  const moment = wanted === null ? lastMoment(run) : wholeMoment(run, wanted)
  if (moment.atUs > Math.round(durationSeconds * 1_000_000))
    throw new UserError(textFor('run.continue.afterWorkload', { seconds: durationSeconds }))
  checkTimeInRun(run, moment.atUs)
  checkRestorable(run, moment)
  return moment
}

function lastMoment(run: WrittenRun): RunMoment {
  const { experiment, manual, parent, durationUs } = run.record
  const recordedUs = durationUs ?? run.events(run.trace.length - 1, 1)[0]?.timeUs ?? 0
  const workloadUs = Math.round(experiment.durationSeconds * 1_000_000)
  const endUs = manual?.pausedUs ?? Math.min(recordedUs, workloadUs - earlyUsMax)
  const lastMove = manualRows(run.record.moveRows).at(-1)
  const latestUs = Math.max(endUs, parent?.atUs ?? 0, lastMove === undefined ? 0 : startOf(lastMove).timeUs)
  // A recovered run ends with its last event, which may be before the pause that it was in.
  return { atUs: Math.min(latestUs, workloadUs, durationUs ?? Infinity) }
}

/** The time cannot pass the next event, and an instant of the simulator is not divided. */
function wholeMoment(run: WrittenRun, { atUs, seq }: RunMoment): RunMoment {
  const [next] = seq === undefined ? [] : run.events(seq, 1)
  if (next === undefined || next.timeUs > atUs) return { atUs: Math.floor(atUs), seq }
  const { experiment, parent } = run.record
  const driver = driverAt({ driver: experiment.driver, segments: segmentsOf(parent) }, next)
  return driverCapabilities[driver].hasVirtualTime
    ? { atUs: Math.max(0, next.timeUs - 1) }
    : { atUs: next.timeUs, seq }
}

/** The experiment as it goes on on the workbench: live if it can, without an end, and without the user's later moves. */
export function continuedExperiment(
  { record }: WrittenRun,
  moment: RunMoment,
  chosen?: DriverKind,
): Experiment {
  const experiment = withoutLaterMoves(plannedExperiment(record), record.moveRows, moment)
  const driver = chosen ?? sandboxDriver(experiment)
  return replayableExperiment({ experiment: withoutEnd({ ...withoutLivenessMonitor(experiment), driver }) })
}

/** The run as it goes on on the workbench, with its `continuedExperiment`. */
export async function continuedSandbox(
  file: WrittenRun,
  wanted: RunMoment | null,
  options: ReplayOptions & { readonly driver?: DriverKind } = {},
): Promise<ContinuedRun> {
  const moment = continuableMoment(file, wanted)
  const sandbox = continuedExperiment(file, moment, options.driver)
  const run = await continuedRun(file, moment, moment.atUs, sandbox, options)
  // A checkpoint has the nodes that are added later too.
  const inherited = sandbox.nodes === file.record.experiment.nodes ? (options.states?.all ?? []) : []
  const { about, givenName } = file.record
  return {
    ...run,
    manual: {},
    givenName,
    ...(about && { about: { ...about, conclusion: '' } }),
    checkpoints: inherited.filter((one) => one.seq <= run.copiedCount),
  }
}

/** The run with those of its parent's measures that it shares. */
export function withKeptMeasures(run: ContinuedRun, all: readonly MeasuresCheckpoint[]): ContinuedRun {
  return { ...run, keptMeasures: measuresUpTo(all, { atUs: run.from.atUs, seq: run.copiedCount }) }
}

/** Replays the run up to the moment, for `experiment` to go on at `atUs`. Rejects a run that does not replay exactly. */
export async function continuedRun(
  file: WrittenRun,
  moment: RunMoment,
  atUs: number,
  experiment: Experiment,
  options: ReplayOptions,
  moveRows: readonly MoveRow[] = rowsUpTo(file.record.moveRows, moment),
): Promise<ContinuedRun> {
  // A run in progress gets this fingerprint, unless it is saved.
  const { id, fingerprint = interruptedFingerprint, experiment: recorded } = file.record
  const earlier = segmentsOf(file.record.parent)
  const replayer = await replayExactly(file, moment.atUs, {
    ...options,
    keepsCut: true,
    untilSeq: moment.seq,
    watchedFromUs: () => atUs - reasonsKeptUs,
  })
  const { cut } = replayer as CuttingReplayer
  await checkCopies(file, replayer)
  const last = { seq: replayer.seq, timeUs: replayer.timeUs }
  replayer.keepDriver()
  const completions = cut.complete(
    replayer,
    atUs,
    [...file.majorEvents].filter(({ seq }) => seq > last.seq),
  )
  const segments = segmentsUpTo({ driver: recorded.driver, segments: earlier }, last, {
    untilUs: atUs,
    untilSeq: replayer.seq,
  })
  const liveUs = driverSpans(segments, false).reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0)
  return {
    experiment,
    parent: { id, fingerprint, liveUs, atUs, change: {}, segments },
    copiedCount: last.seq,
    doubtfulUs: [...replayer.saved.inFlight.values()].findLast(({ isDoubtful }) => isDoubtful)?.sentUs,
    completions,
    from: {
      ...cut.continuation(replayer, atUs, { experiment, moveRows }, file.after(last.seq)),
      hasStandInKeys: driverCapabilities[(segments[0] ?? experiment).driver].hasVirtualTime,
    },
  }
}
