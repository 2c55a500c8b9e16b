/** Goals that ask for the events of an author's solution. */
import { describe, expect, test } from 'vitest'
import { isWon } from '../../../../src/core/board/goal.ts'
import { movesOf, Play, playMoves } from '../../../../src/core/board/play.ts'
import { puzzleResult } from '../../../../src/core/board/puzzle-result.ts'
import type { PuzzleStep } from '../../../../src/core/lab/board/puzzle.ts'
import { evaluateChecks, evaluateStep } from '../../../../src/core/lab/checks/evaluate.ts'
import { ChecksSoFar } from '../../../../src/core/lab/checks/checks-so-far.ts'
import { endingAtWin, type BoardStep, type EditedGoal } from '../../../../src/core/lab/editing/board-task.ts'
import { withMembers, type EditedLab } from '../../../../src/core/lab/editing/edited-lab.ts'
import { withGapsFilled } from '../../../../src/core/lab/editing/gaps.ts'
import { isShortcut } from '../../../../src/core/lab/editing/goals.ts'
import { type RunStep } from '../../../../src/core/lab/editing/run-task.ts'
import type { EventPattern } from '../../../../src/core/lab/events/event-goal.ts'
import { happeningsOf } from '../../../../src/core/lab/events/happenings.ts'
import type { ExperimentStep, Lab, LabCheck } from '../../../../src/core/lab/lab.ts'
import type { Fault } from '../../../../src/core/model/fault.ts'
import type { Intervention } from '../../../../src/core/model/intervention.ts'
import { parseEditedLab } from '../../../../src/host/labs/editor/lab-problems.ts'
import { labOf } from '../../../../src/host/labs/files/lab-file.ts'
import { sealedHomework, type LabJson } from '../../../../src/host/labs/handout/homework-file.ts'
import { runOfAttempt } from '../../../../src/host/labs/verification/task-trial.ts'
import { findPlay } from '../../../../src/host/plays/saved-plays.ts'
import { withGuards } from '../../../../src/core/lab/editing/editor-guards.ts'
import { progressScore } from '../../../../src/core/lab/grading/progress-score.ts'
import { tasksOf } from '../../../../src/core/lab/grading/tasks.ts'
import { gradeSubmission } from '../../../../src/host/labs/grading/submission-grading.ts'
import { runExperiment } from '../../../../src/host/run/run-experiment.ts'
import { submissionText, text } from '../small-lab.ts'
import { checked, labWith, trialOf } from './edited-labs.ts'
import { fromBoard, played, puzzleOf, taskOf, ticking, tickingIn, wins } from './ticked-events.ts'

