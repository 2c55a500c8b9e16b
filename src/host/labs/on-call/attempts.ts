/** Starts the attempts at incidents, and records each when it ends, whether or not anybody is looking. */
import type { AttemptView } from '../../../contract/lab.ts'
import type { SessionState } from '../../../contract/session.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import { goneAt, isIncidentStep, type IncidentStep } from '../../../core/lab/incident/incident.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { isPermanent } from '../../../core/model/fault.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { sandboxDriver } from '../../run/driver-of.ts'
import type { RunRecovery } from '../../session/run-recovery.ts'
import type { Workbench } from '../../session/workbench.ts'
import type { LibraryThread } from '../lab-library.ts'
import { recordCheckedRun } from '../checked-run.ts'
import type { CheckedRun } from '../progress/merged-progress.ts'
import type { LabProgressStore } from '../progress/lab-progress.ts'
import type { LabRegistry } from '../lab-registry.ts'
import { attemptView, LiveAttempt } from './live-attempt.ts'
import { Symptoms } from './symptoms.ts'

export interface Incident {
  readonly lab: Lab
  readonly step: IncidentStep
}

export class Attempts {
  readonly #workbench: Workbench
  readonly #library: LibraryThread
  readonly #progress: LabProgressStore
  readonly #registry: LabRegistry
  /** The attempts of this process that are not recorded yet, each with the promise of that. */
  readonly #unrecorded = new Map<LiveAttempt, Promise<void>>()
  readonly #recovery: Promise<void>
  /** Reading a long recording takes a second. */
  readonly #savedViews = new Map<string, AttemptView>()
  #latest: LiveAttempt | null = null

