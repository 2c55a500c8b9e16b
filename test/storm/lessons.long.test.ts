/**
 * Experiments that a lecturer would make. The `notes` of each file give the textbook's lesson, which was written down
 * before the run, and its row here gives the words of the three answers that teach it.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { everyNth } from '../soak.ts'
import { viewsOf } from '../unit/report/every-view.ts'
import { mechanismsByDeadline } from './statements/deadline-checks.ts'
import { checkStatements, checkViewsOf, trialOf, type Trial } from './statements/trial.ts'

const folder = new URL('../inputs/lessons/', import.meta.url)

/** The state of the data, the answer about service, the answer to "Why?", and what no view may say. */
const lessons: Record<string, readonly [string, RegExp, RegExp, RegExp?]> = {
  'distant-participant': [
    'safe',
    /^Partly/,
    /^“n1 aborts T1-\d+: vote timeout”.* Caused by the 250 ms delay/,
  ],
  // A leader commits with the disks of its followers, so its own is not waited for.
  'slow-leader-disk': ['safe', /^Yes/, /^4 of 5 nodes had no fault, and were still a quorum/],
  'disruptive-rejoin': [
    'safe',
    /^Not for 0\.[2-5] s/,
    /no working leader\. “n\d is a follower in term \d\d”.* the partition/,
  ],
  'local-reads': ['wrong', /^Partly/, /^Injected bug: Any node serves reads from its local state/],
  'distant-eager-node': ['safe', /^Not for/, /no working leader\..*“n3 becomes a candidate/],
  'upgrade-with-bad-link': [
    'safe',
    /^Not for 3\.\d s/,
    /^No quorum: .* loss on n1↔n3 and the crash of n2 .*together\.$/,
  ],
  'leader-in-minority': [
    'safe',
    /^Not for 1\.0 s\. c1 and c5 had no answer for up to 4\.\d s/,
    /^The leader n5 had been cut off, and it took \d+ ms .* c1 and c5 could reach only n1 and n5, fewer nodes than a quorum of 3/,
  ],
  'two-empty-servers': [
    'lost',
    /^Not for/,
    /disk is wiped forgets .* wipe of n2.* wipe of n3/,
    /leader changes:? 0/i,
  ],
  'decision-never-arrives': ['safe', /^Slowly/, /lock wait timeout.*“n2 is in doubt: .* stays locked”/],
  'bare-majority': ['safe', /^Yes/, /^3 of 5 nodes were still a quorum/, /leader changes/i],
  'no-backup-left': [
    'safe',
    /^Not for 4\.0 s/,
    /^Writes had no quorum: they need 2 nodes, and only 1 .*together\.$/,
  ],
  'late-hints': ['wrong', /./, /^With R \+ W ≤ N \(1 \+ 2 ≤ 3\).* crash of n2/],
  'only-proposer-down': [
    'safe',
    /^Not for 3\.0 s/,
    /^Requests needed the proposer n1, which was not running/,
    /had a quorum|no quorum|leader changes/i,
  ],
  'leader-crash': [
    'safe',
    /^Not for 0\.[2-6] s/,
    /^The leader n\d had stopped, and it took \d+ ms until n\d took over/,
  ],
  'nodes-lost-one-by-one': [
    'safe',
    /^Not for 3\.\d s/,
    /^No quorum: it needs 3 nodes, and only 2 .*crash.*crash.*crash.* together/,
  ],
  'timeout-below-round-trip': [
    'safe',
    /^Not for 4\.\d s/,
    /no working leader\. “n\d’s election timeout fires.* \d{3} more like it/,
  ],
  'paxos-majority-down': [
    'safe',
    /^Not for [34]\.\d s/,
    /^No quorum: it needs 3 nodes, and only 2/,
    /leader changes/i,
  ],
  'acceptors-forget-votes': [
    'wrong',
    /./,
    /^Injected bug: The accepted proposal is kept only in memory/,
    /leader changes/i,
  ],
  'paused-three-phase-coordinator': [
    'safe',
    /^Not for 3\.\d s/,
    /^Requests needed the coordinator n1, which was paused/,
    /under this fault: Delay|round trip may take/i,
  ],
  'participant-crash': ['safe', /^Partly/, /^Some requests needed the participant n3, which was not running/],
  'coordinator-crash': [
    'safe',
    /^Not for 4\.\d s/,
    /^Requests needed the coordinator n1, which was not running/,
    /leader changes/i,
  ],
  'lossy-multi-paxos': ['safe', /^Not for/, /no working leader\. “n\d suspects n\d.* 40 % message loss/],
  'pbft-crash-and-liar': [
    'safe',
    /^Not for/,
    /^“n\d rejects PRE-PREPARE from n1: it conflicts.* crash of n3.* together\.$/,
  ],
  'shard-without-majority': [
    'safe',
    /^Not for 4\.\d s/,
    /^No quorum among n7, n8 and n9: it needs 2 nodes, and only 1/,
  ],
  'partitioned-counter': [
    'lost',
    /^Yes/,
    /concurrent updates, and last-writer-wins kept only.* the partition/,
  ],
}

test('every experiment has its lesson', () => {
  expect(readdirSync(folder)).toEqual(
    Object.keys(lessons)
      .map((name) => `${name}.json`)
      .sort(),
  )
})

describe.each(everyNth(6, Object.entries(lessons)))('%s', (name, [data, service, why, never]) => {
  let trial: Trial
  beforeAll(async () => {
    trial = await trialOf(validExperiment(JSON.parse(readFileSync(new URL(`${name}.json`, folder), 'utf8'))))
  })

  test('the three answers teach the lesson', () => {
    expect(trial.statements.result).toMatchObject({
      data: { state: data },
      service: { text: expect.stringMatching(service) },
      why: { text: expect.stringMatching(why) },
    })
  })

  test('every statement holds, also in --verbose and the reports', () => {
    expect([...checkStatements(trial).found, ...checkViewsOf(trial)]).toEqual([])
    if (never === undefined) return
    const { verbose, markdown } = viewsOf(trial.recording, 'en')
    expect(verbose + markdown).not.toMatch(never)
  })

  test('no other deadline gives a mechanism that this one does not state', () => {
    const [own, ...others] = mechanismsByDeadline(trial)
    for (const { sentences } of others) expect(own!.sentences).toContain(sentences[0])
  })
})
