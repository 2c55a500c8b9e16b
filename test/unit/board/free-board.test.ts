import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { freeMovesMax, startOfPlay, type SavedPlay } from '../../../src/core/lab/board/saved-play.ts'
import { decidingReason } from '../../../src/core/lab/board/deciding-reason.ts'
import { violationsOf } from '../../../src/core/board/goal.ts'
import { KeptReplays } from '../../../src/core/board/kept-replays.ts'
import { playView, stepwiseView } from '../../../src/core/board/play-view.ts'
import { atOnce, replay, withSwitches } from '../../../src/core/board/replay.ts'
import { Play, playMoves } from '../../../src/core/board/play.ts'
import { scriptProblems } from '../../../src/core/board/script-problem.ts'
import { runSetup } from '../../../src/core/experiment/run-setup.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const words = { en: 'Words', 'zh-CN': 'Words' }
const config = {
  preVote: false,
  checkQuorum: false,
  heartbeatMs: 10_000,
  electionTimeoutMs: 60_000,
  noop: false,
}
const free: SavedPlay = {
  kind: 'free',
  title: words,
  experiment: validExperiment({ name: 'Raft', protocol: 'raft', driver: 'simulated', nodes: 3, config }),
  requests: { put: { client: 'c1', node: 'n1', operation: { f: 'write', key: 'x', value: 1 } } },
  automatic: ['Request', 'Response'],
  hidden: [],
  latestOnly: false,
  waitMs: 1_000,
  opening: ['fire n1 election', 'deliver all'],
  script: [],
}
const step = (moves: string[], more = {}) => ({ moves, claims: {}, rules: [], ...more })
/** n1 commits a write with n2 and crashes. n3, whose log is empty, asks for n2's vote. */
const scripted: SavedPlay = {
  ...free,
  kind: 'question',
  script: [
    step([]),
    step(['request put', 'drop n1>n3 AppendEntries', 'deliver all', 'crash n1', 'fire n3 election']),
    step(['deliver n3>n2 RequestVote'], { ask: { text: words } }),
    step(['deliver n2>n3 VoteResponse']),
  ],
}
const viewOf = (play: SavedPlay, state: object) => playView(play, { ...startOfPlay, ...state })
const leaders = ({ nodes }: Play['position']) =>
  nodes.filter(({ view }) => view?.leads).map(({ node }) => node)
const outcomes = (moves: string[]) =>
  playMoves(free, moves).position.clients[0]!.operations.map(({ outcome }) => outcome)

describe('a free board', () => {
  test('lets an isolated leader commit nothing, and two isolated nodes of three form a majority', () => {
    expect(outcomes(['isolate n1', 'request put', 'deliver all'])).toEqual([null])
    expect(outcomes(['isolate n1', 'isolate n2', 'request put', 'deliver all'])).toEqual(['ok'])
  })

  test('treats a request that is sent again as the same operation', () => {
    const moves = [
      'isolate n1',
      'request put',
      'fire n2 election',
      'deliver all',
      'request put n2',
      'deliver all',
    ]
    expect(outcomes(moves)).toEqual(['ok'])
  })

  test('with every node crashed shows their disks, and can restart them', () => {
    const view = viewOf(free, { moves: ['request put', 'crash n1', 'crash n2', 'crash n3', 'deliver all'] })
    expect(JSON.stringify(view.position.tiles['n1'])).toContain('x=1')
    expect(view.position.messages).toEqual([])
    expect(view.legalMoves.filter(({ kind }) => kind === 'restart')).toHaveLength(3)
  })

  test('is an experiment whose run begins with the same events', () => {
    const moves = ['request put', 'isolate n3', 'deliver all', 'crash n1', 'fire n3 election', 'restart n1']
    const play = playMoves(free, moves)
    const played = play.trace
    const trace: TraceEvent[] = []
    const experiment = validExperiment(play.experiment)
    new Simulation(runSetup(experiment), (event) => trace.push(event)).advance(played.at(-1)!.timeUs)
    const ofNodes = (events: TraceEvent[]) =>
      events.filter(({ kind }) => kind !== 'injected' && kind !== 'healed')
    expect(ofNodes(trace)).toEqual(ofNodes(played))
  })

  test('says when it holds no more moves', () => {
    const view = viewOf(free, { moves: Array<string>(freeMovesMax).fill('isolate n1') })
    expect(view).toMatchObject({ legalMoves: [], problem: { key: 'play.tooManyMoves' } })
  })

  test('with every rule off shows a position after any moves', () => {
    const switched = viewOf(free, {}).rules.flatMap(({ id, change }) => (change === null ? [] : id))
    const random = prng(1, 'moves')
    const play = new Play(free)
    const moves = Array.from({ length: 60 }, () => play.take(random.pick(play.legalMoves()).text)!.move.text)
    expect(viewOf(free, { moves, switched })).toMatchObject({ state: { moves, switched } })
  })
})

