import { describe, expect, test } from 'vitest'
import type { Json } from '../../../../src/core/base/json.ts'
import { AcknowledgedWrites } from '../../../../src/tools/systems/core/experiment/acknowledged-writes.ts'
import {
  awaitHealth,
  healthOf,
  type Health,
  type HealthRules,
} from '../../../../src/tools/systems/core/experiment/health.ts'

/** In order: 1 and 2 are acknowledged, 3 times out, and 4 is acknowledged after the wait has begun. */
function rulesFor(f: 'add' | 'write', { isOrdered = false, ...rules } = {}): HealthRules {
  const writes = new AcknowledgedWrites()
  let seq = 0
  const write = (value: number, outcome: 'ok' | 'info') => {
    writes.observe({
      kind: 'invoked',
      client: 'c1',
      seq: ++seq,
      operation: { f, key: 'k', value, element: value },
    })
    writes.observe({ kind: 'completed', client: 'c1', seq: ++seq, outcome, value: null })
  }
  write(1, 'ok')
  write(2, 'ok')
  write(3, 'info')
  const untilSeq = writes.lastSeq
  write(4, 'ok')
  const viewOf = (key: string, value: Json) => writes.viewOf(key, value, untilSeq, isOrdered)
  return { hasRoles: true, servesEverywhere: true, isExcused: () => false, viewOf, ...rules }
}

/** n1 leads. An answer is a value, or the kind of an error. */
function healthWith(answers: readonly Json[], rules: HealthRules, leaders = [0]) {
  const nodes = answers.map((value, i) => ({
    node: `n${i + 1}`,
    problem: null,
    leads: leaders.includes(i),
    results: [typeof value === 'string' ? { kind: value, reason: 'no' } : { kind: 'done', value }],
  }))
  return healthOf({ reads: [{ f: 'read', key: 'k' }], nodes }, rules)
}

const kindOf = (...args: Parameters<typeof healthWith>) => healthWith(...args).kind

describe('the health of a cluster', () => {
  const whole = [1, 2]
  const partial = { servesEverywhere: false }
  test.each([
    ['equal sets', [whole, whole], {}, 'healthy'],
    [
      'sets that differ in writes of unknown outcome, and in later ones',
      [
        [1, 2, 3],
        [1, 2, 4],
      ],
      {},
      'healthy',
    ],
    ['one replica behind', [whole, [1]], {}, 'differing'],
    ['all replicas behind', [[1], [1, 3]], {}, 'lacking'],
    ['a node that fails', [whole, 'failed'], {}, 'unready'],
    ['a node that refuses what it once answered', [whole, 'refused'], {}, 'unready'],
    [
      'a shard that refuses the key of another',
      [whole, 'refused'],
      { ...partial, hasRoles: false },
      'healthy',
    ],
    ['a key that every shard refuses', ['refused', 'refused'], { ...partial, hasRoles: false }, 'unready'],
    ['a leader that fails', ['failed', 'failed'], partial, 'unready'],
  ])('with %s', (_, answers, rules, expected) => {
    expect(kindOf(answers, rulesFor('add', rules))).toBe(expected)
  })

  test.each([
    [[2, 3, 4], false, 'healthy'],
    [[2, 1], false, 'differing'],
    [[null, null], false, 'lacking'],
    [[1, 1], false, 'healthy'],
    [[1, 1], true, 'lacking'],
  ])('with the registers %j, where ordered writes are promised: %s', (answers, isOrdered, expected) => {
    expect(kindOf(answers, rulesFor('write', { isOrdered }))).toBe(expected)
  })

  test.each([
    ['failed', true, false, true],
    ['refused', false, false, true],
    ['failed', false, true, true],
    ['failed', false, false, false],
  ])(
    'names a silent node whose read %s; with roles: %s; excused: %s; by design: %s',
    (answer, hasRoles, excused, isExplained) => {
      const rules = rulesFor('add', { ...partial, hasRoles, isExcused: () => excused })
      const health = healthWith([whole, whole, answer], rules)
      expect(health).toMatchObject({ kind: 'healthy', silent: [{ node: 'n3', isExplained }] })
    },
  )

  test('needs exactly one leader', () => {
    expect([[], [0, 1]].map((leaders) => kindOf([whole, whole], rulesFor('add'), leaders))).toEqual([
      'leaders',
      'leaders',
    ])
  })
})

describe('the wait for health, with a limit of 10 s and a quiet period of 1 s', () => {
  const healthy = { kind: 'healthy', leader: 'n1' }
  const differing = (state = '') => ({ kind: 'differing', state, hasOneLeader: true })

  async function wait(healthAt: (ms: number) => Health, { promisesFreshReads = false, probeMs = 0 } = {}) {
    let nowMs = 0
    const cluster = {
      nowMs: () => nowMs,
      sleep: async (ms: number) => void (nowMs += ms),
      probe: async () => healthAt((nowMs += probeMs)),
    }
    const { kind } = await awaitHealth(cluster, { limitMs: 10_000, quietMs: 1_000, promisesFreshReads })
    return [kind, nowMs]
  }

  test.each([
    ['a healthy cluster', () => healthy, {}, ['readable', 1_000]],
    [
      'a change of leader',
      (ms: number) => (ms < 500 ? healthy : { ...healthy, leader: 'n2' }),
      {},
      ['readable', 1_500],
    ],
    [
      'a replica that lags for 8 s',
      (ms: number) => (ms < 8_000 ? differing() : healthy),
      {},
      ['readable', 9_000],
    ],
    ['a replica that never catches up', () => differing(), {}, ['diverged', 11_000]],
    ['a replica that is still catching up', (ms: number) => differing(String(ms)), {}, ['unsettled', 11_100]],
    [
      'a stale replica where fresh reads are promised',
      () => differing(),
      { promisesFreshReads: true },
      ['readable', 1_900],
    ],
    ['a write that all replicas lack', () => ({ kind: 'lacking', state: '' }), {}, ['readable', 1_900]],
    ['a node that never serves', () => ({ kind: 'unready', problems: [] }), {}, ['unsettled', 11_000]],
    [
      'a starved replica that needs 30 s',
      (ms: number) => (ms < 30_000 ? differing() : healthy),
      { probeMs: 1_900 },
      ['readable', 33_900],
    ],
  ])('ends for %s', async (_, healthAt, options, expected) => {
    expect(await wait(healthAt, options)).toEqual(expected)
  })
})
