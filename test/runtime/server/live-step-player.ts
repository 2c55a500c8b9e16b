/** Takes a step with `restarted` checks through the host's API, doing only what the screen's checklist offers. */
import { readFileSync } from 'node:fs'
import { vi } from 'vitest'
import type { FileContent } from '../../../src/contract/api.ts'
import type { LabInfo, LiveStepView } from '../../../src/contract/lab.ts'
import type { SessionFrame, SessionState } from '../../../src/contract/session.ts'
import type { DriverKind } from '../../../src/core/experiment/experiment.ts'
import type { ExperimentStep, Lab, LabCheckResult } from '../../../src/core/lab/lab.ts'
import type { SubmissionGrade } from '../../../src/core/lab/grading/submission.ts'
import { isOwnRequest } from '../../../src/core/model/intervention.ts'
import { readLab } from '../../../src/host/labs/labs.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import { scaledTimeout } from '../../patience.ts'
import type { ServerProcess } from '../../integration/server-process.ts'

const polling = { interval: 100, timeout: scaledTimeout(120_000) }

export class LiveStepPlayer {
  readonly server: ServerProcess
  readonly #lab: string
  readonly #step: ExperimentStep
  readonly #student: string
  runId = ''

  private constructor(server: ServerProcess, labId: string, step: ExperimentStep, student: string) {
    this.#student = student
    this.server = server
    this.#lab = labId
    this.#step = step
  }

  static async open(
    server: ServerProcess,
    labId: string,
    stepId: string,
    student = 'Ada',
  ): Promise<LiveStepPlayer> {
    await server.ask('settings.set', { layout: { student } })
    const { steps } = await server.ask<Lab>('labs.open', labId)
    return new LiveStepPlayer(server, labId, steps.find(({ id }) => id === stepId) as ExperimentStep, student)
  }

  async run(driver: DriverKind = this.#step.experiment.driver): Promise<void> {
    const experiment = { ...this.#step.experiment, driver }
    this.runId = (await this.server.ask<SessionState>('session.start', experiment)).runId
  }

  view(): Promise<LiveStepView> {
    return this.server.ask('labs.liveStep', this.#lab, this.#step.id, this.runId)
  }

  viewWith(matches: (view: LiveStepView) => boolean): Promise<LiveStepView> {
    return vi.waitUntil(async () => {
      const view = await this.view()
      return matches(view) && view
    }, polling)
  }

  /** `whileDown` is called when a node's disk is shown. Returns the last view, which has the last node's memory. */
  async crashAndRestart(whileDown: (view: LiveStepView) => unknown = () => undefined): Promise<LiveStepView> {
    let view = await this.view()
    for (const task of view.tasks.keys()) {
      const target = (await this.viewWith(({ candidates }) => candidates.length > 0)).candidates.at(-1)
      const crash = () => this.server.ask('session.inject', { kind: 'crash', target, atMs: 0, untilMs: null })
      let fault = await crash()
      await whileDown(await this.viewWith(({ tasks }) => tasks[task]!.node !== null))
      // A coordinator that crashes between two transfers blocks nobody, and the step then asks for another try.
      while (!(await this.#meetsGoalsWithin(10))) {
        await this.server.ask('session.heal', fault)
        const untilUs = (await this.#nowUs()) + 3e6
        await this.frameWith(({ state }) => state.nowUs >= untilUs)
        fault = await crash()
      }
      await this.server.ask('session.heal', fault)
      view = await this.viewWith(
        ({ tasks, crashes }) => tasks[task]!.isRestarted && crashes.at(-1)!.memory !== null,
      )
    }
    return view
  }

  async #meetsGoalsWithin(seconds: number): Promise<boolean> {
    const untilUs = (await this.#nowUs()) + seconds * 1e6
    const isMet = async (): Promise<boolean> => (await this.view()).awaits !== 'fault'
    await vi.waitUntil(async () => (await isMet()) || (await this.#nowUs()) >= untilUs, polling)
    return isMet()
  }

  async #nowUs(): Promise<number> {
    return (await this.server.ask<SessionFrame>('session.get')).state.nowUs
  }

  /** Sends the requests that the model solution of a built-in lab types. */
  async sendOwnRequests(): Promise<void> {
    const path = `resources/labs/${this.#lab}/lab.json`
    const { solution } = solutionsOf(readFileSync(path, 'utf8'), readLab(path)).get(this.#step.id)!
    for (const { atMs: _, ...request } of (solution!.experiment.deeds ?? []).filter(isOwnRequest))
      await this.server.ask('session.act', request)
  }

  async finishAndCheck(): Promise<LabCheckResult> {
    await this.server.ask('session.finish')
    await this.frameWith(({ state }) => state.phase === 'done')
    return this.server.ask('labs.check', this.#lab, this.#step.id, this.runId)
  }

  frameWith(matches: (frame: SessionFrame) => boolean): Promise<SessionFrame> {
    return vi.waitUntil(async () => {
      const frame = await this.server.ask<SessionFrame>('session.get')
      if (frame.state.phase === 'failed') throw new Error(frame.state.problem!)
      return matches(frame) && frame
    }, polling)
  }

  async progress(): Promise<LabInfo['progress']> {
    const labs = await this.server.ask<LabInfo[]>('labs.list')
    return labs.find(({ id }) => id === this.#lab)!.progress
  }

  async report(): Promise<string> {
    return (await this.server.ask<{ md: string }>('labs.reportDraft', this.#lab, 'en', this.#student)).md
  }

  /** The submission is uploaded, as that of a long run has to be. */
  async submitAndGrade(): Promise<SubmissionGrade> {
    const { name, content } = await this.server.ask<FileContent>('labs.submit', this.#lab, this.#student)
    const upload = await this.server.ask('runs.upload', name)
    await this.server.ask('runs.send', upload, Buffer.from(content).toString('base64'))
    return this.server.ask('labs.grade', { upload })
  }
}