describe('a write in one partition, and a read in another', () => {
  const solution = [
    'isolate n3',
    'request one',
    'deliver all',
    'reconnect n3',
    'isolate n2',
    'request read',
    'deliver all',
  ]
  const readFirst = ['request read', 'deliver all', 'request one', 'deliver all']
  const uncut = ['request one', 'deliver all', 'request read', 'deliver all']
  const made = fromBoard('dynamo.three', solution)
  const events: (EventPattern & { nth?: number })[] = [
    { kind: 'lost', type: 'Store' },
    { kind: 'request', operation: { f: 'write', key: 'x', value: 1 }, outcome: 'ok' },
    // The write has lost a Get too.
    { kind: 'lost', type: 'Get', nth: 1 },
    { kind: 'request', operation: { f: 'read', key: 'x' }, outcome: 'ok', value: 1 },
  ]

  test('is won by the solution, also with drops in another order, and not by reading first or cutting nothing', async () => {
    const step = await ticking(made, ...events.toReversed())
    expect(step.goal.map((goal) => 'event' in goal && goal.event)).toEqual(
      events.map(({ nth: _, ...event }) => event),
    )
    const byDrops = [
      ...[
        'request one',
        'deliver n1>n3 Get',
        'deliver n3>n1 Got',
        'deliver n1>n2 Store',
        'deliver n2>n1 Stored',
      ],
      ...['request read', 'deliver n3>n1 Get', 'deliver n1>n3 Got', 'drop n3>n2 Get', 'drop n1>n3 Store'],
    ]
    expect([solution, byDrops, readFirst, uncut].map((moves) => wins(step, ...moves))).toEqual([
      true,
      true,
      false,
      false,
    ])
    const trial = await trialOf(step, true)
    expect([trial.works, trial.rows.filter(isShortcut)]).toEqual([true, []])
    expect((await checked(step)).problems).toEqual([])
  })

  test('is won with other nodes in the same parts, unless the author asks for hers', async () => {
    const step = await ticking(made, ...events)
    const mirrored = [
      'isolate n2',
      'request one',
      'deliver all',
      'reconnect n2',
      'isolate n3',
      'request read n2',
      'deliver all',
    ]
    const readAtHolder = [...mirrored.slice(0, 4), 'isolate n2', 'request read', 'deliver all']
    const own = { ...step, goal: step.goal.with(0, { ...step.goal[0]!, nodes: { to: 'n3' } } as EditedGoal) }
    expect([
      wins(step, ...mirrored),
      wins(step, ...readAtHolder),
      wins(own, ...mirrored),
      wins(own, ...solution),
    ]).toEqual([true, false, false, true])
  })

  test('has a lazy win if it asks only for a stored value and two answers, and a repair without one', async () => {
    const label = { en: 'Goal' }
    const goal = [
      { kind: 'stored', node: 'n1', key: 'x', label },
      { kind: 'completed', outcome: 'ok', min: 2, label },
    ] as const
    const all = [...made.solution!, ...(made.laterMoves ?? [])]
    const { winCount } = (await trialOf({ ...made, goal, solution: all } as BoardStep)).board!
    const step = endingAtWin({ ...made, goal }, [{ counts: [winCount!] }])
    const { works, rows, board } = await trialOf(step, true)
    const lazy = rows.find(({ kind }) => kind === 'lazy')!
    expect([works, lazy.count, rows.some(isShortcut), wins(step, ...readFirst)]).toEqual([
      true,
      50,
      true,
      true,
    ])
    expect(rows.filter(isShortcut).every(({ moves }) => moves!.length > 0)).toBe(true)
    const repaired = await trialOf({ ...step, goal: [{ ...board!.harder[0]!, label }, ...goal] }, true)
    expect([repaired.works, repaired.rows.filter(isShortcut)]).toEqual([true, []])
  })

  test('keeps its order, unless the author says otherwise', async () => {
    const step = await ticking(made, events[0]!, events[2]!)
    const reversed = [
      'isolate n2',
      'request read',
      'deliver all',
      'reconnect n2',
      'isolate n3',
      'request one',
      'deliver all',
    ]
    const unordered = { ...step, goal: step.goal.map((goal) => ({ ...goal, anyOrder: true })) }
    expect([wins(step, ...reversed), wins(unordered, ...reversed)]).toEqual([false, true])
  })

  test('counts each delivery as a move, and no isolation', async () => {
    const puzzle = puzzleOf(await ticking(made, ...events))
    const moves = movesOf(played(puzzle, solution))
    expect(new Play(puzzle).take('deliver all')).toBeNull()
    expect(puzzleResult(puzzle, { moves }).score).toMatchObject({ points: 4, pointsMax: 4 })
    expect(new Play({ ...puzzle, tools: [] }).take('isolate n3')).toBeNull()
  })

  test('as homework has no hidden goal, and only the teacher’s copy tells the lazy play from the right one', async () => {
    const step = await ticking(made, ...events)
    const hiding = (count: number) => ({
      ...step,
      goal: step.goal.map((goal, index) => ({ ...goal, hidden: index < count })),
    })
    const file = withGapsFilled(labWith(hiding(3)))
    const keyed = parseEditedLab(file, '')
    const homework = sealedHomework(file as unknown as LabJson, keyed)
    expect(JSON.stringify(homework)).not.toMatch(/lost|isolate n|succeeds/)
    const sealed = labOf(homework, { presets: [], folder: null }).steps[0] as PuzzleStep
    const held = [
      'request one',
      'deliver n1>n2 Get',
      'deliver n2>n1 Got',
      'deliver n1>n2 Store',
      'deliver n2>n1 Stored',
    ]
    const withoutDrops = [...held, 'request read', 'deliver n3>n1 Get', 'deliver n1>n3 Got']
    const scores = [solution, withoutDrops, uncut].map((moves) => {
      const play = { moves: movesOf(played(sealed, moves)) }
      return [
        puzzleResult(sealed, play).score.pointsPending,
        puzzleResult(keyed.steps[0] as PuzzleStep, play).score.points,
      ]
    })
    expect(scores).toEqual([
      [4, 4],
      [4, 4],
      [4, 0],
    ])
    const hidesLast = { ...step, goal: step.goal.map((goal, index) => ({ ...goal, hidden: index === 3 })) }
    expect((await trialOf(hidesLast)).problem?.key).toBe('puzzle.hiddenTooLate')
  })
})

