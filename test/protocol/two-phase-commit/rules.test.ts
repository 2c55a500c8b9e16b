import { describe, expect, it } from 'vitest'
import { twoPhaseCommit } from '../../../src/core/protocol/two-phase-commit/machine.ts'
import { compareTxids } from '../../../src/core/model/algorithms/transaction-id.ts'
import { releaseLocks, requestLocks, type Locks } from '../../../src/core/model/algorithms/lock-table.ts'
import { completeConfig } from '../../../src/core/protocol/contract.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import {
  violated,
  clusterOf,
  coordinator,
  decisions,
  forcedWrites,
  notes,
  participant,
  readBalances,
  rowsOf,
  sentCount,
  transfer,
} from './script.ts'

describe('TPC-9 cooperative termination', () => {
  it('an in-doubt participant learns the decision from another participant', () => {
    const cluster = clusterOf(2)
    const txid = transfer(cluster, 'a1', 'a2', 30)
    cluster.deliver({ type: 'Prepare' })
    cluster.deliver({ type: 'Vote' })
    cluster.deliver({ type: 'Commit', to: 'n2' })
    cluster.drop({ type: 'Commit', to: 'n3' })
    cluster.crash('n1')
    cluster.fire('n3', `inquire ${txid}`)
    cluster.settle()
    expect(notes(cluster, 'unblocked').map(({ node, note }) => [node, note.from, note.decision])).toEqual([
      ['n3', 'n2', 'commit'],
    ])
    expect(rowsOf(cluster, 'n3', 'prepared')).toEqual([])
    expect(violated(cluster)).toEqual([])
  })

  it('a participant that never voted aborts when asked, and votes no on the late Prepare', () => {
    const cluster = clusterOf(2)
    const txid = transfer(cluster, 'a1', 'a2', 30)
    cluster.hold({ type: 'Prepare', to: 'n3' })
    cluster.settle()
    cluster.crash('n1')
    cluster.fire('n2', `inquire ${txid}`)
    cluster.settle()
    expect(decisions(cluster, txid)).toEqual(['n2: abort', 'n3: abort'])
    cluster.release()
    cluster.settle()
    expect(rowsOf(cluster, 'n3', 'prepared')).toEqual([])
    const votes = cluster.sent.filter(({ message, from }) => message.type === 'Vote' && from === 'n3')
    expect(votes.map(({ message }) => message.type === 'Vote' && message.vote)).toEqual(['no'])
    expect(violated(cluster)).toEqual([])
  })

  it('a participant that refused and then crashed still refuses the old Prepare (TPC-10)', () => {
    const cluster = clusterOf(2)
    const txid = transfer(cluster, 'a1', 'a2', 30)
    cluster.hold({ type: 'Prepare', to: 'n3' })
    cluster.settle()
    cluster.fire('n2', `inquire ${txid}`)
    cluster.settle()
    cluster.crash('n3')
    cluster.restart('n3')
    cluster.release()
    cluster.settle()
    expect(decisions(cluster, txid)).not.toContain('n3: commit')
    expect(notes(cluster, 'voted').map(({ node, note }) => [node, note.vote, note.reason])).toContainEqual([
      'n3',
      'no',
      'earlier life',
    ])
    expect(violated(cluster)).toEqual([])
  })

  it('when all voted yes and the coordinator is down, all block and report it in their views', () => {
    const cluster = clusterOf(3, { config: { enlist: 'all' } })
    const txid = transfer(cluster, 'a1', 'a2', 30)
    cluster.deliver({ type: 'Prepare' })
    cluster.crash('n1')
    cluster.advance(2_000_000, ['n2', 'n3', 'n4'])
    expect(decisions(cluster, txid)).toEqual([])
    for (const node of ['n2', 'n3', 'n4']) {
      expect(cluster.view(node)).toMatchObject({
        shape: 'blocked',
        trouble: { key: 'two-phase-commit.trouble.allInDoubt', values: { txid, coordinator: 'n1' } },
      })
      expect(cluster.view(node).trouble?.values['ms']).toBeGreaterThanOrEqual(1_500)
    }
    expect(notes(cluster, 'blocked')).toHaveLength(3)
    expect(violated(cluster), 'blocking breaks no rule').toEqual([])
  })
})

