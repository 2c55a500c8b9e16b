import { studentSetting } from '../../../src/contract/api.ts'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { SessionFrame } from '../../../src/contract/session.ts'
import { createHost, type Host } from '../../../src/host/host.ts'
import { scratchFolder } from './scratch-folder.ts'
import { failoverLab } from '../../e2e/released-lab.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { nodeFile } from '../../node-file.ts'

usePooledThreads()

let folder: string
let host: Host
let frames: SessionFrame[]

beforeEach(async () => {
  folder = scratchFolder()
  host = await createHost({ dataFolder: folder, shell: 'browser' })
  frames = []
  host.listen('session', (frame) => frames.push(frame))
})

afterEach(() => host.close())

const shortExperiment = {
  name: 'quick',
  protocol: 'raft',
  nodes: 3,
  driver: 'simulated',
  durationSeconds: 5,
  seed: 3,
  faults: [{ kind: 'crash', target: 'leader', atMs: 1000, untilMs: 2500 }],
}

/** Resolves with the next frame that satisfies the predicate. */
function waitForFrame(predicate: (frame: SessionFrame) => boolean): Promise<SessionFrame> {
  return new Promise((resolve) => {
    const stop = host.listen('session', (frame) => {
      if (!predicate(frame)) return
      stop()
      resolve(frame)
    })
  })
}

const waitForPhase = (phase: SessionFrame['state']['phase']) =>
  waitForFrame((frame) => frame.state.phase === phase)

test('error messages use the language of the settings', async () => {
  const invalid = { ...shortExperiment, config: { electionTimeoutMs: 50, heartbeatMs: 50 } }
  await expect(host.request('session.start', [{ ...shortExperiment, nodez: 3 }])).rejects.toThrow(
    'nodez: unknown key, did you mean nodes?',
  )
  await host.request('settings.set', [{ language: 'zh-CN' }])
  await expect(host.request('session.start', [{ ...shortExperiment, nodez: 3 }])).rejects.toThrow(
    'nodez: 未知的键，是否想写 nodes？',
  )
  // This constraint and its message belong to the protocol.
  await expect(host.request('session.start', [invalid])).rejects.toThrow(
    'config: 选举超时（50 毫秒）至少应为心跳间隔（50 毫秒）的两倍；加上 "unsafe": true 仍可运行',
  )
  // This error comes from the library thread.
  await expect(host.request('runs.open', ['nowhere'])).rejects.toThrow('运行记录中没有 nowhere。')
})

describe('a simulated run on the workbench', () => {
  test('passes through its phases, is checked, and is saved to the library', async () => {
    const done = waitForPhase('done')
    const state = (await host.request('session.start', [shortExperiment])) as SessionFrame['state']
    expect(state.phase).toBe('starting')
    await host.request('session.setSpeed', [10])
    const last = await done
    const phases = [...new Set(frames.map((frame) => frame.state.phase))]
    expect(phases).toEqual(['running', 'finishing', 'checking', 'done'])
    expect(last.verdicts!.every((verdict) => verdict.answer === 'ok')).toBe(true)
    expect(last.measures!.operations.ok).toBeGreaterThan(20)
    const events = frames.flatMap((frame) => frame.events.map((event) => event.seq))
    expect(events).toEqual([...new Set(events)].sort((a, b) => a - b))
    const runs = await host.api['runs.list']()
    expect(runs.map((run) => run.id)).toEqual([state.runId])
    expect(readdirSync(join(folder, 'journals'))).toEqual([])
    expect((await host.api['session.get']())!.events.length).toBeGreaterThan(100)
  })

  test('accepts manual faults, shows tables, and can be paused, stepped and finished early', async () => {
    await host.request('session.start', [shortExperiment])
    await waitForPhase('running')
    await host.request('session.pause', [])
    const paused = await waitForPhase('paused')
    await host.request('session.step', [])
    await host.request('session.resume', [])
    const id = await host.request('session.inject', [{ kind: 'pause', target: 'n1', atMs: 0, untilMs: null }])
    const faulty = await waitForFrame((frame) => frame.state.activeFaults.some((fault) => fault.id === id))
    expect(faulty.state.nowUs).toBeGreaterThanOrEqual(paused.state.nowUs)
    expect(faulty.state.experiment.faults).toHaveLength(2)
    const { tables } = await nodeFile(host.api, 'n2')
    expect(tables.length).toBeGreaterThan(0)
    await host.request('session.heal', [id])
    const done = waitForPhase('done')
    await host.request('session.finish', [])
    const { state } = await done
    const detail = await host.api['runs.open'](state.runId)
    expect(detail.experiment).toEqual(state.experiment)
    expect(detail.experiment.durationSeconds).toBeLessThan(5)
  })

  test('leaves no files when it is discarded or replaced', async () => {
    await host.request('session.start', [shortExperiment])
    await waitForPhase('running')
    await host.request('session.start', [{ ...shortExperiment, name: 'second' }])
    await waitForPhase('running')
    expect((await host.api['session.get']())!.state.experiment.name).toBe('second')
    await host.request('session.discard', [])
    expect(await host.api['session.get']()).toBeNull()
    expect(await host.api['runs.list']()).toEqual([])
    expect(readdirSync(join(folder, 'journals'))).toEqual([])
  })

  test('rejects invalid requests and requests in the wrong phase', async () => {
    await expect(host.request('session.finish', [])).rejects.toThrow(
      'There is no run on the workbench: start one first.',
    )
    await expect(host.request('session.start', [{ ...shortExperiment, nodes: 0 }])).rejects.toThrow(
      /^nodes: 0 is out of range/,
    )
    await expect(host.request('no.such', [])).rejects.toThrow('There is no channel no.such.')
    await host.request('session.start', [shortExperiment])
    await waitForPhase('running')
    await expect(host.request('session.inject', [{ kind: 'crash', target: 'n7', atMs: 0 }])).rejects.toThrow(
      /^fault\.target: "n7" does not exist/,
    )
    await expect(host.request('session.heal', ['f77'])).rejects.toThrow('There is no active fault f77.')
  })
})

