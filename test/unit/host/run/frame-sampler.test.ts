import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { FrameSampler } from '../../../../src/drivers/frame-sampler.ts'
import { injected } from '../../../injected.ts'

function sent(id: number): TraceEvent {
  return { seq: id, timeUs: id, kind: 'sent', id, from: 'n1', to: 'n2', message: { type: 'Ping' } }
}

test('a frame with few messages includes all of them with their outcomes', () => {
  const sampler = new FrameSampler('simulated')
  sampler.add(sent(1))
  sampler.add(sent(2))
  sampler.add(sent(3))
  sampler.add({ seq: 4, timeUs: 4, kind: 'delivered', id: 1, from: 'n1', to: 'n2' })
  sampler.add({ seq: 5, timeUs: 5, kind: 'dropped', id: 2, from: 'n1', to: 'n2', reason: 'cut' })
  const { messages } = sampler.drain()
  expect(messages.of).toBe(3)
  expect(messages.sample.map((message) => message.fate)).toEqual(['delivered', 'cut', null])
})

test('a message reported as in flight is updated in a later frame', () => {
  const sampler = new FrameSampler('simulated')
  sampler.add(sent(1))
  sampler.add(sent(2))
  const [first] = sampler.drain([{ id: 1, dueUs: 90 }]).messages.sample
  expect(first).toMatchObject({ id: 1, endUs: 90, fate: null })
  // Message 1 is held; message 2 arrives.
  sampler.add({ seq: 3, timeUs: 50, kind: 'delivered', id: 2, from: 'n1', to: 'n2' })
  const { updatedMessages: updated } = sampler.drain([{ id: 1, dueUs: null }])
  expect(updated.map(({ id, endUs, fate: outcome }) => [id, endUs, outcome])).toEqual([
    [2, 50, 'delivered'],
    [1, null, null],
  ])
  expect(sampler.drain([{ id: 1, dueUs: null }]).updatedMessages).toEqual([])
})

test('in a live run a message is dropped when its receiver crashes', () => {
  const crash: TraceEvent = { seq: 2, timeUs: 70, kind: 'crashed', node: 'n2', incarnation: 1, lost: [] }
  for (const [driver, outcome] of [
    ['live', 'down'],
    ['simulated', null],
  ] as const) {
    const sampler = new FrameSampler(driver)
    sampler.add(sent(1))
    sampler.add(crash)
    expect(sampler.drain().messages.sample[0]!.fate).toBe(outcome)
  }
})

test('a frame with many messages includes an even sample and the total count', () => {
  const sampler = new FrameSampler('simulated')
  for (let id = 1; id <= 10_000; id++) sampler.add(sent(id))
  const { sample, of: total } = sampler.drain().messages
  expect(total).toBe(10_000)
  expect(sample.length).toBeGreaterThanOrEqual(24)
  expect(sample.length).toBeLessThanOrEqual(48)
  const gaps = sample.slice(1).map((message, index) => message.id - sample[index]!.id)
  expect(new Set(gaps).size).toBe(1)
  expect(sampler.drain().messages).toEqual({ sample: [], of: 0 })
})

test('a frame caps operations and notes but keeps all faults and role changes', () => {
  const sampler = new FrameSampler('simulated')
  const operation = { f: 'read', key: 'x' } as const
  for (let seq = 1; seq <= 5_000; seq++)
    sampler.add({ seq, timeUs: seq, kind: 'invoked', client: 'c1', process: 0, op: seq, operation })
  for (let seq = 1; seq <= 5_000; seq++)
    sampler.add({ seq, timeUs: 1, kind: 'noted', node: 'n1', note: { kind: 'committed' } })
  sampler.add({ seq: 5_001, timeUs: 1, ...injected({ kind: 'crash', target: 'leader' }) })
  const role = { kind: 'role', role: 'raft.role.leader', leads: true, epoch: 2 }
  sampler.add({ seq: 5_002, timeUs: 1, kind: 'noted', node: 'n1', note: role })
  sampler.add({ seq: 5_003, timeUs: 1, kind: 'noted', node: 'n1', note: { kind: 'committed' } })
  const { events } = sampler.drain()
  expect(events).toHaveLength(600 + 600 + 2)
  expect(events.slice(-2).map((event) => event.seq)).toEqual([5_001, 5_002])
})

function invoked(op: number): TraceEvent {
  return {
    seq: op,
    timeUs: op,
    kind: 'invoked',
    client: 'c1',
    process: 0,
    op,
    operation: { f: 'read', key: 'x' },
  }
}

function completed(op: number): TraceEvent {
  return {
    seq: op,
    timeUs: op,
    kind: 'completed',
    client: 'c1',
    process: 0,
    op,
    outcome: 'ok',
    value: null,
    reason: null,
  }
}

test('a busy frame keeps the completion of every invocation that it reported', () => {
  const sampler = new FrameSampler('simulated')
  sampler.add(invoked(0))
  const first = sampler.drain().events
  for (let op = 1; op <= 5_000; op++) for (const event of [invoked(op), completed(op)]) sampler.add(event)
  sampler.add(completed(0))
  const events = [...first, ...sampler.drain().events]
  const ops = (kind: string): Set<number> =>
    new Set(events.filter((event) => event.kind === kind).map(({ seq }) => seq))
  expect(ops('completed')).toEqual(ops('invoked'))
  expect(events.length).toBeLessThan(2_000)
})

test('other details do not crowd operations out of a frame', () => {
  const sampler = new FrameSampler('simulated')
  for (let seq = 0; seq < 5_000; seq++)
    sampler.add({ seq, timeUs: 0, kind: 'noted', node: 'n1', note: { kind: 'tick' } })
  sampler.add(invoked(1))
  expect(sampler.drain().events.at(-1)).toEqual(invoked(1))
})
