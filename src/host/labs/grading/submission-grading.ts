/** Reads a submission and grades its steps. */
import { isObject } from '../../../contract/guard/field.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { refuseNewerFormat } from '../../../contract/guard/newer-format.ts'
import { submissionGuard } from '../../../contract/guard/submission-guard.ts'
import { storedFormats } from '../../stored-formats.ts'
import { UserError } from '../../../contract/user-error.ts'
import { submissionId, submissionKind } from '../../../contract/submission-file.ts'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { selectedIn, takesAnswer, type QuestionStep } from '../../../core/lab/grading/answers.ts'
import { markAnswer, type KeyEvidence } from '../../../core/lab/grading/mark-answer.ts'
import { evaluateStep } from '../../../core/lab/checks/evaluate.ts'
import { factsOf, measuredFor, parseFactReference } from '../../../core/lab/run/facts.ts'
import { forStudent } from '../for-student.ts'
import { writtenLength } from '../../../core/lab/grading/identical-work.ts'
import { isIncidentStep, type IncidentStep } from '../../../core/lab/incident/incident.ts'
import { resultOfAttempt } from '../../../core/lab/incident/recorded-attempt.ts'
import { stepName } from '../../../core/lab/lab-names.ts'
import type {
  EstimateStep,
  ExperimentStep,
  Lab,
  LabCheckItem,
  ObservationStep,
  ProgrammingStep,
} from '../../../core/lab/lab.ts'
import {
  acceptedFigures,
  figureMarks,
  observedQuantities,
  type AcceptedFigures,
} from '../../../core/lab/checks/observation.ts'
import type { RoutineRemark } from '../../../core/lab/grading/submission.ts'
import { isLiveStep } from '../../../core/lab/checks/restart-check.ts'
import { runMismatchProblem, runProblem } from '../../../core/lab/checks/run-match.ts'
import { matchSchedule } from '../../../core/lab/rules/schedule-match.ts'
import { brokenRule } from '../../../core/lab/rules/task-rules.ts'
import { seedCountOf, seedsProblem, type SeedRange } from '../../../core/lab/program.ts'
import { findRevision, firstRelease, releases } from '../../../core/lab/revision.ts'
import {
  isScored,
  pendingScore,
  roundedPoints,
  passScore,
  totalScore,
  type ScoredStep,
} from '../../../core/lab/grading/score.ts'
import {
  isUndecided,
  type GradedStep,
  type Submission,
  type SubmissionGrade,
  type SubmittedRun,
} from '../../../core/lab/grading/submission.ts'
import { changeOf, recordsWording, tasksOf } from '../../../core/lab/grading/tasks.ts'
import { editedWork, withStep, type EditedWork } from '../../../core/lab/grading/edited-work.ts'
import type { PuzzleStep } from '../../../core/lab/board/puzzle.ts'
import { playProblems } from '../../../core/board/puzzle-problem.ts'
import { puzzleResult } from '../../../core/board/puzzle-result.ts'
import { studentPuzzle } from '../../../core/board/student-puzzle.ts'
import { interruptedFingerprint } from '../../../core/report/document.ts'
import type { LabWork } from '../../../core/report/lab/lab-work.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { loadCode } from '../../../drivers/code/load-code.ts'
import { recordedExperiment } from '../../recording/recording-guard.ts'
import { parseJson, TruncatedJson } from '../../user-json.ts'
import type { CodeTester } from '../../code/code-tester.ts'
import { stepTester } from '../../code/step-test.ts'
import { hasOtherOpening, verifiedAttempt } from './incident-recording.ts'
import { isCorrectAnswer, isDecided, checkedHistory } from '../lab-history.ts'
import { isFormerFile, isGradedAsCurrent } from '../files/lab-revisions.ts'
import { findLab, isShipped, stepOf } from '../labs.ts'
import { testProgram } from './program-test.ts'
import { withReview } from './step-review.ts'
import { SubmissionReplays, type SubmissionRunOptions, type SubmissionReplay } from './submission-replays.ts'
import { withLastAnswers } from '../../../core/lab/homework.ts'
import { mayOweToOverload } from './overloaded-run.ts'

