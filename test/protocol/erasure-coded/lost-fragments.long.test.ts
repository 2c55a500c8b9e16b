/** Random fault schedules never damage more than a protocol serves without, so these runs lose fragments themselves. */
import { expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { reasonsOutsideModel } from '../../../src/core/experiment/budget/outside-model.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { experimentOf } from '../../../src/core/experiment/experiment-of.ts'
import { faultKinds, isDamaging } from '../../../src/core/fault/kinds/index.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import { erasureCodedInfo } from '../../../src/core/protocol/erasure-coded/info.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { breadth } from '../../soak.ts'

const seeds = Array.from({ length: breadth(6, 100) }, (_, i) => i + 1)

/** Wipes or corrupts disks while clients write over a lossy network. Odd seeds lose m disks, and even seeds more. */
test.for(seeds)('seed %i: lost fragments never cause a wrong read, and m of them lose no key', (seed) => {
  const random = prng(seed, 'lost fragments')
  const nodes = random.integer(3, 9)
  const m = random.integer(1, nodes - 2)
  const count = seed % 2 === 1 ? m : random.integer(m + 1, nodes - 1)
  const losses = random
    .shuffle(nodeIds(nodes))
    .slice(0, count)
    .map((target): Fault => {
      const atMs = random.integer(600, 700)
      return {
        kind: random.pick(['wipe', 'wipe', 'bit-rot'] as const),
        target,
        atMs,
        untilMs: atMs + random.integer(1, 200),
      }
    })
  const parsed = experimentOf({
    name: 'lost fragments',
    driver: 'simulated',
    protocol: 'erasure-coded',
    nodes,
    config: { m, repair: random.chance(0.7), retryMs: 20 },
    workload: { kind: 'kv', keys: 3, clients: 4, ratePerSecond: 100 },
    faults: [
      { kind: 'delay', links: 'all', meanMs: 4, jitterMs: 4, atMs: 0, untilMs: 1500 },
      { kind: 'loss', links: 'all', probability: 0.03, atMs: 0, untilMs: 1500 },
      ...losses,
    ],
    durationSeconds: 2,
    seed,
  })
  if (parsed.kind === 'refused') expect.fail(JSON.stringify(parsed.sentence))
  const { experiment } = parsed
  const trace: TraceEvent[] = []
  const { verdicts } = checkExperiment(experiment, { measured: false, onEvent: (event) => trace.push(event) })

  expect(verdicts.filter(({ answer }) => answer !== 'ok')).toEqual([])
  expect(reasonsOutsideModel(experiment, erasureCodedInfo)).toHaveLength(count > m ? 1 : 0)
  if (count > m) return
  expect(trace.filter((event) => event.kind === 'noted' && event.note.kind === 'unrecoverable')).toEqual([])
  const finalReads = trace.filter((event) => event.kind === 'completed').slice(-3)
  expect(finalReads.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok'])
})

/** A 3 + 2 code whose only key is written once, and optionally again long after the faults. */
function singleKey(faults: readonly object[], isOverwritten = false, rest = {}) {
  const write = (value: number, atMs: number) => ({
    kind: 'ask',
    client: 'c1',
    operation: { f: 'write', key: 'x', value },
    atMs,
  })
  const parsed = experimentOf({
    name: 'single key',
    driver: 'simulated',
    protocol: 'erasure-coded',
    nodes: 5,
    config: { k: 3, m: 2 },
    workload: { kind: 'register', mix: { read: 1 }, ratePerSecond: 10 },
    deeds: [write(7, 500), ...(isOverwritten ? [write(8, 3000)] : [])],
    faults,
    durationSeconds: 4,
    ...rest,
  })
  if (parsed.kind === 'refused') expect.fail(JSON.stringify(parsed.sentence))
  return parsed.experiment
}

const wipe = (target: string) => ({ kind: 'wipe', target, atMs: 1000, untilMs: 1500 })
const endless = { target: 'n3', atMs: 1000, untilMs: null }
const rot = { ...endless, kind: 'bit-rot', table: 'fragments' }

test.for([
  { wiped: ['n1'], isOverwritten: true, repaired: 1, unrepaired: 0 },
  { wiped: ['n1', 'n2'], isOverwritten: false, repaired: 0, unrepaired: 1 },
  { wiped: ['n1', 'n2'], isOverwritten: true, repaired: 0, unrepaired: 1 },
])(
  'a corrupt fragment counts as repaired only if it can be rebuilt: %j',
  ({ wiped, isOverwritten, ...expected }) => {
    const { measures } = checkExperiment(singleKey([...wiped.map(wipe), rot], isOverwritten))
    expect(measures?.damage).toMatchObject(expected)
  },
)

test('a damaged disk counts as lost together with the wiped ones, once, and not if its mirror restores it', () => {
  const reasons = (faults: readonly object[], rest = {}) =>
    reasonsOutsideModel(singleKey(faults, false, rest), erasureCodedInfo)
  expect(reasons([wipe('n1'), wipe('n2'), rot])).toMatchObject([{ key: 'budget.wipes' }])
  for (const kind of faultKinds.filter((kind) => isDamaging({ kind })))
    expect(reasons([wipe('n1'), wipe('n2'), { ...endless, kind }]), kind).toHaveLength(1)
  expect(reasons([wipe('n1'), wipe('n3'), rot])).toEqual([])
  expect(reasons([wipe('n1'), wipe('n2'), rot], { disk: { mirrored: ['n3'] } })).toEqual([])
})
