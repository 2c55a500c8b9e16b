import { expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { LatencyBins } from '../../../src/core/measure/latency-bins.ts'
import { metricNames } from '../../../src/core/measure/metrics.ts'
import { comparedFigures } from '../../../src/core/report/compared-figures.ts'
import { figureOf, isRelevant } from '../../../src/core/report/metric-figures.ts'
import { seedResult } from '../../../src/host/campaigns/seed-result.ts'
import { figuresOf } from '../../../src/host/run-store/run-result.ts'
import { messagesOf } from '../../catalogue.ts'
import { experimentFile } from '../experiment/experiment-file.ts'

const crash = (atMs: number, untilMs: number) => ({ kind: 'crash', target: 'all', atMs, untilMs })
const raftExperiment = (...faults: object[]) =>
  experimentFile('halves-with-groups', { durationSeconds: 5, faults })

test.each(['en', 'zh-CN'] as const)('every metric has a definition and a unique name in %s', (language) => {
  const messages = messagesOf(language, 'metric')
  expect(
    metricNames.filter((id) => !(`metric.about.${id}` in messages && `metric.name.${id}` in messages)),
  ).toEqual([])
  expect(new Set(metricNames.map((id) => messages[`metric.name.${id}`])).size).toBe(metricNames.length)
})

test('a campaign and `run` report the slower of two recoveries, and Compare has every figure of both runs', () => {
  const experiment = raftExperiment(crash(1000, 1100), crash(2500, 3700))
  const { measures } = checkExperiment(experiment)
  const { recoveryMs } = figuresOf(measures)
  expect(recoveryMs).toBeGreaterThan(1200)
  expect(seedResult(experiment).measures.recoveryMs).toBe(recoveryMs)
  const rows = comparedFigures(faultFree, measures)
  const allFigures = (run: typeof measures) =>
    metricNames.filter((id) => isRelevant(id, run)).map((id) => figureOf(id, run))
  expect(rows.map(({ figures }) => figures[0])).toEqual(expect.arrayContaining(allFigures(faultFree)))
  expect(rows.map(({ figures }) => figures[1])).toEqual(expect.arrayContaining(allFigures(measures)))
  expect(rows.map(({ id }) => id)).toContain('longestOutage')
})

const { measures: faultFree } = checkExperiment(raftExperiment())

test.each([
  ['availability', 0.7984, 0.7896, ['79.8 %', '79.0 %', '−0.8 %']],
  ['availability', 1, 0.99996, ['100.0 %', '99.9 %', '−0.1 %']],
  ['longestOutageMs', 100.4, 101.6, ['100 ms', '102 ms', '+2 ms']],
  ['longestOutageMs', 1234, 1246, ['1.23 s', '1.25 s', '+20 ms']],
])('Compare subtracts the shown values of %s, not %d and %d', (id, first, second, shown) => {
  const run = (value: number) => ({
    ...faultFree,
    [id]: value,
    outages: [{ fromUs: 0, untilUs: 1000 * value, isOpen: false }],
  })
  const row = comparedFigures(run(first), run(second))
  const { figures, difference } = row.find(({ id: name }) => id.startsWith(name))!
  const texts = [...figures.map(({ value }) => value), difference!]
  expect(texts.map((text) => formatText(text, 'en').replaceAll('\u00a0', ' '))).toEqual(shown)
})

test('the lag of a restarted Raft node is measured but not flagged as an anomaly', () => {
  const { measures } = checkExperiment(raftExperiment({ ...crash(1000, 2000), target: 'follower' }))
  const figure = figureOf('divergentKeys', measures)
  expect([formatText(figure.value, 'en'), figure.isAnomaly]).toEqual(['1 key', undefined])
})

test('a deposed primary converges when it discards its records, 34 ms after the heal', () => {
  const { consistency } = checkExperiment(
    experimentFile('cross-region-failover', { durationSeconds: 8 }),
  ).measures
  expect(consistency.convergenceMs).toBeCloseTo(34, 0)
})

test('a latency spike is not pooled with the fast windows around it', () => {
  const bins = new LatencyBins()
  for (let window = 0; window < 9; window++)
    bins.add(window, window === 3 ? 630_000 : 1000 + 4000 * (window % 2))
  expect(bins.bins().map(({ first, end, p95 }) => [first, end, p95])).toEqual([
    [0, 3, 5],
    [3, 4, 630],
    [4, 9, 5],
  ])
})
