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
  'add-before-remove': /^No quorum: it needs 3 nodes, and only 2 were available/,
  'arbiter-down': /^Caused by the crash of n1 \(view service\) and the crash of n2 \(backup\) together/,
  'breaker-outlasts-coordinator':
    /s, (all 5 clients|(c\d, ){2}c\d and c\d) spent time held back by an open circuit breaker/,
  'breaker-stays-open': /needed the owner n2, .* fails with “circuit breaker is open”/,
  'coordinator-gone': /needed the coordinator n1, which was not running\. “n\d is in doubt: .* locked”/,
  'deferred-fsync': /^Disks ignored fsync, so a crash erased writes/,
  'duelling-proposers': /^Livelock: .* “n\d’s ballot .* is preempted by .* \d{4} more like it/,
  'even-split': /^No quorum: the largest group had 2 nodes and needs 3\./,
  'handover-dropped': /Caused by the order to add n5/,
  // The election timeout is 150 to 300 ms. The time before the removal, in which the old leader served, does not count.
  'leader-removed': /^For [12]\d\d ms there was no working leader\. “n\d switches to configuration/,
  'local-reads-bug': /could reach only n\d, fewer nodes than a quorum of 2(?!.*bug)/,
  'lock-outlived': /^A lease ended under its holder, .* without fencing/,
  'long-election-timeout': /^The leader n\d had stopped, and it took [23]\.\d\ss until/,
  'lossy-pubsub': /^Fire-and-forget delivery never resends/,
  'lww-counter': /concurrent updates, and last-writer-wins kept only/,
  'manual-failover': /^The primary n\d had stopped and was not replaced/,
  'one-copy': /^Some requests needed the node n2, which was not running/,
  'one-power-loss': /^Disks ignored fsync/,
  'paused-past-the-lease': /^A holder wrote after its lease had expired/,
  'primary-returns-empty': /^The primary n\d had stopped, and it took \d+ ms until n\d took over\. Caused/,
  'queued-heartbeats':
    /^The leader n\d had been cut off, .* spent time waiting for n\d, which had been cut off/,
  'rebalance-and-crash': /needed the owner n2, which was not running/,
  'shard-loses-majority': /^No quorum among n4, n5 and n6: it needs 2 nodes, and only 1 was available/,
  'slow-backup-hedged': /^No fault disrupted service/,
  // The leader steps down at 1.8 s, and the next is elected at 4.3 s.
  'slow-disks-everywhere': /^For 2\.5 s there was no working leader\..* Caused by the slow disk/,
  // Four of seven nodes are left, and all of them must vote for the same candidate.
  'slow-election': /^The leader n\d had stopped, and it took 1\.\d+\ss until/,
  'supervisor-gives-up': /^No quorum: it needs 2 nodes, and only 1 was available/,
  'three-disks-no-repair': /^Fewer than k = 4 of a key’s 6 fragments were left/,
  'three-phase-full-disk': /needed the participant n3, .* each contribute/,
  'two-mute-replicas': /^No quorum: it needs 3 nodes and had 2; nothing from n3 and n4 arrived(?!.*forged)/,
  'upgrade-with-a-dead-node': /^No quorum: it needs 2 nodes, and only 1 was available/,
  'weak-quorums': /^With R \+ W ≤ N \(1 \+ 1 ≤ 3\)/,
}

describe.each(everyNth(6, names))('%s', (name) => {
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
