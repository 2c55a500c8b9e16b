/** Verifies a lab's experiment steps: the trial of each task, its wrong attempts, and what later steps take from its run. */
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { formatText } from '../../../core/text/format.ts'
import type { Attempt } from './lab-attempt.ts'
import { evaluateChecks, evaluateStep } from '../../../core/lab/checks/evaluate.ts'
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
import { narrate } from '../../../core/narrative/narration.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import type { Language } from '../../../core/text/language.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { StepSolutions, WrongAttempt } from './lab-solutions.ts'
import { trialSeedCount } from '../../../core/lab/rules/step-seeds.ts'
import {
  failedItems,
  hasFixedSeed,
  resultOfRun,
  runOfAttempt,
  seedsToTry,
  tryTask,
  type TrialOptions,
  type TrialRow,
  type TrialRun,
} from './task-trial.ts'

export interface StepVerification {
  readonly step: ExperimentStep
  /** The problems that make the lab invalid. */
  readonly problems: CatalogueText[]
  readonly warnings: CatalogueText[]
  /** The seeds with which the model solution passed. */
  readonly seeds: number[]
  readonly rows: TrialRow[]
  readonly failures: FailedTrial[]
  /** The feedback that each wrong attempt gets with the first seed. */
  readonly rejected: { readonly name: string; readonly feedback: readonly LabCheckItem[] }[]
  /** The facts of the model solution's run with the first seed. */
  facts: Facts | null
  /** For each observation of this step, the correct answer for the model solution's run, by seed. */
  readonly figures: Map<ObservationStep, Map<number, string>>
}

/** A run that shows a problem or a warning. */
export interface FailedTrial {
  /** Unique in its step, and fit for a file's name. */
  readonly name: string
  readonly title: CatalogueText | string
  readonly experiment: Experiment
}

/** The number of seeds to try for a step whose seed can vary. With them, only what is judged is tried. */
export interface SeedCounts {
  readonly solution?: number
  readonly wrongAttempt?: number
}

