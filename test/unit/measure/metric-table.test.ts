import { describe, expect, onTestFinished, test } from 'vitest'
import { measuresGuard } from '../../../src/contract/guard/run-guard.ts'
import { validateWith } from '../../../src/contract/guard/validate.ts'
import { measureTables } from '../../../src/core/measure/campaign-tables.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { campaignMeasures, type CampaignMeasure } from '../../../src/core/measure/metric-keys.ts'
import { metrics, traceMetric, type Reading } from '../../../src/core/measure/metrics.ts'
import { factsOf } from '../../../src/core/lab/run/facts.ts'
import { RunBuilder } from '../lab/run-builder.ts'

test.each(['jsonKey', 'campaignKey', 'labKey'] as const)('no two metrics share a %s', (field) => {
  const keys = Object.values(metrics).flatMap((metric) => metric[field] ?? [])
  expect(keys).toEqual([...new Set(keys)])
})

test('a campaign that has every measure shows each in exactly one table', () => {
  const interval = { mean: 1, low: 0, high: 2, runs: 3 }
  const measures = Object.fromEntries(campaignMeasures.map((name) => [name, interval]))
  const tables = measureTables([{ measures: measures as Record<CampaignMeasure, typeof interval> }])
  expect(tables.flatMap((table) => table.measures).toSorted()).toEqual(campaignMeasures.toSorted())
  expect(tables[0]!.measures).toEqual(expect.arrayContaining(['availability', 'successRate', 'recoveryMs']))
})

test('in a run without requests, labs grade throughput and outage as 0, and have no availability', () => {
  expect(factsOf(new RunBuilder().addElection(10, 'n1', 1).run())).toMatchObject({
    throughputPerSecond: 0,
    outageMs: 0,
    availabilityPercent: null,
    latencyP50Ms: null,
  })
})

describe('a metric with its own fold', () => {
  const events = [
    ...new RunBuilder()
      .injectFault(100, 'f1', 'crash', ['n1'])
      .injectFault(200, 'f2', 'crash', ['n2'])
      .injectFault(900, 'f3', 'crash', ['n3'])
      .run().events,
  ]

  /** Adds a row that counts injected faults to the table, for the current test. */
  function addMetric(valueOf = (count: number): Reading => count) {
    const row = traceMetric('injections', 'availability', 'count', () => {
      let count = 0
      return {
        observe: ({ kind }) => void (count += Number(kind === 'injected')),
        value: () => valueOf(count),
      }
    })
    Reflect.set(metrics, 'injections', row)
    onTestFinished(() => void Reflect.deleteProperty(metrics, 'injections'))
    return row
  }

  test('sees only the events of its own run and of the workload phase', () => {
    const { read } = addMetric()
    expect(read(measure(events))).toBe(3)
    expect(read(measure(events, { workUntilUs: 500_000 }))).toBe(2)
  })

  test.each([0, -1.5, null, { reason: 'light-recording' }])('keeps the value %j in a run file', (value) => {
    const { read } = addMetric(() => value)
    expect(read(validateWith(measuresGuard, JSON.parse(JSON.stringify(measure([])))))).toEqual(value)
  })

  test('is not measurable in a run that was recorded before it existed', () => {
    const measures = measure(events)
    expect(addMetric().read(measures)).toEqual({ reason: 'earlier-release' })
  })
})
