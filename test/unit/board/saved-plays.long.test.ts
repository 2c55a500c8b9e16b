import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { questionBefore } from '../../../src/core/board/ask.ts'
import { decidingReason } from '../../../src/core/lab/board/deciding-reason.ts'
import { startOfPlay } from '../../../src/core/lab/board/saved-play.ts'
import { listedRules, rulesOf } from '../../../src/core/protocol/_parts/guide.ts'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { violationsOf } from '../../../src/core/board/goal.ts'
import { KeptReplays } from '../../../src/core/board/kept-replays.ts'
import { playView, stepwiseView } from '../../../src/core/board/play-view.ts'
import { playMoves } from '../../../src/core/board/play.ts'
import { atOnce, scriptMoves } from '../../../src/core/board/replay.ts'
import { claimProblems, scriptProblems } from '../../../src/core/board/script-problem.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { findPlay, playFiles } from '../../../src/host/plays/saved-plays.ts'

const plays = playFiles().flatMap((file) => file.plays)

test('no two saved plays have the same id', () => {
  const ids = plays.map(({ entry }) => entry.id)
  expect(ids).toEqual([...new Set(ids)])
})

test.each(protocols.filter(({ guide }) => guide))(
  'every switch of $id has a play that shows its effect',
  (protocol) => {
    const shown = plays.flatMap(({ play }) =>
      play.experiment.protocol === protocol.id &&
      listedRules(protocol, play.experiment, []).some(({ id }) => id === play.ruleOff?.rule)
        ? play.ruleOff!.rule
        : [],
    )
    expect(
      rulesOf(protocol).flatMap(({ id, change }) => (change === null || shown.includes(id) ? [] : id)),
    ).toEqual([])
  },
)

test('a board lists only the rules of its variant, also after a switch has changed that', () => {
  const listed = (id: string, ...switched: string[]) =>
    playView(findPlay(id), { ...startOfPlay, switched }).rules.map((rule) => rule.id)
  expect(listed('lease-lock.setnx')).toEqual(['one-holder'])
  expect(listed('lease-lock.two', 'expiry')).toContain('expiry')
  expect(listed('publish-subscribe.plain')).not.toContain('in-order')
  expect(listed('publish-subscribe.plain', 'log')).toEqual(expect.arrayContaining(['in-order', 'log']))
})

test.each([
  ['heartbeat-crash', 3, 'wait', 'suspectsSilent'],
  ['swim-refute', 1, 'deliver n2>n3 Ping', 'refutes'],
  ['pubsub-publisher-restarts', 1, 'request B', 'publishedToNobody'],
])('in %s, a routine reason does not hide the decision of a move', (id, step, move, reason) => {
  const { latest } = playView(findPlay(id), { ...startOfPlay, step, moves: [move] })
  expect(decidingReason(latest)?.id).toBe(reason)
})

test('a board offers no timer that would do nothing', () => {
  const timers = (id: string, ...moves: string[]) =>
    playMoves(findPlay(id), moves)
      .legalMoves()
      .flatMap(({ kind, text }) => (kind === 'fire' ? text : []))
  expect(timers('publish-subscribe.log')).toEqual(['fire n1 resend'])
  expect(timers('publish-subscribe.plain')).toEqual(['fire n2 renew', 'fire n3 renew'])
  expect(timers('membership.swim', 'fire n1 period')).toContain('fire n1 direct')
  expect(timers('membership.swim', 'fire n1 period', 'deliver all')).not.toContain('fire n1 direct')
})

test('a suspicion timeout of SWIM that is fired by hand violates no check, and one that a bug cuts short does', () => {
  const violated = (state: object) =>
    playView(findPlay('swim-slow'), { ...startOfPlay, step: 1, ...state }).violations.map(
      ({ check }) => check,
    )
  expect(violated({ moves: ['fire n1 suspect n3'] })).toEqual([])
  expect(violated({ switched: ['suspect-first'] })).toEqual(['F2'])
})

