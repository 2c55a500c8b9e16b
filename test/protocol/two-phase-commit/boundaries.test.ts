/** One test for each condition of two-phase commit's handlers that the scenarios do not tell from a wrong one. */
import { expect, it } from 'vitest'
import { commitNeeds } from '../../../src/core/protocol/_parts/atomic-commitment/membership.ts'
import { clusterOf, decisions, participant, transfer, violated } from './script.ts'

const committed = ['n1: commit', 'n2: commit', 'n3: commit']

it('TPC-3 a coordinator that commits before its record is durable still decides only once', () => {
  const cluster = clusterOf(2, { mutant: 'commits-before-force' })
  const txid = transfer(cluster, 'a1', 'a2', 1)
  cluster.settle()
  expect(decisions(cluster, txid)).toEqual(committed)
})

it('TPC-4 a restarted coordinator resends Commit without being asked', () => {
  const cluster = clusterOf(2)
  const txid = transfer(cluster, 'a1', 'a2', 1)
  cluster.deliver({ type: 'Prepare' })
  cluster.deliver({ type: 'Vote' })
  cluster.crash('n1')
  cluster.drop()
  cluster.restart('n1')
  expect(cluster.inFlight({ type: 'Commit' })).toMatchObject([
    { to: 'n2', message: { txid } },
    { to: 'n3', message: { txid } },
  ])
})

it('TPC-10 a Prepare that its Abort has overtaken is refused, also for the oldest open transaction', () => {
  const cluster = clusterOf(2)
  const oldest = transfer(cluster, 'a1', 'a2', 1)
  const [delayed] = cluster.drop({ type: 'Prepare', to: 'n2' })
  transfer(cluster, 'a3', 'a4', 1, 'c2')
  cluster.settle()
  expect(participant(cluster, 'n2').volatile.floor).toBe(oldest)
  cluster.fire('n1', `votes ${oldest}`)
  cluster.deliver({ type: 'Abort' })
  cluster.duplicate(delayed!)
  expect(participant(cluster, 'n2').durable.prepared.has(oldest)).toBe(false)
})

it('TPC-9 a late inquiry does not abort a transaction that the participant has committed and forgotten', () => {
  const cluster = clusterOf(2)
  const txid = transfer(cluster, 'a1', 'a2', 1)
  cluster.settle()
  transfer(cluster, 'a1', 'a2', 1, 'c2')
  cluster.settle()
  expect(participant(cluster, 'n2').durable.commits.has(txid)).toBe(false)
  cluster.inject('n3', 'n2', { type: 'Inquiry', txid })
  cluster.settle()
  expect(decisions(cluster, txid)).toEqual(committed)
  expect(violated(cluster)).toEqual([])
})

it('a transfer from an account that does not exist needs only the nodes that its other account needs', () => {
  const needsOf = commitNeeds({ nodes: ['n1', 'n2', 'n3'], config: {} })
  const needs = (from: string) => JSON.stringify(needsOf({ f: 'transfer', from, to: 'a1', amount: 1 }, []))
  expect(needs('nobody').match(/n\d/g)).toEqual(['n1', 'n2'])
})
