import { afterEach, expect, test } from 'vitest'
import type { InterventionAction } from '../../src/core/model/intervention.ts'
import type { NodeId } from '../../src/core/model/identity.ts'
import { isRoleNote } from '../../src/core/model/note.ts'
import { raft } from '../../src/core/protocol/raft/machine.ts'
import type { InFlight } from '../../src/core/driver/run-snapshot.ts'
import type { EventOf, TraceEvent } from '../../src/core/trace/event.ts'
import { clientPolicyDefaults } from '../../src/core/workload/policy/client-policy.ts'
import { LiveTrial, type Transit } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

/** A timeout long enough that a busy machine causes no spontaneous election. */
const longElectionTimeout = { electionTimeoutMs: 1000 }

const isIntervention =
  (kind: InterventionAction['kind']) =>
  (event: TraceEvent): event is EventOf<'intervened'> =>
    event.kind === 'intervened' && event.deed.kind === kind

/** Waits until a leader serves clients and all nodes follow it, and returns the two followers. */
async function followers(): Promise<readonly [NodeId, NodeId]> {
  await trial.acknowledged(20)
  const { nodes } = await trial.frame(({ nodes }) => {
    const leader = nodes.find(({ view }) => view?.leads === true)
    return leader !== undefined && nodes.every(({ view }) => view?.leader === leader.node)
  })
  return nodes.filter(({ view }) => view?.leads !== true).map(({ node }) => node) as [NodeId, NodeId]
}

/** Polls the in-flight messages and timers until they match. */
async function waitForInFlight(wanted: (inFlight: InFlight) => boolean): Promise<InFlight> {
  for (;;) {
    const inFlight = await trial.cluster.inFlight()
    if (wanted(inFlight)) return inFlight
    await trial.frame(() => true)
  }
}

/** Ends the run and replays it. Despite the interventions, each node must reproduce its recorded outputs. */
async function finishAndVerifyReplay(): Promise<void> {
  await trial.finish()
  trial.expectReplayToMatch()
}

test('a follower whose messages are held falls behind, and catches up when they are released', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: longElectionTimeout })
  const [node] = await followers()
  const next = { type: 'AppendEntries', to: node }
  await trial.cluster.act({ kind: 'intercept', next: { ...next, count: null }, how: { kind: 'hold' } })
  const { messages } = await waitForInFlight((inFlight) => inFlight.messages.length > 0)
  expect(messages[0]).toMatchObject({ to: node, message: { type: 'AppendEntries' }, dueUs: null })
  const held = await trial.first((event) => event.kind === 'sent' && event.id === messages[0]!.id)
  const { id } = messages[0]!
  await trial.acknowledged(50)
  const isReleased = (event: TraceEvent): boolean => event.kind === 'delivered' && event.id === id
  expect(trial.trace.some(isReleased)).toBe(false)
  const done = await trial.cluster.act({ kind: 'handle', message: id, how: { kind: 'deliver' } })
  // The intervention is recorded by pattern, because message ids differ between runs.
  expect(done).toMatchObject({ kind: 'handle', message: next, how: { kind: 'deliver' } })
  const released = await trial.first(isReleased)
  const isWrite = (event: TraceEvent): boolean => event.kind === 'wrote' && event.node === node
  await trial.first((event) => isWrite(event) && event.seq > released.seq)
  await finishAndVerifyReplay()

  // The follower may have been behind already, and writes what was sent before the held message.
  const earlier = new Set(trial.all('sent').flatMap((sent) => (sent.seq < held.seq ? sent.id : [])))
  const between = trial.trace.slice(held.seq, released.seq)
  const last = between.findLast(
    (event) => event.kind === 'delivered' && event.to === node && earlier.has(event.id),
  )
  expect(between.filter((event) => isWrite(event) && event.timeUs > (last?.timeUs ?? 0))).toEqual([])
  expect(between.filter((event) => event.kind === 'completed').length).toBeGreaterThanOrEqual(50)
})

test('the end of the workload releases the messages that are still held', async () => {
  // These clients never retry, so they cannot finish unless the held messages are released.
  const policy = { ...clientPolicyDefaults, timeoutMs: 3_600_000, giveUpMs: 3_600_000 }
  trial = await LiveTrial.start({ workload: { policy } })
  const next = { type: 'Request', count: null }
  await trial.cluster.act({ kind: 'intercept', next, how: { kind: 'hold' } })
  const { messages } = await waitForInFlight(
    (inFlight) => inFlight.messages.length === trial.setup.workload.clients,
  )
  expect(messages.filter(({ dueUs }) => dueUs !== null)).toEqual([])
  await trial.finish()
  const arrived = new Set(trial.all('delivered').map(({ id }) => id))
  expect(messages.filter(({ id }) => !arrived.has(id))).toEqual([])
})

