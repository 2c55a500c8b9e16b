/** "Why?" names the nodes that were in the way, and says what had happened to them. */
import { expect, test } from 'vitest'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { everyNth } from '../soak.ts'
import { checkStatements, trialOf } from './statements/trial.ts'

const during = { atMs: 500, untilMs: 2000 }
const register = { kind: 'register', clients: 3, ratePerSecond: 30, keys: 1 }
const byzantine = (behaviour: string, target: string) => ({ kind: 'byzantine', behaviour, target, ...during })
const crash = (target: string) => ({ kind: 'crash', target, ...during })

test.each(
  everyNth(4, [
    [
      'a client waits for a failover to its side of a partition',
      {
        protocol: 'primary-backup',
        config: { mode: 'asynchronous' },
        workload: { ...register, clients: 1 },
        faults: [{ kind: 'partition', shape: 'isolate', target: 'leader', clients: 'home', ...during }],
      },
      /: c1 has asked n3, and has no answer: n3 is across a partition/,
    ],
    [
      'a mute leader has all its links',
      { protocol: 'pbft', workload: register, faults: [byzantine('mute', 'n1')] },
      /^The primary n1 fell silent, and n2 took over .* n1 is Byzantine/,
    ],
    [
      'a Byzantine successor that serves nobody does not end the failover',
      {
        protocol: 'pbft',
        nodes: 7,
        seed: 2,
        workload: register,
        faults: [byzantine('equivocate', 'n1'), byzantine('equivocate', 'n2')],
      },
      /^The primary n2 misbehaved, and n3 took over .* changed 2 times between n1, n2 and n3/,
    ],
    [
      'a Byzantine backup that is not next in line leaves the failover alone',
      {
        protocol: 'pbft',
        nodes: 7,
        workload: register,
        faults: [byzantine('equivocate', 'n1'), byzantine('equivocate', 'n3')],
      },
      /^The primary n1 misbehaved, and n2 took over/,
    ],
    [
      'a mute coordinator receives its requests',
      { protocol: 'two-phase-commit', faults: [byzantine('mute', 'n1')] },
      /the coordinator n1: n1 is Byzantine/,
    ],
    [
      'a synchronous primary whose peers have crashed has all its links',
      {
        protocol: 'primary-backup',
        nodes: 3,
        config: { mode: 'synchronous' },
        workload: register,
        faults: [crash('n1'), crash('follower')],
      },
      / were down.* Caused by the crash of n1 \(view service\) and the crash of n\d \(backup\) together/,
    ],
    [
      'an isolated coordinator lacks every participant',
      {
        protocol: 'three-phase-commit',
        nodes: 4,
        config: { enlist: 'all' },
        faults: [{ kind: 'partition', shape: 'isolate', target: 'n1', ...during }],
      },
      /: n1 .*: n2, n3 and n4 are across a partition/,
    ],
    [
      'two slow Byzantine nodes are both needed',
      { protocol: 'pbft', workload: register, faults: [byzantine('slow', 'n1'), byzantine('slow', 'n2')] },
      /the Byzantine fault of n1 .* and the Byzantine fault of n2 .* together/,
    ],
    [
      'a replaced primary gives stale reads, and no write is lost',
      {
        protocol: 'primary-backup',
        config: { mode: 'asynchronous' },
        workload: { ...register, clients: 4, mix: { read: 92, write: 8, cas: 0 } },
        faults: [{ kind: 'partition', shape: 'isolate', target: 'leader', clients: 'home', ...during }],
      },
      /^Two primaries: n3 went on serving after n4 had replaced it\. At [\d.]+ s, n3 answered .* without .* No node had sent it to n3\. Caused by/,
    ],
    [
      'an outage begins when the reads lose their quorum too',
      {
        protocol: 'erasure-coded',
        nodes: 6,
        seed: 7,
        durationSeconds: 5,
        faults: [1000, 2000, 2500].map((atMs, i) => ({ ...crash(`n${i + 1}`), atMs, untilMs: 3500 })),
      },
      /^Requests needed \d nodes, but n1, n2 and n3 were down\. Caused by .* of n1 .* of n2 .* of n3 /,
    ],
  ] as const),
)('%s', async (name, file, why) => {
  const trial = await trialOf(validExperiment({ name, driver: 'simulated', durationSeconds: 2.5, ...file }))
  expect(trial.statements.result.why.text).toMatch(why)
  expect(checkStatements(trial).found).toEqual([])
})