test('the same solution on another leader wins, and a crash of a follower does not', async () => {
  const moves = (leader: string, crashed = leader) => [
    `fire ${leader} election`,
    'deliver all',
    `request one ${leader}`,
    'deliver all',
    `crash ${crashed}`,
  ]
  const step = await ticking(
    fromBoard('raft.three', moves('n1')),
    { kind: 'role', role: 'raft.role.leader' },
    { kind: 'request', operation: { f: 'write', key: 'x', value: 1 }, outcome: 'ok' },
    { kind: 'fault', fault: 'crash', node: 'leader' },
  )
  expect([moves('n1'), moves('n3'), moves('n3', 'n1')].map((one) => wins(step, ...one))).toEqual([
    true,
    true,
    false,
  ])
})

test('a write that a follower has refused can be sent to the leader, and one that has succeeded is spent', async () => {
  const elected = ['fire n1 election', 'deliver all']
  const asking = (node: string) => [`request one ${node}`, 'deliver all']
  const step = await ticking(fromBoard('raft.three', [...elected, ...asking('n1')]), {
    kind: 'request',
    operation: { f: 'write', key: 'x', value: 1 },
    outcome: 'ok',
  })
  const refused = [...elected, ...asking('n2')]
  expect([wins(step, ...refused), wins(step, ...refused, ...asking('n1'))]).toEqual([false, true])
  const unwon = {
    ...puzzleOf(step),
    goal: [{ kind: 'blocked', label: { en: '', 'zh-CN': '' } }],
  } as PuzzleStep
  expect(played(unwon, [...elected, ...asking('n1')]).take('request one n1')).toBeNull()
})

test('a candidate is not called a follower', async () => {
  const { events } = (await trialOf(fromBoard('raft.three', ['fire n1 election', 'deliver all']))).board!
  const sent = events.flatMap(({ goal: { event } }) => (event.kind === 'sent' ? [event] : []))
  expect(sent.slice(0, 2).map(({ type, from, to }) => [type, from, to])).toEqual([
    ['RequestVote', undefined, undefined],
    ['VoteResponse', 'follower', undefined],
  ])
})

test('the trial isolates a node, unless students cannot, or a loss is the idea of the task', async () => {
  const voted = ['request pay', 'deliver n1>n2 Prepare', 'deliver n2>n1 Vote']
  const timeout = playMoves(findPlay('two-phase-commit.two'), voted)
    .legalMoves()
    .find((move) => move.kind === 'fire' && move.node === 'n1')!.text
  const aborting = (loss: string) => fromBoard('two-phase-commit.two', [...voted, loss, timeout])
  const abort = { kind: 'decision', decision: 'abort', node: 'leader' } as const
  const step = await ticking(aborting('drop n1>n3 Prepare'), abort)
  const lost = { kind: 'lost', type: 'Prepare', from: 'leader', to: 'participant' } as const
  const passCounts: number[][] = []
  for (const one of [
    step,
    { ...step, tools: [] },
    await ticking(aborting('isolate n3'), abort),
    await ticking(aborting('drop n1>n3 Prepare'), lost, abort),
  ]) {
    const { rows } = await trialOf(one, true)
    passCounts.push(
      rows.filter(({ title }) => title.key === 'myLabs.withIsolation').map((row) => row.passedCount),
    )
  }
  expect(passCounts).toEqual([[1], [], [], []])
})

