import { expect, test } from 'vitest'
import { raft } from '../../src/core/protocol/raft/machine.ts'
import { twoPhaseCommit } from '../../src/core/protocol/two-phase-commit/machine.ts'
import { checkAnswers } from './waits/answer-law.ts'
import { expectLaws, seedsFrom, waitingProtocols } from './waits/laws.ts'
import { checkObstacles } from './waits/obstacle-law.ts'
import { variantOf } from './waits/variants.ts'
import { withOtherNodesNamed, withSourceLeftOut } from './waits/wrong-waits.ts'

test.each(waitingProtocols.map((protocol) => [protocol.id, protocol] as const))(
  'the waits of %s obey both laws',
  (_, protocol) => expectLaws(protocol, seedsFrom(0, 2)),
)

test('a wait that leaves out a source breaks the law of answers', () => {
  expect(checkAnswers(withSourceLeftOut(variantOf(raft, 0))).breaches).not.toEqual([])
})

test('a wait that names the wrong nodes breaks the law of obstacles', () => {
  const breaks = (seed: number) =>
    checkObstacles(withOtherNodesNamed(variantOf(twoPhaseCommit, seed))).breach !== null
  expect(seedsFrom(0, 20).some(breaks)).toBe(true)
})

test.each([
  ['a quorum that is complete but not yet counted, and the heartbeat timer', 'raft', 3044],
  ['the same quorum, and a response that it does not need', 'raft', 1261],
  ["a follower's read, and a second read index", 'raft', 928],
  ['an isolated proposer that serves reads without a quorum', 'multi-paxos', 1925],
  ['a request that the replica has from its client, but not in its queue', 'pbft', 1180],
  ['a referral that a handover ends', 'sharding', 1587],
])('the laws hold for %s', (_, id, seed) =>
  expectLaws(
    waitingProtocols.find((protocol) => protocol.id === id)!,
    [seed],
  ),
)
