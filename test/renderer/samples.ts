import { experimentDefaults, type Experiment } from '../../src/core/experiment/experiment.ts'
import type { Verdict } from '../../src/core/model/verdict.ts'
import { measure } from '../../src/core/measure/measures.ts'
import { noWitness } from '../../src/core/model/verdict.ts'
import { workloadDefaults } from '../../src/core/workload/workload.ts'
import type { TraceEventBody, TraceEvent } from '../../src/core/trace/event.ts'
import type { About } from '../../src/contract/api.ts'
import type { RunDetail, RunSummary } from '../../src/contract/run.ts'
import type { NodeFrame, SessionFrame, SessionState } from '../../src/contract/session.ts'

/** A sample response of `about.get`. */
export const aboutApp: About = {
  version: '0',
  shell: 'browser',
  drivers: ['live', 'simulated'],
  page: 'https://page.example/',
  app: null,
  dataFolder: '',
}

export function experiment(change: Partial<Experiment> = {}): Experiment {
  return {
    ...experimentDefaults,
    name: 'sample',
    protocol: 'raft',
    nodes: 3,
    workload: workloadDefaults,
    ...change,
  }
}

/** Builds a trace from events, one millisecond apart unless they have `atMs`. */
export function trace(...events: readonly (TraceEventBody & { readonly atMs?: number })[]): TraceEvent[] {
  return events.map(({ atMs, ...event }, i) => ({
    ...event,
    seq: i + 1,
    timeUs: (atMs ?? i) * 1000,
  }))
}

export function state(change: Partial<SessionState> = {}): SessionState {
  return {
    runId: 'run-1',
    experiment: experiment(),
    phase: 'running',
    problem: null,
    nowUs: 1_000_000,
    speed: 1,
    activeFaults: [],
    ...change,
  }
}

export function nodeFrame(node: string, change: Partial<NodeFrame> = {}): NodeFrame {
  const view = {
    role: 'raft.role.follower',
    shape: 'follower' as const,
    leads: false,
    epoch: 1,
    epochText: { key: 'raft.epoch', values: { number: 1 } },
    leader: null,
    progress: { decided: 1, length: 2 },
    facts: [],
    log: [],
    trouble: null,
    store: {},
  }
  return { node, up: true, paused: false, view, ...change }
}

export function frame(change: Partial<SessionFrame> = {}): SessionFrame {
  return {
    number: 1,
    measuredUs: change.state?.nowUs ?? state().nowUs,
    takenAtMs: Date.now(),
    state: state(),
    events: [],
    messages: { sample: [], of: 0 },
    updatedMessages: [],
    nodes: ['n1', 'n2', 'n3'].map((node) => nodeFrame(node)),
    verdicts: null,
    checkedUs: 0,
    measures: null,
    ...change,
  }
}

export function verdict(check: string, answer: Verdict['answer']): Verdict {
  return { check, answer, sentence: { key: `${check}.${answer}`, values: {} }, witness: noWitness }
}

export function summary(change: Partial<RunSummary> = {}): RunSummary {
  return {
    id: 'run-1',
    name: 'sample',
    protocol: 'raft',
    mutant: null,
    driver: 'simulated',
    seed: 1,
    recordedAt: '2026-01-01T00:00:00.000Z',
    durationUs: 10_000_000,
    workloadUs: 10_000_000,
    eventCount: 0,
    operationCount: 0,
    availability: 1,
    answer: 'ok',
    outageUs: 0,
    lostMs: 0,
    hasRecovered: true,
    headline: { en: 'Nothing was broken.', 'zh-CN': '没有破坏任何东西。' },
    data: 'safe',
    dataText: { en: 'Yes', 'zh-CN': '安全' },
    sentence: { en: 'fine', 'zh-CN': '正常' },
    ...change,
  }
}

/** Returns a sample of a recorded run's details. */
export function runDetail(change: Partial<RunDetail> = {}): RunDetail {
  return {
    summary: summary({ durationUs: 60_000_000 }),
    experiment: experiment(),
    fingerprint: 'f',
    appVersion: '0',
    verdicts: [],
    measures: measure([]),
    notes: '',
    moveRows: [],
    ...change,
  }
}
