/** Drives one attempt at an incident: makes the moves that its actions need, and ends the run at its outcome. */
import type { AttemptView } from '../../../contract/lab.ts'
import { UserError } from '../../../contract/user-error.ts'
import { isAllowed } from '../../../core/lab/incident/actions.ts'
import { AttemptFold } from '../../../core/lab/incident/attempt-fold.ts'
import type { AttemptState } from '../../../core/lab/incident/attempt.ts'
import { goneAt, type IncidentStep } from '../../../core/lab/incident/incident.ts'
import type { OperatorAction } from '../../../core/model/operator-action.ts'
import { durationSecondsMax } from '../../../core/model/settings/run-length.ts'
import { earlyUsMax } from '../../../core/moves/recorded.ts'
import { operatorActionText } from '../../../core/narrative/operator-action-text.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { checkSpeed } from '../../run/driver-of.ts'
import type { UnnumberedFrame } from '../../session/frame-window.ts'
import type { Session, SessionOwner } from '../../session/session.ts'
import { PaceLimit } from './pace-limit.ts'
import { Symptoms } from './symptoms.ts'

const limitUs = durationSecondsMax * 1_000_000 - earlyUsMax

/** The view of an attempt that is not recorded yet. */
export function attemptView(
  names: Pick<AttemptView, 'lab' | 'runId' | 'number'>,
  { id, incident }: IncidentStep,
  status: AttemptState,
): AttemptView {
  const endUs = status.outcome?.atUs ?? null
  return {
    ...names,
    step: id,
    status: { ...status, causes: [] },
    gone: goneAt(incident, status, Infinity),
    endUs,
    isRecorded: false,
    passed: false,
    note:
      (endUs ?? 0) >= limitUs ? textFor('run.attempt.timeLimit', { minutes: durationSecondsMax / 60 }) : null,
  }
}

export class LiveAttempt implements SessionOwner {
  readonly session: Session
  readonly #names: Pick<AttemptView, 'lab' | 'runId' | 'number'>
  readonly #step: IncidentStep
  readonly #fold: AttemptFold
  readonly #limit = new PaceLimit()
  #chosenSpeed = 1
  #recorded: AttemptView | null = null
  #problem: CatalogueText | null = null
  /** The last frame before the run began to finish. */
  #lastFrame: UnnumberedFrame | null = null
  #setReady: () => void = () => undefined
  /** The driver gets one script at a time, and none before the cluster is ready. */
  #moves = new Promise<void>((resolve) => (this.#setReady = resolve))

  constructor(session: Session, lab: string, step: IncidentStep, number: number) {
    this.session = session
    this.#names = { lab, number, runId: session.state.runId }
    this.#step = step
    this.#fold = new AttemptFold(step)
  }

  get view(): AttemptView {
    const view = this.#recorded ?? attemptView(this.#names, this.#step, this.#fold.state)
    const isSlowed = view.endUs === null && this.#limit.speed < this.#chosenSpeed
    return { ...view, note: this.#problem ?? (isSlowed ? textFor('run.attempt.slowed') : view.note) }
  }

  get symptoms(): Symptoms {
    return new Symptoms(this.#step.incident, this.#fold.outcome?.atUs, this.#fold.replacements)
  }

  async begin(): Promise<void> {
    await this.session.resume()
    this.#setReady()
  }

  /** An action takes time, so it resumes a paused run. */
  async take(action: OperatorAction): Promise<void> {
    if (!isAllowed(this.#step.incident, action))
      throw new UserError(textFor('run.attempt.notAllowed', { action: operatorActionText(action) }))
    if (this.#fold.outcome !== null) throw new UserError(textFor('run.attempt.ended'))
    await this.session.act({ kind: 'operate', action })
    await this.session.resume()
  }

  async setSpeed(speed: number): Promise<void> {
    checkSpeed(this.session.state.experiment, speed)
    this.#chosenSpeed = speed
    await this.session.setSpeed(Math.min(speed, this.#limit.speed))
  }

  onEvents(events: readonly TraceEvent[]): void {
    if (this.hasEnded()) return
    const limit = this.#limit.speed
    for (const event of events) {
      if (event.timeUs >= limitUs) this.#fold.end(limitUs)
      this.#fold.observe(event)
      this.#limit.observe(event)
    }
    if (this.hasEnded()) return this.#finish()
    if (this.#limit.speed !== limit) this.#enqueue(() => this.setSpeed(this.#chosenSpeed))
    const moves = this.#fold.takeMoves()
    if (moves.length > 0) this.#enqueue(() => this.session.play(moves))
  }

  onFinishing(): void {
    this.#fold.end(this.session.state.nowUs)
  }

  /** The recording decides, because the student may have left just after an outcome that had not arrived here yet. */
  onRecorded(view: AttemptView): void {
    this.#recorded = view
    this.session.refresh()
  }

  onProblem(problem: CatalogueText): void {
    this.#problem ??= problem
    this.session.refresh()
  }

  shown(frame: UnnumberedFrame): UnnumberedFrame {
    if (!this.hasEnded() && ['running', 'paused'].includes(frame.state.phase)) this.#lastFrame = frame
    const { nodes, state } = this.#lastFrame ?? frame
    return this.symptoms.frame({
      ...frame,
      nodes,
      state: { ...frame.state, activeFaults: state.activeFaults, attempt: this.view },
    })
  }

  hasEnded(): boolean {
    return this.#fold.outcome !== null
  }

  #enqueue(work: () => Promise<unknown>): void {
    this.#moves = this.#moves
      .then(async () => {
        if (!this.hasEnded()) await work()
      })
      .catch((error: Error) => {
        if (this.hasEnded() || !['running', 'paused'].includes(this.session.state.phase)) return
        this.onProblem(textFor('run.attempt.moveFailed', { problem: error.message }))
        this.#finish()
      })
  }

  #finish(): void {
    // The run may be ending already, and a driver that fails reports that itself.
    this.session.finishQuickly().catch(() => undefined)
  }
}
