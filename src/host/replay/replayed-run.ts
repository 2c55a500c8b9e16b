/** Replays a recorded run to a given time, starting from the nearest snapshot. */
import { UserError } from '../../contract/user-error.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { CuttingReplayer } from '../../core/branch/cutting-replayer.ts'
import { Replayer, type SavedReplayState } from '../../core/replay/replayer.ts'
import { watched } from '../../core/protocol/_parts/watched.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { Checkpoint } from './checkpoints.ts'
import { recordedSetup } from './replay-setup.ts'
import type { RunHead, RunRecord } from '../recording/recorded-run.ts'
import type { RunFile } from '../recording/run-file.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

/** The recorded part of a run, finished or not. */
export interface WrittenRun extends Pick<RunFile, 'trace' | 'after' | 'events' | 'window' | 'majorEvents'> {
  readonly record: RunHead &
    Pick<RunRecord, 'moveRows'> &
    Partial<Pick<RunRecord, 'durationUs' | 'fingerprint'>>
  /** For a run that still grows: its major events after `seq`. */
  readonly majorAfter?: (seq: number) => Iterable<TraceEvent>
}

/** A store of snapshots from which the replay can resume. */
export interface SnapshotStore {
  /** Those that a continuation can inherit. */
  readonly all?: readonly Checkpoint[]
  before(timeUs: number): SavedReplayState | null
  put(state: SavedReplayState): void
  /** Persists new snapshots, if the store is persistent. */
  flush?(): void
}

export interface ReplayOptions {
  /** No later event is replayed. */
  readonly untilSeq?: number | undefined
  /** Snapshots to resume from and add to. Without them the replay starts at the first event. */
  readonly states?: SnapshotStore
  /** Whether the result is a `CuttingReplayer`. By default it is if there are `states`, so that a run can continue from each. */
  readonly keepsCut?: boolean
  /** A replayer at an earlier time of the same run, which is resumed if it is close. */
  readonly from?: Replayer | null
  /** Receives each event from `fromUs` on, right after the replayer has processed it. */
  readonly observer?: {
    readonly fromUs: number
    readonly observe: (event: TraceEvent, replayer: Replayer) => void
  }
  /** If given, the nodes keep their timers, and their reasons from that time on. */
  readonly watchedFromUs?: () => number
  /** Whether to continue past the first difference, using only the recorded events for nodes that have diverged. */
  readonly toleratesDivergence?: boolean
  /** Called with the number of events replayed so far and the total. */
  readonly onProgress?: (done: number, total: number) => void
  readonly signal?: AbortSignal | undefined
}

/** The nodes' reasons are worded only for this long before the time that is asked for. */
export const reasonsKeptUs = 2_000_000

/** A snapshot takes about 30 ms to write and as long to read; replaying this many events takes about 100 ms. */
export const snapshotInterval = 25_000
/** A run of up to this many events can afford twice as many snapshots. */
const shortRunEventsMax = 500_000
/** Events between two checks for cancellation. */
const yieldEvery = 4_096
/** If the previous replayer is further behind than this, a snapshot is faster. */
const nearUs = 2_000_000

/** Replays a run up to and including that time, or to its first difference. Yields to the event loop regularly. */
export async function replayUntil(
  file: WrittenRun,
  untilUs: number,
  {
    states,
    keepsCut = states !== undefined,
    from = null,
    untilSeq = Infinity,
    observer,
    watchedFromUs = keepsCut ? () => Infinity : undefined,
    toleratesDivergence = false,
    onProgress,
    signal,
  }: ReplayOptions = {},
): Promise<Replayer> {
  const { experiment } = file.record
  if (experiment.recording === 'light') throw new UserError(textFor('run.lightRecordingHasNoStates'))
  const setup = recordedSetup(file.record)
  const protocol = watchedFromUs === undefined ? setup.protocol : watched(setup.protocol, watchedFromUs)
  await loadCode(experiment)
  const aheadUs = from === null || from.seq > untilSeq ? -1 : untilUs - from.timeUs
  // A run in progress may have gained a node.
  const isNear = aheadUs >= 0 && aheadUs <= nearUs && from?.nodes.size === experiment.nodes
  const resumed = (): Replayer => {
    const saved = states?.before(Math.min(untilUs, observer?.fromUs ?? untilUs, watchedFromUs?.() ?? untilUs))
    const snapshot = saved && saved.seq <= untilSeq && saved.nodes.size === experiment.nodes ? saved : null
    return keepsCut
      ? new CuttingReplayer({ ...setup, protocol }, experiment, snapshot)
      : new Replayer({ ...setup, protocol }, snapshot)
  }
  const replayer = from !== null && isNear ? from : resumed()
  const interval = file.trace.length <= shortRunEventsMax ? snapshotInterval / 2 : snapshotInterval
  try {
    for (const event of file.after(replayer.seq)) {
      if (
        event.timeUs > untilUs ||
        event.seq > untilSeq ||
        (replayer.difference !== null && !toleratesDivergence)
      )
        break
      replayer.observe(event)
      if (observer !== undefined && event.timeUs >= observer.fromUs) observer.observe(event, replayer)
      if (event.seq % interval === 0) states?.put(replayer.saved)
      if (event.seq % yieldEvery !== 0) continue
      onProgress?.(event.seq, file.trace.length)
      await yieldOrAbort(signal)
    }
    return replayer
  } finally {
    states?.flush?.()
  }
}