/** Parses a submission, or refuses it with the reason. */
export function parseSubmission(text: string): Submission {
  const value = parseSubmissionJson(text)
  refuseNewerFormat(value, storedFormats.submission)
  const { runs, ...rest } = validateWith(submissionGuard, value)
  const complete: { [step: string]: SubmittedRun } = {}
  for (const [step, run] of Object.entries(runs))
    complete[step] = { ...run, experiment: recordedExperiment(run.experiment) }
  return { ...rest, runs: complete }
}

function parseSubmissionJson(text: string): unknown {
  try {
    const value = parseJson(text)
    if (isObject(value) && 'kind' in value && value.kind === submissionKind) return value
  } catch (error) {
    // The kind comes first in the file, so a damaged submission is still recognisable.
    if (text.slice(0, 200).includes(submissionKind))
      throw error instanceof TruncatedJson ? new UserError(textFor('grades.submissionTruncated')) : error
  }
  throw new UserError(textFor('grades.notSubmission'))
}

/** A submission whose steps have been graded. */
export interface GradedSubmission extends Pick<SubmissionOptions, 'isRegrade'> {
  readonly text: string
  /** The revisions of its lab, the current one first. */
  readonly labs: readonly Lab[]
  readonly steps: readonly GradedStep[]
}

export interface SubmissionOptions {
  /** The result of grading it before. Nothing is then graded again, so a report has exactly these points. */
  readonly steps?: readonly GradedStep[]
  /** The results of steps that are known to be unchanged, which are not graded again. */
  readonly known?: readonly GradedStep[] | undefined
  readonly signal?: AbortSignal | undefined
  /** Overrides the seeds of every programming step. */
  readonly seeds?: SeedRange | undefined
  /** Takes an edit about which the teacher was not asked for a correction, even if the question was reworded. */
  readonly isRegrade?: boolean | undefined
  /** A `stepTester` whose threads are reused. By default the submission gets its own. */
  readonly tester?: CodeTester | undefined
  /** The most threads for the seeds of a programming step. By default, one per core. */
  readonly threadsMax?: number | undefined
  /** Called with the estimated part that is done, from 0 to 1. */
  readonly onProgress?: ((part: number) => void) | undefined
}

/** Replays the runs, tests the code and scores every step. `file`: its name in the result. `labs`: current revisions first. */
export function gradeSubmission(
  file: string,
  text: string,
  labs: readonly Lab[],
  options: SubmissionOptions = {},
): Promise<SubmissionGrade> {
  // No check of a lab reads the blame or the waits, which only a report shows.
  return withGradedWork(file, text, labs, { ...options, skipsBlame: true }, async ({ grade }) => grade)
}

export interface GradedWork extends Pick<
  LabWork,
  'lab' | 'submission' | 'grade' | 'remarks' | 'isRevisionKnown'
> {
  /** Those of the `remarks` that name whom the runs were drawn for. */
  readonly nameRemarks: LabWork['remarks']
  readonly replays: SubmissionReplays
  /** Empty for a built-in lab, all of whose work is done on `lab`. */
  readonly askedIn: EditedWork['askedIn']
}

