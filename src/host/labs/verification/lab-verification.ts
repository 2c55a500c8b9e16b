/** Verifies that a lab can be passed, by simulating its model solutions and wrong attempts. */
import { checkTrace } from '../../../core/check/run/check-trace.ts'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { checkSetup } from '../../../core/experiment/run-setup.ts'
import { formatText } from '../../../core/text/format.ts'
import { simulateAttempt, type Attempt } from './lab-attempt.ts'
import { evaluateStep } from '../../../core/lab/checks/evaluate.ts'
import type { LabRun } from '../../../core/lab/run/run-data.ts'
import { runMismatchProblem } from '../../../core/lab/checks/run-match.ts'
import { factsOf, factsUsedBy, type Facts } from '../../../core/lab/run/facts.ts'
import type { ExperimentStep, Lab, LabCheckItem, ObservationStep } from '../../../core/lab/lab.ts'
import {
  acceptedFigures,
  answerOf,
  expectedFigures,
  matchesFigures,
  observationsAbout,
  observedQuantities,
} from '../../../core/lab/checks/observation.ts'
import { stepEvidence } from '../../../core/lab/checks/evidence.ts'
import { experimentAskedAbout, momentUs } from '../../../core/lab/display/step-display.ts'
import { isOwnRequest } from '../../../core/model/intervention.ts'
import { narrate } from '../../../core/narrative/narration.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import type { Language } from '../../../core/text/language.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { measureRun } from '../../recording/remeasure.ts'
import type { StepSolutions, WrongAttempt } from './lab-solutions.ts'

export interface StepVerification {
  readonly step: ExperimentStep
  /** The problems that make the lab invalid. */
  readonly problems: CatalogueText[]
  readonly warnings: CatalogueText[]
  /** The seeds with which the model solution passed. */
  readonly seeds: number[]
  /** The feedback that each wrong attempt gets with the first seed. */
  readonly rejected: { readonly name: string; readonly feedback: readonly LabCheckItem[] }[]
  /** The facts of the model solution's run with the first seed. */
  facts: Facts | null
  /** For each observation of this step, the correct answer for the model solution's run, by seed. */
  readonly figures: Map<ObservationStep, Map<number, string>>
}

/** The number of seeds to try for a step whose seed can vary. */
export interface SeedCounts {
  readonly solution: number
  readonly wrongAttempt: number
}

/** The delay that a live step must allow a student who acts by hand. */
const hesitationMs = 60_000

/** One entry for each experiment step without an incident. */
export function verifyExperiments(
  lab: Lab,
  solutions: ReadonlyMap<string, StepSolutions>,
  counts: SeedCounts = { solution: 10, wrongAttempt: 10 },
): StepVerification[] {
  const results = lab.steps
    .filter((step) => step.kind === 'experiment')
    .filter(({ incident }) => incident === undefined)
    .map((step): StepVerification => ({
      step,
      problems: [],
      warnings:
        step.perStudent && step.free.includes('seed')
          ? [problemAt(`steps[${lab.steps.indexOf(step)}].free`, textFor('labFile.freeSeedPerStudent'))]
          : [],
      seeds: [],
      rejected: [],
      facts: null,
      figures: new Map(
        observationsAbout(lab, step.id).map((observation) => [observation, new Map<number, string>()]),
      ),
    }))
  // Seed by seed, so that only one round of traces is in memory.
  const baselines = new Map<string, LabRun>()
  for (let round = 0; round < counts.solution; round++)
    for (const result of results) {
      const { step, problems } = result
      if (problems.length > 0 || (round > 0 && (hasFixedSeed(step) || result.seeds.length === 0))) continue
      const { solution, wrongAttempts } = solutions.get(step.id)!
      const against = step.against === null ? null : (baselines.get(step.against) ?? null)
      const trial = {
        lab,
        path: `steps[${lab.steps.indexOf(step)}]`,
        seed: seedOf(step, round),
        against,
        result,
      }
      if (step.against !== null && against === null) {
        result.warnings.push(
          problemAt(trial.path, textFor('labFile.skippedWithoutBaseline', { against: step.against })),
        )
        continue
      }
      const run = solution === null ? tryUnchanged(trial) : trySolution(solution, trial)
      if (run !== null) {
        baselines.set(step.id, run)
        recordPass(run, trial)
        recordFigures(run, trial)
        recordMissingMoments(run, trial)
        if (round === 0 && solution !== null)
          result.warnings.push(...tryIdle(solution, trial), ...tryLate(solution, trial))
      }
      if (round < counts.wrongAttempt)
        for (const [index, wrong] of wrongAttempts.entries()) tryWrongAttempt(wrong, index, trial)
    }
  return results
}

