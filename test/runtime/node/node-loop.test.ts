import { MessageChannel, receiveMessageOnPort, type MessagePort } from 'node:worker_threads'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { emptyDisk } from '../../../src/core/model/durable.ts'
import type { Protocol } from '../../../src/core/protocol/contract.ts'
import { standInAuthenticator } from '../../../src/core/simulator/stand-in-authenticator.ts'
import { AddressBook } from '../../../src/drivers/live/cross-thread/address-book.ts'
import { allocateRing, EventRingReader } from '../../../src/drivers/live/cross-thread/event-ring.ts'
import type { NodeDisk } from '../../../src/drivers/live/node/node-disk.ts'
import { NodeLoop } from '../../../src/drivers/live/node/node-loop.ts'
import {
  packBatch,
  unpackBatch,
  type MessageBatch,
} from '../../../src/drivers/live/cross-thread/message-batch.ts'
import { Recorder } from '../../../src/drivers/live/cross-thread/recorder.ts'
import { runClock } from '../../../src/drivers/live/cross-thread/run-clock.ts'
import { SharedState } from '../../../src/drivers/live/cross-thread/shared-state.ts'
import { Wires } from '../../../src/drivers/live/cross-thread/wires.ts'
import { protocol as ledger } from '../ledger-protocol.ts'

/**
 * Tests timings that real threads cannot reproduce on purpose, such as a crash between a commit and its reply. The disk
 * is a stub whose `commit` each test defines.
 */
let clientPort: MessagePort
let nodePort: MessagePort
let shared: SharedState
let commit: () => boolean
let isLazy: boolean
let failures: string[]
let beforePause: () => void
let onHeld: () => void
let reader: EventRingReader
let loop: NodeLoop

beforeEach(() => {
  const addressBook = new AddressBook(1, 1)
  const ring = allocateRing(2 ** 16)
  const channel = new MessageChannel()
  nodePort = channel.port1
  clientPort = channel.port2
  shared = SharedState.allocate(addressBook)
  shared.markUp(0, 1)
  failures = []
  reader = new EventRingReader(ring)
  const recorder = new Recorder(ring, runClock(process.hrtime.bigint()), 'full')
  const wires = new Wires({
    thread: 0,
    incarnation: 1,
    addressBook: addressBook,
    shared,
    recorder,
    isKilled: () => shared.isKilled(0, 1),
    wake: () => loop.wake(),
  })
  wires.connect({ thread: 1, port: nodePort })
  const disk = { commit: () => commit() } as unknown as NodeDisk
  const context = {
    self: 'n1',
    nodes: ['n1'],
    config: {},
    workload: 'kv' as const,
    mutant: null,
    authenticator: standInAuthenticator('n1', 1),
  }
  const fail = (error: Error): void => void failures.push(error.message)
  isLazy = false
  onHeld = () => undefined
  const step: Protocol['step'] = (state, input) =>
    (ledger as Protocol)
      .step(state, input)
      .map((effect) => (effect.kind === 'persist' && isLazy ? { ...effect, lazy: true } : effect))
  const protocol: Protocol = { ...(ledger as Protocol), step }
  const setup = { protocol, context, node: 0, incarnation: 1, seed: 1, disk, shared, recorder, wires, fail }
  const callbacks = { beforePause: () => beforePause(), onHeld: () => onHeld() }
  loop = new NodeLoop({ ...setup, ...callbacks }, emptyDisk(protocol.tables))
  loop.start()
})

afterEach(() => {
  // The node's timer would go on filling a ring that nobody reads, and at last block the tests that share this thread.
  loop.wake = () => undefined
  nodePort.close()
  vi.useRealTimers()
})

/** Sends a write to the node, lets its event loop run, and returns its replies as JSON. */
function write(seq = 1): Promise<string[]> {
  const request = { type: 'Request', seq, operation: { f: 'write', key: 'x', value: 1 } }
  clientPort.postMessage(packBatch([1, 1, 1, ['c1']], [JSON.stringify(request)]))
  return collectReplies()
}

async function collectReplies(): Promise<string[]> {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve))
  const texts: string[] = []
  for (
    let received = receiveMessageOnPort(clientPort);
    received !== undefined;
    received = receiveMessageOnPort(clientPort)
  )
    texts.push(...unpackBatch(received.message as MessageBatch)[1].map((message) => JSON.stringify(message)))
  return texts
}

/** The events since the last call, which drains the ring. */
const recorded = (): string =>
  reader
    .read()
    .flatMap(({ lines }) => lines)
    .join('\n')

test('a write is answered after its commit', async () => {
  commit = () => true
  expect(await write()).toEqual(['{"type":"Response","seq":1,"reply":{"kind":"done","value":null}}'])
  const trace = recorded()
  expect(trace.indexOf('"synced"')).toBeGreaterThan(trace.indexOf('"wrote"'))
  expect(trace.indexOf('"Response"')).toBeGreaterThan(trace.indexOf('"synced"'))
})

