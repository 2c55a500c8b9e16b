/** Exercises whose events alone can be reached without doing the exercise. */
import { describe, expect, test } from 'vitest'
import { movesOf, Play } from '../../../../src/core/board/play.ts'
import { puzzleView } from '../../../../src/core/board/puzzle-result.ts'
import { evaluateChecks } from '../../../../src/core/lab/checks/evaluate.ts'
import { budgetWith, type BoardStep } from '../../../../src/core/lab/editing/board-task.ts'
import { limitsIn } from '../../../../src/core/lab/editing/event-choice.ts'
import { isEventGoal } from '../../../../src/core/lab/events/event-goal.ts'
import type { Fault } from '../../../../src/core/model/fault.ts'
import { runOfAttempt } from '../../../../src/host/labs/verification/task-trial.ts'
import { trialOf } from './edited-labs.ts'
import { fromBoard, played, puzzleOf, taskOf, ticking, tickingIn, wins } from './ticked-events.ts'

function missesOf(step: BoardStep, ...moves: string[]) {
  const puzzle = puzzleOf(step)
  const { goal, misses } = puzzleView(puzzle, { moves: movesOf(played(puzzle, moves)) })
  return goal.map((isMet, index) => isMet || misses[index])
}

const withFirst = (step: BoardStep, members: object): BoardStep => ({
  ...step,
  goal: step.goal.with(0, { ...step.goal[0]!, ...members }),
})
const roomy = (step: BoardStep): BoardStep => ({ ...step, budget: { fire: 9, crash: 3, restart: 3 } })
const elect = (node: string) => [`fire ${node} election`, 'deliver all']

describe('a fault', () => {
  const crash = { kind: 'fault', fault: 'crash', node: 'follower' } as const
  const write = { kind: 'request', operation: { f: 'write', key: 'x', value: 1 }, outcome: 'ok' } as const
  const writing = ['request one n1', 'deliver all']

  test('must last as in the solution, unless the author says otherwise, and the board says why', async () => {
    const step = roomy(
      await ticking(fromBoard('raft.three', [...elect('n1'), 'crash n2', ...writing]), write, crash),
    )
    const [brief, again] = [
      [...elect('n1'), 'restart n2', ...writing],
      [...elect('n1'), 'restart n2', 'crash n3', ...writing],
    ]
    expect([missesOf(step, ...brief), missesOf(step, ...again)]).toEqual([
      ['ended', true],
      [true, true],
    ])
    expect(missesOf(step, ...elect('n1'), ...writing, 'crash n2')).toEqual([true, 'early'])
    expect(missesOf(step, ...elect('n1'))).toEqual(['no', 'no'])
    expect(wins(withFirst(step, { lastsFor: 0 }), ...brief)).toBe(true)
  })

  test('need not last if it did not in the solution', async () => {
    const moves = [...elect('n1'), 'restart n2', ...writing]
    const step = await ticking(fromBoard('raft.three', moves), crash, write)
    expect([step.goal.some((goal) => 'lastsFor' in goal), wins(step, ...moves)]).toEqual([false, true])
  })

  test('that blocks a participant is no crash and restart before the transaction', async () => {
    const cluster = { protocol: 'two-phase-commit', nodes: 3, durationSeconds: 4 }
    const atVote = { kind: 'crash', target: 'n1', atMs: 1_000, untilMs: null, atMoment: 'yesVoteOnDisk' }
    const made = taskOf({
      ...cluster,
      workload: { kind: 'bank', clients: 1, ratePerSecond: 4 },
      faults: [atVote],
    })
    const asked = [
      { ...crash, node: 'leader' },
      { kind: 'moment', moment: 'participantBlocks' },
    ]
    const { works, run } = await trialOf(await tickingIn(made, ...asked))
    const { step } = run!
    const brief = { kind: 'crash', target: 'n1', atMs: 200, untilMs: 210 }
    const sentences = [[atVote], [brief, atVote], [brief, { ...atVote, kind: 'pause' }]].map((faults) => {
      const tried = runOfAttempt(
        step,
        { experiment: step.experiment, faults: faults as Fault[], finishAtMs: 4_000 },
        1,
      )
      return evaluateChecks(step.checks, tried, null, step.experiment)
        .items[0]!.sentence.key.split('.')
        .at(-1)
    })
    expect([works, ...sentences]).toEqual([true, 'yes', 'yes', 'ended'])
  })
})