test('a commit after an overwritten entry needs no fault, which the trial finds, and the overwrite does', async () => {
  const elect = (node: string) => [`fire ${node} election`, 'deliver all']
  const heartbeat = ['fire n2 heartbeat', 'deliver all']
  const plain = [...elect('n2'), 'request two n2', 'deliver all']
  const made = fromBoard('raft.three', [
    ...elect('n1'),
    'isolate n1',
    'request one n1',
    ...plain,
    'reconnect n1',
    ...heartbeat,
    ...heartbeat,
  ])
  const blind = (await trialOf(made, true)).rows.find(({ title }) => title.key === 'myLabs.withoutFaults')!
  expect([made.goal[0]!.kind, wins(made, ...plain), isShortcut(blind)]).toEqual(['fact', true, true])
  const step = await ticking(made, { kind: 'overwrite', node: 'follower' })
  const { works, rows } = await trialOf(step, true)
  expect([works, wins(step, ...plain), rows.filter(isShortcut)]).toEqual([true, false, []])
})

describe('goals about followers', () => {
  const crash = { kind: 'fault', fault: 'crash', node: 'follower' } as const
  const elect = (leader: string) => [`fire ${leader} election`, 'deliver all']
  const roomy = (step: BoardStep): BoardStep => ({ ...step, budget: { fire: 1, crash: 3, restart: 3 } })

  test('mean the same one if the solution did, under any leader', async () => {
    const moves = ['crash n2', 'request one n1', 'deliver all', 'restart n2']
    const step = roomy(
      await ticking(
        fromBoard('raft.three', [...elect('n1'), ...moves]),
        crash,
        { ...crash, kind: 'heal' },
        {
          kind: 'request',
          operation: { f: 'write', key: 'x', value: 1 },
          outcome: 'ok',
        },
      ),
    )
    const plays = [
      [...elect('n1'), ...moves],
      [...elect('n2'), 'crash n3', 'request one n2', 'deliver all', 'restart n3'],
      [...elect('n1'), 'crash n2', 'request one n1', 'deliver all', 'restart n3'],
      [...elect('n1'), 'crash n2', 'request one n1', 'deliver all', 'restart n1'],
      [...elect('n1'), 'restart n3', ...moves],
      [...elect('n1'), 'restart n2', 'request one n1', 'deliver all', 'restart n2'],
    ]
    expect(plays.map((one) => wins(step, ...one))).toEqual([true, true, false, false, true, false])
    const anyNode = {
      ...step,
      goal: step.goal.map((goal) => withMembers<object>(goal, { letters: undefined })),
    }
    expect(wins(anyNode as BoardStep, ...plays[2]!)).toBe(true)
  })

  test('mean two if the solution did, also in homework', async () => {
    const made = fromBoard('raft.three', [...elect('n1'), 'crash n2', 'crash n3'])
    const file = withGapsFilled(labWith(roomy(await ticking(made, crash, { ...crash, nth: 1 }))))
    const homework = sealedHomework(file as unknown as LabJson, parseEditedLab(file, ''))
    const puzzle = labOf(homework, { presets: [], folder: null }).steps[0] as PuzzleStep
    const plays = [
      ['crash n2', 'crash n1'],
      ['crash n2', 'restart n2', 'crash n2'],
    ]
    expect(plays.map((one) => isWon(played(puzzle, [...elect('n3'), ...one])))).toEqual([true, false])
  })
})

