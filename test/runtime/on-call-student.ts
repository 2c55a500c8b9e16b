/** Takes an incident through the host's routes. */
import { expect, onTestFinished, vi } from 'vitest'
import type { AppApi } from '../../src/contract/channels.ts'
import type { AttemptView, LabProgress } from '../../src/contract/lab.ts'
import type { SessionFrame } from '../../src/contract/session.ts'
import { forStudent } from '../../src/host/labs/for-student.ts'
import { isIncidentStep, type IncidentStep, type IncidentWay } from '../../src/core/lab/incident/incident.ts'
import type { OperatorAction } from '../../src/core/model/operator-action.ts'
import type { Host } from '../../src/host/host.ts'
import { findLab, readLabs } from '../../src/host/labs/labs.ts'
import { scaledTimeout } from '../patience.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { loadHost } from './load-host.ts'

const labs = readLabs((problem) => expect.fail(problem))
export const incidentLabs = labs.filter(({ steps }) => steps.some(isIncidentStep)).map(({ id }) => id)

/** Long enough for the goals to hold, if they are going to. */
const patienceUs = 10_000_000

export async function startHost(dataFolder = scratchFolder(), create = loadHost()): Promise<Host> {
  const host = await create({ dataFolder, shell: 'browser' })
  let closed: Promise<void> | undefined
  const close = (): Promise<void> => (closed ??= host.close())
  onTestFinished(close)
  return { ...host, close }
}

export class OnCallStudent {
  readonly lab: string
  /** With everything that the page does not get. */
  readonly step: IncidentStep
  readonly #host: Pick<Host, 'request'>
  runId = ''

  constructor(host: Pick<Host, 'request'>, id: string) {
    this.#host = host
    this.lab = id
    this.step = forStudent(findLab(labs, id), '').steps.find(isIncidentStep)!
  }

  ask<C extends keyof AppApi>(channel: C, ...parameters: Parameters<AppApi[C]>): ReturnType<AppApi[C]> {
    return this.#host.request(channel, parameters) as ReturnType<AppApi[C]>
  }

  /** The author's first way with actions and the first of these outcomes that any has. */
  way(...outcomes: IncidentWay['outcome'][]): IncidentWay {
    const ways = this.step.incident.ways.filter(({ actions }) => actions.length > 0)
    return outcomes.flatMap((outcome) => ways.filter((way) => way.outcome === outcome))[0]!
  }

  async start(): Promise<void> {
    this.runId = (await this.ask('labs.startAttempt', this.lab, this.step.id)).runId
  }

  frameWith(matches: (attempt: AttemptView, frame: SessionFrame) => boolean): Promise<SessionFrame> {
    return vi.waitUntil(
      async () => {
        const frame = (await this.ask('session.get'))!
        if (frame.state.phase === 'failed') throw new Error(frame.state.problem!)
        return matches(frame.state.attempt!, frame) && frame
      },
      { interval: 100, timeout: scaledTimeout(400_000) },
    )
  }

  /** Also returns when the attempt has ended. */
  async until(matches: (attempt: AttemptView, frame: SessionFrame) => boolean): Promise<AttemptView> {
    return (await this.frameWith((view, frame) => view.endUs !== null || matches(view, frame))).state.attempt!
  }

  async wait(us: number): Promise<AttemptView> {
    const { nowUs } = (await this.ask('session.get'))!.state
    return this.until((_, { state }) => state.nowUs >= nowUs + us)
  }

  /** Waits for the action's result. */
  async take(action: OperatorAction): Promise<AttemptView> {
    const index = (await this.until(() => true)).status.actions.length
    await this.ask('labs.takeAction', this.runId, action)
    return this.until(({ status }) => (status.actions[index]?.status ?? 'pending') !== 'pending')
  }

  /** Takes the actions and the drill. Only a useless way is given up. */
  async follow({ actions, outcome }: IncidentWay): Promise<AttemptView> {
    for (const action of actions) await this.take(action)
    if (outcome === 'unrepaired') {
      const { endUs, status } = await this.wait(patienceUs)
      expect(status.drill).not.toBe('ready')
      if (endUs === null) await this.ask('session.finish')
    } else if ((await this.until(({ status }) => status.drill === 'ready')).endUs === null)
      await this.take({ kind: 'drill' })
    return this.recorded()
  }

  async recorded(): Promise<AttemptView> {
    return (await this.frameWith(({ isRecorded }) => isRecorded)).state.attempt!
  }

  latest(): Promise<AttemptView | null> {
    return this.ask('labs.attempt', this.lab, this.step.id)
  }

  async progress(): Promise<LabProgress> {
    return (await this.ask('labs.list')).find(({ id }) => id === this.lab)!.progress
  }
}
