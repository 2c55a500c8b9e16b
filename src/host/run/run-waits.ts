/**
 * After a run with slow or unanswered requests, finds what they were mostly waiting for, such as a majority that a
 * partition cut off. It replays the trace through a `WaitProfile`, which samples the waits of the open requests at a fixed
 * interval. The result is stored with the measures.
 *
 * The samples cover the period that the result explains. Their interval is fitted to its costliest part, in which the
 * requests were served worst.
 */
import { segmentsOf, type RunParent } from '../../core/branch/branch.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { lengthUs, type Span } from '../../core/measure/availability/spans.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { LargestWait } from '../../core/model/results/wait-chain.ts'
import { explainedPeriod } from '../../core/narrative/result/why-answer.ts'
import { Replayer } from '../../core/replay/replayer.ts'
import { WaitProfile } from '../../core/replay/waits/wait-profile.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { yieldToEventLoop } from '#platform/threads.ts'
import { signaturesOf } from './driver-of.ts'

export interface ProfiledRun {
  readonly experiment: Experiment
  readonly measures: Measures
  readonly parent?: RunParent
}

/** The profile reads this many events at most, which takes about two seconds. */
export const profiledEventsMax = 400_000
/** Bounds on the number of samples in the costliest part. */
const sampleCount = { min: 20, max: 400 }
/** Within those bounds, a request is sampled this often before its deadline. */
const samplesPerDeadline = 5
const intervalUsMin = 1_000
const yieldEvery = 16_384

/** Null if all requests were on time, in which case the trace is not read, or if no wait explains the others. */
export async function largestWaitOf(
  run: ProfiledRun,
  trace: Iterable<TraceEvent>,
  signal?: AbortSignal,
): Promise<LargestWait | null> {
  const { experiment, measures } = run
  const period = experiment.recording === 'full' ? explainedPeriod(run) : null
  if (period === null) return null
  const costliest = costliestPart(period, measures)
  const deadlineUs = 1000 * measures.deadlineMs
  const intervalUs = sampleIntervalUs(costliest, deadlineUs)
  const profile = new WaitProfile({ period, deadlineUs, intervalUs }, replayerOf(run))
  let last = { seq: 0, timeUs: 0 }
  const endUs = 1_000_000 * experiment.durationSeconds
  for (const event of trace) {
    // A request that is answered only after the workload's end counts as unanswered, as it does in the result.
    if (event.kind === 'completed' && event.timeUs > endUs) continue
    profile.observe(event)
    last = event
    if (profile.isCompleteAt(event.timeUs) || event.seq >= profiledEventsMax) break
    if (event.seq % yieldEvery !== 0) continue
    await yieldToEventLoop()
    if (signal?.aborted === true) return null
  }
  const largest = profile.largest(Math.min(last.timeUs, endUs))
  const isCutShort = last.seq >= profiledEventsMax && last.timeUs < period.untilUs
  if (!isCutShort) return largest
  // The limit on events has ended the profile early. Its wait is still named if at least half of the costliest part was
  // seen, but without a share, which would be a guess.
  const hasSeenHalf = last.timeUs > costliest.fromUs + lengthUs(costliest) / 2
  return largest !== null && hasSeenHalf ? { ...largest, share: null } : null
}

/** The part of the period that cost the requests most, or else all of it. */
function costliestPart(period: Span, { impact }: Measures): Span {
  const hasImpact = impact !== null && period.fromUs <= impact.fromUs && impact.untilUs <= period.untilUs
  return hasImpact ? impact : period
}

function sampleIntervalUs(costliest: Span, deadlineUs: number): number {
  const wantedUs = deadlineUs / samplesPerDeadline
  const longestUs = lengthUs(costliest) / sampleCount.min
  const shortestUs = Math.max(intervalUsMin, lengthUs(costliest) / sampleCount.max)
  return Math.ceil(Math.max(shortestUs, Math.min(wantedUs, longestUs)))
}

/** The trace of a repeatable run, which is simulated only as far as it is read. */
export function* simulatedTrace(experiment: Experiment): Generator<TraceEvent, void> {
  const events: TraceEvent[] = []
  const setup = { ...runSetup(experiment), fingerprinted: false }
  const simulation = new Simulation(setup, (event) => events.push(event))
  try {
    while (simulation.step()) yield* events.splice(0)
    yield* events
  } finally {
    simulation.release()
  }
}

/** Null if the protocol states no waits. A continued run keeps the signatures of the driver on which it began. */
function replayerOf({ experiment, parent }: ProfiledRun): Replayer | null {
  const setup = runSetup(experiment)
  if (setup.protocol.waitOf === undefined) return null
  const segments = segmentsOf(parent)
  const firstDriver = segments[0]?.driver ?? experiment.driver
  const authenticator = signaturesOf({ ...experiment, driver: firstDriver })
  return new Replayer({ ...setup, driver: experiment.driver, segments, authenticator })
}
