import { MessageChannel, receiveMessageOnPort, type MessagePort } from 'node:worker_threads'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { AddressBook } from '../../../src/drivers/live/cross-thread/address-book.ts'
import { allocateRing, EventRingReader } from '../../../src/drivers/live/cross-thread/event-ring.ts'
import type { InFlightMessage } from '../../../src/drivers/live/cross-thread/message-batch.ts'
import { Recorder } from '../../../src/drivers/live/cross-thread/recorder.ts'
import { runClock } from '../../../src/drivers/live/cross-thread/run-clock.ts'
import { SharedState } from '../../../src/drivers/live/cross-thread/shared-state.ts'
import { switchThread, Wires } from '../../../src/drivers/live/cross-thread/wires.ts'

const addressBook = new AddressBook(2, 2)
const hello = { type: 'Hello' }
let shared: SharedState
let isDying: boolean
let ports: MessagePort[]

beforeEach(() => {
  shared = SharedState.allocate(addressBook)
  shared.markUp(0, 1)
  shared.markUp(1, 1)
  isDying = false
  ports = []
})
afterEach(() => ports.forEach((port) => port.close()))

function wiresOf(thread: number, incarnation = 1, ring = allocateRing(2 ** 16)): Wires {
  const recorder = new Recorder(ring, runClock(0n), 'full')
  const wake = (): void => undefined
  return new Wires({
    thread,
    incarnation,
    addressBook: addressBook,
    shared,
    recorder,
    isKilled: () => isDying,
    wake,
  })
}

/** Connects `wires` to a thread through a new channel, and returns the other end. */
function connectPort(wires: Wires, thread: number, incarnation?: number): MessagePort {
  const { port1, port2 } = new MessageChannel()
  wires.connect({ thread, incarnation, port: port1 })
  ports.push(port1)
  return port2
}

function join(a: Wires, aThread: number, b: Wires, bThread: number): void {
  const { port1, port2 } = new MessageChannel()
  a.connect({ thread: bThread, port: port1 })
  b.connect({ thread: aThread, port: port2 })
  ports.push(port1)
}

function drainPort(port: MessagePort): InFlightMessage[] {
  const messages: InFlightMessage[] = []
  for (
    let received = receiveMessageOnPort(port);
    received !== undefined;
    received = receiveMessageOnPort(port)
  )
    messages.push(received.message as InFlightMessage)
  return messages
}

test('messages arrive with their sender, receiver and distinct ids', () => {
  const [node, clients] = [wiresOf(0), wiresOf(addressBook.clientThread)]
  join(node, 0, clients, addressBook.clientThread)
  node.send('n1', 'c2', { type: 'Response' })
  node.send('n1', 'c1', { type: 'Response' })
  node.flush()
  const arrivals = clients.collect()
  expect(arrivals.map(({ from, to, outcome }) => `${from}>${to} ${outcome}`)).toEqual([
    'n1>c2 delivered',
    'n1>c1 delivered',
  ])
  expect(new Set(arrivals.map(({ id }) => id)).size).toBe(2)
})

test('the messages of one batch arrive under the ids that the trace gives them, which are positive', () => {
  const ring = allocateRing(2 ** 16)
  const [sender, receiver] = [wiresOf(1, 1, ring), wiresOf(0)]
  join(sender, 1, receiver, 0)
  sender.send('n2', 'n1', hello)
  sender.send('n2', 'n1', hello)
  sender.flush()
  const lines = new EventRingReader(ring).read().flatMap((block) => block.lines)
  const ids = receiver.collect().map(({ id }) => id)
  expect(ids).toEqual(lines.map((line) => Number(/"id":(-?\d+)/.exec(line)![1])))
  expect(ids.filter((id) => id > 0)).toHaveLength(2)
})

test('the trace has messages in send order, whichever route they take', () => {
  const ring = allocateRing(2 ** 16)
  const wires = wiresOf(0, 1, ring)
  for (const thread of [1, addressBook.clientThread, switchThread]) connectPort(wires, thread)
  wires.send('n1', 'n2', { type: 'First' })
  wires.send('n1', 'c1', { type: 'Second' })
  wires.send('n1', 'n2', { type: 'Third' })
  wires.send('n1', 'n1', { type: 'Fourth' })
  wires.flush()
  const lines = new EventRingReader(ring).read().flatMap((block) => block.lines)
  expect(lines.map((line) => /"type":"(\w+)"/.exec(line)?.[1])).toEqual([
    'First',
    'Second',
    'Third',
    'Fourth',
  ])
})

