import { afterEach, expect, test } from 'vitest'
import type { InterventionAction } from '../../src/core/model/intervention.ts'
import { nodeIds, type NodeId } from '../../src/core/model/identity.ts'
import { isRoleNote } from '../../src/core/model/note.ts'
import { raft } from '../../src/core/protocol/raft/machine.ts'
import { Replayer } from '../../src/core/debug/replay/replayer.ts'
import type { InFlight } from '../../src/core/driver/moment.ts'
import type { EventKind, EventOf, TraceEvent } from '../../src/core/trace/event.ts'
import type { LiveFrame } from '../../src/drivers/live/cluster/live-frame.ts'
import { signaturesOfRun } from '../../src/drivers/live/cluster/node-keys.ts'
import { LiveTrial } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

/** Long enough that a busy machine brings about no election of its own. */
const calm = { electionTimeoutMs: 1000 }

const isIntervention =
  (kind: InterventionAction['kind']) =>
  (event: TraceEvent): event is EventOf<'intervened'> =>
    event.kind === 'intervened' && event.deed.kind === kind

function all<K extends EventKind>(kind: K): EventOf<K>[] {
  return trial.trace.filter((event): event is EventOf<K> => event.kind === kind)
}

/** The first frame that is wanted. */
function frame(wanted: (frame: LiveFrame) => boolean): Promise<LiveFrame> {
  return new Promise((resolve) => {
    const stop = trial.cluster.onFrame((one) => {
      if (!wanted(one)) return
      stop()
      resolve(one)
    })
  })
}

/** Two nodes that follow a third one, which serves clients. */
async function followers(): Promise<readonly [NodeId, NodeId]> {
  await trial.acknowledged(20)
  const { nodes } = await frame(({ nodes }) => nodes.filter(({ view }) => view?.leads === true).length === 1)
  return nodes.filter(({ view }) => view?.leads !== true).map(({ node }) => node) as [NodeId, NodeId]
}

/** What hands can reach, as soon as it is as wanted. */
async function underWay(wanted: (reach: InFlight) => boolean): Promise<InFlight> {
  for (;;) {
    const reach = await trial.cluster.underWay()
    if (wanted(reach)) return reach
    await frame(() => true)
  }
}

/** Ends the run and steps it again: whatever hands did, each node must do what was recorded. */
async function finishAndProve(): Promise<void> {
  const trace = await trial.finish()
  const { nodes, seed } = trial.setup
  const authenticator = signaturesOfRun(nodeIds(nodes), seed)
  const stepper = new Replayer({ ...trial.setup, driver: 'live', authenticator })
  for (const event of trace) stepper.see(event)
  expect(stepper.difference).toBeNull()
}

test('a follower whose messages are held stays behind, and catches up when they are let go', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: calm })
  const [node] = await followers()
  const next = { type: 'AppendEntries', to: node }
  await trial.cluster.act({ kind: 'intercept', next: { ...next, count: null }, how: { kind: 'hold' } })
  const { messages } = await underWay((reach) => reach.messages.length > 0)
  expect(messages[0]).toMatchObject({ to: node, message: { type: 'AppendEntries' }, dueUs: null })
  await trial.acknowledged(50)
  const first = messages[0]!.id
  const isLetGo = (event: TraceEvent): boolean => event.kind === 'delivered' && event.id === first
  expect(trial.trace.some(isLetGo)).toBe(false)
  const caughtUp = [trial.next(isLetGo), trial.next((event) => event.kind === 'wrote' && event.node === node)]
  const done = await trial.cluster.act({ kind: 'handle', message: first, how: { kind: 'deliver' } })
  // In another run that message has another number.
  expect(done).toMatchObject({ kind: 'handle', message: next, how: { kind: 'deliver' } })
  await Promise.all(caughtUp)
  const later = await underWay((reach) => reach.messages.length > 0)
  await finishAndProve()

  const held = all('sent').find(({ id }) => id === first)!
  const between = trial.trace.slice(held.seq, trial.trace.findIndex(isLetGo))
  expect(between.filter((event) => event.kind === 'wrote' && event.node === node)).toEqual([])
  expect(between.filter((event) => event.kind === 'completed').length).toBeGreaterThan(40)
  // The end of the working time lets go what is still held.
  expect(later.messages.every(({ dueUs }) => dueUs === null)).toBe(true)
  const arrived = new Set(all('delivered').map(({ id }) => id))
  expect(later.messages.filter(({ id }) => !arrived.has(id))).toEqual([])
})

test('a timer fired by hand begins an election, and edited votes lose it', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: { ...calm, preVote: false, checkQuorum: false } })
  const [node] = await followers()
  const denied = { kind: 'edit', members: { granted: false } } as const
  const votes = { type: 'VoteResponse', to: node, count: 2 }
  await trial.cluster.act({ kind: 'intercept', next: votes, how: denied })
  const refused = trial.next(
    (event) => event.kind === 'delivered' && event.to === node && event.message?.type === 'VoteResponse',
  )
  await trial.cluster.act({ kind: 'fire', node, timer: 'election' })
  const { message } = (await refused) as EventOf<'delivered'>
  await trial.acknowledged(20)
  await finishAndProve()

  const { term } = message as unknown as { term: number }
  expect(message).toMatchObject({ granted: false })
  const asked = all('sent').filter(({ message }) => message.type === 'RequestVote' && 'term' in message)
  expect(asked.some(({ from, message }) => from === node && 'term' in message && message.term === term)).toBe(
    true,
  )
  const led = all('noted').filter(({ note }) => isRoleNote(note) && note.leads && note.epoch === term)
  expect(led).toEqual([])
})

