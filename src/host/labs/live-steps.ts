/**
 * The steps in which the student injects the fault. Their runs wait for the student, so one may end when nobody
 * is looking: at the limit on run length, for another run, or with the app. If it passes, it is recorded all the same.
 */
import type { LiveStepView } from '../../contract/lab.ts'
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import { isIncidentStep } from '../../core/lab/incident/incident.ts'
import type { ExperimentStep, Lab } from '../../core/lab/lab.ts'
import { restartChecksOf, tiedRestartCheck } from '../../core/lab/checks/restart-check.ts'
import { runMismatchProblem } from '../../core/lab/checks/run-match.ts'
import { askedFaults, isHandsOn } from '../../core/lab/advice/student-task.ts'
import type { Workbench } from '../session/workbench.ts'
import type { LibraryThread } from './lab-library.ts'
import type { LabProgressStore } from './progress/lab-progress.ts'
import { LiveRunWatch, liveStepView } from './live-run-watch.ts'
import type { RunRecovery } from '../session/run-recovery.ts'
import type { Attempts } from './on-call/attempts.ts'

export interface LabRuns {
  readonly workbench: Workbench
  readonly attempts: Attempts
  readonly recovery: RunRecovery
}

interface WatchedRun {
  readonly lab: Lab
  readonly watch: LiveRunWatch
  /** Resolves when the run has ended and, if it passes, is recorded. */
  readonly recorded: Promise<void>
}

export class LiveSteps {
  readonly attempts: Attempts
  readonly #workbench: Workbench
  readonly #library: LibraryThread
  readonly #progress: LabProgressStore
  readonly #recovery: Promise<void>
  #watched: WatchedRun | null = null

  /** `labs` returns the labs as the student has them. */
  constructor(
    { workbench, attempts, recovery }: LabRuns,
    library: LibraryThread,
    progress: LabProgressStore,
    labs: () => readonly Lab[],
  ) {
    this.attempts = attempts
    this.#workbench = workbench
    this.#library = library
    this.#progress = progress
    this.#recovery = recovery
      .follow(async (ids) => {
        for (const id of ids) await this.#recordRecovered(id, labs()).catch(warn)
      })
      .catch(() => undefined)
  }

  /** The state of a step's run, in progress or saved. */
  async view(lab: Lab, step: ExperimentStep, runId: string): Promise<LiveStepView> {
    const { session } = this.#workbench
    if (
      session?.state.runId === runId &&
      session.state.phase !== 'done' &&
      this.#watched?.watch.session !== session
    ) {
      session.isGraded = true
      const recorded = session.saved.then((isSaved) =>
        isSaved ? this.#recordIfPassed(lab, step, runId) : undefined,
      )
      this.#watched = { lab, watch: new LiveRunWatch(session, step), recorded: recorded.catch(warn) }
    }
    const watch = this.#watched?.watch.session.state.runId === runId ? this.#watched.watch : null
    const inProgress = (await watch?.view()) ?? null
    if (inProgress !== null) return inProgress
    if (restartChecksOf(step).length === 0)
      return { ...liveStepView(step, step.experiment, []), ...(await this.#faultTime(step, runId)) }
    const { crashes } = await this.#library.call('crashes', runId)
    const isTied = tiedRestartCheck(step.checks) !== undefined
    const items = isTied ? (await this.#library.call('evaluate', runId, step, null)).items : []
    return (
      watch?.viewOf(crashes, items) ??
      liveStepView(step, (await this.#library.call('open', runId)).experiment, crashes, items)
    )
  }

  /** A crash shows at once. Any other fault needs time to have an effect, so it is shown halfway through. */
  async #faultTime(step: ExperimentStep, runId: string): Promise<Pick<LiveStepView, 'faultUs'>> {
    const [fault] = askedFaults(step)
    if (fault === undefined) return {}
    const span = { from: { fault, take: 'startSeconds' }, until: { fault, take: 'endSeconds' } } as const
    const { from, until } = await this.#library.call('facts', runId, span, step)
    if (typeof from !== 'number' || typeof until !== 'number') return {}
    // The times are rounded to milliseconds.
    return { faultUs: Math.round(fault === 'crash' ? from * 1e6 + 499 : ((from + until) / 2) * 1e6) }
  }

  /** Resolves when the progress includes every run of this lab that has ended. */
  async settled(lab: Lab): Promise<void> {
    if (lab.steps.some(isIncidentStep)) await this.attempts.settled()
    if (!lab.steps.some(isHandsOn)) return
    await this.#recovery
    if (this.#watched?.watch.session.state.phase === 'done') await this.#watched.recorded
  }

  /** Like `settled`, but first finishes a run of this lab in which the student has done everything else. */
  async finish(lab: Lab): Promise<void> {
    const watched = this.#watched
    const session = watched?.lab.id === lab.id ? watched.watch.session : null
    if (session !== null && session === this.#workbench.session && session.state.phase !== 'failed') {
      const { tasks = [], awaits } = (await watched!.watch.view()) ?? {}
      if (awaits === undefined && tasks.every(({ isRestarted }) => isRestarted)) {
        if (['running', 'paused'].includes(session.state.phase)) await session.finish()
        await watched!.recorded
      }
    }
    await this.settled(lab)
  }

  /** A run that fails is not recorded: it may have ended without the student, so it is no attempt. */
  async #recordIfPassed(lab: Lab, step: ExperimentStep, runId: string): Promise<void> {
    if (await this.#isFirstPass(lab, step, runId)) this.#progress.onChecked(lab, step.id, runId, true)
  }

  async #isFirstPass({ id }: Lab, step: ExperimentStep, runId: string): Promise<boolean> {
    const { passed, runs } = this.#progress.of(id)
    if (passed.includes(step.id)) return false
    const baseline = step.against === null ? null : (runs[step.against] ?? null)
    return (await this.#library.call('evaluate', runId, step, baseline)).passed
  }

  async #recordRecovered(id: string, labs: readonly Lab[]): Promise<void> {
    const { experiment, summary } = await this.#library.call('open', id)
    for (const lab of labs)
      for (const step of lab.steps) {
        if (step.kind !== 'experiment' || !isRunOf(step, experiment)) continue
        if (!driverCapabilities[experiment.driver].isDeterministic) return this.#recordIfPassed(lab, step, id)
        if (!(await this.#isFirstPass(lab, step, id))) return
        // The grader replays a simulation to its end, so it needs one.
        const durationSeconds = Math.min(experiment.durationSeconds, Math.floor(summary.durationUs / 1e6) + 1)
        const whole = { ...experiment, name: step.experiment.name, durationSeconds }
        return this.#recordIfPassed(lab, step, await this.#library.call('simulateAndSave', whole))
      }
  }
}

function isRunOf(step: ExperimentStep, experiment: Experiment): boolean {
  return (
    isHandsOn(step) &&
    experiment.name === step.experiment.name &&
    runMismatchProblem(step, experiment) === null
  )
}

function warn(error: unknown): void {
  console.warn(`faultline: a lab's run could not be checked: ${(error as Error).message}`)
}
