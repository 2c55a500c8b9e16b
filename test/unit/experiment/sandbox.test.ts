import { expect, test } from 'vitest'
import { shownSeconds, textbookCluster, withoutEnd } from '../../../src/core/experiment/sandbox.ts'
import { stopText } from '../../../src/core/experiment/stopped-run.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { sandboxRun } from './sandbox-run.ts'
import { prng } from '../../../src/core/base/prng.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'

test('while a 2PC sandbox runs without reads, its data is safe by the invariants, and the bank is named as pending', () => {
  const cluster = textbookCluster('two-phase-commit')
  const workload = { ...cluster.workload, mix: { read: 0, write: 100, cas: 0 } }
  const { soFar, final } = sandboxRun({ ...cluster, workload }, 1)
  expect(soFar.state).toBe('safe')
  expect(soFar.checks).not.toContain('bank')
  expect(formatText(soFar.detail, 'en')).toMatch(/^Still to be checked.*: Bank invariant\.$/)
  expect(final.state).toBe('safe')
  expect(final.checks).toContain('bank')
})

test('an injected bug of 2PC shows while the sandbox runs', () => {
  const cluster = {
    ...textbookCluster('two-phase-commit'),
    config: { voteNoPercent: 50 },
    mutant: 'commits-on-any-yes',
  }
  expect(sandboxRun(cluster, 3).soFar.state).toBe('wrong')
})

test('the latest reads of an unfinished run are not taken for the final ones', () => {
  const cluster = textbookCluster('multi-primary')
  const ask = (atMs: number, client: string, operation: object) => ({ kind: 'ask', atMs, client, operation })
  const { soFar, final } = sandboxRun(
    {
      ...cluster,
      workload: { ...cluster.workload, kind: 'counter', targeting: 'home', ratePerSecond: 0.0001 },
      faults: [{ kind: 'partition', shape: 'isolate', target: 'n2', atMs: 0, untilMs: null }],
      deeds: [ask(100, 'c1', { f: 'increment', key: 'c1', by: 1 }), ask(300, 'c2', { f: 'read', key: 'c1' })],
    } as never,
    0.5,
  )
  expect(soFar.verdicts.find(({ check }) => check === 'counter')).toMatchObject({ isPending: true })
  expect([soFar.state, final.state]).toEqual(['safe', 'safe'])
})

test('every request of the Paxos sandbox has its own value chosen', () => {
  const requests = sandboxRun(textbookCluster('paxos'), 2).history.filter(({ callUs }) => callUs < 2_000_000)
  expect(requests.length).toBeGreaterThan(4)
  for (const { operation, value } of requests) expect(operation).toMatchObject({ f: 'propose', value })
})

test('a sandbox that is finished during a fault repeats its final reads, until the cluster has recovered', () => {
  const faults = [{ kind: 'partition', shape: 'one-way', target: 'n1', atMs: 100, untilMs: null }] as const
  const cluster = { ...textbookCluster('three-phase-commit'), faults }
  const once = { ...cluster, workload: { ...cluster.workload, finalReadRetries: 0 } }
  expect([sandboxRun(once, 2).final.state, sandboxRun(cluster, 2).final.state]).toEqual(['unknown', 'safe'])
})

test('only an experiment that chooses its decrees or repeats its final reads needs format 3', () => {
  const formatOf = (workload: object) =>
    validExperiment({ format: 1, name: 'Paxos', protocol: 'paxos', workload }).format
  expect([formatOf({}), formatOf({ decrees: 'new' }), formatOf({ finalReadRetries: 1 })]).toEqual([1, 3, 3])
})

test('only a single attempt at a node needs format 4, also without an end', () => {
  const ask = {
    kind: 'ask',
    client: 'c1',
    node: 'n1',
    operation: { f: 'read', key: 'x' },
    byUser: true,
    atMs: 0,
  }
  const formatOf = (deed: object) =>
    withoutEnd(
      validExperiment({ format: 1, name: 'Raft', protocol: 'raft', driver: 'simulated', deeds: [deed] }),
    ).format
  expect([formatOf(ask), formatOf({ ...ask, once: true })]).toEqual([3, 4])
})

test('without an end, a delay that spanned the run still does, and other faults keep their times', () => {
  const links = { kind: 'delay', links: 'all', meanMs: 20, jitterMs: 0, atMs: 0, untilMs: 20_000 } as const
  const crash = { kind: 'crash', target: 'n1', atMs: 1_000, untilMs: 20_000 } as const
  const { faults } = withoutEnd({ ...textbookCluster('raft'), durationSeconds: 20, faults: [links, crash] })
  expect(faults).toEqual([{ ...links, untilMs: null }, crash])
})

test('Set up shows the first 20 s of a sandbox, or its schedule and at least 5 s more', () => {
  const sandbox = withoutEnd(textbookCluster('raft'))
  const crashUntil = (untilMs: number) =>
    shownSeconds({ ...sandbox, faults: [{ kind: 'crash', target: 'n1', atMs: 1_000, untilMs }] })
  expect([shownSeconds(sandbox), crashUntil(15_000), crashUntil(41_000), crashUntil(3_599_000)]).toEqual([
    20, 20, 50, 3_600,
  ])
  expect(shownSeconds({ ...sandbox, durationSeconds: 300 })).toBe(300)
})

test('an interrupted sandbox is stopped at its time, and not short of a planned one', () => {
  const text = stopText({ experiment: withoutEnd(textbookCluster('raft')) }, [], 44_950_000)
  expect(formatText(text, 'en')).toBe('Stopped at 44.9 s. The answers cover only this part.')
})

test.each([
  ['live', ' 1'],
  ['simulated', ''],
])(
  'the first timeout of a %s Raft sandbox comes early, and two round trips before the next',
  (_, incarnation) => {
    const { seed, nodes, config } = textbookCluster('raft')
    const timeoutUs = 1000 * Number(config.electionTimeoutMs)
    const [first, second] = nodeIds(nodes)
      .map((node) => prng(seed, `timers ${node}${incarnation}`).integer(timeoutUs, 2 * timeoutUs))
      .sort((a, b) => a - b)
    expect(first).toBeLessThan(1.1 * timeoutUs)
    expect(second! - first!).toBeGreaterThan(100_000)
  },
)