/** Whether every student runs this step with the lab's own seed. */
export function hasFixedSeed({ free, perStudent }: ExperimentStep): boolean {
  return !perStudent && !free.includes('seed')
}

/** Whether the students' driver gives the same trace as the simulation here. */
export function isDeterministic({ experiment }: ExperimentStep): boolean {
  return driverCapabilities[experiment.driver].isDeterministic
}

/** A failed check as the student reads it. */
export function feedbackText(items: readonly LabCheckItem[], language: Language): string {
  return items
    .flatMap(({ sentence, help }) => [formatText(sentence, language), help?.[language] ?? []].flat())
    .join(' ')
}

/** Returns the step's own seed in round 0, then 1, 2, 3 and so on, skipping that seed. */
function seedOf({ experiment: { seed } }: ExperimentStep, round: number): number {
  if (round === 0) return seed
  return seed >= 1 && round >= seed ? round + 1 : round
}

/** One step with one seed. */
interface Trial {
  readonly lab: Lab
  readonly path: string
  readonly seed: number
  readonly against: LabRun | null
  readonly result: StepVerification
}

function evaluate(
  attempt: Attempt,
  { seed, against, result }: Trial,
): { run: LabRun; failed: LabCheckItem[] } {
  const step = { ...result.step, experiment: { ...result.step.experiment, seed } }
  // An attempt that chooses a seed keeps it.
  const keepsSeed = attempt.experiment.seed !== result.step.experiment.seed
  const { experiment, events, moveRows } = simulateAttempt(
    keepsSeed ? attempt : { ...attempt, experiment: { ...attempt.experiment, seed } },
  )
  const verdicts = checkTrace(checkSetup(experiment), events)
  const run = { experiment, events, moveRows, verdicts, measures: measureRun(experiment, events) }
  return { run, failed: evaluateStep(step, run, against).items.filter(({ passed }) => !passed) }
}

function trySolution(solution: Attempt, trial: Trial): LabRun | null {
  const { run, failed } = evaluate(solution, trial)
  for (const item of failed)
    trial.result.problems.push(
      problemAt(
        `${trial.path}.solution`,
        textFor('labFile.failsWithSeed', { seed: run.experiment.seed, reason: item.sentence }),
      ),
    )
  return failed.length === 0 ? run : null
}

/** Warns if the step passes without the solution's settings and faults. */
function tryIdle(solution: Attempt, trial: Trial): CatalogueText[] {
  const { experiment } = trial.result.step
  const hasActions =
    solution.faults.length > 0 || runMismatchProblem({ experiment, free: [] }, solution.experiment) !== null
  const isNeedless =
    hasActions && evaluate({ ...solution, experiment, faults: [] }, trial).failed.length === 0
  return isNeedless ? [problemAt(`${trial.path}.solution`, textFor('labFile.solutionNotNeeded'))] : []
}

/** Warns if a live step that needs a fault by hand leaves the student no time to think. */
function tryLate({ experiment, faults, finishAtMs }: Attempt, trial: Trial): CatalogueText[] {
  if (isDeterministic(trial.result.step) || faults.length === 0) return []
  const later = (ms: number | null): number | null => (ms === null ? null : ms + hesitationMs)
  const delayed = faults.map((fault) => ({
    ...fault,
    atMs: fault.atMs + hesitationMs,
    untilMs: later(fault.untilMs),
  }))
  const seconds = experiment.durationSeconds
  if (delayed.some(({ atMs }) => atMs >= seconds * 1000))
    return [
      problemAt(`${trial.path}.experiment.durationSeconds`, textFor('labFile.liveStepTooShort', { seconds })),
    ]
  const deeds = (experiment.deeds ?? []).map((deed) =>
    isOwnRequest(deed) ? { ...deed, atMs: deed.atMs + hesitationMs } : deed,
  )
  return evaluate(
    { experiment: { ...experiment, deeds }, faults: delayed, finishAtMs: later(finishAtMs) },
    trial,
  ).failed.map(({ sentence }) =>
    problemAt(`${trial.path}.solution`, textFor('labFile.solutionFailsLate', { reason: sentence })),
  )
}

/**
 * Tries a step without a model solution, unchanged and with ten different finish times. A failure proves the step
 * impossible only if the run is deterministic and the student can change nothing else.
 */