test('a manually fired timer starts an election, which edited vote responses make the candidate lose', async () => {
  trial = await LiveTrial.start({
    protocol: raft,
    config: { ...longElectionTimeout, preVote: false, checkQuorum: false },
  })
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
  await finishAndVerifyReplay()

  const { term } = message as unknown as { term: number }
  expect(message).toMatchObject({ granted: false })
  const voteRequests = trial
    .all('sent')
    .filter(({ message }) => message.type === 'RequestVote' && 'term' in message)
  expect(
    voteRequests.some(({ from, message }) => from === node && 'term' in message && message.term === term),
  ).toBe(true)
  const leaderNotes = trial
    .all('noted')
    .filter(({ note }) => isRoleNote(note) && note.leads && note.epoch === term)
  expect(leaderNotes).toEqual([])
})

test('intercept rules drop, duplicate and delay exactly the given number of messages', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: longElectionTimeout })
  const [node, other] = await followers()
  const heartbeat = { type: 'Heartbeat', to: node }
  await trial.cluster.act({ kind: 'intercept', next: { ...heartbeat, count: 3 }, how: { kind: 'drop' } })
  await trial.cluster.act({
    kind: 'intercept',
    next: { ...heartbeat, to: other },
    how: { kind: 'double', afterMs: 5 },
  })
  await trial.cluster.act({ kind: 'intercept', next: heartbeat, how: { kind: 'delay', byMs: 40 } })
  const isHeartbeatTo = (to: NodeId, { sent }: Transit): boolean =>
    sent.to === to && sent.message.type === heartbeat.type
  const isCopy = ({ end }: Transit): boolean => end.kind === 'delivered' && end.message !== undefined
  const isLate = ({ sent, end }: Transit): boolean =>
    end.kind === 'delivered' && end.timeUs - sent.timeUs >= 40_000
  await Promise.all([
    trial.transits(0, 3, ({ end }) => end.kind === 'dropped'),
    trial.transits(0, 2, isCopy),
    trial.transits(0, 1, (transit) => isHeartbeatTo(node, transit) && isLate(transit)),
  ])
  // The rules are used up, so later heartbeats pass unchanged.
  const { timeUs } = trial.trace.at(-1)!
  for (const to of [node, other]) await trial.transits(timeUs, 5, (transit) => isHeartbeatTo(to, transit))
  await finishAndVerifyReplay()

  const droppedByRule = trial.all('dropped').filter(({ reason }) => reason === 'hand')
  expect(droppedByRule.map(({ to }) => to)).toEqual([node, node, node])
  const duplicated = trial.all('delivered').filter(({ message }) => message !== undefined)
  expect(duplicated.map(({ id, to }) => [id, to])).toEqual(Array(2).fill([duplicated[0]!.id, other]))
})

