/** Grades the work that a student did on another handout as her teacher will, so that her screen has the same result. */
import type { LabProgress } from '../../../contract/lab.ts'
import { submissionExtension } from '../../../contract/submission-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { isSame } from '../../../core/lab/editing/merged-lab.ts'
import { takesAnswer } from '../../../core/lab/grading/answers.ts'
import { formIn, type HandoutName } from '../../../core/lab/grading/corrections.ts'
import { withIdsOf } from '../../../core/lab/grading/option-ids.ts'
import { pointsOf } from '../../../core/lab/grading/score.ts'
import { keyOf } from '../../../core/lab/grading/step-forms.ts'
import type { Submission } from '../../../core/lab/grading/submission.ts'
import type { Lab, LabStep } from '../../../core/lab/lab.ts'
import { findHandout } from '../../../core/lab/revision.ts'
import { taskReadBy } from '../../../core/lab/step-references.ts'
import { submissionOf, workToSubmit } from '../grading/submission.ts'
import type { LibraryThread } from '../lab-library.ts'
import type { LabRegistry } from '../lab-registry.ts'
import type { LabProgressStore } from './lab-progress.ts'

/** Whether the step's result depends on the run of another. */
export function readsRun(step: LabStep): boolean {
  return taskReadBy(step) !== null
}

interface StudentFiles {
  readonly registry: LabRegistry
  readonly progress: LabProgressStore
  readonly library: LibraryThread
}

/** A run or a win that cannot be submitted earns nothing, and neither does an answer about it. */
export async function gradeCarriedWork(
  id: string,
  files: StudentFiles,
  isWanted: (step: LabStep) => boolean = () => true,
): Promise<void> {
  const { registry, progress, library } = files
  const { carried = {}, ...work } = progress.of(id)
  if (Object.keys(carried).length === 0) return
  const lab = registry.find(id)
  const revisions = registry.handoutsOf(id)
  const formsOf = ({ id }: LabStep): LabStep[] => revisions.flatMap((one) => formIn(one, id)?.step ?? [])
  const stale = revisions[0]!.steps.filter((step) => {
    if (!Object.hasOwn(carried, step.id) || !formsOf(step).some(isWanted)) return false
    const { handout, points } = carried[step.id]!
    return (
      points !== undefined ||
      isLaterQuestion(step.id, handout, revisions) ||
      isEditedSince(step, findHandout(revisions, handout), revisions)
    )
  })
  if (stale.length === 0) return
  const ids = stale.map((step) => step.id)
  const needsRuns = stale.some((step) => step.id in work.runs || formsOf(step).some(readsRun))
  const programs = Object.entries(work.programs ?? {}).filter(([step]) => ids.includes(step))
  const needed = {
    ...work,
    carried,
    runs: needsRuns ? work.runs : {},
    programs: Object.fromEntries(programs),
    drafts: {},
  }
  const whole = await submissionOrNull(id, needed, files)
  const lacks = whole ? [] : await refusedSteps(id, Object.keys({ ...needed.runs, ...needed.plays }), files)
  const submission =
    whole ??
    (await submissionOrNull(
      id,
      withTasks(needed, (step) => !lacks.includes(step)),
      files,
    ))
  if (submission === null) return
  try {
    const content = JSON.stringify(submission)
    const file = { name: id + submissionExtension, mediaType: '', encoding: 'utf8', content } as const
    const { steps } = await library.call('grade', file, revisions)
    const results = steps
      .filter(({ step }) => ids.includes(step))
      .map((one) =>
        isLaterQuestion(one.step, carried[one.step]!.handout, revisions)
          ? { ...one, rule: 'new' as const }
          : one,
      )
    progress.onCarriedGraded(lab, results, lacks)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    console.warn(`faultline: earlier work could not be graded: ${error.message}`)
  }
}

/** Grades the work again if a run that it lacked has arrived, as from a sync tool. */
export async function gradeArrivedWork(id: string, files: StudentFiles): Promise<void> {
  const carried = Object.values(files.progress.of(id).carried ?? {})
  const lacked = [...new Set(carried.flatMap(({ lacks = [] }) => lacks))]
  if ((await refusedSteps(id, lacked, files)).length < lacked.length) await gradeCarriedWork(id, files)
}

async function refusedSteps(id: string, steps: readonly string[], files: StudentFiles): Promise<string[]> {
  const refused: string[] = []
  for (const step of steps) {
    const alone = withTasks(files.progress.of(id), (one) => one === step)
    if ((await submissionOrNull(id, alone, files)) === null) refused.push(step)
  }
  return refused
}

/** The work with only the runs and wins of some steps. */
function withTasks(work: LabProgress, isKept: (step: string) => boolean): LabProgress {
  const kept = <T>(byStep: { readonly [step: string]: T } = {}): { [step: string]: T } =>
    Object.fromEntries(Object.entries(byStep).filter(([step]) => isKept(step)))
  return { ...work, runs: kept(work.runs), plays: kept(work.plays) }
}

async function submissionOrNull(
  id: string,
  work: LabProgress,
  { registry, progress, library }: StudentFiles,
): Promise<Submission | null> {
  const { lab, author } = workToSubmit(registry, progress, id, {
    student: registry.student || '-',
    studentId: '',
  })
  try {
    return await submissionOf(lab, work, author, library)
  } catch (error) {
    if (error instanceof UserError) return null
    throw error
  }
}

/** Homework knows neither the edits that follow it nor a key, so other words in a later handout may be another question. */
function isLaterQuestion(id: string, handout: HandoutName, revisions: readonly Lab[]): boolean {
  const [current, origin] = [revisions[0]!, findHandout(revisions, handout)]
  if (current.homework === undefined || (handout.madeAt ?? '') <= (current.version?.madeAt ?? ''))
    return false
  const [asked, now] = [origin, current].map((lab) => lab && formIn(lab, id)?.step)
  if (asked === undefined || now === undefined || !takesAnswer(asked) || !takesAnswer(now)) return false
  return !isSame(asked.question, now.question)
}

function isEditedSince(step: LabStep, origin: Lab | undefined, revisions: readonly Lab[]): boolean {
  const [asked, now] = [origin, revisions[0]].map((lab) => lab && formIn(lab, step.id)?.step)
  if (asked === undefined || now === undefined) return false
  const since = origin!.version?.madeAt ?? ''
  const hasChoice = revisions.some(({ version }) => {
    const choice = version?.formerChoices?.[step.id] ?? version?.choices?.[step.id] ?? 'wording'
    return choice !== 'wording' && version!.madeAt > since
  })
  // Homework passes any answer, and the versions of release 0.12.0 have no choices.
  const isUnmarked = takesAnswer(step) && revisions[0]!.homework === undefined
  return (
    hasChoice ||
    isUnmarked ||
    pointsOf(asked) !== pointsOf(now) ||
    !isSame(keyOf(withIdsOf(now, asked)), keyOf(now))
  )
}
