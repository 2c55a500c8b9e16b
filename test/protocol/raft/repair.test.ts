import { describe, expect, it } from 'vitest'
import type { Config } from '../../../src/core/protocol/contract.ts'
import { electionUs, RaftCluster } from './raft-cluster.ts'

/** Three nodes that have committed a no-op and the values 1, 2 and 3 under n1. */
function written(config: Config = {}): RaftCluster {
  const cluster = new RaftCluster({ nodes: 3, config: { preVote: true, ...config } })
  cluster.elect('n1')
  for (const value of [1, 2, 3]) write(cluster, value)
  return cluster
}

function write(cluster: RaftCluster, value: number): void {
  cluster.write('n1', value)
  cluster.spread('n1')
}

function expectWhole(cluster: RaftCluster, last: number): void {
  const leader = cluster.awaitLeader()
  const seq = cluster.read(leader, 'c2')
  cluster.advance(2 * electionUs)
  expect(cluster.answer('c2', seq)).toEqual({ kind: 'done', value: last })
  expect(cluster.nodes.map((node) => cluster.state(node).repair)).toEqual([null, null, null])
  expect([cluster.damaged(), cluster.violations()]).toEqual([[], []])
}

/** After Alagappan and others, Protocol-Aware Recovery for Consensus-Based Storage, 2018, figures 1 and 2. */
describe('damaged disks', () => {
  it('RAFT-21 all three are damaged, and one good copy of each entry is enough', () => {
    const cluster = written()
    cluster.damage('n1', { log: [2, 3] })
    cluster.damage('n2', { log: [3, 4] })
    cluster.damage('n3', { log: [2, 4] })
    expectWhole(cluster, 3)
  })

  it('RAFT-21 without any copy of a committed entry nobody leads', () => {
    const cluster = written()
    for (const node of cluster.nodes) cluster.damage(node, { log: [3] })
    cluster.advance(10 * electionUs)
    expect([cluster.leaders(), cluster.damaged()]).toEqual([[], cluster.nodes])
  })

  it('RAFT-20 a damaged node and one that lags are no majority, not even after another crash', () => {
    const cluster = written()
    cluster.isolate('n3')
    write(cluster, 4)
    cluster.crash('n1')
    cluster.damage('n2')
    cluster.heal()
    cluster.advance(5 * electionUs)
    cluster.crash('n2')
    cluster.restart('n2')
    cluster.advance(5 * electionUs)
    expect(cluster.leaders(['n2', 'n3'])).toEqual([])
    cluster.restart('n1')
    expectWhole(cluster, 4)
  })

  it('RAFT-21 an entry that nobody else had is overwritten by the next leader', () => {
    const cluster = written()
    cluster.isolate('n1')
    write(cluster, 4)
    cluster.damage('n1', { log: [5] })
    cluster.heal()
    expectWhole(cluster, 3)
  })

  it('RAFT-21 a lost snapshot comes from a peer, and until then the node serves no read', () => {
    const cluster = written({ snapshotEvery: 2, followerReads: true })
    cluster.damage('n2', { snapshot: ['last'] })
    expect(cluster.view('n2').trouble?.key).toBe('trace.repairs')
    expect(cluster.answer('c3', cluster.read('n2', 'c3'))?.kind).toBe('redirected')
    expectWhole(cluster, 3)
    expect(cluster.view('n2').store).toEqual(cluster.view('n1').store)
  })

  it('RAFT-21 a log that is complete needs no snapshot', () => {
    const cluster = written({ snapshotEvery: 3 })
    for (const node of cluster.nodes) cluster.damage(node, { snapshot: ['last'] })
    expectWhole(cluster, 3)
  })
})
