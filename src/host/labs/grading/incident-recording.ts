/**
 * Verifies a submitted attempt at an incident. Its stored verdicts are not read, and its opening must be the simulated one.
 *
 * A whole recording grows by up to a megabyte per minute, so an attempt is submitted as an excerpt without messages and
 * disk writes. An excerpt cannot be replayed, and passes only if its actions also repair a simulation. A repair that depended
 * on its timing is submitted whole, and replayed: each node must do what its inputs make it do, and each client must report
 * the answers that it got.
 *
 * Another build's trace may differ anywhere, and anybody can name another build. Such a recording is read as it is, but
 * passes only if its actions repair this build's simulation of the student's own opening.
 */
import { jsonDifference } from '../../../core/base/json-difference.ts'
import { runSetup } from '../../../core/experiment/run-setup.ts'
import { isAttemptEvent } from '../../../core/lab/incident/attempt-fold.ts'
import type { IncidentStep } from '../../../core/lab/incident/incident.ts'
import { attemptOf, type EndedAttempt } from '../../../core/lab/incident/recorded-attempt.ts'
import { simulateWay } from '../../../core/lab/incident/simulate-way.ts'
import { rulesOf, type RunRules } from '../../../core/lab/run/run-rules.ts'
import { seconds } from '../../../core/narrative/result/service-answer.ts'
import { clientContractOf } from '../../../core/protocol/contract.ts'
import { ClientAudit } from '../../../core/replay/client-audit.ts'
import { Replayer } from '../../../core/replay/replayer.ts'
import { Simulation } from '../../../core/simulator/simulation.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { isRecorded } from '../../../core/trace/recording.ts'
import type { RunFile } from '../../recording/run-file.ts'
import { recordedSetup } from '../../replay/replay-setup.ts'
import { versionMismatchOf } from '../../replay/run-version.ts'

export interface VerifiedAttempt {
  readonly attempt: EndedAttempt
  /** Null if this build confirms the recording. */
  readonly problem: CatalogueText | null
  /** It names another build, and this one does not reproduce it. */
  readonly isOtherTrace: boolean
}

/** It keeps one submission from blocking the grader. */
const simulatedActionsMax = 40

export function verifiedAttempt(step: IncidentStep, file: RunFile, isExcerpt: boolean): VerifiedAttempt {
  let problem: CatalogueText | null = null
  function* verifiedEvents(): Generator<TraceEvent> {
    const opening = isExcerpt ? excerptOf(openingOf(step)) : openingOf(step)
    const replays = isExcerpt ? (): boolean => true : replayOf(file)
    for (const event of file.trace) {
      const isOtherOpening =
        event.seq <= opening.length && jsonDifference(opening[event.seq - 1], event) !== null
      if (problem === null && (isOtherOpening || !replays(event)))
        problem = textFor('grades.recording.differs', { time: seconds(event.timeUs) })
      yield event
    }
  }
  const attempt = attemptOf(step, { ...file.record, events: verifiedEvents() })
  const rules = rulesOf(file.record.appVersion)
  if (isExcerpt && needsWholeRecording(step, attempt, rules)) problem ??= textFor('grades.recording.noRepair')
  // A void attempt earns nothing and says why, and a file that was changed from outside does not replay.
  if (problem === null || attempt.outcome.kind === 'void')
    return { attempt, problem: null, isOtherTrace: false }
  if (versionMismatchOf(file.record) === null) return { attempt, problem, isOtherTrace: false }
  const isConfirmed =
    !needsWholeRecording(step, attempt, rules) || repairsAtRecordedTimes(step, attempt, rules)
  return { attempt, problem: isConfirmed ? null : textFor('grades.recording.noRepair'), isOtherTrace: true }
}

function repairsAtRecordedTimes(step: IncidentStep, attempt: EndedAttempt, rules: RunRules): boolean {
  const taken = repairActionsOf(attempt)
  if (taken.length > simulatedActionsMax) return false
  const actions = taken.map(({ action }) => action)
  return (
    simulateWay(step, actions, { timesMs: taken.map(({ atUs }) => atUs / 1000), rules }).state.outcome
      .kind === 'repaired'
  )
}

function repairActionsOf({ actions }: EndedAttempt): EndedAttempt['actions'] {
  return actions.filter(({ action, status }) => status !== 'refused' && action.kind !== 'drill')
}

/** Whether the run has other settings or scheduled faults, as one with another student's shuffle has. */
export function hasOtherOpening({ incident }: IncidentStep, { outcome }: EndedAttempt): boolean {
  return outcome.kind === 'void' && outcome.atUs < incident.calledAtMs * 1000
}

export function needsWholeRecording(step: IncidentStep, attempt: EndedAttempt, rules: RunRules): boolean {
  if (attempt.outcome.kind !== 'repaired') return false
  const actions = repairActionsOf(attempt).map(({ action }) => action)
  if (actions.length > simulatedActionsMax) return true
  return (
    cached(
      outcomes,
      [step, actions, rules],
      () => simulateWay(step, actions, { rules }).state.outcome.kind,
    ) !== 'repaired'
  )
}

/** The events that the goals and the curve of availability need, numbered anew. */
export function excerptOf(events: Iterable<TraceEvent>): TraceEvent[] {
  const kept: TraceEvent[] = []
  for (const event of events)
    if (isRecorded(event, 'light') || isAttemptEvent(event) || event.kind === 'administered')
      kept.push({ ...event, seq: kept.length + 1 })
  return kept
}

/** Returns a function that takes each event in turn, and says whether it follows from the earlier ones. */
function replayOf({ record }: RunFile): (event: TraceEvent) => boolean {
  const setup = recordedSetup(record)
  const replayer = new Replayer(setup)
  const clients = new ClientAudit(clientContractOf(setup.protocol, setup))
  return (event) => {
    replayer.observe(event)
    return replayer.difference === null && clients.accepts(event)
  }
}

function openingOf(step: IncidentStep): readonly TraceEvent[] {
  return cached(openings, step, () => {
    const events: TraceEvent[] = []
    const setup = { ...runSetup({ ...step.experiment, driver: 'simulated' }), fingerprinted: false }
    const simulation = new Simulation(setup, (event) => events.push(event))
    simulation.advance(step.incident.calledAtMs * 1000 - 1)
    simulation.release()
    return events
  })
}

// A class has only as many openings as the lab has shuffles, and few different repairs.
const openings = new Map<string, readonly TraceEvent[]>()
const outcomes = new Map<string, string>()
const cachedMax = 64

function cached<T>(cache: Map<string, T>, input: object, compute: () => T): T {
  const key = JSON.stringify(input)
  if (cache.size > cachedMax) cache.clear()
  return cache.getOrInsertComputed(key, compute)
}