describe('TPC-13 read-only transactions', () => {
  it('force no writes and cost four messages per participant', () => {
    const cluster = clusterOf(3)
    const before = cluster.nodes.map((node) => forcedWrites(cluster, node))
    readBalances(cluster)
    cluster.settle()
    expect(cluster.nodes.map((node, i) => forcedWrites(cluster, node) - before[i]!)).toEqual([0, 0, 0, 0])
    const counts = (['Read', 'Values', 'Prepare', 'Vote', 'Commit', 'Ack'] as const).map((type) =>
      sentCount(cluster, type),
    )
    expect(counts).toEqual([3, 3, 3, 3, 0, 0])
    expect(participant(cluster, 'n2').volatile.locks.held.size).toBe(0)
    expect(violated(cluster)).toEqual([])
  })

  it('are retried when a participant lost its locks in a crash', () => {
    const cluster = clusterOf(2)
    const first = readBalances(cluster)
    cluster.deliver({ type: 'Read' })
    cluster.deliver({ type: 'Values' })
    cluster.crash('n2')
    cluster.restart('n2')
    cluster.settle()
    const refused = notes(cluster, 'voted').filter(({ note }) => note.txid === first && note.vote === 'no')
    expect(refused.map(({ node, note }) => [node, note.reason])).toEqual([['n2', 'earlier life']])
    expect(cluster.replies).toHaveLength(1)
    expect(cluster.replies[0]?.reply.kind).toBe('done')
    expect(violated(cluster)).toEqual([])
  })

  it('release their locks after a timeout when the coordinator is down', () => {
    const cluster = clusterOf(2)
    const txid = readBalances(cluster)
    cluster.deliver({ type: 'Read' })
    cluster.crash('n1')
    expect(participant(cluster, 'n2').volatile.locks.held.size).toBe(3)
    cluster.fire('n2', `reading ${txid}`)
    expect(participant(cluster, 'n2').volatile.locks.held.size).toBe(0)
  })
})

describe('TPC-11 only younger transactions wait for older ones', () => {
  const locks = (): Locks => ({ held: new Map(), queue: [] })
  const lockRequest = (txid: string, accounts: string[], mode: 'shared' | 'exclusive' = 'exclusive') => ({
    txid,
    accounts,
    mode,
  })

  it('a younger transaction waits, an older one is refused', () => {
    const table = locks()
    expect(requestLocks(table, lockRequest('1.5', ['a1']))).toBe('granted')
    expect(requestLocks(table, lockRequest('1.6', ['a1', 'a3']))).toBe('waiting')
    expect(requestLocks(table, lockRequest('1.4', ['a1']))).toBe('refused')
    expect(requestLocks(table, lockRequest('1.7', ['a3'])), 'a request cannot overtake the queue').toBe(
      'waiting',
    )
    expect(releaseLocks(table, '1.5')).toEqual(['1.6'])
    expect(releaseLocks(table, '1.6')).toEqual(['1.7'])
  })

  it('shared locks are compatible with each other, and block an exclusive one', () => {
    const table = locks()
    expect(requestLocks(table, lockRequest('1.1', ['a1'], 'shared'))).toBe('granted')
    expect(requestLocks(table, lockRequest('1.2', ['a1'], 'shared'))).toBe('granted')
    expect(requestLocks(table, lockRequest('1.3', ['a1']))).toBe('waiting')
    expect(releaseLocks(table, '1.1')).toEqual([])
    expect(releaseLocks(table, '1.2')).toEqual(['1.3'])
  })

  it('two transfers that arrive in opposite orders do not deadlock: the older one is retried', () => {
    const cluster = clusterOf(2)
    const old = transfer(cluster, 'a1', 'a2', 30, 'c1')
    cluster.hold({ type: 'Prepare', to: 'n3' })
    cluster.settle()
    const young = transfer(cluster, 'a2', 'a1', 10, 'c2')
    cluster.settle()
    expect(decisions(cluster, old)).toEqual([])
    cluster.release()
    cluster.settle()
    expect(decisions(cluster, old)).toContain('n1: abort')
    expect(decisions(cluster, young)).toContain('n1: commit')
    expect(cluster.replies.map(({ client, reply }) => [client, reply.kind]).sort()).toEqual([
      ['c1', 'done'],
      ['c2', 'done'],
    ])
    expect(violated(cluster)).toEqual([])
  })
})

