import { describe, expect, it } from 'vitest'
import { emptyDisk, tablesWithin } from '../../../src/core/model/durable.ts'
import type { Effect } from '../../../src/core/model/effect.ts'
import type { StateMachine } from '../../../src/core/model/algorithms/state-machine.ts'
import { completeConfig } from '../../../src/core/protocol/contract.ts'
import { commandOperation, innerEvent, Nested, type Group } from '../../../src/core/protocol/_parts/nested.ts'
import { raft, raftOver, type RaftMessage } from '../../../src/core/protocol/raft/machine.ts'
import { standInAuthenticator } from '../../../src/core/simulator/stand-in-authenticator.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

/** A state machine that counts its commands, in place of the key-value store. */
const counting: StateMachine<{ commands: unknown[] }> = {
  create: () => ({ commands: [] }),
  execute(state, operation) {
    if (operation.f === 'append') state.commands.push(operation.value)
    return { kind: 'done', value: state.commands.length }
  },
  snapshot: ({ commands }) => commands.length,
  restore: (count) => ({ commands: Array.from({ length: count as number }) }),
  show: ({ commands }) => ({ count: commands.length }),
}

const nested = new Nested('Raft', raft)
const group: Group = { name: 'g1', members: ['n4'] }
const config = completeConfig(raft.configFields, {})
const context = {
  self: 'n4',
  nodes: ['n1', 'n2', 'n3', 'n4'],
  config: {},
  workload: 'bank' as const,
  mutant: null,
  authenticator: standInAuthenticator('n4', 1),
}

function createMember() {
  const disk = emptyDisk(tablesWithin(['g1', 'g2'], raft.tables))
  return nested.create(
    group,
    raftOver(() => counting),
    { context, config, disk },
  )
}

/** Feeds an input, and returns the outer protocol's effects and the group's replies. */
function feed(groupMember: ReturnType<typeof createMember>, input: Parameters<typeof nested.step>[1]) {
  const out: Effect[] = []
  const replies = nested.step(groupMember, input, out)
  return { out, replies }
}

describe('a nested protocol', () => {
  it("prefixes its tables, timers and tags with its group's name", () => {
    const groupMember = createMember()
    const { out } = feed(groupMember, { kind: 'started', nowUs: 0 })
    expect(out.flatMap((effect) => (effect.kind === 'setTimer' ? [effect.timer] : []))).toEqual([
      'g1.election',
    ])
    const campaign = feed(groupMember, { kind: 'fired', nowUs: 200_000, timer: 'election' }).out
    const write = campaign.find((effect) => effect.kind === 'persist')
    expect(write).toMatchObject({
      writes: [{ table: 'g1.hardState' }],
      done: { group: 'g1', done: { vote: 1 } },
    })
    expect(Object.keys(tablesWithin(['g1', 'g2'], raft.tables))).toContain('g2.log')
  })

  it("forms quorums from its group's members only, and returns replies to the outer protocol", () => {
    const groupMember = createMember()
    feed(groupMember, { kind: 'started', nowUs: 0 })
    feed(groupMember, { kind: 'fired', nowUs: 200_000, timer: 'election' })
    // The group has only one of the four nodes as a member, so that member's vote is a majority.
    feed(groupMember, { kind: 'persisted', nowUs: 200_100, done: { vote: 1 } })
    feed(groupMember, { kind: 'persisted', nowUs: 200_200, done: { append: 1, term: 1 } })
    const operation = commandOperation('g1', { kind: 'thing' })
    feed(groupMember, { kind: 'requested', nowUs: 200_300, client: 'n4@1', seq: 1, operation })
    const { out, replies } = feed(groupMember, {
      kind: 'persisted',
      nowUs: 200_400,
      done: { append: 2, term: 1 },
    })
    expect(replies).toEqual([{ client: 'n4@1', seq: 1, reply: { kind: 'done', value: 1 } }])
    expect(out.some((effect) => effect.kind === 'reply')).toBe(false)
    expect(out.filter((effect) => effect.kind === 'note')).toContainEqual({
      kind: 'note',
      note: { kind: 'group', group: 'g1', note: { kind: 'applied', from: 2, to: 2, skipped: [] } },
    })
    expect(nested.inner.describe(groupMember.state).store).toEqual({ count: 1 })
  })

  it('can replicate a custom state machine and restore it from a snapshot', () => {
    const customRaft = raftOver(() => counting)
    const disk = emptyDisk(raft.tables)
    const saved = {
      index: 7,
      term: 2,
      configuration: { voters: ['n4'], outgoing: [], learners: [], learnersNext: [] },
    }
    disk.get('snapshot')!.set('last', { ...saved, store: 5, sessions: [], base: { index: 7, term: 2 } })
    const node = customRaft.create({ ...context, nodes: ['n4'], config }, disk)
    expect(customRaft.describe(node).store).toEqual({ count: 5 })
  })
})

describe('the trace of a group', () => {
  const position = { seq: 9, timeUs: 5 }
  const wrap = (message: RaftMessage, name: string): TraceEvent => ({
    ...position,
    kind: 'sent',
    id: 1,
    from: 'n4',
    to: 'n5',
    message: nested.wrap(name, message),
  })
  const heartbeat: RaftMessage = { type: 'Heartbeat', term: 3, commit: 1, round: 2 }

  it("contains that group's messages unwrapped, and no others", () => {
    expect(innerEvent(wrap(heartbeat, 'g1'), group)).toMatchObject({ kind: 'sent', message: heartbeat })
    expect(innerEvent(wrap(heartbeat, 'g2'), group)).toBeNull()
    const outer: TraceEvent = {
      ...position,
      kind: 'sent',
      id: 2,
      from: 'n4',
      to: 'n5',
      message: { type: 'Vote' },
    }
    expect(innerEvent(outer, group)).toBeNull()
  })

  it("contains every write of its members, to keep versions contiguous, but only that group's rows", () => {
    const writes = ['g1.log', 'g2.log'].map((table) => ({ kind: 'put', table, key: 1, value: 0 }) as const)
    const event: TraceEvent = { ...position, kind: 'wrote', node: 'n4', version: 3, writes }
    expect(innerEvent(event, group)).toMatchObject({ version: 3, writes: [{ table: 'log' }] })
    expect(innerEvent({ ...event, node: 'n1' }, group)).toBeNull()
  })

  it("is checked against that group's rows, so a term saved only by another group counts as missing", () => {
    const disk = emptyDisk(tablesWithin(['g1', 'g2'], raft.tables))
    disk.get('g2.hardState')!.set('current', { term: 3, votedFor: null })
    const rule = nested.durability((inner) => inner).find(({ message }) => message === 'Raft.Heartbeat')!
    expect(rule.missing(nested.wrap('g2', heartbeat), disk, 'n4', 'n5')).toBeNull()
    expect(rule.missing(nested.wrap('g1', heartbeat), disk, 'n4', 'n5')).toMatchObject({
      key: 'durable-state.term',
      values: { a: 3 },
    })
  })
})
