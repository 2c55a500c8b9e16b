import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'
import { Replayer, type KeptState } from '../../core/debug/replay/replayer.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { breath } from '../../platform/event-loop.ts'
import { replaySetups } from './replay-setup.ts'
import type { RunHead, RunRecord } from '../recording/recorded-run.ts'
import type { RunFile } from '../recording/run-file.ts'

/** What is written of a run, whether it has its end or not. */
export interface WrittenRun extends Pick<RunFile, 'trace' | 'after' | 'events' | 'window'> {
  readonly record: RunHead & Partial<Pick<RunRecord, 'parent' | 'durationUs'>>
}

/** States from which stepping can go on. */
export interface States {
  before(timeUs: number): KeptState | null
  put(state: KeptState): void
  /** Of those that are written somewhere. */
  flush?(): void
}

export interface SteppingOptions {
  /** From where a kept state spares the way, and where new ones go; absent: it is stepped from its beginning. */
  readonly states?: States
  /** Where an earlier moment of the same run ended: a later one that is near begins there. */
  readonly from?: Replayer | null
  /** Is shown each event from that time on, as soon as the stepper has seen it. */
  readonly beside?: {
    readonly fromUs: number
    readonly see: (event: TraceEvent, stepper: Replayer) => void
  }
  /** Continue past the first difference, with what the trace records of the diverged nodes. */
  readonly toleratesDivergence?: boolean
  /** Events seen so far, and how many there are. */
  readonly onProgress?: (seen: number, of: number) => void
  readonly signal?: AbortSignal | undefined
}

/** A kept state costs about 30 ms to make and 50 to read, so many events about a tenth of a second to step. */
const keptEvery = 25_000
/** Between two looks at whether to go on. */
const breathEvery = 4_096
/** Further ahead a kept state is nearer. */
const nearUs = 2_000_000

/** Steps a recorded run again up to and with that moment, or to its first difference. Others are served meanwhile. */
export async function steppedTo(
  file: WrittenRun,
  untilUs: number,
  { states, from = null, beside, toleratesDivergence = false, onProgress, signal }: SteppingOptions = {},
): Promise<Replayer> {
  const { experiment } = file.record
  if (experiment.recording === 'light')
    throw new Refusal(
      phrase`This run has a light recording, without messages, timers or writes, so node states and causes are not available.`,
    )
  const { before, after, untilUs: liveUs } = replaySetups(file.record)
  const aheadUs = from === null ? -1 : untilUs - from.timeUs
  const isNear = aheadUs >= 0 && aheadUs <= nearUs
  const kept = isNear ? null : (states?.before(beside?.fromUs ?? untilUs) ?? null)
  let stepper =
    from !== null && isNear ? from : new Replayer((kept?.timeUs ?? 0) < liveUs ? before : after, kept)
  try {
    for (const event of file.after(stepper.seq)) {
      if (event.timeUs > untilUs || (stepper.difference !== null && !toleratesDivergence)) break
      // From here on it went on in virtual time.
      if (event.timeUs >= liveUs && stepper.timeUs < liveUs) stepper = new Replayer(after, stepper.kept)
      stepper.see(event)
      if (beside !== undefined && event.timeUs >= beside.fromUs) beside.see(event, stepper)
      if (event.seq % keptEvery === 0) states?.put(stepper.kept)
      if (event.seq % breathEvery !== 0) continue
      onProgress?.(event.seq, file.trace.length)
      await breath(signal)
    }
    return stepper
  } finally {
    states?.flush?.()
  }
}