test('a live run accepts faults, can be paused, and is saved to the library', async () => {
  const done = waitForPhase('done')
  // A single node stays the leader even if the machine stalls, so the crash always finds its target.
  await host.request('session.start', [
    { ...shortExperiment, driver: 'live', nodes: 1, durationSeconds: 60, faults: [] },
  ])
  await waitForFrame((frame) => frame.nodes.some((node) => node.view?.leads === true))
  await expect(host.request('session.step', [])).rejects.toThrow(/^The run is not paused/)
  // Measures grow with the run, so each version is sent once rather than with every frame.
  const isMeasured = ({ measures }: SessionFrame): boolean => measures !== null
  const first = await waitForFrame(isMeasured)
  expect((await waitForFrame(isMeasured)).measures).not.toBe(first.measures)
  await host.request('session.pause', [])
  const { nowUs } = (await waitForFrame(({ state }) => state.phase === 'paused')).state
  expect((await waitForFrame(({ state }) => state.phase === 'paused')).state.nowUs).toBe(nowUs)
  await host.request('session.resume', [])
  await waitForFrame(({ state }) => state.phase === 'running' && state.nowUs > nowUs)
  const id = await host.request('session.inject', [
    { kind: 'crash', target: 'leader', atMs: 0, untilMs: null },
  ])
  const crashed = await waitForFrame((frame) => frame.nodes.some((node) => !node.up))
  expect(crashed.state.activeFaults.map((fault) => fault.id)).toEqual([id])
  expect((await nodeFile(host.api, 'n1')).tables.length).toBeGreaterThan(0)
  await host.request('session.heal', [id])
  await waitForFrame((frame) => frame.nodes.every((node) => node.up))
  await host.request('session.finish', [])
  const { state, verdicts } = await done
  expect(state.problem).toBeNull()
  expect(verdicts!.every((verdict) => verdict.answer === 'ok')).toBe(true)
  const { experiment } = await host.api['runs.open'](state.runId)
  expect(experiment.faults).toMatchObject([{ kind: 'crash', target: 'leader' }])
  expect(experiment.faults[0]!.untilMs).toBeGreaterThan(experiment.faults[0]!.atMs)
})