test('a node can report its last step before a pause blocks its thread', async () => {
  commit = () => true
  await write()
  const steps: string[] = []
  beforePause = () => void steps.push(loop.view() === null ? 'no view' : 'view')
  vi.spyOn(shared, 'waitWhilePaused').mockImplementation(() => {
    steps.push('blocked')
    shared.setPaused(0, false)
  })
  shared.setPaused(0, true)
  loop.wake()
  await collectReplies()
  expect(steps).toEqual(['view', 'blocked'])
})

test('a request is marked `more` only if an update follows it in the same turn', async () => {
  commit = () => true
  const requests = ['write', 'write', 'read', 'write'].map((f, i) =>
    JSON.stringify({ type: 'Request', seq: i + 1, operation: { f, key: 'x', value: 1 } }),
  )
  clientPort.postMessage(packBatch([1, 1, 1, ['c1', 'c1', 'c1', 'c1']], requests))
  await collectReplies()
  const deliveries = recorded()
    .split('\n')
    .filter((line) => line.includes('"delivered"'))
  expect(deliveries.map((line) => line.includes('"more":true'))).toEqual([true, false, true, false])
})

test('a node that is killed during its commit sends no reply and records no sync', async () => {
  commit = () => {
    shared.kill(0, 1)
    return true
  }
  expect(await write()).toEqual([])
  const trace = recorded()
  expect(trace).toContain('"wrote"')
  expect(trace).not.toContain('"synced"')
})

test('a failed commit is never acknowledged, even after later commits would succeed', async () => {
  commit = () => false
  expect(await write()).toEqual([])
  commit = () => true
  expect(await write()).toEqual([])
})

test('a disk error stops the node, which reports it and sends no reply', async () => {
  commit = () => {
    throw new Error('database or disk is full')
  }
  expect(await write()).toEqual([])
  expect(failures).toEqual(['database or disk is full'])
})

test('lazy writes are committed with the next write, or after a short timeout', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  let commits = 0
  commit = () => ++commits > 0
  isLazy = true
  expect(await write(1)).toEqual([])
  isLazy = false
  expect((await write(2)).join()).toMatch(/"seq":1.*"seq":2/)
  expect(commits).toBe(1)

  isLazy = true
  expect(await write(3)).toEqual([])
  vi.advanceTimersByTime(5)
  expect((await collectReplies()).join()).toContain('"seq":3')
  expect(commits).toBe(2)
})

test.each([
  ['resumes', 1],
  ['crashes', 0],
])(
  'at a key moment a write is durable and its reply unsent; if the node %s, it sends %i',
  async (next, count) => {
    let commits = 0
    commit = () => ++commits > 0
    isLazy = true
    beforePause = () => undefined
    shared.halt.moment = 0
    const atPause: object[] = []
    vi.spyOn(shared.halt, 'waitForRelease').mockImplementation(() => {
      if (!shared.halt.isHeld) return
      atPause.push({ commits, hasReplied: recorded().includes('"Response"') })
      if (next === 'crashes') shared.kill(0, 1)
      shared.halt.end(() => 0)
    })
    expect(await write()).toHaveLength(count)
    expect(atPause).toEqual([{ commits: 1, hasReplied: false }])
  },
)

test('a step from a key moment ends when the waiting messages leave', async () => {
  commit = () => true
  beforePause = () => undefined
  shared.halt.moment = 0
  vi.spyOn(shared.halt, 'wait').mockReturnValue()
  vi.spyOn(shared.halt, 'waitForRelease').mockImplementation(() => {
    loop.wake = () => undefined
    shared.halt.isStepping = true
    shared.halt.end(() => 0)
  })
  expect(await write()).toHaveLength(1)
  expect(shared.halt.isHeld).toBe(true)
})

test('a node is busy when it reports a step, so that the step cannot end before its turn', async () => {
  commit = () => true
  const isBusyAtReport: boolean[] = []
  onHeld = () => {
    isBusyAtReport.push(reader.floor(Infinity) < Infinity)
    shared.halt.isStepping = false
    shared.halt.end(() => 0)
  }
  shared.halt.isStepping = true
  expect(await write()).toHaveLength(1)
  expect(isBusyAtReport).toEqual([true])
})

test('the sync of a key moment is in the trace before the node reports it, since a crash may follow at once', async () => {
  commit = () => true
  beforePause = () => undefined
  shared.halt.moment = 0
  let traceAtReport = ''
  onHeld = () => void (traceAtReport = recorded())
  vi.spyOn(shared.halt, 'waitForRelease').mockImplementation(() => {
    if (shared.halt.isHeld) shared.halt.end(() => 0)
  })
  await write()
  expect(traceAtReport).toContain('"wrote"')
  expect(traceAtReport).toContain('"synced"')
})
