import { expect, test } from 'vitest'
import { guaranteeOf } from '../../../src/core/comparison/guarantees.ts'
import { priceOf, type Trial } from '../../../src/core/comparison/remedy.ts'
import { remedyCandidates } from '../../../src/core/comparison/remedy-candidates.ts'
import { offeredSettings } from '../../../src/core/comparison/varied-settings.ts'
import { protocolInfoOf } from '../../../src/core/protocol/protocol-info-of.ts'
import { withValidSettings } from '../../../src/host/campaigns/remedies.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { rowOf } from './compared-rows.ts'

const raft = (change: object) =>
  validExperiment({ name: 'Raft', protocol: 'raft', driver: 'simulated', ...change })
const configured = (change: object) => raft({ deeds: [{ kind: 'configure', atMs: 500, ...change }] })
const trials = (changeOf?: Parameters<typeof rowOf>[1]) => rowOf([], changeOf, 5).runs as Trial[]

test('nothing is guaranteed if an intervention injects a bug or changes the settings', () => {
  expect(guaranteeOf(raft({}))).toBe('guaranteed')
  expect(guaranteeOf(configured({ mutant: 'keeps-log-in-memory' }))).toBe('none')
  expect(guaranteeOf(configured({ config: { read: 'lease' } }))).toBe('none')
})

test('an intervention voids the guarantee if it forges a message, or acts like a fault beyond the fault model', () => {
  const intercepted = (how: object, change = {}) =>
    guaranteeOf(raft({ deeds: [{ kind: 'intercept', atMs: 500, next: {}, how }], ...change }))
  expect(intercepted({ kind: 'edit', members: { commit: 9999 } })).toBe('none')
  expect(intercepted({ kind: 'drop' })).toBe('guaranteed')
  expect(intercepted({ kind: 'drop' }, { protocol: 'three-phase-commit' })).toBe('beyond')
  const fired = { deeds: [{ kind: 'fire', atMs: 500, node: 'n1', timer: 'election' }] }
  expect(guaranteeOf(raft(fired))).toBe('guaranteed')
  expect(guaranteeOf(raft({ ...fired, config: { read: 'lease' } }))).toBe('beyond')
})

test('removing a bug that an intervention injects is the first change that is tried', () => {
  const experiment = configured({ mutant: 'keeps-log-in-memory' })
  const [first] = remedyCandidates(experiment, 'data', { ...trials()[0]!, violated: [] }, (set) =>
    withValidSettings(experiment, set),
  )
  expect(first!.map(({ set }) => set)).toEqual([['deeds[0].mutant=null']])
})

test('a price shows in all seeds but one at least, and may be in the tail of the latency', () => {
  const slowIn = (count: number) => trials((seed) => (seed <= count ? { latencyP50Ms: 60 } : {}))
  expect(priceOf(trials(), slowIn(4))).toEqual([{ metric: 'latencyP50Ms', before: 2, after: 60 }])
  expect(priceOf(trials(), slowIn(3))).toEqual([])
  const longTail = trials(() => ({ latencyP99Ms: 90 }))
  expect(priceOf(trials(), longTail)).toEqual([{ metric: 'latencyP99Ms', before: 10, after: 90 }])
})

test('the bug of a lab is not offered as a setting to vary, whose values would name it', () => {
  const paths = (change: object) => {
    const experiment = { ...raft({ mutant: 'keeps-log-in-memory' }), ...change }
    return offeredSettings(experiment, protocolInfoOf(experiment)).map(({ path }) => path)
  }
  expect(paths({})).toContain('mutant')
  expect(paths({ secret: 'a-lab' })).not.toContain('mutant')
})
