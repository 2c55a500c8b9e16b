import { expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { InvariantFolds } from '../../../src/core/check/run/invariant.ts'
import { broadcastCheckers } from '../../../src/core/protocol/_user-code/code-broadcast.ts'
import {
  BroadcastRecorder,
  type BroadcastEvent,
  type BroadcastHistory,
} from '../../../src/core/protocol/_user-code/code-broadcast-history.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

const nodes = ['n1', 'n2', 'n3']

/** Up to four acknowledged messages, which nodes deliver at random and at most once. */
function randomHistory(seed: number): BroadcastHistory {
  const random = prng(seed, 'broadcast')
  const broadcasts: BroadcastEvent[] = []
  const deliveries: BroadcastEvent[] = []
  for (let seq = 1, end = random.integer(4, 40); seq < end; seq++) {
    const at = { node: random.pick(nodes), seq, timeUs: seq }
    const missing = broadcasts.filter(
      ({ value }) => !deliveries.some((d) => d.node === at.node && d.value === value),
    )
    if (broadcasts.length < 4 && random.chance(0.3)) broadcasts.push({ ...at, value: broadcasts.length })
    else if (missing.length > 0)
      deliveries.push({ ...at, value: (random.chance(0.6) ? missing[0]! : random.pick(missing)).value })
  }
  const invoked = new Map(broadcasts.map(({ value, seq }) => [value, seq]))
  return {
    nodes,
    invoked,
    broadcasts,
    acknowledgements: broadcasts,
    deliveries,
    quietSinceUs: 0,
    outages: [],
    reinvoked: new Set(),
    endUs: 1_000,
  }
}

/** The definitions, quantifier by quantifier. */
function reference({ broadcasts, deliveries }: BroadcastHistory) {
  const at = (node: string, { value }: BroadcastEvent) =>
    deliveries.find((delivery) => delivery.node === node && delivery.value === value)?.seq ?? Infinity
  type Relation = (a: BroadcastEvent, b: BroadcastEvent) => boolean
  const allPairs = (holds: Relation) => broadcasts.every((a) => broadcasts.every((b) => holds(a, b)))
  const fifo: Relation = (a, b) => a.node === b.node && a.seq < b.seq
  const direct: Relation = (a, b) => fifo(a, b) || at(b.node, a) < b.seq
  const causal: Relation = (a, b) => direct(a, b) || broadcasts.some((c) => direct(a, c) && causal(c, b))
  const respects = (precedes: Relation) =>
    allPairs((a, b) => !precedes(a, b) || nodes.every((n) => at(n, b) === Infinity || at(n, a) < at(n, b)))
  const someDelivers: Relation = (a, b) => nodes.some((n) => at(n, a) < at(n, b) && at(n, b) < Infinity)
  const isEverywhere = (message: BroadcastEvent) => nodes.every((n) => at(n, message) < Infinity)
  return {
    'fifo-order': respects(fifo),
    'causal-order': respects(causal),
    'total-order': allPairs((a, b) => !(someDelivers(a, b) && someDelivers(b, a))),
    'broadcast-validity': broadcasts.every(isEverywhere),
    'broadcast-agreement': deliveries.every(isEverywhere),
  }
}

test.each([
  'fifo-order',
  'causal-order',
  'total-order',
  'broadcast-validity',
  'broadcast-agreement',
] as const)('%s agrees with its definition on random histories', (check) => {
  const histories = Array.from({ length: 400 }, (_, seed) => randomHistory(seed))
  const expected = histories.map((history) => reference(history)[check])
  expect(histories.map((history) => typeof broadcastCheckers[check](history, 100) === 'number')).toEqual(
    expected,
  )
  expect(new Set(expected).size).toBe(2)
})

function record(...events: object[]): BroadcastHistory {
  const recorder = new BroadcastRecorder(nodes)
  events.forEach((event, seq) => recorder.observe({ seq, timeUs: seq, ...event } as TraceEvent))
  return recorder.history
}

const operation = { f: 'broadcast', value: 7 }
const invoke = { kind: 'invoked', client: 'c1', operation }
const deliver = () => ({ kind: 'noted', node: 'n1', note: { kind: 'deliver', value: 7 } })
const request = (id: number, to: string) => [
  { kind: 'sent', id, from: 'c1', to, message: { type: 'Request', seq: 1, operation } },
  { kind: 'delivered', id, from: 'c1', to },
]
const integrity = (...events: object[]) => broadcastCheckers['broadcast-integrity'](record(...events), 0)

test('Integrity is violated by a delivery before the invocation, and by a second delivery', () => {
  expect(integrity(deliver(), invoke)).toMatchObject({ events: [0] })
  expect(integrity(invoke, deliver(), deliver())).toMatchObject({ events: [1, 2] })
})

test('A value that clients broadcast twice may be delivered twice', () => {
  expect(integrity(invoke, deliver(), invoke, deliver())).toBe(2)
})

test('A delivery may be repeated after a crash only if the write before it was lost', () => {
  const logged = [invoke, { kind: 'wrote', node: 'n1', version: 1 }, deliver()]
  const crash = (...lost: number[]) => ({ kind: 'crashed', node: 'n1', lost })
  const sync = { kind: 'synced', node: 'n1', upTo: 1 }
  expect(integrity(...logged, crash(1), deliver())).toBe(1)
  expect(integrity(...logged, crash(), deliver())).toMatchObject({ events: [2, 4] })
  expect(integrity(...logged, sync, crash(), deliver())).toMatchObject({ events: [2, 5] })
})

test('The sender is the one node that received the request without rejecting it', () => {
  const reject = {
    kind: 'sent',
    id: 2,
    from: 'n1',
    to: 'c1',
    message: { type: 'Response', seq: 1, reply: { kind: 'redirected' } },
  }
  expect(record(invoke, ...request(1, 'n1'), reject, ...request(3, 'n2')).broadcasts).toMatchObject([
    { node: 'n2' },
  ])
  expect(record(invoke, ...request(1, 'n1'), ...request(3, 'n2')).broadcasts).toEqual([])
})

test('Agreement is due only after the recovery time without faults', () => {
  const agreement = (...events: object[]) =>
    broadcastCheckers['broadcast-agreement'](
      record(invoke, deliver(), ...events, { kind: 'fired', timeUs: 200 }),
      100,
    )
  const fault = { kind: 'injected', fault: 'f1' }
  expect(agreement(fault)).toBe(0)
  expect(agreement(fault, { kind: 'healed', fault: 'f1', timeUs: 101 })).toBe(0)
  expect(agreement(fault, { kind: 'healed', fault: 'f1', timeUs: 100 })).toMatchObject({ events: [1] })
})

test('While a tolerated node stays down, the others must agree, but not on what only it delivered', () => {
  const agreement = (events: object[], isTolerated = true) =>
    broadcastCheckers['broadcast-agreement'](record(...events), 100, () => isTolerated)
  const at = (node: string) => ({ ...deliver(), node })
  const crash = [
    { kind: 'injected', fault: 'f1', faultKind: 'crash' },
    { kind: 'crashed', node: 'n1', lost: [] },
  ]
  const restart = (timeUs: number) => [
    { kind: 'started', node: 'n1', timeUs },
    { ...at('n3'), timeUs: timeUs + 1 },
  ]
  const loss = { kind: 'injected', fault: 'f2', faultKind: 'loss' }
  const partial = [invoke, at('n1'), at('n2'), ...crash]
  expect(agreement([...partial, ...restart(200)])).toMatchObject({
    sentence: { values: { node: 'n2', other: 'n3', down: 'n1' } },
    events: [2, 4],
  })
  expect(agreement([...partial, ...restart(90)])).toBe(0)
  expect(agreement([...partial, ...restart(200)], false)).toBe(0)
  expect(agreement([...partial, loss, ...restart(200)])).toBe(0)
  expect(agreement([...partial, at('n3'), ...restart(200)])).toBe(0)
  expect(agreement([invoke, at('n1'), ...crash, ...restart(200)])).toBe(0)
})

test.each(['fifo-order', 'causal-order', 'total-order'] as const)(
  'a violation of %s has the time of the delivery that completes its counterexample',
  (check) => {
    const violated = Array.from({ length: 200 }, (_, seed) => randomHistory(seed)).filter(
      (history) => !reference(history)[check],
    )
    expect(violated.length).toBeGreaterThan(5)
    for (const history of violated) {
      const fold = { observe: () => null, end: () => broadcastCheckers[check](history, 0) as never }
      const folds = new InvariantFolds({} as never, [{ id: check, rule: check, begin: () => fold }])
      folds.observe({ kind: 'paused', node: 'n1', seq: 100, timeUs: history.endUs })
      const { atUs, witness } = folds.verdicts()[0]!
      expect(atUs).toBe(history.deliveries.find(({ seq }) => seq === witness.events.at(-1))!.timeUs)
      const deliveries = history.deliveries.filter(({ timeUs }) => timeUs <= atUs!)
      expect(reference({ ...history, deliveries })[check]).toBe(false)
    }
  },
)