/** Like `gradeSubmission`, but passes the grade to `read` while the replayed runs are still open. */
export async function withGradedWork<T>(
  file: string,
  text: string,
  labs: readonly Lab[],
  options: SubmissionOptions & SubmissionRunOptions,
  read: (work: GradedWork) => Promise<T>,
): Promise<T> {
  const { seeds, isRegrade, tester = stepTester() } = options
  const problem = seeds === undefined ? null : seedsProblem(seeds)
  if (problem !== null) throw new UserError(problem)
  const sent = parseSubmission(text)
  const current = findLab(labs, sent.lab.id)
  const { id } = current
  const own = labs.filter((lab) => lab.id === id)
  const revisions = own.filter((lab) => !isFormerFile(lab, current))
  const { revision, remarks: unknownRemarks } = revisionFor(sent, revisions)
  const drawn = (lab: Lab): Lab => forStudent(lab, sent.student, sent.drawnFor)
  const edited = isShipped(id)
    ? null
    : editedWork(sent, {
        revisions: [revision.version ? current : revision, ...own.slice(1)],
        forStudent: drawn,
        isRegrade: isRegrade ?? false,
      })
  // An earlier version is no surprise: the teacher has handed it out, and her copy has it.
  const revisionRemarks = edited?.handouts[0]!.version ? [] : unknownRemarks
  const submission = edited?.submission ?? (current.homework ? withLastAnswers(sent, current) : sent)
  const asked = [revision, ...(edited?.handouts ?? [])].map(drawn)
  const replays = new SubmissionReplays(submission, options, asked)
  try {
    const isEdited = findRevision(revisions, id, submission.lab.hash) === undefined
    const work = { ...options, lab: edited?.lab ?? asked[0]!, submission, replays, isEdited, tester }
    const steps = options.steps ?? (await (edited ? gradeEditedWork(edited, work) : gradeRevision(work)))
    const lab = edited ? withCountingForms(edited, steps) : work.lab
    const isRevisionKnown = !isEdited || edited !== null
    const editRemarks = [
      ...(edited?.addedSince ?? []).map((step) =>
        textFor('grades.stepAddedSince', { name: stepName(current, step) }),
      ),
      ...(isRevisionKnown || isShipped(id) || isRegrade || recordsWording(sent.tasks)
        ? []
        : [textFor('grades.wordingUnknown')]),
    ]
    const { student, drawnFor, madeAt } = submission
    const studentId = submission.studentId?.trim() || null
    const passed = steps.every((step) => step.passed)
    const routineRemarks = [...routineRemarksOn(steps, lab), ...ruleRemarks(steps, lab, current)]
    const runRemarks = [
      ...remarksOn(steps, lab),
      ...shortcutRemarks(steps, lab, submission),
      ...routineRemarks.map(({ remark }) => remark),
    ]
    const nameRemarks = [...new Set(Object.values(drawnFor ?? {}))].map((name) =>
      textFor('grades.drawnForName', { name }),
    )
    const remarks = [...nameRemarks, ...revisionRemarks, ...editRemarks, ...runRemarks]
    const grade = {
      id: submissionId(text),
      file,
      student,
      studentId,
      ...(drawnFor !== undefined && { drawnFor }),
      lab: lab.id,
      revision: submission.lab.hash,
      ...((isPracticeOfHomework(edited, own) || (!isEdited && isOld(revision, revisions))) && {
        oldRevision: 'unaccepted' as const,
      }),
      ...(isPracticeOfHomework(edited, own) && { isPractice: true as const }),
      madeAt,
      passed,
      ...totalScore(steps),
      steps,
      remarks: [...remarks, ...(isShipped(lab.id) ? [] : playProblems(revision, 0))],
      ...(routineRemarks.length > 0 && { routineRemarks }),
    }
    const reviewed = {
      ...grade,
      steps: options.steps ?? steps.map((step) => withReview(step, lab, edited?.stored ?? submission)),
    }
    return await read({
      lab,
      submission,
      grade: reviewed,
      remarks,
      nameRemarks,
      isRevisionKnown,
      replays,
      askedIn: edited?.askedIn ?? {},
    })
  } finally {
    replays.close()
    if (options.tester === undefined) await tester.close()
  }
}

/** Grades each step by the forms that count. A later step sees the form that has given an earlier one its result. */
async function gradeForms(steps: EditedWork['steps'], work: StudentWork): Promise<GradedStep[]> {
  const total = steps.flatMap(({ forms }) => forms).reduce((sum, form) => sum + effortOf(form, work), 0)
  const results = new Map<string, GradedStep>()
  let { lab } = work
  let done = 0
  for (const { id, forms, isEdited, ...edit } of steps) {
    for (const [index, form] of forms.entries()) {
      const onProgress = (part: number): void =>
        work.onProgress?.((done + part * effortOf(form, work)) / total)
      const formLab = withStep(lab, form)
      const known = work.known?.find(({ step }) => step === id)
      const graded = known ?? (await gradeStep(form, { ...work, lab: formLab, isEdited, onProgress }))
      // An answer takes less time than its report would, which passes through three threads to the window.
      if (known === undefined && !takesAnswer(form)) onProgress(1)
      done += effortOf(form, work)
      const isBest = known ? index === (known.form ?? 0) : isBetter(graded, results.get(id))
      if (!isBest) continue
      results.set(id, { ...graded, ...edit, ...(index > 0 && { form: index }) })
      lab = formLab
    }
  }
  return [...results.values()]
}

