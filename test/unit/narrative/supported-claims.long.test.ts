import { describe, expect, test } from 'vitest'
import { budgetOf } from '../../../src/core/experiment/all-faults.ts'
import { checkLiveness } from '../../../src/core/experiment/budget/liveness.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { recoveryMsMax } from '../../../src/core/measure/recovery.ts'
import { stoppedState } from '../../../src/core/narrative/result/lack-text.ts'
import { answerText } from '../../../src/core/narrative/result/result-text.ts'
import { formatSummaryLine, summarizeRun } from '../../../src/core/narrative/run-summary.ts'
import { summaryEvents } from '../../../src/core/narrative/summary-events.ts'
import { explain } from '../../../src/core/protocol/primary-backup/explain.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { figureOf } from '../../../src/core/report/metric-figures.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { Language } from '../../../src/core/text/language.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { threeSites } from '../experiment/site-fixtures.ts'

function run(file: object) {
  const experiment = validExperiment({ name: 'Claims', driver: 'simulated', durationSeconds: 8, ...file })
  const events: TraceEvent[] = []
  const baseline = { deadlineMs: 400, startupMsMax: 2000 }
  const result = checkExperiment(experiment, { baseline, onEvent: (event) => events.push(event) })
  const narrated = {
    ...result,
    experiment,
    narratedEvents: summaryEvents(protocolInfoOf(experiment), events),
    endUs: events.at(-1).timeUs,
    history: () => [],
  }
  const summary = summarizeRun(narrated)
  const text = (language: Language = 'en') =>
    summary.lines.map((line) => formatSummaryLine(line, language)).join(' ')
  return { ...narrated, narrated, summary, text }
}

const raft = { ...threeSites, protocol: 'raft', workload: { clients: 3, ratePerSecond: 10 } }
const during = { atMs: 3000, untilMs: 6000 }

test('A run in which one site goes unserved does not claim that every client was served', () => {
  const groups = [['site:east', 'site:west'], ['site:north']]
  const { experiment, measures } = run({
    ...raft,
    faults: [{ kind: 'partition', shape: 'groups', groups, ...during }],
  })
  expect(measures.sites!.at(-1)!.availability).toBeLessThan(0.75)
  // Whether the other sites pause for an election depends on where the leader is.
  const partial = { ...measures, outages: [], stalls: [] }
  const budget = budgetOf(experiment)
  const { sentence } = checkLiveness(budget, partial)
  expect(formatText(sentence, 'en')).toBe('There was no outage.')
  expect(formatText(sentence, 'zh-CN')).toBe('没有发生服务中断。')
})

test('Reads of keys that cannot be rebuilt are not explained by a repair', () => {
  const { summary } = run({
    protocol: 'erasure-coded',
    nodes: 3,
    config: { k: 2, m: 1 },
    durationSeconds: 3,
    workload: { clients: 3, ratePerSecond: 30, keys: 6, mix: { read: 90, write: 10, cas: 0 } },
    faults: ['n1', 'n2'].map((target) => ({ kind: 'wipe', target, atMs: 1500, untilMs: 1700 })),
  })
  expect(answerText(summary.result.why, 'en')).toMatch(/^Fewer than k = 2 of a key’s 3 fragments were left/)
})

describe('Retries are not reported', () => {
  test.each([
    ['the default policy', {}],
    ['backoff', { backOff: { kind: 'exponential' } }],
  ])('after a fault that disrupted nothing, with %s', (_, policy) => {
    const { measures, text } = run({
      ...raft,
      workload: { ...raft.workload, policy },
      faults: [{ kind: 'delay', links: 'site:north', meanMs: 1, ...during }],
    })
    expect(measures.disruptions).toEqual([])
    expect(measures.attemptsPerOperation).toBeGreaterThan(1.05)
    expect(text()).not.toMatch(/retrie/)
  })
})

test('The recovery time counts from the last of the faults that an outage needed', () => {
  const crash = (target, atMs) => ({ kind: 'crash', target, atMs, untilMs: 5000 })
  const file = { protocol: 'raft', nodes: 3, durationSeconds: 7, workload: { ratePerSecond: 10 } }
  const { measures } = run({ ...file, faults: [crash('follower', 1000), crash('leader', 4000)] })
  const [{ untilUs }] = measures.outages
  expect(Math.abs(recoveryMsMax(measures) - (untilUs / 1000 - 4000))).toBeLessThan(200)
})

test.each([
  { kind: 'discarded', count: 2, shown: 2 },
  { kind: 'discardedRecord', index: 4, epoch: 1, text: 'write x 1' },
])('A backup, which cannot know, does not call a record unacknowledged ($kind)', (note) => {
  const sentence = explain({ ...note, mayHaveBeenAcknowledged: false }, 'n2')
  expect(formatText(sentence, 'en')).toMatch(/^n2 discards (?!.*acknowledged)/)
  expect(formatText(sentence, 'zh-CN')).toMatch(/^n2 丢弃(?!.*确认)/)
})

test('A paused node is called paused, although a crash is blamed with the pause', () => {
  const events = [
    { kind: 'crashed', node: 'n4', timeUs: 1 },
    { kind: 'paused', node: 'n5', timeUs: 2 },
  ]
  const arePaused = (...nodes) => stoppedState(nodes, 3, { events }) === 'paused'
  expect([arePaused('n5'), arePaused('n4'), arePaused('n4', 'n5')]).toEqual([true, false, false])
})

test.each([
  ['register', /^≥ \d+$/],
  ['set', /^\d+$/],
])(
  'The lost writes of a %s are a lower bound in the metrics if they are one in the answer',
  (kind, figure) => {
    const { measures, summary } = run({
      ...{ protocol: 'raft', mutant: 'keeps-log-in-memory', nodes: 1, durationSeconds: 1 },
      workload: { kind, clients: 1, keys: 1, mix: { read: 0, write: 1, cas: 0 }, ratePerSecond: 2 },
      faults: [{ kind: 'crash', target: 'n1', atMs: 900, untilMs: 1000 }],
    })
    expect(formatText(figureOf('lostWrites', measures).value, 'en')).toMatch(figure)
    expect(formatText(summary.result.data.lead, 'en').includes('at least')).toBe(kind === 'register')
  },
)

test('A bank without failed transfers says nothing about them', () => {
  const text = (failed) => formatText(textFor('bank.ok', { readings: 2, acknowledged: 3, failed }), 'en')
  expect(text(0)).toMatch(/respects real time\.$/)
  expect(text(1)).toMatch(/, and the failed transfer took no effect\.$/)
})
