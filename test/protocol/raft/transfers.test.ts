import { describe, expect, it } from 'vitest'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { randomPlay } from '../reasons/random-play.ts'
import { electionUs, RaftCluster } from './raft-cluster.ts'

function transferTarget(cluster: RaftCluster, node = 'n1'): string | null {
  return cluster.state(node).leadership?.transferTo ?? null
}

describe('leadership transfer', () => {
  const cases = [
    { at: 'n1', back: 'n2', checkQuorum: false },
    { at: 'n2', back: 'n1', checkQuorum: false },
    { at: 'n1', back: 'n2', checkQuorum: true },
  ]
  for (const { at, back, checkQuorum } of cases)
    it(`RAFT-060 RAFT-15 leadership moves to an up-to-date follower and back, requested at ${at}, check-quorum ${checkQuorum}`, () => {
      const cluster = new RaftCluster({ config: { checkQuorum } })
      cluster.elect('n1')
      cluster.administer(at, { kind: 'transferLeadership', to: 'n2' })
      cluster.settle()
      expect(cluster.state('n1')).toMatchObject({ role: 'follower', leader: 'n2' })
      cluster.write('n2', 'v')
      cluster.propagateCommit('n2')
      cluster.administer(back, { kind: 'transferLeadership', to: 'n1' })
      cluster.settle()
      expect(cluster.leaders()).toEqual(['n1'])
      expect(transferTarget(cluster)).toBeNull()
      expect(cluster.violations()).toEqual([])
    })

  it('RAFT-063 RAFT-15 a transfer to the leader itself or to a non-member does nothing', () => {
    const cluster = new RaftCluster()
    cluster.elect('n1')
    for (const to of ['n1', 'n4']) {
      cluster.administer('n1', { kind: 'transferLeadership', to })
      cluster.settle()
      expect(cluster.state('n1').role).toBe('leader')
      expect(transferTarget(cluster)).toBeNull()
    }
  })

  it('a new candidate gives the transfer as its reason after TimeoutNow, and its timeout otherwise', () => {
    const board = {
      sizes: [3],
      workload: 'register',
      configs: [{ preVote: false, checkQuorum: false }],
      operations: [{ f: 'read', key: 'x' }],
      commands: ['n2', 'n3'].map((to) => ({ kind: 'transferLeadership', to })),
      moveCount: 400,
    }
    const raft = protocols.find(({ id }) => id === 'raft')!
    const reasons = randomPlay(raft, board, 1)
      .moves.flat()
      .filter(({ before, after }) => after.role === 'candidate' && after.term > before.term)
      .map(({ input, reasons }) => `${input.message?.type ?? input.timer}: ${reasons.at(-1)!.id}`)
    expect(new Set(reasons)).toEqual(new Set(['election: electionBegins', 'TimeoutNow: leadOffered']))
  })

  /** Returns a cluster in which the leader n1 has begun a transfer to the isolated n3. */
  function withPendingTransfer(): RaftCluster {
    const cluster = new RaftCluster()
    cluster.elect('n1')
    cluster.isolate('n3')
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n3' })
    cluster.settle()
    expect(transferTarget(cluster)).toBe('n3')
    return cluster
  }

  it('RAFT-063 RAFT-15 a transfer back to the leader ends a pending one', () => {
    const cluster = withPendingTransfer()
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n1' })
    expect(cluster.state('n1').role).toBe('leader')
    expect(transferTarget(cluster)).toBeNull()
  })

  it('RAFT-063 RAFT-15 a second transfer to another node replaces a pending one', () => {
    const cluster = withPendingTransfer()
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n2' })
    cluster.settle()
    expect(cluster.state('n1')).toMatchObject({ role: 'follower', leader: 'n2' })
  })

  it('RAFT-063 RAFT-15 asking again does not extend the deadline of one election timeout', () => {
    const cluster = withPendingTransfer()
    cluster.advance(electionUs / 10, ['n1'])
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n3' })
    cluster.advance((electionUs * 9) / 10, ['n1'])
    expect(cluster.state('n1').role).toBe('leader')
    expect(transferTarget(cluster)).toBeNull()
    expect(cluster.notes('n1').at(-1)).toEqual({ kind: 'transferEnded', to: 'n3', done: false })
  })

  for (const kind of ['removeMember', 'addLearner'] as const)
    it(`RAFT-063 RAFT-15 ${kind} of the chosen node ends a pending transfer`, () => {
      const cluster = withPendingTransfer()
      cluster.administer('n1', { kind, node: 'n3' })
      cluster.settle()
      expect(cluster.state('n1').role).toBe('leader')
      expect(transferTarget(cluster)).toBeNull()
    })

  it('RAFT-063 RAFT-15 another node may win while a transfer is pending', () => {
    const cluster = withPendingTransfer()
    cluster.campaign('n2')
    cluster.settle()
    expect(cluster.state('n1')).toMatchObject({ role: 'follower', leader: 'n2' })
  })

  it('RAFT-15 a leader rejects commands during a transfer, and accepts them again after the deadline', () => {
    const cluster = withPendingTransfer()
    expect(cluster.replyTo('c1', cluster.write('n1', 'v'))?.kind).toBe('redirected')
    expect(cluster.values('n1')).toEqual([])
    cluster.advance(electionUs, ['n1'])
    const seq = cluster.write('n1', 'v')
    cluster.settle()
    expect(cluster.replyTo('c1', seq)?.kind).toBe('done')
  })

  it('RAFT-15 a target that is caught up by a snapshot gets exactly one TimeoutNow', () => {
    const cluster = new RaftCluster()
    cluster.elect('n1')
    cluster.isolate('n3')
    cluster.write('n1', 'v')
    cluster.propagateCommit('n1')
    cluster.administer('n1', { kind: 'snapshot' })
    cluster.heal()
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n3' })
    cluster.propagateCommit('n1')
    expect(cluster.leaders()).toEqual(['n3'])
    expect(cluster.sentOf('InstallSnapshot')).toHaveLength(1)
    expect(cluster.sentOf('TimeoutNow')).toHaveLength(1)
  })

  it('RAFT-15 a lagging target is caught up before it gets TimeoutNow', () => {
    const cluster = new RaftCluster()
    cluster.elect('n1')
    cluster.isolate('n3')
    cluster.write('n1', 'v')
    cluster.settle()
    cluster.heal()
    cluster.administer('n1', { kind: 'transferLeadership', to: 'n3' })
    expect(cluster.inFlight({ type: 'TimeoutNow' })).toEqual([])
    cluster.propagateCommit('n1')
    expect(cluster.leaders()).toEqual(['n3'])
    expect(cluster.values('n3')).toEqual(['v'])
  })
})
