/**
 * The work that the labs have done on the library's thread, because that thread has the saved runs: grading a student's
 * submission, writing its report, and giving the account of an incident (a lab step in which the student repairs a hidden
 * fault). The code for reports and accounts is imported on first use.
 */
import { submissionText } from '../../contract/submission-file.ts'
import { bytesOf } from '#platform/bytes.ts'
import type { FileContent } from '../../contract/api.ts'
import { UserError } from '../../contract/user-error.ts'
import type { GradingProgress } from '../../contract/lab.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt } from '../../core/text/catalogue-text.ts'
import type { ExperimentStep, Lab } from '../../core/lab/lab.ts'
import type { SubmittedRun, SubmissionGrade } from '../../core/lab/grading/submission.ts'
import { reportDraft, type ReportDraft } from '../../core/report/draft.ts'
import { GraderPool, type PoolGradingOptions } from './grading/grader-pool.ts'
import { isIncidentStep, type IncidentStep } from '../../core/lab/incident/incident.ts'
import type { IncidentAccount } from '../../core/report/happened/account.ts'
import type { AccountOptions, NumberedRecording } from './grading/incident-account.ts'
import { loadCode } from '../../drivers/code/load-code.ts'
import { submittedRun } from './grading/submitted-run.ts'
import { openRunFile } from '../recording/run-file.ts'
import { beginningOf } from './on-call/beginning.ts'
import type { LibraryCalls } from '../run-store/library-calls.ts'
import type { LibraryFolders, RunLibrary } from '../run-store/run-library.ts'
import type { Caller } from '../../platform/worker-call.ts'

/** The thread that reads saved runs and grades them. */
export interface LibraryThread {
  readonly call: Caller<LibraryCalls & LabLibraryCalls>
  close(): Promise<void>
}

export type LabLibraryCalls = ReturnType<typeof labLibraryCalls>

type ArgsOf<M extends keyof LabLibrary> = Parameters<LabLibrary[M]>

const shownAttemptsMax = 2

/**
 * The calls that other threads can make. The return type is inferred, because `LabLibraryCalls` is derived from it.
 * `cancel` also cancels the work of the run library.
 */
export function labLibraryCalls(
  runs: RunLibrary,
  folders: LibraryFolders,
  notify: (progress: GradingProgress) => void,
) {
  const labs = new LabLibrary(runs, notify)
  return {
    beginning: (experiment: Experiment, calledAtMs: number) =>
      beginningOf(experiment, calledAtMs, folders.bin),
    grade: (...args: ArgsOf<'grade'>) => labs.grade(...args),
    labReport: (...args: ArgsOf<'labReport'>) => labs.labReport(...args),
    incidentAccount: (...args: ArgsOf<'incidentAccount'>) => labs.incidentAccount(...args),
    submittedRun: (...args: ArgsOf<'submittedRun'>) => labs.submittedRun(...args),
    cancel: () => labs.cancel(),
  }
}

class LabLibrary {
  readonly #runs: RunLibrary
  readonly #notify: (progress: GradingProgress) => void
  readonly #graders = new GraderPool()
  #controller = new AbortController()

  constructor(runs: RunLibrary, notify: (progress: GradingProgress) => void) {
    this.#runs = runs
    this.#notify = notify
  }

  cancel(): void {
    this.#runs.cancel()
    this.#controller.abort()
    this.#controller = new AbortController()
  }

  /** The lab report of a submission; `cancel` stops it. */
  async labReport(
    submission: string,
    labs: readonly Lab[],
    name: string,
    language: Language,
  ): Promise<ReportDraft> {
    const { signal } = this.#controller
    const { submissionReport } = await import('./grading/submission-report.ts')
    const { report } = await submissionReport(submission, labs, { format: 'md', language, signal })
    return reportDraft(name, report, language)
  }

  /**
   * `runs` are all of the student's attempts, in order. The account shows at most two of those that are still saved: the
   * last pass if there is one, and the last failures.
   */
  async incidentAccount(
    step: IncidentStep,
    runs: readonly { readonly runId: string; readonly passed: boolean }[],
    options: AccountOptions,
  ): Promise<IncidentAccount> {
    const { incidentAccount } = await import('./grading/incident-account.ts')
    await loadCode(step.experiment)
    const saved = runs.filter(({ runId }) => this.#runs.has(runId))
    const failures = saved.filter(({ passed }) => !passed)
    const lastPass = saved.filter(({ passed }) => passed).slice(-1)
    const shown = [...failures, ...lastPass].slice(-shownAttemptsMax)
    const recordings: NumberedRecording[] = []
    try {
      for (const run of shown)
        recordings.push({
          attempt: runs.indexOf(run) + 1,
          file: openRunFile(this.#runs.pathOf(run.runId), 'trusting'),
        })
      return incidentAccount(step, recordings, options)
    } finally {
      for (const { file } of recordings) file.close()
    }
  }

  /** The run as it appears in a submission. */
  async submittedRun(id: string, step?: ExperimentStep): Promise<SubmittedRun> {
    if (isIncidentStep(step)) await loadCode(step.experiment)
    return submittedRun(this.#runs.pathOf(id), isIncidentStep(step) ? step : undefined)
  }

  /** Grades one submission. Calls that overlap share the cores, and `cancel` stops them all. */
  async grade(
    { name, content, encoding }: FileContent,
    labs: readonly Lab[],
    options: Pick<PoolGradingOptions, 'seeds' | 'isRegrade'> = {},
  ): Promise<SubmissionGrade> {
    const { signal } = this.#controller
    const onProgress = (part: number): void => this.#notify({ kind: 'grading', name, part })
    try {
      const text = submissionText(bytesOf(content, encoding))
      return await this.#graders.grade(name, text, labs, { ...options, signal, onProgress })
    } catch (error) {
      throw error instanceof UserError ? new UserError(problemAt(name, error.sentence)) : error
    }
  }
}
