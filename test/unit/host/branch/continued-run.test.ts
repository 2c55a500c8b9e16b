import { expect, test } from 'vitest'
import { rowKeyOf } from '../../../../src/core/disk/medium.ts'
import { nodeOf } from '../../../../src/core/replay/difference.ts'
import { isInert } from '../../../../src/core/trace/fault-effect.ts'
import { continuedRun } from '../../../../src/host/branch/continue-run.ts'
import { cutUs, futuresOf, links, parentRun, span } from '../run-futures.ts'

test.for([
  { kind: 'crash' },
  { kind: 'wipe' },
  { kind: 'pause' },
  { kind: 'full-disk' },
  { kind: 'write-error' },
  { kind: 'read-error' },
  { kind: 'torn-write' },
  { kind: 'clock', offsetMs: 100, driftPercent: 10 },
  { kind: 'rolling-restart', target: 'all', downMs: 170, gapMs: 100 },
])('after a cut inside a $kind, the nodes stop and start as in the parent', async (fault) => {
  const kinds = ['started', 'crashed', 'refused', 'paused', 'resumed', 'wiped', 'woke', 'healed']
  const [parent, continued] = (await futuresOf({ faults: [links, { ...span, ...fault }] })).map((events) =>
    events
      .filter(({ kind }) => kinds.includes(kind))
      .map((event) => [event.kind, nodeOf(event), event.timeUs]),
  )
  expect(continued).toEqual(parent)
})

test('a request that every node has refused still fails definitely', async () => {
  const faults = [{ kind: 'crash', target: 'all', atMs: 0, untilMs: null }]
  for (const events of await futuresOf({ faults, durationSeconds: 8 }))
    expect(
      events
        .filter((event) => event.kind === 'completed')
        .slice(0, 3)
        .map(({ outcome }) => outcome),
    ).toEqual(['fail', 'fail', 'fail'])
})

test('a write that may have reached a node is not reported as failed', async () => {
  const faults = [
    { kind: 'pause', target: 'all', atMs: 800, untilMs: 1_150 },
    { kind: 'crash', target: 'all', atMs: 1_100, untilMs: null },
  ]
  const workload = { clients: 1, ratePerSecond: 40, mix: { read: 0, write: 1, cas: 0 } }
  for (const events of await futuresOf({ faults, workload, durationSeconds: 8 }))
    expect(events.find((event) => event.kind === 'completed')?.outcome).toBe('info')
})

test.for([
  { kind: 'loss', links: 'all', probability: 0.5 },
  { kind: 'delay', links: 'all', meanMs: 5, jitterMs: 0 },
  { kind: 'partition', shape: 'halves' },
])('a $kind that ends just after the cut has the counts of the parent', async (fault) => {
  const faults = [{ ...fault, atMs: 800, untilMs: 1_200.001 }]
  const [parent, continued] = (await futuresOf({ faults })).map(
    (events) => events.find((event) => event.kind === 'healed')!.effect,
  )
  expect(isInert(parent!)).toBe(false)
  expect(continued).toEqual(parent)
})

test.for([
  { jitterMs: 20, later: [] },
  { jitterMs: 0, later: [{ kind: 'traffic', ratePerSecond: 0, atMs: 1_200.002 }] },
])(
  'messages in flight arrive as in the parent, and held ones stay held, with %j',
  async ({ jitterMs, later }) => {
    const hold = { kind: 'intercept', atMs: 1_100, next: { to: 'n2', count: 1 }, how: { kind: 'hold' } }
    const futures = await futuresOf({ faults: [{ ...links, meanMs: 40, jitterMs }], deeds: [hold, ...later] })
    const firstNew = futures[0]!.find((event) => event.kind === 'sent')!.id
    const [parent, continued] = futures.map((events) =>
      events
        .flatMap((event) => (event.kind === 'delivered' && event.id < firstNew ? event : []))
        .sort((a, b) => a.id - b.id),
    )
    expect(parent!.length).toBeGreaterThan(2)
    // A delay that is drawn anew lacks the simulator's own latency of under 2 ms.
    const toleranceUs = later.length === 0 ? 0 : 2_000
    expect(continued!.map(({ id }) => id)).toEqual(parent!.map(({ id }) => id))
    for (const [i, { timeUs }] of parent!.entries())
      expect(Math.abs(continued![i]!.timeUs - timeUs)).toBeLessThanOrEqual(toleranceUs)
  },
)

test('requests that a client had queued are sent once each, in order', async () => {
  const deeds = [1, 2, 3].map((value) => ({
    kind: 'ask',
    client: 'c1',
    operation: { f: 'write', key: 'y', value },
    byUser: true,
    atMs: 1_194 + value,
  }))
  const [, continued] = await futuresOf({
    faults: [links],
    deeds: [{ kind: 'traffic', ratePerSecond: 0, atMs: 600 }, ...deeds],
  })
  const sent = continued!.flatMap((event) =>
    event.kind === 'invoked' && event.operation.f === 'write' ? [event.operation.value] : [],
  )
  expect(sent).toEqual([2, 3])
})

test.for([
  ['crash', ['crashed']],
  ['wipe', ['crashed', 'wiped']],
  ['pause', ['paused']],
] as const)('a cut between a %s and its effect completes it', async ([kind, effects]) => {
  const { file, experiment, events } = await parentRun({
    durationSeconds: 1,
    faults: [{ ...span, kind, untilMs: null }],
  })
  const { seq, timeUs: atUs } = events.find((event) => event.kind === 'injected')!
  const { completions } = await continuedRun(file, { atUs, seq }, atUs, experiment, {})
  expect(completions).toMatchObject(
    effects.map((effect, i) => ({ kind: effect, node: 'n2', seq: seq + 1 + i, timeUs: atUs })),
  )
})

test('a cut knows the durable version of each row, and each client’s attempts', async () => {
  const { file, experiment, events } = await parentRun({ faults: [links] })
  const atUs = events.find(({ kind, timeUs }) => kind === 'wrote' && timeUs > cutUs)!.timeUs
  const { from } = await continuedRun(file, { atUs }, atUs, experiment, {})
  const past = events.filter(({ timeUs }) => timeUs <= atUs)
  for (const node of ['n1', 'n2', 'n3']) {
    const own = past.filter((event) => nodeOf(event) === node)
    const { upTo } = own.findLast((event) => event.kind === 'synced')!
    const durable = own.flatMap((event) => (event.kind === 'wrote' && event.version <= upTo ? event : []))
    expect(from.rowVersions.get(node)).toEqual(
      new Map(durable.flatMap(({ writes, version }) => writes.map((write) => [rowKeyOf(write), version]))),
    )
  }
  for (const [id, { progress }] of from.clients) {
    const last = past.findLast((event) => 'op' in event && event.client === id)!
    const sent = past.flatMap((event) => (event.kind === 'sent' && event.from === id ? event : []))
    const attempts = sent.filter(({ seq }) => seq > last.seq).length
    expect(progress).toMatchObject({ attempts, target: sent.at(-1)!.to, inDoubt: false })
  }
})