describe('two-phase commit on a board', () => {
  const [second, third] = ['deliver n1>n2 Prepare', 'deliver n1>n3 Prepare']
  const made = fromBoard('two-phase-commit.two', ['request pay', second, third, 'crash n1'])
  const vote = { kind: 'moment', moment: 'yesVoteOnDisk', node: 'participant' } as const

  test('a crash after a vote and before the decision is neither an earlier nor a later one', async () => {
    const step = await ticking(made, {
      kind: 'fault',
      fault: 'crash',
      node: 'leader',
      after: 'yesVoteOnDisk',
    })
    const plays = [[third], [], ['deliver all']].map((between) =>
      wins(step, 'request pay', ...between, 'crash n1'),
    )
    expect(plays).toEqual([true, false, false])
  })

  test('the trial crashes a node right after the request, which meets a plain crash and no timed one', async () => {
    const crash = { kind: 'fault', fault: 'crash', node: 'leader' } as const
    const passCounts: number[][] = []
    for (const step of [
      await ticking(made, crash),
      await ticking(made, { ...crash, after: 'yesVoteOnDisk' }),
      await ticking(fromBoard('two-phase-commit.two', ['request pay', 'crash n1']), crash),
    ]) {
      const rows = (await trialOf(step, true)).rows.filter(({ title }) => title.key === 'myLabs.earlyCrash')
      passCounts.push(rows.map(({ passedCount }) => passedCount))
    }
    expect(passCounts).toEqual([[1], [0], []])
  })

  test('two concurrent votes may come in either order, and one does not count twice', async () => {
    const step = await ticking(made, vote, { ...vote, nth: 1 })
    expect(step.goal.map((goal) => 'anyOrder' in goal)).toEqual([false, true])
    expect([wins(step, 'request pay', third, second), wins(step, 'request pay', third)]).toEqual([
      true,
      false,
    ])
  })

  test('a drop after a crash is listed after it, and may come first; a recovery follows its restart, and decides nothing', async () => {
    const votes = ['request pay', second, third, 'deliver n2>n1 Vote', 'deliver n3>n1 Vote']
    const [crash, drop] = ['crash n1', 'drop n1>n3 Commit']
    const recovering = fromBoard('two-phase-commit.two', [...votes, crash, drop, 'restart n1'])
    const listed = (await trialOf(recovering)).board!.events.map(({ goal }) => goal.event)
    const told = listed.filter(
      (event) => !['moment', 'sent', 'request'].includes(event.kind) && !('after' in event),
    )
    expect(told.map(({ kind }) => kind)).toEqual(['decision', 'fault', 'lost', 'heal'])
    expect(
      (await trialOf(recovering)).board!.goals.filter(({ condition }) => condition.kind === 'noted'),
    ).toEqual([])
    const step = await ticking(recovering, told[1]!, told[2]!)
    expect([wins(step, ...votes, drop, crash), wins(step, ...votes, crash)]).toEqual([true, false])
  })

  test('a message that is sent can be asked for, with its answer', async () => {
    const { events } = (await trialOf(made)).board!
    const { event } = events.find(
      ({ goal }) => goal.event.kind === 'sent' && goal.event.type === 'Vote',
    )!.goal
    const step = await ticking(made, event)
    const other = { ...event, fields: { vote: 'no' } }
    const refusing = { ...step, goal: [{ ...step.goal[0]!, event: other }] } as BoardStep
    expect([
      wins(step, 'request pay'),
      wins(step, 'request pay', third),
      wins(refusing, 'request pay', third),
    ]).toEqual([false, true, false])
  })

  test('an event of the set-up is not offered, and does not count', async () => {
    const step = await ticking(made, vote)
    const later = { ...step, opening: ['request pay', second, third], solution: ['crash n1'], laterMoves: [] }
    const { works, board } = await trialOf(later)
    expect([works, board!.events.map(({ goal }) => goal.event.kind)]).toEqual([
      false,
      ['fault', 'fault', 'request'],
    ])
  })
})

test('a solution of more moves than a play can have is refused with the limit', () => {
  const moves = [
    'fire n1 election',
    'deliver all',
    ...Array.from({ length: 60 }, () => ['fire n1 heartbeat', 'deliver all']).flat(),
  ]
  expect(() => fromBoard('raft.three', moves)).toThrow(/at most 200 moves/)
})