test('a split vote is no election that one of its two candidates wins', async () => {
  const all = ['n1', 'n2', 'n3'].map((node) => `fire ${node} election`)
  const made = fromBoard('raft.three', [...all, 'deliver all', ...elect('n1')])
  const { events } = (await trialOf(made)).board!
  const main = events.filter(({ isMain }) => isMain).map(({ goal }) => goal.event)
  const roles = main
    .slice(main.findIndex(({ kind }) => kind === 'split'))
    .filter((event) => event.kind === 'role')
  expect(roles.map(({ role }) => role)).toEqual(
    expect.arrayContaining(['raft.role.candidate', 'raft.role.leader']),
  )
  const step = roomy(await ticking(made, { kind: 'split' }, { kind: 'role', role: 'raft.role.leader' }))
  const two = all.slice(0, 2)
  const late = ['deliver n2>n3 RequestVote', 'fire n1 election', 'deliver n3>n2 VoteResponse', 'deliver all']
  const plays = [
    ['crash n3', ...two, 'deliver all', ...elect('n2')],
    [...two, 'deliver all', ...elect('n2')],
    [...two, ...late],
    [...two, ...elect('n1')],
    ['fire n3 election', ...two, ...elect('n1')],
    ['isolate n1', all[0]!, 'reconnect n1', ...elect('n1')],
  ]
  expect(plays.map((moves) => wins(step, ...moves))).toEqual([true, false, false, false, true, false])
})

test('a vote that is refused for a stale log is none that was already given', async () => {
  const stale = [
    ...elect('n1'),
    'isolate n3',
    'request one n1',
    'deliver all',
    'reconnect n3',
    ...elect('n3'),
  ]
  const made = fromBoard('raft.three', stale)
  const { events } = (await trialOf(made)).board!
  const refusal = events.find(({ goal }) => goal.event.kind === 'sent' && goal.event.rule !== undefined)!
  expect([refusal.isMain, refusal.goal.event]).toMatchObject([
    true,
    { type: 'VoteResponse', rule: 'up-to-date' },
  ])
  const { from: _from, to: _to, ...event } = refusal.goal.event as { from?: string; to?: string }
  const step = withFirst(roomy(await ticking(made, refusal.goal.event)), { event })
  const voted = ['fire n1 election', 'fire n3 election', 'deliver all']
  const anyRule = withFirst(step, {
    event: { kind: 'sent', type: 'VoteResponse', fields: { granted: false } },
  })
  expect([wins(step, ...stale), wins(step, ...voted), wins(anyRule, ...voted)]).toEqual([true, false, true])
})

test('a value that only one acceptor has accepted is not one that all have', async () => {
  const prepare = (from: string, acceptors: string[]) =>
    acceptors.flatMap((to) => [`deliver ${from}>${to} Prepare`, `deliver ${to}>${from} Promise`])
  const promised = ['request A', ...prepare('n1', ['n3', 'n4']), 'deliver n1>n3 Accept']
  const adopting = ['request B', ...prepare('n2', ['n3', 'n5'])]
  const made = fromBoard('paxos.three', [...promised, ...adopting])
  const ticked = await ticking(
    made,
    { kind: 'moment', moment: 'valueAccepted', node: 'acceptor' },
    { kind: 'moment', moment: 'valueAdopted', node: 'proposer' },
  )
  const { events } = (await trialOf(ticked)).board!
  expect(limitsIn(ticked.goal.filter(isEventGoal), events)).toEqual({ lastsFor: 0, countMax: 1 })
  const step = withFirst(ticked, { countMax: 1 })
  const byTwo = [...promised, 'deliver n1>n4 Accept', ...adopting]
  expect([wins(step, ...promised, ...adopting), wins(ticked, ...byTwo), missesOf(step, ...byTwo)]).toEqual([
    true,
    true,
    ['often', true],
  ])
})

test('a task without crashes has no restart of a running node either, unless its solution has one', () => {
  const canRestart = (moves: string[], crashCount: number): boolean => {
    const made = fromBoard('raft.three', [...moves, ...elect('n1')])
    return (
      new Play(puzzleOf({ ...made, budget: budgetWith(made, 'crash', crashCount) })).take('restart n3') !==
      null
    )
  }
  expect([canRestart([], 0), canRestart([], 2), canRestart(['restart n2'], 0)]).toEqual([false, true, true])
})