/** Of two equal results, the later form has the key that the teacher now stands by. */
function isBetter(graded: GradedStep, best: GradedStep | undefined): boolean {
  if (best === undefined) return true
  const order = graded.points - best.points || graded.pointsPending - best.pointsPending
  return (order || Number(graded.passed) - Number(best.passed)) >= 0
}

function gradeSteps(work: StudentWork): Promise<GradedStep[]> {
  const { lab, isEdited } = work
  return gradeForms(
    lab.steps.filter(isScored).map((step) => ({ id: step.id, forms: [step], isEdited })),
    work,
  )
}

function gradeEditedWork({ steps, addedSince }: EditedWork, work: StudentWork): Promise<GradedStep[]> {
  if (steps.length === 0 && addedSince.length > 0) throw new UserError(textFor('grades.noStepInCommon'))
  return gradeForms(steps, work)
}

function gradeRevision(work: StudentWork): Promise<GradedStep[]> {
  if (!work.isEdited) return gradeSteps(work)
  return isShipped(work.lab.id) ? gradeUnknownRevision(work) : gradeWithoutFormerFile(work)
}

function withCountingForms({ lab, steps }: EditedWork, graded: readonly GradedStep[]): Lab {
  const indexOf = (id: string): number => graded.find(({ step }) => step === id)?.form ?? 0
  return steps.reduce((all, { id, forms }) => withStep(all, forms[indexOf(id)] ?? forms[0]!), lab)
}

/** A practice file has the keys of the homework. */
function isPracticeOfHomework(edited: EditedWork | null, revisions: readonly Lab[]): boolean {
  const wasHomework = revisions.some(({ homework, version }) => homework === 'keyed' && version?.isHandedOut)
  return wasHomework && edited !== null && edited.handouts.some(({ homework }) => homework === undefined)
}

function ruleRemarks(steps: readonly GradedStep[], lab: Lab, current: Lab): RoutineRemark[] {
  return steps.flatMap(({ step, rule }) => {
    const remarkIn = (one: Lab): CatalogueText =>
      textFor(`grades.rule.${rule}`, { name: stepName(one, step) })
    return rule === undefined ? [] : { remark: remarkIn(lab), note: remarkIn(current) }
  })
}

/** Roughly the number of runs that grading a step takes. */
function effortOf(step: ScoredStep, { seeds }: StudentWork): number {
  return step.kind === 'programming' ? seedCountOf(seeds ?? step.seeds) : 1
}

/** A built-in lab's unknown revision, such as that of a newer release, may ask for other work, so nothing counts as wrong. */
async function gradeUnknownRevision(work: StudentWork): Promise<GradedStep[]> {
  return (await gradeSteps(work)).map((graded) => {
    if (graded.passed && graded.points + graded.pointsPending === graded.pointsMax) return graded
    const name = stepName(work.lab, graded.step)
    const pointsPending = roundedPoints(graded.pointsMax - graded.points)
    return {
      ...graded,
      pointsPending,
      wasRight: null,
      items: [failedItem(textFor('grades.needsRevision', { name }))],
    }
  })
}

async function gradeStep(step: ScoredStep, work: StudentWork): Promise<GradedStep> {
  if (step.kind === 'puzzle') return gradePuzzle(step, work)
  if (step.kind === 'programming') return gradeProgram({ ...step, seeds: work.seeds ?? step.seeds }, work)
  return step.kind === 'experiment' ? gradeExperiment(step, work) : gradeAnswer(step, work)
}