describe('in a run', () => {
  const failover = taskOf({
    protocol: 'raft',
    nodes: 3,
    durationSeconds: 4,
    workload: { clients: 2, ratePerSecond: 20 },
    faults: [{ kind: 'crash', target: 'leader', atMs: 1_500 }],
  })
  const [crash, elected] = [
    { kind: 'fault', fault: 'crash', node: 'leader' },
    { kind: 'role', role: 'raft.role.leader' },
  ]

  test('thousands of events make a short list, whose goals hold with every leader, and early in a run', async () => {
    const { events } = (await trialOf(failover)).run!
    expect(events.filter(({ isMain }) => isMain).length).toBeLessThanOrEqual(10)
    expect(events.length).toBeLessThanOrEqual(60)
    const trial = await trialOf({ ...(await tickingIn(failover, elected, crash)), quick: true }, true)
    expect([trial.works, trial.rows.filter(isShortcut)]).toEqual([true, []])
    const { step } = trial.run!
    const runs = ['leader', 'follower'].map((target) => {
      const faults: Fault[] = [{ kind: 'crash', target, atMs: 2_000, untilMs: null }]
      return runOfAttempt(
        step,
        { experiment: step.experiment, faults, finishAtMs: 4_000 },
        step.experiment.seed,
      )
    })
    expect([...runs[0]!.events].length).toBeGreaterThan(1_000)
    expect(runs.map((run) => evaluateStep(step, run, null).passed)).toEqual([true, false])
    const soFar = (untilUs: number) =>
      new ChecksSoFar(step).items(runs[0]!, () =>
        [...runs[0]!.events].filter(({ timeUs }) => timeUs < untilUs),
      )
    expect([1.9e6, 2.01e6, 3.9e6].map((us) => soFar(us).filter((item) => item?.passed).length)).toEqual([
      0, 1, 2,
    ])
  })

  test('a partition is listed before the losses that it causes, which are listed once, and only on request', async () => {
    const made = taskOf({
      protocol: 'primary-backup',
      nodes: 4,
      durationSeconds: 5,
      faults: [{ kind: 'partition', shape: 'isolate', target: 'leader', atMs: 3_000 }],
    })
    const { events } = (await trialOf(made)).run!
    const losses = events.filter(({ goal }) => goal.event.kind === 'lost')
    expect(events[0]!.goal.event.kind).toBe('fault')
    expect(losses.length).toBeGreaterThan(1)
    expect(losses.filter(({ isMain, goal }) => isMain || 'occurrence' in goal)).toEqual([])
    const step = await tickingIn(made, events[0]!.goal.event, losses[0]!.goal.event)
    expect((await trialOf(step)).works).toBe(true)
  })

  test('a partition of no length cuts nobody off, but a crash of no length is one', async () => {
    const { step } = (await trialOf(await tickingIn(failover, crash))).run!
    const results = (
      [
        ['partition', 2_000.001],
        ['partition', 2_100],
        ['crash', 2_000.001],
      ] as const
    ).map(([kind, untilMs]) => {
      const shape = kind === 'partition' && { shape: 'isolate' }
      const faults = [{ kind, ...shape, target: 'leader', atMs: 2_000, untilMs }] as Fault[]
      const tried = runOfAttempt(step, { experiment: step.experiment, faults, finishAtMs: 3_000 }, 1)
      const checks = ['fault', 'heal'].map((what) => ({
        kind: 'event',
        event: { kind: what, fault: kind, node: 'leader' },
        label: text,
      })) as LabCheck[]
      return evaluateChecks(checks, tried, null, step.experiment).items.map(({ passed }) => passed)
    })
    expect(results).toEqual([
      [false, false],
      [true, true],
      [true, true],
    ])
  })

  test('a write that a cut-off primary acknowledges counts before and after that primary is replaced', async () => {
    const write = { f: 'write', key: 'x', value: 42 }
    const read = { f: 'read', key: 'x' }
    const ask = { kind: 'ask', client: 'u1', byUser: true } as const
    const moves = (writeMs: number) => ({
      faults: [{ kind: 'partition', shape: 'isolate', target: 'n3', atMs: 2_000, untilMs: 5_000 }] as Fault[],
      deeds: [
        { ...ask, node: 'n3', once: true, atMs: writeMs, operation: write },
        { ...ask, atMs: 6_000, operation: read },
      ] as Intervention[],
    })
    const made = taskOf({
      protocol: 'primary-backup',
      mutant: 'acknowledges-before-backups',
      nodes: 4,
      durationSeconds: 7,
      ...moves(2_010),
    })
    const { events } = (await trialOf(made)).run!
    const asked = events
      .map(({ goal }) => goal.event)
      .filter((event) => (event.kind === 'request' ? 'key' in event.operation : event.kind === 'fault'))
      .filter((event) => !('after' in event))
    expect(asked).toMatchObject([{ node: 'leader' }, { operation: write }, { operation: read, value: null }])
    const { step } = (await trialOf(await tickingIn(made, ...asked))).run!
    const results = [2_010, 4_500, 1_500].map((writeMs) => {
      const { faults, deeds } = moves(writeMs)
      const experiment = { ...step.experiment, deeds }
      const tried = runOfAttempt(step, { experiment, faults, finishAtMs: 7_000 }, 1)
      const happened = happeningsOf(tried.experiment, tried.events)
      const written = happened.find(({ event }) => event.kind === 'request' && event.operation['key'] === 'x')
      const { items } = evaluateChecks(step.checks, tried, null, step.experiment)
      return [written!.node!.telling === 'leader', items.slice(0, 3).every(({ passed }) => passed)]
    })
    expect(results).toEqual([
      [true, true],
      [false, true],
      [true, false],
    ])
  })

  test('the follower that restarts must be the one that crashed first', async () => {
    const crashOf = (target: string, atMs: number, untilMs: number | null = null): Fault => ({
      kind: 'crash',
      target,
      atMs,
      untilMs,
    })
    const made = taskOf({
      protocol: 'raft',
      nodes: 5,
      durationSeconds: 4,
      faults: [crashOf('follower', 1_500, 3_000), { ...crashOf('leader', 2_000, 2_200), kind: 'pause' }],
    })
    const event = { kind: 'fault', fault: 'crash', node: 'follower' }
    const pause = { kind: 'fault', fault: 'pause', node: 'leader' }
    const { works, run } = await trialOf(await tickingIn(made, event, pause, { ...event, kind: 'heal' }))
    const { step } = run!
    const results = [
      [crashOf('follower', 1_000, 3_500)],
      [crashOf('follower', 1_000), crashOf('follower', 3_300, 3_500)],
    ].map((crashes) => {
      const faults: Fault[] = [...crashes, { kind: 'pause', target: 'leader', atMs: 2_000, untilMs: 2_100 }]
      const tried = runOfAttempt(step, { experiment: step.experiment, faults, finishAtMs: 4_000 }, 1)
      return evaluateChecks(step.checks, tried, null, step.experiment)
        .items.slice(0, 3)
        .map(({ passed }) => passed)
    })
    expect([works, ...results]).toEqual([true, [true, true, true], [true, true, false]])
  })

  test('a hidden goal is graded by the teacher’s copy, and stays pending without it', async () => {
    const { checks, ...made } = await tickingIn(failover, crash, elected)
    const { guards } = (await trialOf({ ...made, checks })).run!
    const task = {
      ...made,
      perStudent: false,
      seeds: undefined,
      checks: [{ ...checks[0]!, hidden: true }, checks[1]!],
    }
    const file = JSON.parse(
      JSON.stringify(withGapsFilled(labWith(withGuards(task as RunStep, guards)))),
    ) as EditedLab
    const keyed = parseEditedLab(file, '')
    const sealed = labOf(sealedHomework(file as unknown as LabJson, keyed), { presets: [], folder: null })
    const step = sealed.steps[0] as ExperimentStep
    expect(step.checks.filter(({ kind }) => kind === 'event')).toMatchObject([{ event: elected }])
    const shown = [['task'], []].map((passed) =>
      progressScore(sealed, step, { answers: {}, runs: { task: 'run' }, passed }),
    )
    expect(shown).toMatchObject([
      { points: 0, pointsPending: 3 },
      { points: 0, pointsPending: 0 },
    ])
    const scores = []
    for (const target of ['leader', 'follower']) {
      const faults: Fault[] = [{ kind: 'crash', target, atMs: 2_000, untilMs: null }]
      const { experiment } = runOfAttempt(
        step,
        { experiment: step.experiment, faults, finishAtMs: 4_000 },
        step.experiment.seed,
      )
      const { fingerprint } = (await runExperiment(experiment, { skipsBlame: true })).record
      const run = {
        id: 'run',
        appVersion: '0.12.0',
        protocolVersion: '',
        fingerprint,
        experiment,
        file: null,
      }
      for (const lab of [keyed, { ...sealed, homework: undefined } as unknown as Lab]) {
        const submission = submissionText(lab, { format: 8, tasks: tasksOf(lab), runs: { task: run } })
        const [graded] = (await gradeSubmission('a.handin', submission, [lab])).steps
        scores.push([graded!.points, graded!.pointsPending])
      }
    }
    expect(scores).toEqual([
      [3, 0],
      [0, 3],
      [0, 0],
      [0, 3],
    ])
  })

  test('a write and a read that misses it, asked for in any order, have the shortcut of reading first', async () => {
    const ask = (atMs: number, operation: object) => ({
      kind: 'ask',
      client: 'u1',
      byUser: true,
      node: 'n3',
      atMs,
      operation,
    })
    const made = taskOf({
      protocol: 'primary-backup',
      nodes: 4,
      durationSeconds: 5,
      faults: [{ kind: 'pause', target: 'n2', atMs: 1_500, untilMs: 1_510 }],
      deeds: [ask(2_000, { f: 'write', key: 'x', value: 42 }), ask(3_000, { f: 'read', key: 'x' })],
    })
    const request = (f: string, more = {}) => ({
      kind: 'event',
      event: { kind: 'request', operation: { f, key: 'x' }, outcome: 'ok', ...more },
      label: text,
    })
    const passCounts = async (anyOrder: boolean): Promise<number[]> => {
      const checks = [request('write'), { ...request('read', { value: null }), anyOrder }] as LabCheck[]
      const { rows } = await trialOf({ ...made, checks, moves: { ...made.moves!, faults: ['pause'] } }, true)
      return rows
        .filter(({ title }) => title.key.startsWith('labFile.trial.request'))
        .map(({ passedCount }) => passedCount)
    }
    expect([await passCounts(true), await passCounts(false)]).toEqual([
      [0, 2],
      [0, 0],
    ])
  })

  test('an event that the start of the cluster has too fails the trial', async () => {
    const { works, rows } = await trialOf(await tickingIn(failover, elected))
    expect([works, rows.at(-1)!.kind]).toEqual([false, 'nothing'])
  })

  test('a crash at a key moment is met by the solution, and a crash at any time is then no idea of its own', async () => {
    const made = taskOf({
      protocol: 'two-phase-commit',
      nodes: 3,
      durationSeconds: 3,
      workload: { kind: 'bank', clients: 1, ratePerSecond: 4 },
      faults: [{ kind: 'crash', target: 'n1', atMs: 1_000, atMoment: 'yesVoteOnDisk' }],
    })
    const timed = await trialOf(await tickingIn(made, { ...crash, after: 'yesVoteOnDisk' }), true)
    const untimed = await trialOf(await tickingIn(made, crash), true)
    expect([timed.works, timed.rows.filter(isShortcut)]).toEqual([true, []])
    expect(untimed.rows.filter(isShortcut)).toMatchObject([{ offer: 'crash', passedCount: 10 }])
  })
})
