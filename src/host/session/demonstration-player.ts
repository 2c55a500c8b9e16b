/**
 * Plays a demonstration on the workbench. A demonstration is a script that shows what one of a protocol's rules is for:
 * without the rule it ends in harm, such as a lost write, and with the rule it does not.
 *
 * The run pauses before each step. When the user goes on, the driver gets the step's moves, and the run continues to the
 * next pause. So no move is left over if the user takes over. After the last step, the recording gives the outcome.
 */
import {
  harmOf,
  pauseMsOf,
  type Demonstration,
  type DemonstrationOutcome,
  type DemonstrationRequest,
  type DemonstrationView,
} from '../../core/lab/board/demonstration.ts'
import { sandboxSpeed } from '../../core/model/settings/speed.ts'
import type { Verdict } from '../../core/model/verdict.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'
import { runnableExperiment } from '../experiments/experiment-text.ts'
import type { Session } from './session.ts'
import type { Workbench } from './workbench.ts'
import { readDemonstration } from '../demonstrations/demonstration-files.ts'
import type { Evidence } from '../demonstrations/evidence.ts'

export function startDemonstration(
  workbench: Workbench,
  { protocol, rule, hasRule, name, driver }: DemonstrationRequest,
): Promise<Session> {
  const demonstration = readDemonstration(protocol, rule)
  const cluster = demonstration.clusters[hasRule ? 'withRule' : 'withoutRule']
  const playerOf = (session: Session): DemonstrationPlayer =>
    new DemonstrationPlayer(session, demonstration, hasRule)
  return workbench.start(runnableExperiment({ ...cluster, name, driver }), undefined, sandboxSpeed, playerOf)
}

export class DemonstrationPlayer {
  readonly #session: Session
  readonly #demonstration: Demonstration
  readonly #hasRule: boolean
  /**
   * - `running`: the run is on its way to the next pause.
   * - `waiting`: it is paused before a step, until the user goes on.
   * - `busy`: the player is making a step's moves, or reading the outcome.
   * - `finishing`: the run is making its final reads, which the outcome needs.
   * - `over`: the outcome is known.
   * - `abandoned`: the user has taken over, or the run has ended or failed before the outcome was known.
   */
  #phase: 'running' | 'waiting' | 'busy' | 'finishing' | 'over' | 'abandoned' = 'running'
  /**
   * The current step, counted from 1, and 0 while the cluster starts. A step becomes current at the pause before it, so
   * during that pause its moves are still to be made.
   */
  #step = 0
  /** The run time at which the latest moves were made. In the transcript, earlier rows belong to earlier steps. */
  #movedUs = 0
  /** The decision with which a node has prevented the harm. */
  #reason: Evidence['reason'] = null
  /** The sentences that say how the previous step has ended. */
  #statements: Evidence['statements'] = []
  #outcome: DemonstrationOutcome | null = null

  constructor(session: Session, demonstration: Demonstration, hasRule: boolean) {
    this.#session = session
    this.#demonstration = demonstration
    this.#hasRule = hasRule
  }

