import { expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { checkFailure } from '../../../src/core/narrative/verdict-text.ts'
import type { BoardRules } from '../../../src/core/lab/board/board.ts'
import { rulesOf } from '../../../src/core/protocol/_parts/guide.ts'
import { protocolOf } from '../../../src/core/protocol/protocol-of.ts'
import { violationsOf } from '../../../src/core/board/goal.ts'
import { Play } from '../../../src/core/board/play.ts'
import { scriptMoves, withSwitches } from '../../../src/core/board/replay.ts'
import { hasMessage } from '../../../src/core/text/catalogue.ts'
import { findPlay, playFiles } from '../../../src/host/plays/saved-plays.ts'
import { termsOn } from '../../../src/renderer/panels/board/board-terms.ts'
import { timerText } from '../../../src/renderer/panels/board/board-text.ts'
import { breadth } from '../../soak.ts'
import { builtInPuzzles } from '../../unit/lab/built-in-puzzles.ts'

/** The terms and checks without an explanation, in every position up to the move for which `next` gives none. */
function unexplained(rules: BoardRules, next: (play: Play, index: number) => string | undefined): string[] {
  const protocol = protocolOf(rules.experiment)
  const play = new Play(rules)
  const keys = new Set<string>()
  for (let index = 0; ; index++) {
    for (const { meaningKey } of termsOn(protocol, play.position, play.legalMoves(), play.moves.slice(-1)))
      keys.add(meaningKey)
    const move = next(play, index)
    if (move === undefined) break
    play.take(move)
  }
  const checks = [...protocol.names.invariant, ...violationsOf(play).map(({ check }) => check)]
  return [
    ...[...keys].filter((key) => !hasMessage(key)),
    ...checks.filter((check) => checkFailure(check, protocol) === null),
  ]
}

test.each(playFiles())('every term in a script of $protocol has an explanation', ({ plays }) => {
  const missing = plays.flatMap(({ play }) =>
    [play, ...(play.ruleOff ? [withSwitches(play, [play.ruleOff.rule])] : [])].flatMap((board) =>
      unexplained(board, (_, index) => scriptMoves(play)[index]),
    ),
  )
  expect([...new Set(missing)]).toEqual([])
})

test.each(playFiles())('every term on a free board of $protocol has an explanation', ({ plays }) => {
  const random = prng(1, 'terms')
  const randomMove = (play: Play, index: number) => {
    const moves = play.legalMoves()
    const deliveries = moves.filter(({ kind }) => kind === 'deliver')
    return index < 50
      ? random.pick(deliveries.length > 0 && random.chance(0.7) ? deliveries : moves).text
      : undefined
  }
  const missing = plays
    .filter(({ play }) => play.kind === 'free')
    .flatMap(({ play }) => {
      const extensions = rulesOf(protocolOf(play.experiment)).flatMap(({ id, isExtension }) =>
        isExtension ? id : [],
      )
      return Array.from({ length: breadth(2, 60) }, (_, round) =>
        unexplained(withSwitches(play, round % 2 === 0 ? [] : extensions), randomMove),
      ).flat()
    })
  expect([...new Set(missing)]).toEqual([])
})

test('every term in the solution of a puzzle with several nodes has an explanation', () => {
  const missing = builtInPuzzles()
    .filter(({ step }) => step.experiment.nodes > 1)
    .flatMap(({ step }) => unexplained(step, (_, index) => step.solution[index]))
  expect([...new Set(missing)]).toEqual([])
})

test('the first election names its messages, fields and buttons', () => {
  const play = new Play(findPlay('raft-election'))
  const latest = ['fire n1 election', 'deliver n1>n2 RequestVote'].map((move) => play.take(move)!).slice(-1)
  const names = termsOn(protocolOf(play.rules.experiment), play.position, play.legalMoves(), latest).map(
    ({ name }) => name,
  )
  expect(names).toEqual([
    'RequestVote',
    'VoteResponse',
    'candidate',
    'term 1 · voted for itself',
    'Log',
    'Votes, needs 2',
    'follower',
    'election timeout',
    'Crash',
    'Isolate',
  ])
})

test('a timer whose name two protocols share is called by its meaning in each', () => {
  const nameIn = (id: string, timer: string) => timerText(protocolOf(findPlay(id).experiment), timer)
  expect(nameIn('dynamo.three', 'work c1/1/w')).toBe('reply timeout')
  expect(nameIn('lease-lock.two', 'work')).toBe('work timer')
})