/** One entry for each experiment step that has an entry in `solutions`. */
export function verifyExperiments(
  lab: Lab,
  solutions: ReadonlyMap<string, StepSolutions>,
  counts?: SeedCounts,
): StepVerification[] {
  const results: StepVerification[] = []
  for (const [index, step] of lab.steps.entries()) {
    if (step.kind !== 'experiment' || !solutions.has(step.id)) continue
    const path = `steps[${index}]`
    const result: StepVerification = {
      step,
      problems: [],
      warnings:
        step.perStudent && step.free.includes('seed')
          ? [problemAt(`${path}.free`, textFor('labFile.freeSeedPerStudent'))]
          : [],
      seeds: [],
      rows: [],
      failures: [],
      rejected: [],
      facts: null,
      figures: new Map(
        observationsAbout(lab, step.id).map((observation) => [observation, new Map<number, string>()]),
      ),
    }
    const against = results.find((other) => other.step.id === step.against)
    if (step.against !== null && (against?.seeds.length ?? 0) === 0)
      result.warnings.push(
        problemAt(path, textFor('labFile.skippedWithoutBaseline', { against: step.against })),
      )
    else {
      const baseline = against ? baselinesOf(against.step, solutions.get(against.step.id)!) : () => null
      verifyStep({ lab, path, baseline, result }, solutions.get(step.id)!, counts)
    }
    results.push(result)
  }
  return results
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

/** One step under test. */
interface Subject {
  readonly lab: Lab
  readonly path: string
  readonly baseline: (seed: number) => LabRun | null
  readonly result: StepVerification
}

/** One step with one seed. */
interface Trial extends Subject {
  readonly seed: number
}

function unchanged({ experiment }: ExperimentStep): Attempt {
  return { experiment, faults: [], finishAtMs: null }
}

/** The solution's run for each seed. Only those that several rows need are kept, because traces are large. */
function baselinesOf(step: ExperimentStep, { solution }: StepSolutions): (seed: number) => LabRun {
  const kept = new Map<number, LabRun>()
  return (asked) => {
    const seed = hasFixedSeed(step) ? step.experiment.seed : asked
    const run = kept.get(seed) ?? runOfAttempt(step, solution ?? unchanged(step), seed)
    if (kept.size < trialSeedCount) kept.set(seed, run)
    return run
  }
}

function verifyStep(subject: Subject, { solution, wrongAttempts }: StepSolutions, counts?: SeedCounts): void {
  const { path, baseline, result } = subject
  const { step } = result
  const hasChoice = step.free.length > 0 || Boolean(step.moves) || !isDeterministic(step)
  if (solution === null && hasChoice)
    result.warnings.push(problemAt(path, textFor('labFile.skippedWithoutSolution')))
  const onRun: TrialOptions['onRun'] = (run, kind, { passed, seed }) => {
    // One seed is enough to show a problem.
    if (kind !== 'solution' || !passed || result.problems.length > 0) return
    recordPass(run, { ...subject, seed })
    recordFigures(run, { ...subject, seed })
    recordMissingMoments(run, { ...subject, seed })
  }
  const options = { seedCount: counts?.solution, skipsOthers: counts !== undefined, baseline, onRun }
  // Before format 11, a step without a solution does not say whether it is only watched.
  if (solution !== null || !hasChoice || step.moves !== undefined)
    for (const row of tryTask(step, solution ?? (hasChoice ? null : unchanged(step)), options))
      recordRow(row, solution !== null, subject)
  const seeds = seedsToTry(step, counts?.wrongAttempt).slice(0, counts?.wrongAttempt ?? trialSeedCount)
  for (const [index, wrong] of wrongAttempts.entries())
    for (const seed of seeds) if (!isRejected(wrong, index, { ...subject, seed })) break
}

function recordRow(row: TrialRow, hasSolution: boolean, subject: Subject): void {
  const { path, result } = subject
  const { step } = result
  const { kind, title, example, problem } = row
  result.rows.push(row)
  if (problem === null) return
  result.failures.push({ name: kind, title, experiment: example.experiment })
  if (kind === 'solution' && !hasSolution) return recordUnpassable(example, subject)
  // A lab of an earlier format stays valid, unless its solution misses a goal or changes what is not free.
  const isNewRule = example.brokenRule !== null && !isOfOtherExperiment(step, example)
  const isProblem = step.moves !== undefined || (kind === 'solution' && !isNewRule)
  const place = row.expects === 'pass' ? `${path}.solution` : `${path}.checks`
  ;(isProblem ? result.problems : result.warnings).push(problemAt(place, problem))
}

function isOfOtherExperiment(step: ExperimentStep, { experiment, seed }: TrialRun): boolean {
  return runMismatchProblem({ ...step, experiment: { ...step.experiment, seed } }, experiment) !== null
}

/** The student can change nothing, and the run fails. Before format 11, its author may have counted on an early Finish. */
function recordUnpassable(failed: TrialRun, { path, baseline, result }: Subject): void {
  const { step } = result
  const { seed } = failed
  const reason = failedItems(failed)[0]!.sentence
  const passesEarly = (tenths: number): boolean => {
    const finishAtMs = step.experiment.durationSeconds * 100 * tenths
    const run = runOfAttempt(step, { ...unchanged(step), finishAtMs }, seed)
    return evaluateChecks(step.checks, run, baseline(seed), step.experiment).passed
  }
  const isEarlier = step.moves === undefined
  if (isEarlier && [1, 2, 3, 4, 5, 6, 7, 8, 9].some(passesEarly))
    result.warnings.push(problemAt(path, textFor('labFile.trial.needsEarlyFinish')))
  else if (!step.perStudent) result.problems.push(problemAt(path, textFor('labFile.unpassable', { reason })))
  else
    (isEarlier ? result.warnings : result.problems).push(
      problemAt(path, textFor('labFile.unpassableWithSeed', { seed, reason })),
    )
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
    // Among many seeds, some figures are bound to coincide.
    if (bySeed.size === trialSeedCount) continue
    const [other] = [...bySeed].find(([, answer]) => matchesFigures(step, answer, accepted)) ?? []
    if (other !== undefined)
      result.warnings.push(problemAt(path, textFor('labFile.figuresCoincide', { seed, other })))
    bySeed.set(seed, answerOf(figures))
  }
}

/** The solution's run must have each moment at which a step opens it. */
function recordMissingMoments(run: LabRun, { lab, seed, baseline, result }: Trial): void {
  if (result.step.shows === undefined) return
  const step = { ...result.step, experiment: { ...result.step.experiment, seed } }
  const evidence = stepEvidence(step.checks, evaluateStep(step, run, baseline(seed)).items)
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

/** Whether the attempt fails with its feedback. */
function isRejected(wrong: WrongAttempt, index: number, trial: Trial): boolean {
  const { lab, seed, baseline, result } = trial
  const { step } = result
  const path = `${trial.path}.wrongAttempts[${index}]`
  const tried = resultOfRun(step, runOfAttempt(step, wrong, seed), seed, baseline(seed))
  const failed = failedItems(tried)
  const texts = lab.languages.map((language) => feedbackText(failed, language))
  if (!tried.passed && texts.some((text) => text.includes(wrong.feedback ?? ''))) {
    if (seed === seedsToTry(step)[0]) result.rejected.push({ name: wrong.name, feedback: failed })
    return true
  }
  result.failures.push({ name: `wrong-${index}`, title: wrong.name, experiment: tried.experiment })
  const isNewRule = step.moves === undefined && tried.brokenRule !== null && !isOfOtherExperiment(step, tried)
  ;(isNewRule ? result.warnings : result.problems).push(
    tried.passed
      ? problemAt(path, textFor('labFile.wrongAttemptPasses', { seed }))
      : problemAt(`${path}.feedback`, textFor('labFile.feedbackDiffers', { seed, feedback: texts[0]! })),
  )
  return false
}