/** Without the file that the student had, the points that a changed step withholds stay pending. */
async function gradeWithoutFormerFile(work: StudentWork): Promise<GradedStep[]> {
  const { lab, submission, isRegrade = false } = work
  const [tasks, asked] = [tasksOf(lab), submission.tasks]
  return (await gradeSteps(work)).map((graded) => {
    const values = { name: stepName(lab, graded.step), revision: submission.lab.hash }
    const withheld = roundedPoints(graded.pointsMax - graded.points - graded.pointsPending)
    const change = asked && changeOf(asked[graded.step], tasks[graded.step]!, isRegrade)
    const mayHaveChanged = change === undefined ? !isDecidedByKey(graded, lab) : change !== 'none'
    // A newer file may have removed the step, and still carries the work for it.
    const isAbsent = asked !== undefined && !Object.hasOwn(asked, graded.step)
    if (lab.homework === 'keyed' && (isAbsent || change === 'question'))
      return undecided(graded, textFor('grades.needsOtherCopy', { name: values.name }))
    if (isAbsent) return undecided(graded, textFor('grades.needsFormerLab', values))
    if (change === 'question') return undecided(graded, textFor('grades.questionNeedsFormerLab', values))
    if (!mayHaveChanged || isUndecided(graded) || (graded.passed && withheld === 0)) return graded
    // A teacher's copy has every version that it has handed out, so it lacks no former file.
    const items =
      lab.homework === 'keyed'
        ? [failedItem(textFor('grades.otherTask', { points: graded.points })), ...graded.items]
        : [failedItem(textFor('grades.needsFormerLab', values))]
    return { ...graded, pointsPending: withheld, items }
  })
}

function undecided(graded: GradedStep, reason: CatalogueText): GradedStep {
  const items = [failedItem(reason)]
  return { ...graded, passed: false, points: 0, pointsPending: graded.pointsMax, wasRight: null, items }
}

/** A step whose test was stopped by something other than the work. */
function unfinished(graded: GradedStep, name: CatalogueText, reason: CatalogueText): GradedStep {
  return undecided(graded, problemAt(name, textFor('grades.testUnfinished', { reason })))
}

/** For submissions that record no tasks: whether the work is a passed step, or an answer that the key can decide. */
function isDecidedByKey({ step: id, passed, answer }: GradedStep, { steps }: Lab): boolean {
  const step = steps.find((candidate) => candidate.id === id)!
  if (answer === null || !('options' in step)) return passed || (answer !== null && step.kind === 'number')
  return selectedIn(answer.first ?? answer.last).every((option) => step.options.some((o) => o.id === option))
}

/** The released revision that a submission was done for, or else the current one, as after a teacher's correction. */
function revisionFor(
  { lab: { id, hash }, runs, student, drawnFor }: Submission,
  labs: readonly Lab[],
): { revision: Lab; remarks: CatalogueText[] } {
  const current = findLab(labs, id)
  const submittedRevision = findRevision(labs, current.id, hash)
  if (submittedRevision === undefined) {
    // The student's release may have had other presets, from which a teacher's lab inherits.
    const readings = isShipped(current.id) ? [] : labs
    const fitting = readings.find((lab) =>
      forStudent(lab, student, drawnFor).steps.every(
        (step) =>
          step.kind !== 'experiment' ||
          !(step.id in runs) ||
          runMismatchProblem(step, runs[step.id]!.experiment) === null,
      ),
    )
    const remark = isShipped(current.id)
      ? textFor('grades.unknownRevision', { revision: hash })
      : textFor(current.homework === 'keyed' ? 'grades.notHandedOut' : 'lab.hand-in.older-lab')
    return { revision: fitting ?? current, remarks: [remark] }
  }
  // The second release imported progress from the first, and submitted those old runs under its own revision. Grade
  // them by the first release's steps.
  const firstSteps = findRevision(labs, current.id, firstRelease)?.steps ?? []
  const steps = submittedRevision.steps.map((step) => {
    if (step.kind !== 'experiment' || runs[step.id]?.protocolVersion !== 'unknown') return step
    return firstSteps.find((first) => first.kind === step.kind && first.id === step.id) ?? step
  })
  const revision = { ...submittedRevision, steps }
  return {
    revision,
    remarks: isGradedAsCurrent(revision, current) ? [] : [textFor('lab.hand-in.earlier-revision')],
  }
}

/** Whether a revision is graded like neither the current one nor that of the previous release. */
function isOld(revision: Lab, revisions: readonly Lab[]): boolean {
  const recent = [findLab(revisions, revision.id), findRevision(revisions, revision.id, releases[0]!)]
  return !recent.some((lab) => lab !== undefined && isGradedAsCurrent(revision, lab))
}