describe('the labs', () => {
  test('store predictions, and do not pass a step whose run fails its check', async () => {
    await host.api['labs.openFile'](failoverLab)
    const lab = await host.api['labs.open']('failover')
    const prediction = lab.steps.find((step) => step.kind === 'prediction')!
    const progress = await host.request('labs.answer', ['failover', prediction.id, 'lost'])
    expect(progress).toMatchObject({
      passed: [prediction.id],
      answers: { [prediction.id]: { last: 'lost' } },
    })
    await expect(host.request('labs.answer', ['failover', prediction.id, 'maybe'])).rejects.toThrow(
      /^answer: "maybe" does not exist in step/,
    )
    const done = waitForPhase('done')
    await host.request('session.start', [{ ...shortExperiment, nodes: 5, faults: [] }])
    await host.request('session.setSpeed', [20])
    const { runId } = (await done).state
    const result = await host.api['labs.check']('failover', 'crash', runId)
    expect(result.passed).toBe(false)
    const [labEntry] = (await host.api['labs.list']()).filter((entry) => entry.id === 'failover')
    expect(labEntry!.progress.passed).toEqual([prediction.id])
    expect(labEntry!.progress.runs).toEqual({ crash: runId })
    expect(await host.api['labs.reset']('failover')).toEqual({
      passed: [],
      answers: {},
      runs: {},
      attempts: { prediction: { count: 1, passedAt: 1 }, crash: { count: 1, passedAt: null } },
    })
  })

  test("fill explanations from the learner's run, and export a gradable submission file", async () => {
    await host.request('settings.set', [{ layout: { [studentSetting]: 'Ada Lovelace' } }])
    await host.api['labs.openFile'](failoverLab)
    const { steps } = await host.api['labs.open']('failover')
    const { experiment } = steps.find((step) => step.kind === 'experiment')!
    await host.api['labs.answer']('failover', 'prediction', 'stop')
    const done = waitForPhase('done')
    await host.request('session.start', [
      {
        ...experiment,
        durationSeconds: 7,
        faults: [{ kind: 'crash', target: 'leader', atMs: 2500, untilMs: null }],
      },
    ])
    await host.request('session.setSpeed', [20])
    const { runId } = (await done).state
    expect((await host.api['labs.check']('failover', 'crash', runId)).passed).toBe(true)
    expect((await host.api['runs.open'](runId)).about).toMatchObject({
      question: 'You crash the leader of five nodes. What will the clients see?',
      prediction: 'Service stops until the old leader is restarted.',
    })
    const lab = await host.api['labs.open']('failover')
    const explanation = lab.steps.find((step) => step.kind === 'explanation')!
    expect(explanation.text.en).not.toMatch(/\{\w+\}/)
    expect(explanation.text['zh-CN']).not.toMatch(/\{\w+\}/)

    const file = await host.api['labs.submit']('failover', 'Ada Lovelace')
    expect(file.name).toBe('failover-ada-lovelace.handin')
    const grade = await host.api['labs.grade'](file)
    expect(grade).toMatchObject({
      student: 'Ada Lovelace',
      passed: false,
    })
    const crash = grade.steps.find(({ step }) => step === 'crash')
    expect(crash).toMatchObject({ passed: true, run: { proof: 'repeated' } })
  })
})

test('a secret injected bug is hidden from lists and reports until the learner identifies it', async () => {
  const { steps } = await host.api['labs.open']('find-the-planted-bug')
  const { experiment } = steps.find((step) => step.kind === 'experiment')!
  const done = waitForPhase('done')
  await host.request('session.start', [{ ...experiment, durationSeconds: 2 }])
  await host.request('session.setSpeed', [20])
  const { runId } = (await done).state
  const mutantVisibility = async () => {
    const [run] = await host.api['runs.list']()
    const { content } = await host.api['runs.report'](runId, 'md', 'en')
    return [run!.mutant, /keeps-log-in-memory/.test(content)]
  }
  expect(await mutantVisibility()).toEqual(['secret', false])
  await host.request('labs.answer', ['find-the-planted-bug', 'name-it', 'keeps-log-in-memory'])
  expect(await mutantVisibility()).toEqual(['keeps-log-in-memory', true])
})

test('a request with invalid parameters is rejected before it reaches a service', async () => {
  await expect(host.request('runs.open', ['../settings'])).rejects.toThrow(/is not an id/)
  await expect(host.request('settings.set', [{ theme: 'pink' }])).rejects.toThrow(/settings\.theme/)
  await expect(host.request('runs.list', ['x'])).rejects.toThrow(/found 1 parameters, expected 0/)
})