test('a message to a crashed node is returned as undeliverable at once', () => {
  shared.kill(1, 1)
  const wires = wiresOf(0)
  const peerPort = connectPort(wires, 1)
  wires.send('n1', 'n2', hello)
  expect(wires.flush()).toMatchObject([{ from: 'n1', to: 'n2', text: '{"type":"Hello"}' }])
  expect(drainPort(peerPort)).toEqual([])
})

test('a message on a faulty link goes through the switch, and all others directly', () => {
  const wires = wiresOf(addressBook.clientThread)
  const [peerPort, viaSwitch] = [connectPort(wires, 0), connectPort(wires, switchThread)]
  shared.setFaultyLinks(new Set(['c2>n1']), addressBook)
  wires.send('c1', 'n1', hello)
  wires.send('c2', 'n1', hello)
  wires.flush()
  expect(drainPort(peerPort)).toEqual([expect.stringContaining('["c1"]')])
  expect(drainPort(viaSwitch)).toMatchObject([{ kind: 'messages', messages: [{ from: 'c2', to: 'n1' }] }])
  shared.setFaultyLinks(new Set(), addressBook)
  wires.send('c2', 'n1', hello)
  wires.flush()
  expect(drainPort(peerPort)).toHaveLength(1)
})

test('a thread that is being killed posts nothing', () => {
  const wires = wiresOf(0)
  const peerPort = connectPort(wires, 1)
  isDying = true
  wires.send('n1', 'n2', hello)
  wires.flush()
  expect(drainPort(peerPort)).toEqual([])
})

test('a message from an earlier incarnation is marked as stale', () => {
  const [first, second] = [wiresOf(0), wiresOf(1)]
  join(first, 0, second, 1)
  first.send('n1', 'n2', hello)
  first.flush()
  shared.markUp(0, 2)
  expect(second.collect().map(({ outcome }) => outcome)).toEqual(['stale'])
})

test('a node can send a message to itself', () => {
  const wires = wiresOf(0)
  wires.send('n1', 'n1', hello)
  wires.flush()
  expect(wires.collect()).toMatchObject([{ from: 'n1', to: 'n1', message: hello, outcome: 'delivered' }])
})

test('a message to the node itself goes through the switch if that link is intercepted', () => {
  const wires = wiresOf(0)
  const viaSwitch = connectPort(wires, switchThread)
  shared.setFaultyLinks(new Set(['n1>n1']), addressBook)
  wires.send('n1', 'n1', hello)
  wires.flush()
  expect(drainPort(viaSwitch)).toMatchObject([{ kind: 'messages', messages: [{ from: 'n1', to: 'n1' }] }])
  expect(wires.collect()).toEqual([])
})

test('a message voided by an intervention is skipped, and its replacement is delivered', () => {
  const [first, second] = [wiresOf(0), wiresOf(1)]
  join(first, 0, second, 1)
  const viaSwitch = connectPort(second, switchThread)
  first.send('n1', 'n2', hello)
  first.send('n1', 'n2', { type: 'Again' })
  first.flush()
  // The first message from thread 0 of three to thread 1.
  const id = 2
  viaSwitch.postMessage({ kind: 'skip', id })
  const replacement = {
    id,
    from: 'n1',
    to: 'n2',
    incarnation: 1,
    text: '{"type":"Other"}',
    isReplacement: true,
  } as const
  viaSwitch.postMessage({ kind: 'messages', messages: [replacement] } satisfies InFlightMessage)
  expect(second.collect().map(({ message }) => message.type)).toEqual(['Again', 'Other'])
  expect(second.collect()).toEqual([])
})

test('messages to a node that has restarted wait for its new port, and keep their order', () => {
  const sender = wiresOf(0)
  const send = (type: string): void => {
    sender.send('n1', 'n2', { type })
    sender.flush()
  }
  const typesAt = (port: MessagePort) => JSON.stringify(drainPort(port)).match(/Hello\d/g) ?? []
  const first = connectPort(sender, 1, 1)
  send('Hello1')
  shared.kill(1, 1)
  shared.markUp(1, 2)
  send('Hello2')
  send('Hello3')
  expect(typesAt(first)).toEqual(['Hello1'])
  const second = connectPort(sender, 1, 2)
  send('Hello4')
  expect(typesAt(second)).toEqual(['Hello2', 'Hello3', 'Hello4'])
})