test.each([
  ['membership.heartbeats', 'nobodyLeft'],
  ['membership.swim', 'nobodyLeft'],
  ['publish-subscribe.plain', 'publisherDown'],
  ['publish-subscribe.log', 'publisherDown'],
])('with every rule switched and every node crashed, %s says so and offers restarts', (id, fact) => {
  const play = findPlay(id)
  const switched = playView(play, startOfPlay).rules.flatMap((rule) => (rule.change ? rule.id : []))
  const moves = ['wait', 'deliver all', 'crash n1', 'crash n2', 'crash n3', 'wait', 'deliver all']
  const view = playView(play, { ...startOfPlay, switched, moves })
  expect(view).toMatchObject({ problem: null, skippedCount: 0, position: { facts: [{ id: fact }] } })
  expect(view.legalMoves.filter(({ kind }) => kind === 'restart')).toHaveLength(3)
})

test('a wrong answer is played out only by an injected bug that has changed no earlier answer', () => {
  // n1 and then n5 must refuse n2 for its log. A voter that ignores logs has already gone wrong at n1.
  const exercise = findPlay('raft-exercise')
  const playableAt = (move: string) =>
    questionBefore(
      exercise,
      exercise.script.findIndex(({ moves }) => moves[0] === move),
    )!.playable
  expect(playableAt('deliver n2>n1 RequestVote')).toEqual(['grant'])
  expect(playableAt('deliver n2>n5 RequestVote')).toEqual([])
})

test('a field that the words of a message leave out does not keep an answer from being played out', () => {
  // Without fencing, the resource's earlier replies carry other versions.
  const play = findPlay('lock-holder-pauses')
  expect(
    questionBefore(
      play,
      play.script.findIndex(({ ask }) => ask),
    )!.playable,
  ).toEqual(['allow'])
})

test('a pre-committed participant of 3PC is shown as recovering after its restart, as it reports itself', () => {
  const votes = ['n1>n2 CanCommit', 'n1>n3 CanCommit', 'n2>n1 Vote', 'n3>n1 Vote', 'n1>n2 PreCommit']
  const shownAfter = (move: string) => {
    const moves = ['request pay', ...votes.map((message) => `deliver ${message}`), move]
    const [row] = playMoves(findPlay('three-phase-commit.two'), moves).position.tiles['n2']!.rows
    return row?.kind === 'chips' && formatText(row.chips[0]!.text, 'en')
  }
  expect(shownAfter('crash n2')).toBe('T1-1 pre-committed')
  expect(shownAfter('restart n2')).toBe('T1-1 recovering')
})

describe.each(plays.map(({ entry, play }) => [entry.id, play] as const))('the saved play %s', (_, play) => {
  test('has only possible moves, questions that the node answers, and claims that hold', () => {
    expect(scriptProblems(play).map((problem) => formatText(problem, 'en'))).toEqual([])
  })

  test('has claims for every caption that follows a move', () => {
    const unclaimed = [...play.script, ...(play.ruleOff ? [play.ruleOff] : [])].filter(
      (item) =>
        ('rule' in item || (item.text && item.moves.length > 0)) && Object.keys(item.claims).length === 0,
    )
    expect(unclaimed).toEqual([])
  })

  test('plays a wrong answer out from the move that was asked about', () => {
    for (const [step, { moves }] of play.script.slice(1).entries()) {
      if (play.script[step + 1]!.ask === undefined) continue
      for (const answer of questionBefore(play, step + 1)!.playable) {
        const { comparison } = playView(play, { ...startOfPlay, step, answer })
        expect(comparison!.difference?.changed?.move.text, `${step} ${answer}`).toBe(moves[0])
      }
    }
  })

  test('violates no check that its last step does not claim, and ends otherwise than with its switch flipped', () => {
    const end = playMoves(play, scriptMoves(play))
    expect(violationsOf(end).map(({ check }) => check)).toEqual(play.script.at(-1)?.claims['violated'] ?? [])
    if (play.ruleOff) expect(claimProblems(play.ruleOff.claims, end, end.moves, 'ruleOff')).not.toEqual([])
  })
})

test.each(plays.filter(({ entry }) => entry.kind === 'free').map(({ entry }) => entry.id))(
  'on the free board %s, looking at every position does not change the last',
  (id) => {
    const [play, kept, random] = [findPlay(id), new KeptReplays(), prng(1, id)]
    let view = atOnce(stepwiseView(play, startOfPlay, kept))
    for (let count = 0; count < 15; count++) {
      const moves = [...view.state.moves, random.pick(view.legalMoves).text]
      view = atOnce(stepwiseView(play, { ...startOfPlay, moves }, kept))
    }
    expect(view).toEqual(playView(play, view.state))
    expect(view.violations).toEqual(violationsOf(playMoves(play, view.state.moves)))
  },
)