describe('TPC-12 transaction ids', () => {
  it('are not reused after a coordinator restart, and compare numerically', () => {
    const cluster = clusterOf(2)
    const first = transfer(cluster, 'a1', 'a2', 1)
    cluster.crash('n1')
    cluster.restart('n1')
    cluster.settle()
    const second = transfer(cluster, 'a1', 'a2', 1, 'c1', 2)
    expect([first, second]).toEqual(['1.1', '2.1'])
    expect(compareTxids(first, second)).toBeLessThan(0)
    expect(compareTxids('2.9', '2.10')).toBeLessThan(0)
  })

  it('are not sent in a Prepare before the epoch is durable', () => {
    const cluster = clusterOf(2)
    cluster.crash('n1')
    cluster.restart('n1')
    cluster.settle()
    cluster.crash('n1')
    cluster.stallSync('n1')
    cluster.restart('n1')
    cluster.request('n1', 'c1', 1, { f: 'transfer', from: 'a1', to: 'a2', amount: 1 })
    expect(cluster.inFlight({ type: 'Prepare' })).toEqual([])
    cluster.sync('n1')
    expect(cluster.inFlight({ type: 'Prepare' })).toHaveLength(2)
    expect(violated(cluster)).toEqual([])
  })
})

describe('clients', () => {
  it('are redirected to the coordinator by participants, and invalid operations are rejected', () => {
    const cluster = clusterOf(2)
    cluster.request('n2', 'c1', 1, { f: 'read-balances' })
    cluster.request('n1', 'c1', 2, { f: 'transfer', from: 'a1', to: 'a7', amount: 1 })
    cluster.request('n1', 'c1', 3, { f: 'transfer', from: 'a1', to: 'a2', amount: -5 })
    cluster.request('n1', 'c1', 4, { f: 'read', key: 'x' })
    expect(cluster.replies.map(({ reply }) => reply)).toEqual([
      { kind: 'redirected', reason: 'not the coordinator', to: 'n1' },
      { kind: 'rejected', reason: 'no such account' },
      { kind: 'rejected', reason: 'amount is not a positive whole number' },
      { kind: 'rejected', reason: 'the bank cannot read' },
    ])
    expect(coordinator(cluster).volatile.transactions.size).toBe(0)
  })

  it('may run many transactions at once', () => {
    const cluster = clusterOf(3, { config: { inFlightMax: 30 } })
    for (let i = 1; i <= 20; i++) transfer(cluster, `a${1 + (i % 6)}`, `a${1 + ((i + 1) % 6)}`, i, `c${i}`)
    readBalances(cluster)
    expect(coordinator(cluster).volatile.transactions.size).toBe(21)
    cluster.settle()
    expect(cluster.replies.filter(({ reply }) => reply.kind === 'done')).toHaveLength(21)
    expect(violated(cluster)).toEqual([])
  })
})

describe('admission', () => {
  it('queues the requests beyond inFlightMax at the coordinator and serves them in order', () => {
    const cluster = clusterOf(3, { config: { inFlightMax: 2 } })
    const transferOperation = { f: 'transfer', from: 'a1', to: 'a2', amount: 1 } as const
    for (let i = 1; i <= 5; i++) cluster.request('n1', `c${i}`, 1, transferOperation)
    expect(notes(cluster, 'began')).toHaveLength(2)
    cluster.settle()
    expect(cluster.replies.map(({ client }) => client)).toEqual(['c1', 'c2', 'c3', 'c4', 'c5'])
    expect(violated(cluster)).toEqual([])
  })
})

describe('2PC texts and settings', () => {
  const { mutants, invariants, configFields, configProblem } = twoPhaseCommit

  it('every displayed key has a text in both languages', () => {
    const keys = [
      twoPhaseCommit.title,
      twoPhaseCommit.summary,
      ...mutants.map(({ description }) => description),
      ...invariants.map(({ title }) => title),
      ...configFields.map(({ name }) => `two-phase-commit.config.${name}`),
    ]
    expect(keys.filter((key) => !hasMessage(key))).toEqual([])
  })

  it('a lock timeout that outlasts the vote timeout is refused with both numbers', () => {
    const config = completeConfig(configFields, { lockTimeoutMs: 300, voteTimeoutMs: 250 })
    expect(configProblem(config, 4)?.values).toEqual({ lock: 300, vote: 250 })
    expect(configProblem(completeConfig(configFields, {}), 4)).toBeNull()
  })
})
