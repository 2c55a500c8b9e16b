/** Experiments across the protocols, each with a known mechanism. All tests of one experiment share its recording. */
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { checkStatements, checkViewsOf, trialOf, type Trial } from './statements/trial.ts'
import { everyNth } from '../soak.ts'

const folder = new URL('../inputs/mechanisms/', import.meta.url)
const names = readdirSync(folder).map((file) => file.replace('.json', ''))

/** In `local-reads-bug` no read happens to be stale, and in `slow-backup-hedged` the slow disk is the view service's. */
const mechanisms: Record<string, RegExp> = {
  'add-before-remove': /^n\d needs 3 pre-votes .* has 2: n3 and n4 are down/,
  'arbiter-down':
    /^n3 needs record \d+ on 2 backups.*: n2 is down.* Caused by the crash of n1 \(view service\) and the crash of n2 \(backup\) together/,
  'breaker-outlasts-coordinator': /s, an open circuit breaker held back requests/,
  'breaker-stays-open': /circuit breaker/,
  'coordinator-gone': /the coordinator n1: n1 is down.* “n\d is in doubt: .* locked”/,
  'deferred-fsync': /^Disks ignored fsync, so a crash erased writes/,
  'duelling-proposers': /^n\d needs 2 promises.* preempted \d+ times.* Livelock: /,
  'even-split': /^n\d needs 3 pre-votes .* has 2: n\d and n\d are across a partition/,
  'handover-dropped': /Caused by the order to add n5/,
  'leader-removed': /^n\d (is not a member of the cluster|knows no leader)/,
  'local-reads-bug': /^n2 needs 2 pre-votes.*: n1 and n3 are across a partition(?!.*bug)/,
  'lock-outlived': /^A lease ended under its holder, .* without fencing/,
  'long-election-timeout':
    /until its election timeout fires: n\d is down.* The leader n\d had stopped, and it took [23]\.\d\ss until/,
  'lossy-pubsub': /^Fire-and-forget delivery never resends/,
  'lww-counter': /concurrent updates, and last-writer-wins kept only/,
  'manual-failover': /failover is manual.* The primary n\d had stopped and was not replaced/,
  'one-copy': /needs the answer of n2.*: n2 is down/,
  'one-power-loss': /^Disks ignored fsync/,
  'paused-past-the-lease': /^A holder wrote after its lease had expired/,
  'primary-returns-empty': /The primary n\d had stopped, and it took \d+ ms until n\d took over\. Caused/,
  'queued-heartbeats': /^n2 needs entry \d+ on 2 nodes.* The leader n2 had lost contact/,
  'rebalance-and-crash': /only when n2 has handed it over: n2 is down/,
  'shard-loses-majority': /needs the vote of shard s1 .*: n4 is down; n5 is paused/,
  'slow-backup-hedged': /^No fault disrupted service/,
  'slow-disks-everywhere':
    /^n\d needs 2 votes.* its own vote .* waiting for (its disk|their disks).* Caused by the slow disk/,
  // Four of seven nodes are left, and all of them must vote for the same candidate.
  'slow-election': /^n\d needs 4 (pre-)?votes.* The leader n\d had stopped, and it took 1\.\d+\ss until/,
  'supervisor-gives-up': /^n1 needs 2 pre-votes.* has 1: n2 and n3 are down/,
  'three-disks-no-repair': /^Fewer than k = 4 of a key’s 6 fragments were left/,
  'three-phase-full-disk': /need n3 .*: n3 is down.* each contribute/,
  'two-mute-replicas':
    /^n\d needs ViewChange .* from 3 replicas.*: n3 and n4 are Byzantine.* only f = 1(?!.*forged)/,
  'upgrade-with-a-dead-node': /^n\d .*: n\d and n\d are down/,
  'weak-quorums': /^With R \+ W ≤ N \(1 \+ 1 ≤ 3\)/,
}

describe.each(everyNth(12, names))('%s', (name) => {
  let trial: Trial
  beforeAll(async () => {
    trial = await trialOf(validExperiment(JSON.parse(readFileSync(new URL(`${name}.json`, folder), 'utf8'))))
  })

  test('--verbose and the reports say what the trace shows', () => {
    expect(checkViewsOf(trial)).toEqual([])
  })

  test('the answer to "Why?" states the mechanism', () => {
    expect(trial.statements.result.why.text).toMatch(mechanisms[name]!)
  })

  test('every statement holds', () => {
    expect(checkStatements(trial).found).toEqual([])
  })
})