  /** The step that ended at the latest pause. It is 0 at the first pause, which ends the cluster's start. */
  get #previousStep(): number {
    return this.#step - 1
  }

  /** The script of the current step; undefined while the cluster starts. */
  get #script(): Demonstration['steps'][number] | undefined {
    return this.#demonstration.steps[this.#step - 1]
  }

  /** Work that `#whileBusy` runs asks this after each `await`, during which the demonstration may have been abandoned. */
  get #isStillPlaying(): boolean {
    return this.#phase === 'busy'
  }

  /** The end of the current step, where the run pauses next. */
  get pauseUs(): number {
    return 1000 * pauseMsOf(this.#demonstration, this.#step)
  }

  get view(): DemonstrationView | null {
    if (this.#phase === 'abandoned') return null
    const { protocol, rule, when, steps } = this.#demonstration
    const progress = { step: this.#step, stepCount: steps.length, isWaiting: this.#phase === 'waiting' }
    const say = this.#script?.say ?? when
    return {
      protocol,
      rule,
      when,
      say,
      ...progress,
      statements: this.#statements,
      movedUs: this.#movedUs,
      hasRule: this.#hasRule,
      outcome: this.#outcome,
    }
  }

  /** Makes the moves of the waiting step, if there is one, and then resumes or steps the run. */
  async goOn(how: 'resume' | 'step'): Promise<void> {
    if (this.#phase === 'busy') return
    if (this.#phase === 'waiting') {
      await this.#whileBusy(() => this.#makeMoves())
      // A spoiled run stays paused. One that the user has taken over meanwhile goes on, as they have asked.
      if (this.#outcome !== null) return
    }
    await this.#session[how]()
  }

  /** The run is an ordinary sandbox from now on. */
  async abandon(): Promise<void> {
    if (this.#phase === 'abandoned') return
    this.#phase = 'abandoned'
    this.#session.refresh()
    await this.#session.pauseAt(null)
  }

  onPaused(nowUs: number, rows: readonly MoveRow[]): void {
    if (this.#phase !== 'running' || nowUs < this.pauseUs) return
    // The nodes were too slow, so that a move's message or timer was not there.
    if (rows.some(({ outcome }) => outcome.kind === 'no-effect')) return this.#end({ kind: 'spoiled' })
    if (this.#step === this.#demonstration.steps.length) return void this.#whileBusy(() => this.#examine())
    this.#step++
    this.#phase = 'waiting'
    // If the run is left while its recording is read, nobody waits for the statements.
    if (this.#previousStep > 0) this.#stateOutcomeOf(this.#previousStep).catch(() => undefined)
  }

  onFinishing(): void {
    if (this.#phase !== 'finishing' && this.#phase !== 'over') this.#phase = 'abandoned'
  }

  onSaved(verdicts: readonly Verdict[]): void {
    if (this.#phase === 'finishing') this.#conclude(harmOf(this.#demonstration, verdicts, []))
    else this.#abandonUnlessOver()
  }

  onFailed(): void {
    this.#abandonUnlessOver()
  }

  /** The run has ended, so no outcome can come any more. */
  #abandonUnlessOver(): void {
    if (this.#phase !== 'over') this.#phase = 'abandoned'
  }

  /** If the work fails, the demonstration is spoiled. */
  async #whileBusy(work: () => Promise<void>): Promise<void> {
    this.#phase = 'busy'
    await work().catch(() => {
      if (this.#isStillPlaying || this.#phase === 'finishing') this.#end({ kind: 'spoiled' })
    })
    this.#session.refresh()
  }

  /** Reads how that step has ended. The user need not wait for this, and the result is dropped if they have gone on. */
  async #stateOutcomeOf(endedStep: number): Promise<void> {
    const evidence = await this.#session.soFar('evidence', this.#demonstration, endedStep)
    const isInSamePause = this.#phase === 'waiting' && this.#previousStep === endedStep
    if (evidence === null || !isInSamePause) return
    this.#statements = evidence.statements
    this.#session.refresh()
  }

  async #makeMoves(): Promise<void> {
    this.#statements = []
    this.#movedUs = 1000 * pauseMsOf(this.#demonstration, this.#previousStep)
    // The run stands at its old limit, and a move may have to advance it a little. So the limit moves first.
    await this.#session.pauseAt(this.pauseUs)
    if (this.#isStillPlaying) await this.#session.play(this.#script!.moves)
    // This changes no limit. It is called because it resolves only once no node is crashing or starting: the real time
    // that a restart takes must pass in the pause, and not use up the step's run time.
    if (this.#isStillPlaying) await this.#session.pauseAt(this.pauseUs)
    if (this.#isStillPlaying) this.#phase = 'running'
  }

  /** After the last step: reads the outcome from the recording, or finishes the run if the outcome needs its final reads. */
  async #examine(): Promise<void> {
    await this.#session.pauseAt(null)
    const evidence = await this.#session.soFar('evidence', this.#demonstration, this.#step)
    // There is no evidence once the run is saved, and `onSaved` then abandons the demonstration.
    if (evidence === null || !this.#isStillPlaying) return
    this.#reason = evidence.reason
    this.#statements = evidence.statements
    if (!this.#demonstration.finishes) return this.#conclude(evidence.harm)
    this.#phase = 'finishing'
    await this.#session.finishQuickly()
  }

  /**
   * The script expects harm without the rule, and with it no harm and the decision that prevented it. Anything else is
   * `spoiled`.
   */
  #conclude(harm: Evidence['harm']): void {
    const lacksReason = this.#demonstration.reason !== undefined && this.#reason === null
    if (!this.#hasRule && harm !== null) this.#end({ kind: 'harmed', harm })
    else if (this.#hasRule && harm === null && !lacksReason)
      this.#end({ kind: 'prevented', reason: this.#reason })
    else this.#end({ kind: 'spoiled' })
  }

  #end(outcome: DemonstrationOutcome): void {
    this.#phase = 'over'
    this.#outcome = outcome
  }
}
