/** Verifies that a recorded run is reproducible (`faultline replay`). */
import { isRepeatable } from '../../core/branch/branch.ts'
import type { Language } from '../../core/text/language.ts'
import type { ReplayDifference } from '../../core/replay/difference.ts'
import { TraceComparison } from '../../core/replay/trace-comparison.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import { formatText } from '../../core/text/format.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import { interruptedFingerprint } from '../../core/report/document.ts'
import type { RunFile } from '../recording/run-file.ts'
import { repetitionSetup } from './replay-setup.ts'
import { replayUntil, type ReplayOptions } from './replayed-run.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

/** The JSON form of the first difference between two traces, or between a trace and its replay. */
export interface DifferenceJson extends Omit<ReplayDifference, 'seq' | 'timeUs' | 'sentence'> {
  /** The `seq` of the differing event. */
  readonly event: number
  readonly atUs: number
  readonly sentence: string
}

export interface Replay {
  readonly equal: boolean
  /** The fingerprint of the recorded run. */
  readonly fingerprint: string
  /** The number of repetitions. */
  readonly times: number
  readonly firstDifference: DifferenceJson | null
}

/** Repeats a recorded run the given number of times, stopping at the first difference. */
export async function replay(
  file: RunFile,
  times: number,
  language: Language,
  options: RerunOptions,
): Promise<Replay> {
  const { fingerprint } = file.record
  for (let attempt = 1; attempt <= times; attempt++) {
    const difference = await rerun(file, options)
    if (difference !== null)
      return {
        equal: false,
        fingerprint,
        times: attempt,
        firstDifference: differenceJson(difference, language),
      }
  }
  return { equal: true, fingerprint, times, firstDifference: null }
}

export function differenceJson(difference: ReplayDifference, language: Language): DifferenceJson {
  const { seq, timeUs, kind, node, expected, recorded, sentence } = difference
  return {
    event: seq,
    atUs: timeUs,
    kind,
    node,
    expected,
    recorded,
    sentence: formatText(sentence, language),
  }
}

type RerunOptions = Omit<ReplayOptions, 'states'>

/**
 * Returns the first event that differs in one repetition. A simulated run is rerun from its experiment. A run that
 * was live, even in part, is replayed from its nodes' recorded inputs.
 */
async function rerun(file: RunFile, options: RerunOptions): Promise<ReplayDifference | null> {
  if (!isRepeatable(file.record)) return (await replayUntil(file, Infinity, options)).difference
  await loadCode(file.record.experiment)
  const { length } = file.trace
  const comparison = new TraceComparison(file.trace, 'again')
  // An interrupted run is compared as far as it was recorded.
  const untilSeq = file.record.fingerprint === interruptedFingerprint ? length : Infinity
  let seen = 0
  const simulation = new Simulation({ ...repetitionSetup(file.record), fingerprinted: false }, (event) => {
    if (event.seq <= untilSeq) comparison.observe(event)
    seen = event.seq
  })
  while (!simulation.isFinished && seen < untilSeq && comparison.difference === null) {
    for (let i = 0; i < stepsPerSlice && simulation.step(); i++);
    options.onProgress?.(seen, length)
    await yieldOrAbort(options.signal)
  }
  return comparison.end()
}

/** Simulation steps between two checks for cancellation. */
const stepsPerSlice = 5_000