  constructor(
    workbench: Workbench,
    recovery: Pick<RunRecovery, 'follow' | 'isPending'>,
    library: LibraryThread,
    progress: LabProgressStore,
    registry: LabRegistry,
  ) {
    this.#workbench = workbench
    this.#library = library
    this.#progress = progress
    this.#registry = registry
    const unchecked = (): CheckedRun[] => progress.checkedRuns.all.filter(({ passed }) => passed === null)
    const interrupted = new Set(unchecked().map(({ runId }) => runId))
    this.#recovery = recovery.follow(async (ids) => {
      const ended = unchecked().filter(({ runId }) => interrupted.has(runId) || ids.includes(runId))
      for (const run of ended)
        if (!recovery.isPending(run.runId)) await this.#recordInterrupted(run).catch(warnUnchecked)
    })
  }

  /** The attempt that is on the workbench, even if it has ended. */
  get current(): LiveAttempt | null {
    return this.#latest?.session === this.#workbench.session ? this.#latest : null
  }

  async start(incident: Incident): Promise<SessionState> {
    const { lab, step } = incident
    const names = { lab: lab.id, step: step.id }
    const { checkedRuns } = this.#progress
    // The experiment's own name may give the cause away.
    const name = lab.title[this.#registry.language]
    const experiment = { ...step.experiment, name, driver: sandboxDriver(step.experiment) }
    const session = await this.#workbench.startOwned(
      async () => {
        await this.#recovery
        return this.#library.call('incidentBeginning', experiment, step.incident.calledAtMs)
      },
      (started) => {
        checkedRuns.set({ ...names, runId: started.state.runId, passed: null })
        const attempt = new LiveAttempt(started, lab.id, step, checkedRuns.of(names).length)
        this.#unrecorded.set(attempt, this.#recordWhenSaved(attempt, incident))
        return (this.#latest = attempt)
      },
    )
    return session.frame.state
  }

  /** The latest attempt; null if there is none, or if its run has been deleted. */
  async latest(incident: Incident): Promise<AttemptView | null> {
    await this.settled()
    const run = this.#progress.checkedRuns.of({ lab: incident.lab.id, step: incident.step.id }).at(-1)
    if (run === undefined) return null
    if (this.#latest?.session.state.runId === run.runId) return this.#latest.view
    return (await this.#library.call('has', run.runId)) ? this.#savedView(incident, run.runId) : null
  }

  /** Ends and records an attempt of this lab that is in progress. */
  async end({ id }: Lab): Promise<void> {
    const { current } = this
    if (current?.view.lab === id && !current.hasEnded()) await current.session.finishQuickly()
    await this.settled()
  }

  /** Resolves when the progress includes every attempt that has ended. */
  async settled(): Promise<void> {
    await this.#recovery
    for (const [attempt, recorded] of this.#unrecorded)
      if (attempt.hasEnded() || attempt.session.state.phase === 'done') await recorded
  }

  /** Whether the run is an attempt whose causes must not be shown. */
  isHidden(runId: string): boolean {
    return this.#unrecordedAttempt(runId) !== undefined || this.#hiddenIncident(runId) !== null
  }

  /** Null if the run hides nothing. */
  async symptomsOf(runId: string): Promise<Symptoms | null> {
    const attempt = this.#unrecordedAttempt(runId)
    if (attempt !== undefined && attempt.session.state.phase !== 'done') return attempt.symptoms
    // Whether a saved attempt is hidden depends on its result.
    await (attempt === undefined ? this.#recovery : this.#unrecorded.get(attempt))
    const incident = this.#hiddenIncident(runId)
    if (incident === null) return null
    const { endUs, status } = await this.#savedView(incident, runId)
    return new Symptoms(incident.step.incident, endUs!, status)
  }

  /** The nodes that are destroyed and not replaced at that time, if the run is an attempt. */
  async goneAt(runId: string, timeUs: number): Promise<NodeId[]> {
    const run = this.#progress.checkedRuns.all.find((checked) => checked.runId === runId)
    const incident = run === undefined ? null : this.#incidentOf(run)
    if (incident === null) return []
    const { step } = incident
    const replacements =
      step.incident.replaceable === true ? (await this.#savedView(incident, runId)).status : {}
    const crashes = step.experiment.faults.filter(
      (fault) => isPermanent(fault) && fault.atMs * 1000 <= timeUs,
    )
    return goneAt(step.incident, replacements, timeUs).filter((node) =>
      crashes.some((fault) => 'target' in fault && fault.target === node),
    )
  }

  #unrecordedAttempt(runId: string): LiveAttempt | undefined {
    return [...this.#unrecorded.keys()].find(({ session }) => session.state.runId === runId)
  }

  #hiddenIncident(runId: string): Incident | null {
    const run = this.#progress.checkedRuns.all.find((checked) => checked.runId === runId)
    return run === undefined || this.#progress.isRevealed(run.lab, run.step) ? null : this.#incidentOf(run)
  }

  /** Null for an ordinary step, and if the lab has been removed. */
  #incidentOf(run: CheckedRun): Incident | null {
    try {
      const { lab, step } = this.#registry.step(run.lab, run.step, ['experiment'])
      return isIncidentStep(step) ? { lab, step } : null
    } catch (error) {
      if (error instanceof UserError) return null
      throw error
    }
  }

  /** An attempt that is not saved or recorded now remains unchecked, until it is recovered. */
  async #recordWhenSaved(attempt: LiveAttempt, incident: Incident): Promise<void> {
    const { session } = attempt
    try {
      if (await session.saved) attempt.onRecorded(await this.#record(incident, session.state.runId))
    } catch (error) {
      attempt.onProblem(textFor('run.attempt.notRecorded', { problem: reasonOf(error) }))
    } finally {
      this.#unrecorded.delete(attempt)
    }
  }

  async #recordInterrupted(run: CheckedRun): Promise<void> {
    const incident = this.#incidentOf(run)
    if (!(await this.#library.call('has', run.runId))) this.#progress.checkedRuns.remove(run.runId)
    else if (incident !== null) await this.#record(incident, run.runId)
  }

  async #record(incident: Incident, runId: string): Promise<AttemptView> {
    const view = await this.#savedView(incident, runId)
    await recordCheckedRun(incident.lab, incident.step, view, this.#progress, this.#library)
    return view
  }

  async #savedView({ lab, step }: Incident, runId: string): Promise<AttemptView> {
    const known = this.#savedViews.get(runId)
    if (known !== undefined) return known
    const { status, isInterrupted } = await this.#library.call('attempt', runId, step)
    const runs = this.#progress.checkedRuns.of({ lab: lab.id, step: step.id })
    const number = 1 + runs.findIndex((run) => run.runId === runId)
    const view = {
      ...attemptView({ lab: lab.id, runId, number }, step, status),
      isRecorded: true,
      passed: status.outcome?.kind === 'repaired',
      ...(isInterrupted &&
        status.outcome?.kind === 'unrepaired' && { note: textFor('run.attempt.interrupted') }),
    }
    this.#savedViews.set(runId, view)
    return view
  }
}

function warnUnchecked(error: Error): void {
  console.warn(`faultline: an attempt could not be checked: ${error.message}`)
}
