/** A simulated run stands in for a live one: `isResumed` says that its experiment does not repeat it. */
import { describe, expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { resultText } from '../../../src/core/narrative/result/result-text.ts'
import { resultOf } from '../../../src/core/narrative/run-summary.ts'
import { summaryEvents } from '../../../src/core/narrative/summary-events.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { withBlame } from '../../../src/host/run/run-blame.ts'

const links = { kind: 'delay', links: 'all', meanMs: 20, atMs: 0 }
const crash = (target: string, atMs: number, untilMs?: number) => ({ kind: 'crash', target, atMs, untilMs })
const isolation = (target: string, atMs: number, untilMs: number, clients = 'home') => ({
  ...{ kind: 'partition', shape: 'isolate' },
  ...{ target, clients, atMs, untilMs },
})
const configure = (atMs: number, config: object) => ({ kind: 'configure', config, atMs })

/** `dataBlame` takes the place of the re-runs. */
async function whyOf(
  given: object,
  faults: object[],
  { isResumed = true, dataBlame }: { isResumed?: boolean; dataBlame?: object } = {},
) {
  const base = { name: 'causes', driver: 'simulated', seed: 18, durationSeconds: 5 }
  const experiment = validExperiment(
    JSON.parse(JSON.stringify({ ...base, ...given, faults: [links, ...faults] })),
  )
  const trace: TraceEvent[] = []
  const checked = checkExperiment(experiment, { onEvent: (event) => void trace.push(event) })
  const run = dataBlame
    ? { ...checked, experiment, measures: { ...checked.measures, dataBlame } }
    : await withBlame({ ...checked, experiment }, { isResumed, trace })
  const narratedEvents = summaryEvents(protocolInfoOf(experiment), trace)
  return resultText(resultOf({ ...run, narratedEvents, endUs: trace.at(-1)!.timeUs }), 'en').why.text
}

describe('a setting that a move changed', () => {
  test('is stated once if that was before the loss of data, and not if it was later', async () => {
    const deeds = [configure(1200, { mode: 'asynchronous' }), configure(4990, { heartbeatMs: 77 })]
    const split = {
      protocol: 'primary-backup',
      config: { mode: 'synchronous' },
      workload: { kind: 'set' },
      deeds,
    }
    const why = await whyOf(split, [isolation('leader', 2000, 4000)], { isResumed: false })
    expect(why).toMatch(/Caused by the partition/)
    expect(why.match(/Move: [^.]*/g)).toEqual([expect.stringMatching(/asynchronous/i)])
  })

  test.each([
    [800, 1],
    [1250, 1],
    [4900, 0],
  ])('at %d ms is stated %d times for an outage from 1.2 s', async (atMs, count) => {
    const deeds = [configure(atMs, { acknowledgements: 2 })]
    const why = await whyOf({ protocol: 'publish-subscribe', deeds }, [crash('n1', 1200, 2400)])
    expect(why.match(/Move: /g) ?? []).toHaveLength(count)
  })
})

describe('without re-runs, the faults of the worst period are named, and no cause is claimed', () => {
  const commit = { protocol: 'two-phase-commit' }

  test('of two outages, the longer is explained, and the move of the other is named', async () => {
    const why = await whyOf(commit, [crash('n2', 1000, 1800), crash('n1', 3000, 4600)])
    expect(why).toMatch(
      /^Requests needed the coordinator n1, which was down\. At 3\..* also lost time between 1\.0 and 1\.8\ss \(crash of n2/,
    )
    expect(why).not.toMatch(/Caused|the crash of n2/)
  })

  test('the time that clients lost after a crash ends with the election, not with the crash', async () => {
    const majority = ['n1', 'n3', 'n4'].map((node) => crash(node, 6000))
    const why = await whyOf({ protocol: 'raft', durationSeconds: 9 }, [
      crash('leader', 2000, 5000),
      ...majority,
    ])
    const [, from, until] = /also lost time between (\S+) and (\S+)\ss \(crash/.exec(why) ?? []
    expect(from, why).toBe('2.0')
    expect(Number(until)).toBeLessThan(4)
  })

  test('short delays of single links that last for the whole run are not among the faults in force', async () => {
    const between = (pair: string, meanMs: number) => ({ ...links, links: pair, meanMs })
    expect(await whyOf(commit, [between('n1>n2', 5), crash('n1', 3000, 4600)])).not.toMatch(/delay/i)
    expect(await whyOf(commit, [between('n1>n2', 900)])).toMatch(
      /^Clients lost time during the 900\sms delay(?!.*In force)/,
    )
  })

  test('clients that are never served lost no time in other periods', async () => {
    const home = { protocol: 'raft', workload: { targeting: 'home' } }
    const why = await whyOf(home, [isolation('n5', 1500, 3500)])
    expect(why).toMatch(/^Some clients (?!.*Clients also)/)
  })

  test('an only outage has no other periods', async () => {
    expect(await whyOf(commit, [crash('n1', 3000, 4600)])).toMatch(
      /coordinator n1, which was down(?!.*Clients also)/,
    )
  })

  test('harm that goes on through a later move is named after the move that began it', async () => {
    const why = await whyOf(commit, [crash('n1', 1000), isolation('n4', 1600, 4900, 'everywhere')])
    expect(why).toMatch(/^Requests needed the coordinator n1, which was down(?!.*Clients also)/)
  })
})

describe('where re-runs cannot blame', () => {
  test('the faults before the violation are named, and no later one', async () => {
    const faults = [isolation('leader', 1000, 2200), crash('n1', 4990)]
    const split = { protocol: 'primary-backup', config: { mode: 'asynchronous' }, workload: { kind: 'set' } }
    const dataBlame = { method: 'inferred', sets: [], reason: 'no-twin' }
    expect(await whyOf(split, faults, { dataBlame })).toMatch(
      /\. Before the violation: the partition isolating n\d \(primary\)\. No simulation showed the same damage\.$/,
    )
  })

  test.each([
    [
      'f1',
      /blames the 20\sms delay between all nodes\. Also active in this run: the partition isolating n1\.$/,
    ],
    ['f2', /blames the partition isolating n1\.$/],
  ])('a twin that blames %s hides no other fault', async (fault, text) => {
    const replicas = { protocol: 'multi-primary', workload: { kind: 'register', targeting: 'home' } }
    const dataBlame = { method: 'inferred', sets: [[fault]], reason: 'not-simulated', twinSeed: 1 }
    expect(await whyOf(replicas, [isolation('n1', 10, 3200)], { dataBlame })).toMatch(text)
  })

  test('a refusal before any fault raises no question about faults', async () => {
    const operation = { f: 'read', key: 'x' }
    const deeds = ['n1', 'n2'].map((node, i) => ({
      ...{ kind: 'ask', client: `u${i + 1}`, once: true, byUser: true },
      ...{ node, operation, atMs: 2000 },
    }))
    const why = await whyOf({ protocol: 'raft', nodes: 3, deeds }, [crash('leader', 4999.5)])
    expect(why).toMatch(/: n\d does not serve your client’s request, and refers it to n\d/)
    expect(why).not.toMatch(/nclear|re-run|crash/)
  })
})

test.each([[['n2', 'n3'], /s: n1 knows no leader, .*: n2 and n3 are paused/]])(
  'with %j paused before any election, the wait is %s',
  async (paused, text) => {
    const slow = {
      protocol: 'raft',
      nodes: 3,
      seed: 26,
      durationSeconds: 3,
      config: { electionTimeoutMs: 4000 },
    }
    const faults = paused.map((target) => ({ kind: 'pause', target, atMs: 500, untilMs: 2900 }))
    expect(await whyOf(slow, faults)).toMatch(text)
  },
)
