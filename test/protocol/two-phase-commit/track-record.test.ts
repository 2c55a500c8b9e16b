import { describe, expect, it } from 'vitest'
import { historyOf } from '../../../src/core/trace/history.ts'
import { clusterOf, decisions, transfer } from './script.ts'
import { storm } from './storm.ts'

/** The settings under which these were found: the defaults of that day. */
const then = { voteTimeoutMs: 250, lockTimeoutMs: 150, inquiryTimeoutMs: 300, inFlightMax: 1000 }

/** What went wrong once, with the seed that showed it. `npx vitest run … -t "seed 44"` replays one. */
describe('two-phase commit: found once, and never again', () => {
  it('seed 44: after a restart two prepared records on one account hold it both, instead of one waiting without work', () => {
    // Only the mutant that gives its locks back at the vote gets there: the judge must name it, no assertion.
    const { verdicts } = storm({
      seed: 44,
      mutant: 'releases-locks-at-vote',
      nodes: 4,
      seconds: 15,
      config: then,
    })
    expect(verdicts.filter(({ answer }) => answer === 'illegal').map(({ check }) => check)).toContain('T-Iso')
  })

  it.each([103, 109, 135])(
    'seed %i: the last readings after the storm are served, though participants are still in doubt when it ends',
    (seed) => {
      const { trace, verdicts } = storm({ seed, seconds: 15, config: then })
      const last = historyOf(trace).slice(-5)
      expect(last.map(({ operation }) => operation.f)).toEqual(Array(5).fill('read-balances'))
      expect(last.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(0)
      expect(verdicts.filter(({ answer }) => answer !== 'ok')).toEqual([])
    },
  )
})

it('an Abort that a later request has overtaken still releases the locks of a reading', () => {
  const cluster = clusterOf(2, { config: { attempts: 1 } })
  cluster.request('n1', 'c9', 1, { f: 'read-balances' })
  cluster.deliver({ type: 'Read' })
  cluster.deliver({ type: 'Values' })
  cluster.drop()
  cluster.fire('n1', 'votes 1.1')
  const txid = transfer(cluster, 'a1', 'a2', 1)
  // It raises the participants' floor above the reading.
  cluster.deliver({ type: 'Prepare' })
  cluster.settle()
  expect(decisions(cluster, txid)).toEqual(['n1: commit', 'n2: commit', 'n3: commit'])
})