/** A remark on each run whose replay is in doubt. */
function remarksOn(steps: readonly GradedStep[], lab: Lab): CatalogueText[] {
  return steps.flatMap(({ step, passed, run }) => {
    if (run?.proof !== 'changed' && run?.proof !== 'other-version') return []
    if (passed && isIncidentStep(lab.steps.find(({ id }) => id === step)))
      return [textFor('grades.recording.otherTrace', { name: stepName(lab, step) })]
    // Under another build, the node that the learner crashed by hand may not be the leader.
    const remark = run.proof === 'other-version' && !passed ? 'other-version-failed' : run.proof
    return [textFor(`lab.hand-in.${remark}`, { step: stepName(lab, step) })]
  })
}

/** A remark on each run of an earlier version that keeps its points, although such a run no longer counts. */
function shortcutRemarks(steps: readonly GradedStep[], lab: Lab, { runs }: Submission): CatalogueText[] {
  return steps.flatMap(({ step: id, passed }) => {
    const [step, run] = [lab.steps.find((other) => other.id === id), runs[id]]
    if (!passed || run === undefined || step?.kind !== 'experiment' || isIncidentStep(step)) return []
    // After an edit, the run may have passed the step's former version.
    const reason = runMismatchProblem(step, run.experiment) === null ? brokenRule(step, run.experiment) : null
    return reason === null ? [] : [textFor('grades.keepsPoints', { name: stepName(lab, id), reason })]
  })
}

/** How each run that is live, or stands for a live one, was graded. */
function routineRemarksOn(steps: readonly GradedStep[], lab: Lab): RoutineRemark[] {
  return steps.flatMap(({ step: id, run }) => {
    if (run === null || run.proof === 'changed' || run.proof === 'other-version') return []
    const step = lab.steps.find((other) => other.id === id)
    const isReplayed = run.proof === 'repeated'
    // Unlike other live runs, that of an incident has been verified.
    if (isReplayed ? step === undefined || !isLiveStep(step) : isIncidentStep(step)) return []
    const kind = isReplayed ? 'simulated' : 'live'
    const remark = textFor(`lab.hand-in.${kind}`, { step: stepName(lab, id) })
    return { remark, note: textFor(`lab.hand-in.class.${kind}`) }
  })
}

interface StudentWork extends SubmissionOptions {
  readonly lab: Lab
  readonly submission: Submission
  readonly replays: SubmissionReplays
  readonly tester: CodeTester
  /** Whether the lab has changed since the student worked on it. */
  readonly isEdited: boolean
}

async function gradeAnswer(step: QuestionStep, work: StudentWork): Promise<GradedStep> {
  const { lab, submission, isEdited } = work
  const name = stepName(lab, step.id)
  const attempts = submission.attempts?.[step.id]?.count ?? null
  const graded = { step: step.id, kind: step.kind, attempts, run: null }
  const bare = markAnswer(step, submission)
  if (bare.answer === null)
    return { ...graded, ...bare, items: [failedItem(textFor('grades.noAnswer', { name }))] }
  if (lab.homework === 'sealed' && step.kind !== 'free-text') {
    const items = [failedItem(textFor('grades.needsTeacherCopy', { name }))]
    return { ...graded, ...pendingScore(step), passed: true, answer: bare.answer, wasRight: null, items }
  }
  const evidence = await evidenceFor(step, work)
  const mark = markAnswer(step, { ...submission, isRekeyed: isEdited }, evidence ?? {})
  const failure = evidence === null ? 'grades.answerNotChecked' : 'grades.lastAnswerWrong'
  const marked = { ...graded, ...mark, items: mark.passed ? [] : [failedItem(textFor(failure, { name }))] }
  const isUndecidable = evidence === null && step.kind === 'history'
  return isUndecidable ? unfinished(marked, name, textFor('labHistory.undecided')) : marked
}

