/**
 * After a run with slow or unanswered requests, finds what they were waiting for. It replays the trace through a
 * `WaitProfile`, up to the end of the last late request. Where the run has checkpoints, it skips the time between late
 * requests. The result is stored with the measures.
 */
import { harmOf } from '../../core/measure/account/harm.ts'
import { totalClientUs } from '../../core/measure/account/lost-parts.ts'
import type { RunParent } from '../../core/branch/branch.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { systemModelOf } from '../../core/experiment/system-model-of.ts'
import { countBefore, totalUs } from '../../core/measure/availability/spans.ts'
import { ClusterHistory } from '../../core/measure/disruption/cluster-history.ts'
import { clusterStates } from '../../core/measure/disruption/cluster-states.ts'
import { admittedNodes } from '../../core/measure/intervention-log.ts'
import type { Measures } from '../../core/measure/measures.ts'
import { isQuorumKnown } from '../../core/moves/known-quorum.ts'
import { serviceAnswer } from '../../core/narrative/result/service-answer.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import { Replayer, type ReplaySetup, type SavedReplayState } from '../../core/replay/replayer.ts'
import { storedReasons } from '../../core/replay/waits/stored-reasons.ts'
import { WaitProfile, type ProfileOptions } from '../../core/replay/waits/wait-profile.ts'
import { Simulation } from '../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { Lane } from '../../core/trace/lane.ts'
import { yieldToEventLoop } from '#platform/threads.ts'
import { replaySetup } from './driver-of.ts'

export interface ProfiledRun {
  readonly experiment: Experiment
  readonly measures: Measures
  readonly parent?: RunParent
}

/** A recorded run that can be read from its checkpoints on. */
export interface CheckpointedTrace {
  readonly checkpoints: {
    readonly all: readonly { readonly seq: number; readonly atUs: number }[]
    before(timeUs: number): SavedReplayState | null
  }
  after(seq: number, lanes?: readonly Lane[]): Iterable<TraceEvent>
}

/** The profile reads this many events at most, which takes about two seconds. */
export const profiledEventsMax = 400_000
/** A late request is sampled this often within one deadline, unless all of them together would exceed `samplesMax`. */
const samplesPerDeadline = 20
const samplesMax = 1_000
const intervalUsMin = 1_000
const sequelUsMax = 1_000_000
const yieldEvery = 16_384
/** Fewer events are replayed sooner than a checkpoint is unpacked. */
const skippedEventsMin = 2_000

export type ProfiledWaits = Pick<Measures, 'lostTime'>

/** Empty if all requests were on time, in which case the trace is not read. */
export async function profileWaits(
  run: ProfiledRun,
  trace: Iterable<TraceEvent>,
  signal?: AbortSignal,
  recorded?: CheckpointedTrace,
): Promise<ProfiledWaits> {
  const { experiment, measures } = run
  const { misses, slow, unanswered } = measures.series.requests
  const { windowUs } = measures.series
  // Without a list, a request is taken to wait throughout each window in which it does.
  const parts =
    misses ??
    slow.flatMap((count, i) =>
      count + unanswered[i]! === 0 ? [] : { fromUs: i * windowUs, untilUs: (i + 1) * windowUs },
    )
  // The trace would put the stalls of this computer down to slow links.
  if (parts.length === 0 || experiment.recording !== 'full' || serviceAnswer(run).state === 'overloaded')
    return {}
  // A real system states no waits, and has no setup for a replay either.
  if (runSetup(experiment).protocol.waitOf === undefined) return {}
  const setup = replaySetup(experiment, run.parent)
  const options = profileOptions(run, Math.max(totalUs(parts), totalClientUs(measures.losses)))
  const profile = new WaitProfile(options, new Replayer(setup))
  const startsUs = (misses ?? []).map(({ fromUs }) => fromUs).sort((a, b) => a - b)
  const workloadUs = Math.round(1_000_000 * experiment.durationSeconds)
  const lastUs = Math.min(
    workloadUs,
    parts.reduce((last, { untilUs }) => Math.max(last, untilUs), 0),
  )
  // A failover or a lost quorum may outlast the last late request, and its end belongs to the explanation.
  const lack = measures.quorum?.find(
    ({ state, fromUs, untilUs }) => state !== 'available' && fromUs <= lastUs && lastUs < untilUs,
  )
  let untilUs = Math.min(workloadUs, Math.max(lastUs, Math.min(lastUs + sequelUsMax, lack?.untilUs ?? 0)))
  for (const event of recorded ? neededEvents(recorded, profile, setup, startsUs) : trace) {
    if (event.timeUs > untilUs) break
    profile.observe(event)
    if (event.seq >= profiledEventsMax) {
      untilUs = event.timeUs
      break
    }
    if (event.seq % yieldEvery !== 0) continue
    await yieldToEventLoop()
    if (signal?.aborted === true) return {}
  }
  const late = profile.end(untilUs)
  if (late.length === 0) return {}
  const { model, knownLate } = options
  const { events } = profile.cluster
  const states = clusterStates({ ...options, events, topology: model, interferences: [], endUs: untilUs + 1 })
  const history = new ClusterHistory(states, model, [])
  const context = {
    deadlineMs: measures.deadlineMs,
    untilUs,
    areListed: knownLate !== undefined,
    movesUs: profile.movesUs,
    harm: harmOf(measures),
    history,
    seesEnd: untilUs === workloadUs,
  }
  return { lostTime: storedReasons(late, context) }
}

/** The events after `seq`. While no late request is open, the profile skips to the last checkpoint before the next one starts. */
function* neededEvents(
  recorded: CheckpointedTrace,
  profile: WaitProfile,
  setup: ReplaySetup,
  startsUs: readonly number[],
  seq = 0,
): Generator<TraceEvent, void> {
  const { checkpoints } = recorded
  for (const event of recorded.after(seq)) {
    const nextUs = profile.isIdle ? (startsUs[countBefore(startsUs, event.timeUs)] ?? 0) : 0
    const last = checkpoints.all.findLast((one) => one.atUs < nextUs && one.seq < profiledEventsMax)
    const saved = last && last.seq > event.seq + skippedEventsMin ? checkpoints.before(last.atUs) : null
    if (saved?.passages !== undefined && saved.seq === last?.seq) {
      profile.skipTo(new Replayer(setup, saved), saved.passages, recorded.after(event.seq - 1, ['story']))
      return yield* neededEvents(recorded, profile, setup, startsUs, saved.seq)
    }
    yield event
  }
}

function profileOptions({ experiment, measures }: ProfiledRun, lateUs: number): ProfileOptions {
  const info = protocolInfoOf(experiment)
  const deadlineUs = 1000 * measures.deadlineMs
  // Every slow request gets a sample, however many there are.
  const intervalUs = Math.min(deadlineUs / 2, Math.max(deadlineUs / samplesPerDeadline, lateUs / samplesMax))
  const changesUs = [...experiment.faults, ...(experiment.deeds ?? [])]
    .map(({ atMs }) => 1000 * atMs)
    .sort((a, b) => a - b)
  const known = new Map<number, boolean>()
  return {
    model: systemModelOf(experiment, info),
    faults: measures.faults,
    admitted: admittedNodes(measures.interventions ?? []),
    knownLate: measures.series.requests.misses,
    deadlineUs,
    intervalUs: Math.max(intervalUsMin, Math.ceil(intervalUs)),
    isQuorumKnownAt: (atUs) =>
      known.getOrInsertComputed(countBefore(changesUs, atUs + 1), () =>
        isQuorumKnown({ experiment, info }, [{ fromUs: atUs, untilUs: atUs + 1 }]),
      ),
  }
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