test('while a run is paused, in-flight messages can be dropped, held, duplicated and edited', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: longElectionTimeout })
  const [node] = await followers()
  const { cluster } = trial
  const pauseFault = await cluster.inject({ kind: 'pause', target: node, atMs: 0, untilMs: null })
  const paused = await trial.first((event) => event.kind === 'paused')
  let remaining = 5
  await trial.first(
    (event) => event.kind === 'sent' && event.to === node && event.seq > paused.seq && --remaining === 0,
  )
  await cluster.pause()
  await trial.frame(({ isHalted }) => isHalted)
  const { messages, atUs } = await cluster.inFlight()
  const [dropped, held, doubled, edited, untouched] = messages.filter(({ to }) => to === node)
  await cluster.act({ kind: 'handle', message: dropped!.id, how: { kind: 'drop' } })
  await expect(
    cluster.act({ kind: 'handle', message: dropped!.id, how: { kind: 'deliver' } }),
  ).rejects.toThrow(`The move had no effect: message ${dropped!.id} is not in flight.`)
  await cluster.act({ kind: 'handle', message: held!.id, how: { kind: 'hold' } })
  await cluster.act({ kind: 'handle', message: doubled!.id, how: { kind: 'double', afterMs: 1 } })
  const how = { kind: 'edit', members: { term: 0 } } as const
  await cluster.act({ kind: 'handle', message: edited!.id, how })
  await expect(
    cluster.act({ kind: 'handle', message: untouched!.id, how: { kind: 'edit', members: { term: 'x' } } }),
  ).rejects.toThrow(/cannot be edited: term: "x" has the wrong type, expected a value like \d/)
  const inFlight = await cluster.inFlight()
  expect(inFlight.messages.find(({ id }) => id === held!.id)).toMatchObject({ dueUs: null })
  expect(inFlight.messages.filter(({ id }) => id === doubled!.id)).toHaveLength(2)
  expect(inFlight.messages.some(({ id }) => id === dropped!.id)).toBe(false)
  const arrived = trial.next((event) => event.kind === 'delivered' && event.id === untouched!.id)
  await cluster.resume()
  await cluster.heal(pauseFault)
  await arrived
  await cluster.act({ kind: 'handle', message: held!.id, how: { kind: 'deliver' } })
  const awaited = [held, doubled, edited].map((message) => message!.id)
  await trial.transits(0, 4, ({ sent }) => awaited.includes(sent.id))
  await finishAndVerifyReplay()

  const arrivals = (id: number): EventOf<'delivered'>[] =>
    trial.all('delivered').filter((event) => event.id === id)
  expect(
    trial.trace
      .filter(isIntervention('handle'))
      .map(({ timeUs }) => timeUs)
      .slice(0, 4),
    'each move takes a microsecond, and so did the refused one',
  ).toEqual([1, 3, 4, 5].map((count) => atUs + count))
  expect(arrivals(dropped!.id)).toEqual([])
  expect(arrivals(held!.id)).toHaveLength(1)
  expect(arrivals(doubled!.id)).toHaveLength(2)
  expect(arrivals(edited!.id)).toMatchObject([{ message: { ...edited!.message, term: 0 } }])
  expect(arrivals(untouched!.id)).toHaveLength(1)
})

test('scheduled interventions apply to a live run, and those without a target are marked as ineffective', async () => {
  const how = { kind: 'drop' } as const
  trial = await LiveTrial.start({
    protocol: raft,
    config: longElectionTimeout,
    deeds: [
      { kind: 'ask', atMs: 600, client: 'c1', operation: { f: 'write', key: 'x', value: 'by hand' } },
      { kind: 'handle', atMs: 610, message: { type: 'Nonsense' }, how },
      { kind: 'fire', atMs: 620, node: 'n1', timer: 'repair' },
      { kind: 'intercept', atMs: 630, next: { type: 'Heartbeat' }, how },
    ],
  })
  await Promise.all([
    trial.next((event) => event.kind === 'dropped' && event.reason === 'hand'),
    trial.next((event) => event.kind === 'invoked' && JSON.stringify(event.operation).includes('by hand')),
  ])
  await finishAndVerifyReplay()
  const done = new Map(
    trial.all('intervened').map(({ deed: intervention, isVain = false }) => [intervention.kind, !isVain]),
  )
  expect(Object.fromEntries(done)).toEqual({ ask: true, handle: false, fire: false, intercept: true })
})

test('a rule for messages that is scheduled at 0 ms holds before any node acts, and a later one does not', async () => {
  const drop = (type: string, atMs: number) =>
    ({ kind: 'intercept', atMs, next: { type }, how: { kind: 'drop' } }) as const
  trial = await LiveTrial.start({ protocol: raft, deeds: [drop('RequestVote', 0), drop('Heartbeat', 600)] })
  await trial.first(
    (event) => isIntervention('intercept')(event) && JSON.stringify(event).includes('Heartbeat'),
  )
  await finishAndVerifyReplay()
  const [firstTurn] = trial.all('woke')
  expect(trial.all('intervened').map(({ seq }) => seq < firstTurn!.seq)).toEqual([true, false])
})

test('firing a missing timer or commanding a crashed node is rejected with the reason', async () => {
  trial = await LiveTrial.start({ protocol: raft, config: longElectionTimeout })
  const [node] = await followers()
  const { cluster } = trial
  await expect(cluster.act({ kind: 'fire', node, timer: 'repair' })).rejects.toThrow(
    `The move had no effect: ${node} has no pending timer "repair"; pending timers: election.`,
  )
  await cluster.inject({ kind: 'crash', target: node, atMs: 0, untilMs: null })
  await expect(cluster.act({ kind: 'administer', node, command: { kind: 'snapshot' } })).rejects.toThrow(
    `The move had no effect: ${node} is down and cannot receive a command.`,
  )
})