test('rules drop, double and delay as many messages as they say', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: calm })
  const [node, other] = await followers()
  const beat = { type: 'Heartbeat', to: node }
  await trial.cluster.act({ kind: 'intercept', next: { ...beat, count: 3 }, how: { kind: 'drop' } })
  await trial.cluster.act({
    kind: 'intercept',
    next: { ...beat, to: other },
    how: { kind: 'double', afterMs: 5 },
  })
  await trial.cluster.act({ kind: 'intercept', next: beat, how: { kind: 'delay', byMs: 40 } })
  let left = 12
  await trial.next((event) => event.kind === 'delivered' && event.to === node && --left === 0)
  await trial.acknowledged(50)
  await finishAndProve()

  const taken = all('dropped').filter(({ reason }) => reason === 'hand')
  expect(taken.map(({ to }) => to)).toEqual([node, node, node])
  const twice = all('delivered').filter(({ message }) => message !== undefined)
  expect(twice.map(({ id, to }) => [id, to])).toEqual(Array(2).fill([twice[0]!.id, other]))
  const sent = new Map(all('sent').map((event) => [event.id, event]))
  const late = all('delivered').filter(({ id, timeUs }) => timeUs - sent.get(id)!.timeUs >= 40_000)
  expect(late.some(({ id, to }) => to === node && sent.get(id)!.message.type === beat.type)).toBe(true)
})

test('while a run stands still hands reach every message that is on its way', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: calm })
  const [node] = await followers()
  const { cluster } = trial
  const asleep = await cluster.inject({ kind: 'pause', target: node, atMs: 0, untilMs: null })
  await trial.acknowledged(20)
  await cluster.pause()
  await frame(({ isHalted }) => isHalted)
  const { messages, atUs } = await cluster.underWay()
  const [dropped, held, doubled, edited, untouched] = messages.filter(({ to }) => to === node)
  await cluster.act({ kind: 'handle', message: dropped!.id, how: { kind: 'drop' } })
  await expect(
    cluster.act({ kind: 'handle', message: dropped!.id, how: { kind: 'deliver' } }),
  ).rejects.toThrow(`The intervention had no effect: message ${dropped!.id} is not in flight.`)
  await cluster.act({ kind: 'handle', message: held!.id, how: { kind: 'hold' } })
  await cluster.act({ kind: 'handle', message: doubled!.id, how: { kind: 'double', afterMs: 1 } })
  const how = { kind: 'edit', members: { term: 0 } } as const
  await cluster.act({ kind: 'handle', message: edited!.id, how })
  await expect(
    cluster.act({ kind: 'handle', message: untouched!.id, how: { kind: 'edit', members: { term: 'x' } } }),
  ).rejects.toThrow(/cannot be edited: term: "x" has the wrong type, expected a value like \d/)
  const reach = await cluster.underWay()
  expect(reach.messages.find(({ id }) => id === held!.id)).toMatchObject({ dueUs: null })
  expect(reach.messages.filter(({ id }) => id === doubled!.id)).toHaveLength(2)
  expect(reach.messages.some(({ id }) => id === dropped!.id)).toBe(false)
  const arrived = trial.next((event) => event.kind === 'delivered' && event.id === untouched!.id)
  await cluster.resume()
  await cluster.heal(asleep)
  await arrived
  await cluster.act({ kind: 'handle', message: held!.id, how: { kind: 'deliver' } })
  await trial.acknowledged(20)
  await finishAndProve()

  const arrivals = (id: number): EventOf<'delivered'>[] => all('delivered').filter((event) => event.id === id)
  expect(
    trial.trace
      .filter(isIntervention('handle'))
      .map(({ timeUs }) => timeUs)
      .slice(0, 4),
  ).toEqual(Array(4).fill(atUs))
  expect(arrivals(dropped!.id)).toEqual([])
  expect(arrivals(held!.id)).toHaveLength(1)
  expect(arrivals(doubled!.id)).toHaveLength(2)
  expect(arrivals(edited!.id)).toMatchObject([{ message: { ...edited!.message, term: 0 } }])
  expect(arrivals(untouched!.id)).toHaveLength(1)
})

test('a schedule does the same to a live run, and says what it did in vain', async () => {
  const how = { kind: 'drop' } as const
  trial = await LiveTrial.start({
    protocol: raft,
    config: calm,
    deeds: [
      { kind: 'ask', atMs: 600, client: 'c1', operation: { f: 'write', key: 'x', value: 'by hand' } },
      { kind: 'handle', atMs: 610, message: { type: 'Nonsense' }, how },
      { kind: 'fire', atMs: 620, node: 'n1', timer: 'lunch' },
      { kind: 'intercept', atMs: 630, next: { type: 'Heartbeat' }, how },
    ],
  })
  await Promise.all([
    trial.next((event) => event.kind === 'dropped' && event.reason === 'hand'),
    trial.next((event) => event.kind === 'invoked' && JSON.stringify(event.operation).includes('by hand')),
  ])
  await finishAndProve()
  const done = new Map(
    all('intervened').map(({ deed: intervention, isVain = false }) => [intervention.kind, !isVain]),
  )
  expect(Object.fromEntries(done)).toEqual({ ask: true, handle: false, fire: false, intercept: true })
})

test('what cannot be done is refused with what is there', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: calm })
  const [node] = await followers()
  const { cluster } = trial
  await expect(cluster.act({ kind: 'fire', node, timer: 'lunch' })).rejects.toThrow(
    `The intervention had no effect: ${node} has no pending timer "lunch"; pending timers: election.`,
  )
  await cluster.inject({ kind: 'crash', target: node, atMs: 0, untilMs: null })
  await expect(cluster.act({ kind: 'administer', node, command: { kind: 'snapshot' } })).rejects.toThrow(
    `The intervention had no effect: ${node} is down and cannot receive a command.`,
  )
})