/** Null if a history has no verdict, or an observation no run. */
async function evidenceFor(step: QuestionStep, work: StudentWork): Promise<KeyEvidence | null> {
  if (step.kind === 'estimate') return { measured: await measuredInRun(step, work) }
  if (step.kind === 'observation') {
    const figures = await figuresOfSubmittedRun(step, work)
    return figures && { figureMarks: (answer) => figureMarks(step, answer, figures) }
  }
  if (step.kind !== 'history') return {}
  const history = await checkedHistory(step)
  return isDecided(history) ? { isAccepted: (answer) => isCorrectAnswer(step, history, answer) } : null
}

/** Null unless the run passes its step, which a run with a classmate's seed does not. */
async function figuresOfSubmittedRun(
  step: ObservationStep,
  work: StudentWork,
): Promise<AcceptedFigures | null> {
  const about = stepOf(work.lab, step.about, ['experiment'])
  const { items } = await checkRun(about, work)
  if (!items.every(({ passed }) => passed)) return null
  const { run } = await work.replays.of(step.about)
  return acceptedFigures(step, factsOf(run, observedQuantities(step), about))
}

async function measuredInRun(step: EstimateStep, work: StudentWork): Promise<number | undefined> {
  const guess = work.submission.answers[step.id]?.first
  if (typeof guess !== 'number' || step.theoretical !== undefined) return undefined
  const [id] = parseFactReference(step.fact)
  const replay = await replayOf(id, work)
  if (replay === null || replay.proof === 'changed') return undefined
  const about = stepOf(work.lab, id!, ['experiment'])
  return measuredFor(step, guess, factsOf(replay.run, about.facts, about)) ?? undefined
}

/**
 * Replays a step's run. Returns null if there is no run of the step's own experiment; a different experiment is not
 * replayed, because it could take arbitrarily long.
 */
async function replayOf(
  id: string | null,
  { lab, submission, replays }: StudentWork,
): Promise<SubmissionReplay | null> {
  const run = id === null ? undefined : submission.runs[id]
  if (id === null || run === undefined) return null
  const step = stepOf(lab, id, ['experiment'])
  return (isIncidentStep(step) ? runMismatchProblem(step, run.experiment) : runProblem(step, run)) === null
    ? replays.of(id)
    : null
}

async function gradeExperiment(step: ExperimentStep, work: StudentWork): Promise<GradedStep> {
  const checked = await checkRun(step, work)
  const graded = checkedStep(step, checked, work)
  if (graded.passed && step.hasHiddenGoals === true)
    return undecided(graded, textFor('grades.needsTeacherCopy', { name: stepName(work.lab, step.id) }))
  if (
    graded.passed &&
    step.guarded === true &&
    (await mayOweToOverload(step, (await work.replays.of(step.id)).run))
  )
    return undecided(graded, textFor('grades.mayBeOverload', { name: stepName(work.lab, step.id) }))
  // A recording cannot be made again with this build, as a simulated run is.
  const isUnverified = isIncidentStep(step) && checked.run?.proof === 'other-version' && !graded.passed
  return isUnverified ? undecided(graded, checked.items[0]!.sentence) : graded
}

function gradePuzzle(step: PuzzleStep, { lab, submission }: StudentWork): GradedStep {
  const play = submission.plays?.[step.id] ?? { moves: [] }
  const { passed, score, replay, problem } = puzzleResult(studentPuzzle(step), play)
  return {
    step: step.id,
    kind: step.kind,
    passed,
    ...score,
    answer: null,
    wasRight: replay === null || replay.differsAt === null ? null : replay.predicted === replay.differsAt,
    attempts: null,
    run: null,
    items: problem === null ? [] : [failedItem(problemAt(stepName(lab, step.id), problem))],
  }
}

async function gradeProgram(step: ProgrammingStep, work: StudentWork): Promise<GradedStep> {
  const name = stepName(work.lab, step.id)
  const source = work.submission.programs?.[step.id]
  if (typeof source !== 'string')
    return checkedStep(step, { run: null, items: [failedItem(textFor('labProgram.noCode', { name }))] }, work)
  const { passed, sentence, isUnfinished } = await testProgram(work.tester, step, source, {
    signal: work.signal,
    threadsMax: work.threadsMax,
    onProgress: ({ seeds: done }, total) => work.onProgress?.(done / total),
  })
  const graded = {
    ...checkedStep(step, { run: null, items: [{ passed, sentence: problemAt(name, sentence) }] }, work),
    source,
    writtenLength: writtenLength(source, step.skeleton.source),
  }
  return isUnfinished === true ? unfinished(graded, name, sentence) : graded
}

