import { expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { violationsOf } from '../../../src/core/board/goal.ts'
import { playView } from '../../../src/core/board/play-view.ts'
import { Play, playMoves } from '../../../src/core/board/play.ts'
import { scriptMoves } from '../../../src/core/board/replay.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { startOfPlay, type PlayView } from '../../../src/core/lab/board/saved-play.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { boardProblems } from '../../../src/host/plays/board-problems.ts'
import { findPlay } from '../../../src/host/plays/saved-plays.ts'
import { breadth } from '../../soak.ts'

const free = findPlay('pbft.four')
const viewOf = (state: object) => playView(free, { ...startOfPlay, ...state })
const factsOf = ({ position }: PlayView) => position.facts.map(({ text }) => formatText(text, 'en'))
const executedRead = ['request read', 'deliver all PrePrepare', 'deliver all Prepare', 'deliver all Commit']

/** Mostly deliveries, so that requests get executed. Only the `liars` lie. */
function randomPlay(seed: number, liars: readonly string[]): Play {
  const random = prng(seed, 'lies')
  const play = new Play(free)
  const others = ['request', 'fire', 'drop', 'duplicate', 'deliver-all']
  while (play.moves.length < 80) {
    const legal = play.legalMoves()
    const lies = legal.filter((move) => move.kind === 'lie' && liars.includes(move.message.from))
    const deliveries = legal.filter(({ kind }) => kind === 'deliver')
    const kind = random.pick(others)
    const rest = legal.filter((move) => move.kind === kind)
    const moves = [random.chance(0.2) ? lies : [], random.chance(0.8) ? deliveries : [], rest, legal].find(
      ({ length }) => length > 0,
    )!
    const move = random.pick(moves)
    if (move.kind !== 'lie' || lies.includes(move)) play.take(move.text)
  }
  return play
}

test('one liar among four replicas violates no check, and a client’s reasons count the replies that it has got', () => {
  const ids = new Set<string>()
  for (let seed = 1; seed <= breadth(2, 100); seed++) {
    const play = randomPlay(seed, [`n${(seed % 4) + 1}`])
    const bad = play.position.facts.filter(({ tone }) => tone === 'bad')
    expect([seed, ...violationsOf(play), ...bad]).toEqual([seed])
    const replies = new Map<string, Set<string>>()
    const answered = new Set<string>()
    for (const { move, events, reasons } of play.moves.flatMap((made) => made.parts ?? made)) {
      if ((move.kind !== 'deliver' && move.kind !== 'duplicate') || move.message.message.type !== 'Response')
        continue
      const { from, to, message } = move.message
      const [request, content] = [`${to} ${message.seq}`, `${to} ${JSON.stringify(message)}`]
      // A replica's latest reply replaces its earlier one.
      for (const [other, nodes] of replies)
        if (other.startsWith(`${to} {"type":"Response","seq":${message.seq},`)) nodes.delete(from)
      const nodes = (replies.get(content) ?? new Set()).add(from)
      replies.set(content, nodes)
      const id = answered.has(request) ? 'replyLate' : nodes.size === 2 ? 'repliesMatch' : 'repliesMissing'
      expect(reasons).toMatchObject([{ node: to, id }])
      expect(events.some(({ kind }) => kind === 'completed')).toBe(id === 'repliesMatch')
      const words = formatText(reasons[0]!.text, 'en')
      expect(words).toContain(id === 'replyLate' ? from : `from ${[...nodes].sort().join(', ')}`)
      if (id !== 'replyLate' && message.reply.value !== null)
        expect(words).toContain(`result ${message.reply.value} `)
      if (id === 'repliesMatch') answered.add(request)
      ids.add(id)
    }
  }
  expect(ids.size).toBe(3)
})

test('a request without faults takes n − 1 PRE-PREPAREs, (n − 1)² PREPAREs and n (n − 1) COMMITs', () => {
  for (const [id, n] of [
    ['pbft.four', 4],
    ['pbft.seven', 7],
  ] as const) {
    const { moves } = playMoves(findPlay(id), executedRead)
    expect(moves.slice(1).map(({ parts }) => parts!.length)).toEqual([n - 1, (n - 1) ** 2, n * (n - 1)])
  }
})

test('the first move gives only its own reasons, and none for the status messages of the start', () => {
  const { reasons } = playMoves(free, ['request one']).moves[0]!
  expect(reasons.map(({ id }) => id)).toEqual(['learnsRequest', 'orders', 'preparesMissing'])
})

test('a play with lies is an experiment whose run begins with the same events', () => {
  const saved = findPlay('pbft-why-commit')
  const { trace: played, experiment } = playMoves(saved, scriptMoves(saved))
  const stored = JSON.stringify(experiment)
  const trace: TraceEvent[] = []
  const setup = runSetup(validExperiment(JSON.parse(stored) as object))
  new Simulation(setup, (event) => trace.push(event)).advance(played.at(-1)!.timeUs)
  expect(trace).toEqual(played)
})

test('two liars can give a client two equal false replies; the board says why, and goes on', () => {
  const lies = ['n3', 'n4'].flatMap((node) => [
    `lie ${node}>c2 Response false-result`,
    `deliver ${node}>c2 Response`,
  ])
  const view = viewOf({ moves: [...executedRead, ...lies, 'request one', 'deliver all'] })
  expect(view).toMatchObject({ skippedCount: 0, problem: null, position: { liars: ['n3', 'n4'] } })
  expect(view.position.clients.map(({ operations }) => operations[0])).toMatchObject([
    { outcome: 'ok' },
    { value: 1_000_000 },
  ])
  // The client has kept its own rule, so B8 holds.
  expect(view.violations.map(({ check }) => check)).toEqual(['linearizable'])
  expect(factsOf(view)).toEqual([
    '2 of 4 replicas lie, but this cluster tolerates only 1. PBFT guarantees nothing now',
  ])
})

test('with every replica crashed the board says so, and after their restarts the request is executed', () => {
  const all = (move: string) => ['n1', 'n2', 'n3', 'n4'].map((node) => `${move} ${node}`)
  const crashed = ['request one', 'deliver all PrePrepare', ...all('crash'), 'deliver all']
  expect(factsOf(viewOf({ moves: crashed }))).toEqual([expect.stringContaining('0 of 4 replicas run')])
  const view = viewOf({
    moves: [...crashed, ...all('restart'), 'wait', 'deliver all', 'wait', 'deliver all'],
  })
  expect(view.skippedCount).toBe(0)
  expect(view.position.nodes.map((node) => node.view!.store)).toEqual(Array(4).fill({ x: 1 }))
})

test('with every rule off and every replica lying, the board keeps the moves and shows a position', () => {
  const switched = viewOf({}).rules.flatMap(({ id, change }) => (change === null ? [] : id))
  const moves = randomPlay(1, ['n1', 'n2', 'n3', 'n4']).moves.map(({ move }) => move.text)
  const view = viewOf({ moves, switched })
  expect(view).toMatchObject({ state: { moves, switched }, problem: null })
  expect(factsOf(view)[0]).toContain('PBFT guarantees nothing now')
})

test('in a puzzle only its liars lie, and each message once', () => {
  const puzzle = { ...free, budget: {}, liars: ['n1'] }
  const moves = ['request one', 'lie n1>n3 PrePrepare forge', 'deliver n1>n2 PrePrepare']
  const lies = playMoves(puzzle, moves)
    .legalMoves()
    .filter(({ kind }) => kind === 'lie')
  expect(lies.map(({ text }) => text)).toEqual(
    ['null-request', 'far-number', 'forge'].map((lie) => `lie n1>n4 PrePrepare ${lie}`),
  )
})

test('a board refuses a liar that does not exist, and one in a protocol that has no lies', () => {
  const problems = [
    { ...free, liars: ['n9'] },
    { ...findPlay('raft.three'), liars: ['n1'] },
  ].flatMap(boardProblems)
  expect(problems.map((problem) => formatText(problem, 'en'))).toEqual([
    expect.stringContaining('liars[0]: "n9"'),
    expect.stringContaining('liars: raft has no lies'),
  ])
})