describe('a kept replay', () => {
  const stateOf = (moves: string[], switched: string[] = []) => ({ ...startOfPlay, moves, switched })
  const round = ['fire n1 election', 'deliver all', 'fire n2 election', 'deliver all']

  test('shows what a fresh one shows, also after Undo, another move in its place, and on two boards in turn', () => {
    const random = prng(3, 'moves')
    const kept = new KeptReplays()
    const games = [
      { play: free, moves: [] as string[], switched: [] },
      { play: scripted, moves: [] as string[], switched: ['one-vote', 'disk'] },
    ]
    for (let click = 0; click < 11; click++)
      for (const game of games) {
        const state = stateOf(game.moves, game.switched)
        const view = atOnce(stepwiseView(game.play, state, kept))
        expect(view, game.moves.join()).toEqual(playView(game.play, state))
        const isUndo = click % 5 === 4
        game.moves = isUndo ? game.moves.slice(0, -1) : [...game.moves, random.pick(view.legalMoves).text]
      }
  })

  test('finds the first difference and the violations in the move that is added', () => {
    const moves = [
      'request put',
      'deliver all',
      'restart n1',
      'restart n2',
      'fire n2 election',
      'deliver all',
    ]
    const kept = new KeptReplays()
    const views = moves.map((_, index) => {
      const state = stateOf(moves.slice(0, index + 1), ['disk'])
      const { comparison, violations } = atOnce(stepwiseView(free, state, kept))
      expect(comparison!.difference).toEqual(playView(free, state).comparison!.difference)
      expect(violations).toEqual(violationsOf(replay(withSwitches(free, ['disk']), state.moves).play))
      return { difference: comparison!.difference, violations }
    })
    expect(views.map(({ difference }) => difference?.changed?.move.text).slice(1, 3)).toEqual([
      undefined,
      'restart n1',
    ])
    expect(views.at(-1)!.violations).not.toEqual([])
  })

  test.each([[[]], [['one-vote']]])('makes one more move once on each side, with %j off', (switched) => {
    const kept = new KeptReplays()
    atOnce(stepwiseView(free, stateOf(round, switched), kept))
    const spy = vi.spyOn(Play.prototype, 'take')
    onTestFinished(() => spy.mockRestore())
    atOnce(stepwiseView(free, stateOf([...round, 'crash n3'], switched), kept))
    expect(spy).toHaveBeenCalledTimes(1 + switched.length)
  })

  test('pauses after each move, and is not disturbed by a view that is computed meanwhile', () => {
    const kept = new KeptReplays()
    atOnce(stepwiseView(free, stateOf(round.slice(0, 1)), kept))
    const work = stepwiseView(free, stateOf(round), kept)
    for (const _ of round.slice(1)) {
      expect(work.next().done).toBe(false)
      atOnce(stepwiseView(free, stateOf([...round, 'crash n3']), kept))
    }
    expect(atOnce(work)).toEqual(viewOf(free, { moves: round }))
  })
})