function checkedStep(
  step: ExperimentStep | ProgrammingStep,
  { run, items }: Pick<GradedStep, 'run' | 'items'>,
  work: StudentWork,
): GradedStep {
  const passed = items.every((item) => item.passed)
  return {
    step: step.id,
    kind: step.kind,
    passed,
    ...passScore(step, passed),
    answer: null,
    wasRight: null,
    attempts: work.submission.attempts?.[step.id]?.count ?? null,
    run,
    items,
  }
}

async function checkRun(step: ExperimentStep, work: StudentWork): Promise<Pick<GradedStep, 'run' | 'items'>> {
  const name = stepName(work.lab, step.id)
  const submitted = work.submission.runs[step.id]
  if (submitted === undefined)
    return { run: null, items: [failedItem(textFor('lab.hand-in.no-run', { step: name }))] }
  const { id, fingerprint, experiment } = submitted
  const problem = runMismatchProblem(step, experiment)
  if (problem !== null) {
    const reason =
      step.perStudent && problem.values['place'] === 'seed'
        ? textFor('grades.runOfOtherName', {
            name,
            has: String(experiment.seed),
            asked: String(step.experiment.seed),
          })
        : problemAt(name, problem)
    return { run: null, items: [failedItem(reason)] }
  }
  if (isIncidentStep(step)) return checkAttempt(step, submitted, work)
  const { run, proof } = await work.replays.of(step.id)
  const baseline = await replayOf(step.against, work)
  const { items } = evaluateStep(step, run, baseline?.run ?? null)
  // Interrupted runs all have the same fingerprint, which must not mark them as copies.
  const isHandmade = fingerprint !== interruptedFingerprint && hasManualActions(step.experiment, experiment)
  return {
    run: { id, fingerprint, isHandmade, proof },
    items: proof === 'changed' ? [...items, failedItem(textFor('grades.runEdited', { name }))] : items,
  }
}

async function checkAttempt(
  step: IncidentStep,
  { id, excerpt }: SubmittedRun,
  { lab, replays }: StudentWork,
): Promise<Pick<GradedStep, 'run' | 'items'>> {
  const name = stepName(lab, step.id)
  const { file, proof } = await replays.of(step.id)
  const { fingerprint, experiment } = file.record
  const run = { id, fingerprint, isHandmade: fingerprint !== interruptedFingerprint, proof }
  if (proof === 'changed') return { run, items: [failedItem(textFor('grades.runEdited', { name }))] }
  await loadCode(step.experiment)
  const { attempt, problem, isOtherTrace } = verifiedAttempt(step, file, excerpt !== undefined)
  if (hasOtherOpening(step, attempt))
    return {
      run: null,
      items: [failedItem(textFor('grades.otherOpening', { name }))],
    }
  if (problem === null) {
    const { items, passed } = resultOfAttempt(attempt)
    if (isOtherTrace) return { run: passed ? { ...run, proof: 'other-version' } : run, items }
    const isSimulated = proof !== 'other-version' && driverCapabilities[experiment.driver].hasVirtualTime
    return { run: { ...run, proof: isSimulated ? 'repeated' : proof }, items }
  }
  const values = { name, problem }
  return !isOtherTrace
    ? { run: { ...run, proof: 'changed' }, items: [failedItem(textFor('grades.recording.refused', values))] }
    : {
        run: { ...run, proof: 'other-version' },
        items: [failedItem(textFor('grades.recording.otherVersion', values))],
      }
}

function failedItem(reason: CatalogueText): LabCheckItem {
  return { passed: false, sentence: reason }
}

/** Whether the student has added a move by hand. Unlike a typed time, that of a mouse click is not round. */
function hasManualActions(expected: Experiment, run: Experiment): boolean {
  const { faults, deeds } = matchSchedule(expected, run).added
  return [...faults, ...deeds].some(({ atMs }) => atMs % 10 !== 0)
}
