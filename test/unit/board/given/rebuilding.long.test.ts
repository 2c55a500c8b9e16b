import { expect, test } from 'vitest'
import { prng, type Prng } from '../../../../src/core/base/prng.ts'
import { givenProtocols, outlookOf } from '../../../../src/core/board/given/given-play.ts'
import { violationsOf } from '../../../../src/core/board/goal.ts'
import { Play } from '../../../../src/core/board/play.ts'
import { findPlay } from '../../../../src/host/plays/saved-plays.ts'
import { breadth, isSoak } from '../../../soak.ts'
import { compareAcceptors, compareLogs } from './compare-with-enumeration.ts'
import { acceptorsOf, endOf, logsOf, logsText, savedPlayOf } from './given-states.ts'

const playCount = breadth(30, 300)

/** Elections, writes, and messages that are delivered, lost or shortened. */
function randomRaft(nodes: number, random: Prng): Play {
  const board = findPlay('raft.five')
  const play = new Play({ ...board, experiment: { ...board.experiment, nodes } })
  for (let step = 0; step < 40 * nodes; step++) {
    const { messages, nodes: all } = play.position
    const leaders = all.filter(({ view }) => view?.leads)
    if (random.chance(messages.length > 0 ? 0.2 / nodes : leaders.length > 0 ? 0.4 : 1))
      play.take(`fire ${random.pick(all).node} election`)
    else if (leaders.length > 0 && (messages.length === 0 || random.chance(0.12)))
      play.take(`request ${random.pick(['one', 'two'])} ${random.pick(leaders).node}`)
    else {
      const { from, to, message } = random.pick(messages)
      const kind =
        message.type === 'AppendEntries' ? random.pick(['deliver', 'deliver', 'drop', 'shorten']) : 'deliver'
      play.take(`${kind} ${from}>${to} ${message.type}`)
    }
  }
  return play
}

/** Proposers restart and propose either value. Most Accepts are lost, and no learner hears of a vote. */
function randomPaxos(board: string, random: Prng): Play {
  const play = new Play(findPlay(board))
  const losses: Record<string, number> = { Prepare: 0.25, Accept: 0.7, Accepted: 1, Nack: 0.5 }
  const isDivided = () => new Set(acceptorsOf(play).flatMap((line) => /[AB]/.exec(line)?.[0] ?? [])).size > 1
  for (let step = 0; step < 90 && !(isDivided() && random.chance(0.05)); step++) {
    const { messages } = play.position
    if (messages.length === 0 || random.chance(0.02)) {
      const proposer = random.pick(['n1', 'n2'])
      const isAccepted = acceptorsOf(play).some((line) => line.endsWith('A'))
      play.take(`restart ${proposer}`)
      play.take(`request ${isAccepted ? 'B' : 'A'} ${proposer}`)
    } else {
      const { from, to, message } = random.pick(messages)
      play.take(
        `${random.chance(losses[message.type] ?? 0) ? 'drop' : 'deliver'} ${from}>${to} ${message.type}`,
      )
    }
  }
  return play
}

test('the logs that random plays leave are rebuilt exactly, and the nodes elect those that are said to win', () => {
  let conflictCount = 0
  for (let seed = 0; seed < playCount; seed++) {
    const original = randomRaft([3, 5, 7, 4][seed % 4], prng(seed, 'raft'))
    const logs = logsOf(original)
    const saved = savedPlayOf('raft-logs', logsText(logs))
    const play = endOf(saved)
    expect(logsOf(play), `seed ${seed}`).toEqual(logs)
    expect([...violationsOf(original), ...violationsOf(play)], `seed ${seed}`).toEqual([])
    const { voters, needed } = outlookOf(play)!.votes!
    for (const one of givenProtocols['raft-logs'].answerOptions(play))
      expect(one.tryOut(endOf(saved)), `seed ${seed}, ${one.id}`).toBe(voters[one.id].length >= needed)
    if (logs.some((a) => logs.some((b) => a.some((term, i) => term !== (b[i] ?? term))))) conflictCount++
  }
  expect(conflictCount).toBeGreaterThan(playCount / 4)
})

test('the acceptors that random plays leave are rebuilt exactly, and a case comes about if any majority leads to it', () => {
  let conflictCount = 0
  for (let seed = 0; seed < playCount; seed++) {
    const acceptors = acceptorsOf(randomPaxos(seed % 2 ? 'paxos.three' : 'paxos.five', prng(seed, 'paxos')))
    const saved = savedPlayOf('paxos-acceptors', acceptors.join('\n'))
    const play = endOf(saved)
    expect(acceptorsOf(play), `seed ${seed}`).toEqual(acceptors)
    expect(violationsOf(play), `seed ${seed}`).toEqual([])
    const votes = acceptors
      .map((line) => line.split(' '))
      .map(([, ballot, value]) => ({ ballot: Number(ballot) || 0, value }))
    const proposals = new Set<string>()
    for (let members = 0; members < 2 ** votes.length; members++) {
      const heard = votes.filter((_, i) => (members >> i) & 1).sort((a, b) => b.ballot - a.ballot)
      if (2 * heard.length > votes.length) proposals.add(heard[0].value)
    }
    const values = [...new Set(votes.map(({ value }) => value).filter((value) => value !== '-'))].sort()
    const played = givenProtocols['paxos-acceptors']
      .answerOptions(play)
      .map((one) => one.tryOut(endOf(saved)))
    expect(played, `seed ${seed}`).toEqual([...values, '-'].map((value) => proposals.has(value)))
    if (values.length > 1) conflictCount++
  }
  expect(conflictCount).toBeGreaterThan(playCount / 20)
})

const disagreements = (counts: Record<string, number>) =>
  Object.keys(counts).filter((name) => name.startsWith('reached') !== name.endsWith('history'))

test.for(
  isSoak
    ? [
        [3, 3, 4],
        [4, 2, 4],
        [5, 2, 4],
      ]
    : [
        [3, 3, 4],
        [5, 2, 3],
      ],
)(
  '%i logs of up to %i entries and %i terms have a history exactly if an enumeration reaches them, and 99 percent are decided',
  ([nodes, lengthMax, termMax]) => {
    const counts = compareLogs(nodes, lengthMax, termMax)
    expect(disagreements(counts)).toEqual([])
    expect(counts['unreached: notFound'] ?? 0).toBeLessThan(
      Object.values(counts).reduce((a, b) => a + b) / 100,
    )
  },
)

test.for(
  isSoak
    ? [
        [3, 5, 3],
        [4, 4, 3],
        [5, 4, 2],
      ]
    : [
        [3, 4, 3],
        [5, 3, 2],
      ],
)(
  '%i acceptors after %i ballots with %i values have a history exactly if an enumeration reaches them, and else a proof',
  ([count, ballotMax, valueCount]) => {
    const counts = compareAcceptors(count, ballotMax, ['A', 'B', 'C'].slice(0, valueCount))
    expect(disagreements(counts)).toEqual([])
    expect(counts).not.toHaveProperty('unreached: notFound')
  },
)