describe('a script', () => {
  test('suggests its next move within a step, until another move is made', () => {
    const moves: readonly string[] = scripted.script.at(1)!.moves
    const nextAfter = (made: readonly string[]) => viewOf(scripted, { moves: made }).next?.text
    expect(moves.map((_, count) => nextAfter(moves.slice(0, count)))).toEqual(moves)
    expect(nextAfter([...moves.slice(0, 1), 'crash n2'])).toBeUndefined()
    expect(nextAfter(moves)).toBeUndefined()
  })

  test('takes the reason that a step claims for the deciding one, or else the last that cites its rule', () => {
    const { made } = replay(free, [
      'fire n2 election',
      'deliver n2>n3 RequestVote',
      'deliver n2>n1 RequestVote',
    ])
    const decidedBy = (more: object) =>
      decidingReason(
        made.flatMap((move) => move ?? []),
        step([], more),
      )
    const { id } = made[1]!.reasons[0]!
    expect(decidedBy({})).toBe(made[2]!.reasons.at(-1))
    expect(decidedBy({ claims: { 'n3.reason': id } })).toBe(made[1]!.reasons[0])
    expect(decidedBy({ rules: ['majority-elects'] })!.node).toBe('n2')
    expect(decidingReason([])).toBeNull()
  })

  test.each([
    ['fire n2 election', 'elected'],
    ['request put', 'committed'],
  ])('takes the result for the deciding reason when all is delivered after “%s”', (move, id) => {
    expect(decidingReason(viewOf(free, { moves: [move, 'deliver all'] }).latest)).toMatchObject({ id })
  })

  test('plays out a vote for a log that is behind, until a leader lacks the committed entry', () => {
    const { node, key, playable } = viewOf(scripted, { step: 1 }).question!
    expect(node).toBe('n2')
    expect(playable).toHaveLength(1)
    expect(playable).not.toContain(key)
    const { comparison, activeRules } = viewOf(scripted, { step: 1, answer: playable[0] })
    expect(leaders(comparison!.plain.position)).toEqual([])
    expect(leaders(comparison!.changed.position)).toEqual(['n3'])
    expect(comparison!.changed.violations.map(({ check }) => check)).toContain('R4')
    expect(activeRules).toEqual(['up-to-date'])
  })

  test('first differs at the vote once the election restriction is off', () => {
    const { comparison } = viewOf(scripted, { step: 3, switched: ['up-to-date'] })
    expect(comparison!.difference!.changed!.move.text).toBe('deliver n3>n2 RequestVote')
  })

  test('first differs at the restart in which a node loses its log', () => {
    const moves = ['restart n2', 'deliver n3>n2 RequestVote']
    const { comparison } = viewOf(scripted, { step: 1, moves, switched: ['disk'] })
    expect(comparison!.difference!.changed!.move.text).toBe('restart n2')
  })

  test('does not count the moves from the one in which a node throws as impossible', () => {
    const { take } = Play.prototype
    const spy = vi.spyOn(Play.prototype, 'take').mockImplementation(function (this: Play, move) {
      if (move === 'restart n2') throw new Error('The log has a gap.')
      return take.call(this, move)
    })
    onTestFinished(() => spy.mockRestore())
    expect(viewOf(free, { moves: ['crash n9', 'restart n2', 'crash n3'] })).toMatchObject({
      skippedCount: 1,
      problem: { key: 'play.nodeFailed' },
    })
  })

  test('keeps and counts an impossible move, and reports a step or rule that it lacks', () => {
    expect(viewOf(scripted, { moves: ['crash n9'] })).toMatchObject({
      skippedCount: 1,
      state: { moves: ['crash n9'] },
    })
    for (const state of [{ step: 9 }, { switched: ['gone'] }, { answer: 'gone' }])
      expect(viewOf(scripted, state).problem).toMatchObject({ key: 'play.doesNotFit' })
  })

  test.each([
    [step([], { claims: { 'n1.leads': false } }), 'script[0].claims.n1.leads: is true'],
    [step([], { claims: { 'n7.up': null } }), 'script[0].claims.n7.up: "n7"'],
    [step([], { rules: ['none'] }), 'script[0].rules: "none"'],
    [step([], { ask: { text: words } }), 'script[0].ask: '],
    [step([], { aside: { label: words, moves: ['restart n4'] } }), 'script[0].aside.moves[0]: “restart n4”'],
    [step(['crash n1']), 'script[0].moves: '],
  ])('with a mistake is refused with its place: %#', (first, expected) => {
    const problems = scriptProblems({ ...free, script: [first] }).map((problem) => formatText(problem, 'en'))
    expect(problems).toEqual([expect.stringContaining(expected)])
  })
})
