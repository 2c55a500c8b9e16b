/**
 * Lets the user continue a live sandbox (an open-ended interactive run) from an earlier moment, without waiting for it to
 * be saved. While it runs, its trace is replayed in the background, and the replay's state is kept as checkpoints from
 * which a continuation can start.
 *
 * The recording of a run in progress may be incomplete: a move (a fault, a heal or an intervention) may be only half
 * recorded, and a message's fate may be open. In such a case this file declines, and the caller saves the run first.
 *
 * A move by hand can be half recorded because it reaches the recorder twice, in either order: as a `MoveRow`, and as a new
 * entry in the experiment, among its faults or its interventions (`deeds`).
 */
import { begunFaults } from '../../core/branch/schedule-progress.ts'
import { manualRows } from '../../core/branch/undo.ts'
import { allFaults } from '../../core/experiment/all-faults.ts'
import { type Experiment, driverCapabilities } from '../../core/experiment/experiment.ts'
import { isOpenEnded } from '../../core/experiment/sandbox.ts'
import type { RunMoment } from '../../core/replay/segment.ts'
import { type Checkpoints, sizeOf } from '../replay/checkpoints.ts'
import { type WrittenRun, replayUntil, snapshotInterval } from '../replay/replayed-run.ts'
import { type ContinuedRun, continuedSandbox } from './continue-run.ts'
import { rowsOfEntries } from '../../core/trace/move-row.ts'
import type { RunHead } from '../recording/recorded-run.ts'

/** The recorder asks for a checkpoint after this many new events; about 11 s of the Raft sandbox. */
export const checkpointInterval = 4_096
/** Packing a larger state would hold up the recording. */
const checkpointBytesMax = 2 * 2 ** 20
/** A crashed node's message that has not arrived after this long is taken to be lost. */
const undecidedUs = 1_000_000

/**
 * Whether checkpoints are taken. A user's protocol is left out, because a copy of its state cannot be trusted without
 * comparing it with a whole replay.
 */
export function isCheckpointed(experiment: Experiment): boolean {
  const { recording, code, driver } = experiment
  const isLive = driverCapabilities[driver].hasNodeThreads
  return isLive && isOpenEnded(experiment) && recording === 'full' && code === undefined
}

/**
 * Replays from the latest checkpoint towards the event `seq`, and takes another. Returns whether to call again later:
 * not if the state has grown too large, or if the replay differs from the trace.
 */
export async function takeCheckpoint(run: WrittenRun, states: Checkpoints, seq: number): Promise<boolean> {
  const latest = states.all.at(-1)
  if (latest !== undefined && sizeOf(latest) > checkpointBytesMax) return false
  // The missing half of the move will have arrived by a later call.
  if (!hasEntryForEachRow(run)) return true
  // One call replays at most `snapshotInterval` events, however far it is behind.
  const untilSeq = Math.min(seq, (latest?.seq ?? 0) + snapshotInterval)
  const replayer = await replayUntil(run, Infinity, { states, untilSeq })
  if (replayer.difference !== null) return false
  states.put(replayer.saved)
  return true
}

/**
 * The run from that moment on. Null if that depends on events that only finishing the run is sure to record. `started` is
 * the run's record as it was at the start.
 */
export async function continuedSoFar(
  run: WrittenRun,
  started: RunHead,
  states: Checkpoints,
  moment: RunMoment,
): Promise<ContinuedRun | null> {
  const [last] = run.events(Math.max(0, run.trace.length - 1), 1)
  if (last === undefined || !hasEntryForEachRow(run)) return null
  const isBeyondRecording = moment.atUs >= last.timeUs && (moment.seq ?? Infinity) > last.seq
  if (hasEntryWithoutRow(run.record, started) || isBeyondRecording) return null
  const continued = await continuedSandbox(run, moment, { states })
  // The time at which a crashed node's last message in flight was sent, if there is one.
  const sentUs = continued.doubtfulUs
  const mayStillArrive = sentUs !== undefined && sentUs > last.timeUs - undecidedUs
  return mayStillArrive ? null : continued
}

/** Whether the experiment has every move by hand that has a row. */
function hasEntryForEachRow({ record: { experiment, moveRows } }: WrittenRun): boolean {
  const faults = begunFaults(allFaults(experiment), moveRows)
  const rowsWithEntry = new Set(rowsOfEntries(experiment.deeds ?? [], moveRows))
  return manualRows(moveRows).every((row) => {
    if (row.kind === 'intervention') return rowsWithEntry.has(row)
    const fault = faults.get(row.fault)
    if (fault === undefined) return false
    // A heal has reached the experiment once it has changed the fault's end.
    return row.kind === 'fault' || fault.untilMs !== row.plannedUntilMs
  })
}

/**
 * Whether the experiment has an intervention by hand whose row has not arrived. Only its row tells it from a scheduled one,
 * so until then the run seems to have more scheduled interventions than at its start.
 */
function hasEntryWithoutRow(now: RunHead, started: RunHead): boolean {
  return scheduledCount(now) !== scheduledCount(started)
}

/** The number of interventions that no row marks as the user's. */
function scheduledCount({ experiment, moveRows = [] }: RunHead): number {
  return rowsOfEntries(experiment.deeds ?? [], moveRows).filter((row) => row?.isManual !== true).length
}
