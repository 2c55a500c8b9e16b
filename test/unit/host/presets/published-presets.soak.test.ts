import { expect, test } from 'vitest'
import { finiteValue, type metrics } from '../../../../src/core/measure/metrics.ts'
import { overallTone } from '../../../../src/core/report/document.ts'
import { historyOf } from '../../../../src/core/trace/history.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import type { RecordedRun } from '../../../../src/host/recording/recorded-run.ts'
import { breadth } from '../../../soak.ts'
import { notes } from '../trace-counts.ts'
import { runExperiment } from '../traced-run.ts'

type MetricId = keyof typeof metrics
const presets = readPresets((problem) => expect.fail(problem)).filter(
  ({ published }) => published !== undefined,
)
const seeds = Array.from({ length: breadth(1, 10) }, (_, index) => 10 - index)

const metric = (id: MetricId, run: RecordedRun) => finiteValue(id, run.measures)!
/** The latencies in milliseconds of the acknowledged operations that were invoked from `fromMs` until `untilMs`. */
function latencies(run: RecordedRun, fromMs: number, untilMs: number, clients = /./): number[] {
  return historyOf(run.events)
    .filter(({ outcome, client }) => outcome === 'ok' && clients.test(client))
    .filter(({ callUs }) => callUs >= fromMs * 1000 && callUs < untilMs * 1000)
    .map(({ callUs, returnUs }) => (returnUs! - callUs) / 1000)
}
const timely = (...query: Parameters<typeof latencies>) => latencies(...query).filter((ms) => ms < 200)
const lostToEarlier = (run: RecordedRun) =>
  notes(run, 'overwritten').filter(({ isConcurrent }) => !isConcurrent)

function expectLossOnlyWithout(without: RecordedRun, withSetting: RecordedRun): void {
  expect(metric('lostWrites', without)).toBeGreaterThan(0)
  expect(metric('lostWrites', withSetting)).toBe(0)
}

/** What each preset's description and comparison state, given the runs without and with the setting. */
const claims: { readonly [preset: string]: (a: RecordedRun, b: RecordedRun) => void } = {
  'github-failover'(a, b) {
    expectLossOnlyWithout(a, b)
    const east = /c[1-4]/
    expect(latencies(a, 4000, 12_000, east).length).toBeGreaterThan(0)
    expect(Math.min(...latencies(a, 4000, 12_000, east))).toBeGreaterThanOrEqual(2 * 30)
    expect(metric('p50', b)).toBeLessThan(10)
    expect(metric('leaderChanges', b)).toBe(0)
    expect(timely(b, 1500, 2800, /c5/)).toEqual([])
  },
  'dynamodb-retries'(a, b) {
    expect(timely(a, 3000, 9500)).toEqual([])
    expect(timely(b, 4000, 5500).length).toBeGreaterThan(0)
    expect(timely(b, 9000, 9500).length).toBeGreaterThan(0)
  },
  'cloudflare-broken-link'(a, b) {
    const leaders = (run: RecordedRun) => notes(run, 'role').flatMap(({ leads, node }) => (leads ? node : []))
    expect([leaders(a)[0], leaders(a).at(-1)]).toEqual(['n3', 'n2'])
    expect(metric('longestOutage', a)).toBeGreaterThan(0)
    expect(metric('longestOutage', a)).toBeLessThan(1000)
    expect(leaders(b)).toEqual(['n3'])
    expect(metric('outages', b)).toBe(0)
  },
  'scylladb-slow-clock'(a, b) {
    expect(lostToEarlier(a).length).toBeGreaterThan(0)
    expect(metric('successRate', a)).toBe(1)
    expect(lostToEarlier(b)).toEqual([])
  },
  'redis-split-brain'(a, b) {
    expectLossOnlyWithout(a, b)
    const largerSide = /c[1456]/
    expect(timely(a, 2000, 5800, largerSide).length).toBeGreaterThan(0)
    expect(timely(b, 2000, 5800, largerSide)).toEqual([])
    expect(notes(b, 'tookOver').filter(({ atMs }) => atMs > 2000 && atMs < 6000)).toEqual([])
  },
  'kafka-deaf-leader'(a, b) {
    expect(timely(a, 2000, 5800)).toEqual([])
    expect([metric('leaderChanges', a), metric('leaderChanges', b)]).toEqual([0, 1])
    expect(metric('longestOutage', b)).toBeLessThan(1000)
  },
  'kafka-last-replica'(a, b) {
    expect(metric('lostWrites', a)).toBeGreaterThan(0)
    expect(
      notes(a, 'discarded')
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['n3', 'n4'])
    expect(metric('leaderChanges', a)).toBe(0)
    expect(latencies(b, 5000, Infinity)).toEqual([])
  },
  'mysql-semi-sync-fallback'(a, b) {
    expectLossOnlyWithout(a, b)
    expect([notes(a, 'degraded').length > 0, notes(b, 'degraded').length > 0]).toEqual([true, false])
    expect(metric('longestOutage', b)).toBeGreaterThan(metric('longestOutage', a))
    expect(metric('longestOutage', b)).toBeLessThan(1000)
  },
}

test('every preset of a published failure has sources and claims', () => {
  const ids = presets.map(({ id }) => id).sort()
  expect(Object.keys(claims).sort()).toEqual(ids)
  for (const { published } of presets) expect(published!.sources[0]).toMatch(/^https:/)
})

test.each(presets.flatMap((preset) => seeds.map((seed) => [preset.id, seed, preset] as const)))(
  '%s, seed %i: the setting has the stated effect',
  async (id, seed, { experiment, comparison, expected }) => {
    const a = await runExperiment({ ...experiment, seed })
    const b = await runExperiment({ ...comparison!.experiment, seed })
    expect([overallTone(a.verdicts), overallTone(b.verdicts)]).toEqual([expected, 'ok'])
    claims[id]!(a, b)
  },
)