function tryUnchanged(trial: Trial): LabRun | null {
  const { path, result } = trial
  const { experiment, free, perStudent } = result.step
  if (free.length > 0 || !isDeterministic(result.step)) {
    result.warnings.push(problemAt(path, textFor('labFile.skippedWithoutSolution')))
    return null
  }
  const { run, failed } = evaluate({ experiment, faults: [], finishAtMs: null }, trial)
  if (failed.length === 0) return run
  for (let tenths = 1; tenths < 10; tenths++) {
    const finishAtMs = experiment.durationSeconds * 100 * tenths
    const early = evaluate({ experiment, faults: [], finishAtMs }, trial)
    if (early.failed.length === 0) return early.run
  }
  for (const item of failed)
    if (perStudent)
      result.warnings.push(
        problemAt(path, textFor('labFile.unpassableWithSeed', { seed: trial.seed, reason: item.sentence })),
      )
    else result.problems.push(problemAt(path, textFor('labFile.unpassable', { reason: item.sentence })))
  return null
}

function recordPass(run: LabRun, { lab, path, seed, result }: Trial): void {
  const facts = factsOf(run, result.step.facts, result.step)
  result.seeds.push(seed)
  result.facts ??= facts
  for (const name of factsUsedBy(lab, result.step.id))
    if (facts[name] === null)
      result.warnings.push(problemAt(path, textFor('labFile.factHasNoValue', { name, seed })))
}

/** Every student's run must have the figures, and another student's figures must not fit it. */
function recordFigures(run: LabRun, { lab, seed, result }: Trial): void {
  for (const [step, bySeed] of result.figures) {
    const path = `steps[${lab.steps.indexOf(step)}]`
    if (bySeed.size === 0 && (!result.step.perStudent || result.step.free.includes('seed')))
      result.warnings.push(problemAt(path, textFor('labFile.sharedFigures', { about: step.about })))
    const facts = factsOf(run, observedQuantities(step), result.step)
    const [figures, accepted] = [expectedFigures(step, facts), acceptedFigures(step, facts)]
    if (figures === null) {
      result.problems.push(problemAt(path, textFor('labFile.figureHasNoValue', { seed })))
      continue
    }
    for (const [index, figure] of step.figures.entries())
      if ('event' in figure && !isListed(run, figures[index]!))
        result.problems.push(
          problemAt(`${path}.figures[${index}]`, textFor('labFile.eventNotListed', { seed })),
        )
    const [other] = [...bySeed].find(([, answer]) => matchesFigures(step, answer, accepted)) ?? []
    if (other !== undefined)
      result.warnings.push(problemAt(path, textFor('labFile.figuresCoincide', { seed, other })))
    bySeed.set(seed, answerOf(figures))
  }
}

/** The solution's run must have each moment at which a step opens it. */
function recordMissingMoments(run: LabRun, { lab, seed, against, result }: Trial): void {
  if (result.step.shows === undefined) return
  const step = { ...result.step, experiment: { ...result.step.experiment, seed } }
  const evidence = stepEvidence(step.checks, evaluateStep(step, run, against).items)
  for (const [index, other] of lab.steps.entries()) {
    const moment = 'shows' in other ? other.shows.moment : undefined
    if (moment === undefined || experimentAskedAbout(lab.steps, index) !== result.step) continue
    if (momentUs(moment, evidence, run.experiment.durationSeconds) === null)
      result.problems.push(
        problemAt(`steps[${index}].shows.moment`, textFor('labFile.momentNeverComes', { seed })),
      )
  }
}

/** Whether the event list has a note at exactly that time. */
function isListed({ experiment, events }: LabRun, seconds: number): boolean {
  const info = protocolInfoOf(experiment)
  const timeUs = Math.round(seconds * 1e6)
  return [...events].some(
    (event) =>
      event.timeUs === timeUs &&
      event.kind === 'noted' &&
      narrate(event, (...args) => info.explain(...args)).length > 0,
  )
}

function tryWrongAttempt(wrong: WrongAttempt, index: number, trial: Trial): void {
  const { lab, seed, result } = trial
  const path = `${trial.path}.wrongAttempts[${index}]`
  const { failed } = evaluate(wrong, trial)
  const texts = lab.languages.map((language) => feedbackText(failed, language))
  if (failed.length === 0)
    result.problems.push(problemAt(path, textFor('labFile.wrongAttemptPasses', { seed })))
  else if (!texts.some((text) => text.includes(wrong.feedback ?? '')))
    result.problems.push(
      problemAt(`${path}.feedback`, textFor('labFile.feedbackDiffers', { seed, feedback: texts[0]! })),
    )
  else if (seed === result.step.experiment.seed) result.rejected.push({ name: wrong.name, feedback: failed })
}
