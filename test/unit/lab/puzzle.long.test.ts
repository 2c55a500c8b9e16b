import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { versionOf } from '../../../src/contract/merged-texts.ts'
import { UserError } from '../../../src/contract/user-error.ts'
import { correctReplay } from '../../../src/core/board/correct-replay.ts'
import { violationOf } from '../../../src/core/board/goal.ts'
import { playMoves } from '../../../src/core/board/play.ts'
import { playProblem } from '../../../src/core/board/puzzle-problem.ts'
import { puzzleView } from '../../../src/core/board/puzzle-result.ts'
import { studentPuzzle } from '../../../src/core/board/student-puzzle.ts'
import { checkTrace } from '../../../src/core/check/run/check-trace.ts'
import { checkSetup, runSetup } from '../../../src/core/experiment/run-setup.ts'
import { forStudent } from '../../../src/host/labs/for-student.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import type { PuzzleStep, StoredPlay } from '../../../src/core/lab/board/puzzle.ts'
import { Simulation } from '../../../src/core/simulator/simulation.ts'
import { formatText } from '../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { parseLab } from '../../../src/host/labs/files/lab-file.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { withFactsFilledIn } from '../../../src/host/labs/lab-explanation.ts'
import { installLab, readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../src/host/labs/progress/lab-progress.ts'
import { puzzlesApi } from '../../../src/host/labs/puzzles-api.ts'
import { builtInPuzzles } from './built-in-puzzles.ts'

/** The revision of 0.4.0, which has idle nodes and random openings, as a teacher's puzzle may. */
const released = 'resources/lab-revisions/79d9bcb0/labs'
const path = `${released}/whose-value/lab.json`
const lab = readLab(path)
const step = stepOf(lab, 'two-values', ['puzzle'])
const puzzleOf = (student: string): PuzzleStep =>
  studentPuzzle(stepOf(forStudent(lab, student), step.id, ['puzzle']))
const { solution } = puzzleOf('Ada')
/** P2c applies when the second proposer has its majority of promises. */
const secondPromise = solution.findLastIndex((move) => move.endsWith(' Promise')) + 1

describe.each(builtInPuzzles().map(({ lab: id, step: puzzle }) => [puzzle.id, id, puzzle] as const))(
  'the puzzle %s',
  (_, id, puzzle) => {
    test('can be won by a student, and not on the correct protocol', () => {
      expect(playProblem(id, puzzle, 1)).toBeNull()
    })

    test('has no idle node and no random opening', () => {
      expect(puzzleView(puzzle, { moves: [] })).toMatchObject({ idleNodes: [], step: { randomMoves: 0 } })
    })

    test('is an ordinary experiment whose run begins with the play’s events', () => {
      const play = playMoves(puzzle, puzzle.solution)
      const trace: TraceEvent[] = []
      const experiment = validExperiment(JSON.parse(JSON.stringify(play.experiment)) as object)
      new Simulation(runSetup(experiment), (event) => trace.push(event)).advance(play.trace.at(-1)!.timeUs)
      const ofNodes = (events: TraceEvent[]) =>
        events.filter(({ kind }) => kind !== 'injected' && kind !== 'healed')
      expect(ofNodes(trace)).toEqual(ofNodes(play.trace))
    })
  },
)

test('the run of a play that loses an increment reports the loss', () => {
  const puzzle = stepOf(readLab('resources/labs/holding-the-lock/lab.json'), 'lost-update', ['puzzle'])
  const { experiment } = playMoves(puzzle, puzzle.solution)
  const trace: TraceEvent[] = []
  new Simulation(runSetup(experiment), (event) => trace.push(event)).advance(60_000_000)
  expect(checkTrace({ ...checkSetup(experiment), checks: ['counter'] }, trace)).toMatchObject([
    { answer: 'illegal', kind: 'lost-write' },
  ])
})

test.for([
  [
    'updates a key that the run does not read at its end',
    { f: 'increment', key: 'x', by: 1 },
    /requests\.first\.operation\.key: "x".*c1, c2, c3/,
  ],
  [
    'its workload does not take',
    { f: 'write', key: 'c1', value: 1 },
    /steps\[0\]\.requests\.first\.operation\.f: "write" is not an operation of counter/,
  ],
] as const)('a request that %s is refused with its place', ([, operation, expected]) => {
  const text = readFileSync('resources/labs/holding-the-lock/lab.json', 'utf8')
  const file = JSON.parse(text) as { steps: { id: string }[] }
  const requests = { first: { client: 'c1', operation } }
  const steps = file.steps.filter(({ id }) => id === 'lost-update').map((item) => ({ ...item, requests }))
  expect(() => parseLab(JSON.stringify({ ...file, steps }), { presets: [], folder: null })).toThrow(expected)
})

test('a play has no final reads, so a missed write is called neither lost nor stale', () => {
  const puzzle = stepOf(readLab('resources/labs/r-plus-w/lab.json'), 'stale-read', ['puzzle'])
  const play = playMoves(puzzle, ['request write', 'deliver n1>n3 Store', 'request read'])
  expect(formatText(violationOf(play)!, 'en')).toBe(
    'A read misses a write that was acknowledged before the read began.',
  )
})

describe('the board', () => {
  const viewOf = (id: string, stepId: string, moves: string[]) =>
    puzzleView(stepOf(readLab(`resources/labs/${id}/lab.json`), stepId, ['puzzle']), { moves })

  test('says that the goal is out of reach once a client has its response, but not while it can retry', () => {
    const delivered = ['deliver c1>n1 Request']
    expect(viewOf('no-answer', 'pay-twice', [...delivered, 'deliver n1>c1 Response']).isLost).toBe(true)
    expect(viewOf('no-answer', 'pay-twice', [...delivered, 'drop n1>c1 Response']).isLost).toBe(false)
  })

  test('sets aside a learner that receives only hidden messages', () => {
    const puzzle = puzzleOf('Ada')
    expect(puzzleView(puzzle, { moves: [] }).idleNodes).toHaveLength(4)
  })

  test('shows no holder at the lock server once the lease has expired', () => {
    const holders = (moves: string[]) =>
      viewOf('holding-the-lock', 'lost-update', moves).position.nodes[0]!.view!.facts[0]!.value
    expect(holders(['deliver n3>n1 Acquire'])).toMatch(/: n3$/)
    expect(holders(['deliver n3>n1 Acquire', 'wait'])).toBe('–')
  })

  test('counts the reference solution as it counts the student’s moves, without drops', () => {
    // Two Prepares, two Votes and a crash. The two Commits are dropped.
    expect(viewOf('bank-without-coordinator', 'in-doubt', [])).toMatchObject({
      bestKnown: 7,
      countedBestKnown: 5,
    })
  })

  test('marks the proposer that must adopt the reported value', () => {
    expect(correctReplay(step, step.correct!, step.solution).differingNodes).toEqual(['n2'])
  })
})

describe('a student’s play', () => {
  const folder = mkdtempSync(join(tmpdir(), 'puzzle-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const registryOf = (only: Lab) => ({
    step: (_: unknown, id: string) => ({ lab: only, step: stepOf(only, id, ['puzzle']) }),
  })
  const start = (dataFolder: string, student = 'Ada') => {
    mkdirSync(join(folder, dataFolder), { recursive: true })
    const progress = new LabProgressStore(join(folder, dataFolder, 'labs.json'))
    return { progress, api: puzzlesApi(registryOf(forStudent(lab, student)) as never, progress) }
  }

  test('survives a restart, a refused move and a change of name', async () => {
    const { api } = start('restart')
    await api['labs.play'](lab.id, step.id, solution)
    await expect(api['labs.play'](lab.id, step.id, [solution[0]!, 'crash n1'])).rejects.toThrow(
      'Move 2, “crash n1”',
    )
    const renamed = await start('restart', 'Grace').api['labs.puzzle'](lab.id, step.id)
    expect(renamed).toMatchObject({ isWon: false, problem: { key: 'puzzle.impossibleMove' } })
    const view = await start('restart').api['labs.puzzle'](lab.id, step.id)
    expect(view.moves.map(({ move }) => move.text)).toEqual(solution)
  })

  test('is not replaced by a tab that has not seen its moves, also if another computer made them', async () => {
    const [here, elsewhere] = [start('two').api, start('two').api]
    await elsewhere['labs.play'](lab.id, step.id, solution.slice(0, 2), [versionOf([])])
    const play = (shown: readonly string[]) =>
      here['labs.play'](lab.id, step.id, solution.slice(0, 1), [versionOf(shown)])
    await expect(play([])).rejects.toThrow('another tab')
    expect((await here['labs.puzzle'](lab.id, step.id)).moves).toHaveLength(2)
    expect((await play(solution.slice(0, 2))).moves).toHaveLength(1)
  })

  test('keeps its win after an undo, and its first prediction after starting over', async () => {
    const { api, progress } = start('final')
    await expect(api['labs.predict'](lab.id, step.id, 1)).rejects.toThrow('No move was made')
    await api['labs.play'](lab.id, step.id, solution)
    expect((await api['labs.predict'](lab.id, step.id, 1)).replay).toMatchObject({ differsAt: secondPromise })
    expect(await api['labs.play'](lab.id, step.id, [])).toMatchObject({ isWon: false, score: { points: 3 } })
    progress.reset(lab)
    await api['labs.play'](lab.id, step.id, solution)
    expect((await api['labs.predict'](lab.id, step.id, secondPromise)).score).toMatchObject({ points: 3 })
    expect(progress.of(lab.id).passed).toEqual([step.id])
  })

  test('cannot begin in a puzzle that is won without a move, and such a lab is not installed', async () => {
    const opening = [...step.opening, ...step.solution]
    const faulty = { ...lab, steps: [{ ...step, opening }] }
    const api = puzzlesApi(registryOf(faulty) as never, start('faulty').progress)
    await expect(api['labs.puzzle'](lab.id, step.id)).rejects.toThrow(/step 1 is faulty/)
    const file = JSON.parse(readFileSync(path, 'utf8')) as { steps: { id: string }[] }
    const steps = file.steps.map((item) => (item.id === step.id ? { ...item, opening } : item))
    expect(() => installLab(JSON.stringify({ ...file, id: 'own', steps }), folder)).toThrow(
      'goal: already holds',
    )
  })

  test('outside its lab can be won, but does not reveal the answer to the graded prediction', async () => {
    const api = puzzlesApi({ shipped: () => lab } as never, start('trial').progress)
    const tried = { lab: lab.id, step: step.id }
    const view = await api['labs.tryPuzzle']([...step.solution], null, tried)
    expect([view.isWon, view.step.correct, view.replay]).toEqual([true, undefined, null])
    await expect(api['labs.tryPuzzle']([...step.solution], 1, tried)).rejects.toThrow(
      'asks for no prediction',
    )
  })

  test('never shows the solution', async () => {
    const shown = [
      (await start('secret').api['labs.puzzle'](lab.id, step.id)).step,
      withFactsFilledIn(lab, {}),
    ]
    expect(JSON.stringify(shown)).not.toContain('"solution":["')
  })
})

describe('a submitted play', () => {
  const grade = async (play: StoredPlay, student = 'Ada') => {
    const submission = {
      kind: 'faultline-hand-in',
      format: 1,
      student,
      lab: { id: lab.id, hash: lab.hash },
      madeAt: '2026-01-01T00:00:00.000Z',
      answers: {},
      runs: {},
      plays: { [step.id]: play },
    }
    const { steps } = await gradeSubmission('a.handin', JSON.stringify(submission), [lab])
    const { points, items } = steps.find((graded) => graded.step === step.id)!
    return { points, reason: items.map(({ sentence }) => formatText(sentence, 'en')).join() }
  }
  const prediction = { moves: solution, move: secondPromise }

  test('earns half for the win, and a quarter each for its length and the prediction', async () => {
    expect(await grade({ moves: solution, prediction })).toEqual({ points: 4, reason: '' })
    expect((await grade({ moves: solution, prediction: { ...prediction, move: 1 } })).points).toBe(3)
    const play = playMoves(puzzleOf('Ada'), solution)
    for (let count = 0; count < 3; count++) play.take(play.legalMoves()[0]!.text)
    expect((await grade({ moves: play.moves.map(({ move }) => move.text), prediction })).points).toBe(3)
  })

  test('earns the points for a short win without a prediction too', async () => {
    expect((await grade({ moves: solution })).points).toBe(2 + 1)
  })

  test('loses nothing by dropping the messages that it does not need', async () => {
    const play = playMoves(puzzleOf('Ada'), solution)
    for (let count = 0; count < 3; count++)
      play.take(play.legalMoves().find(({ kind }) => kind === 'drop')!.text)
    expect((await grade({ moves: play.moves.map(({ move }) => move.text), prediction })).points).toBe(4)
  })

  test('earns nothing by the points that it claims, or under another name', async () => {
    expect((await grade({ moves: solution.slice(0, -1), points: 4 })).points).toBe(0)
    expect((await grade({ moves: solution, prediction }, 'Grace')).points).toBe(0)
  })

  test('is told which move is impossible, or that it has too many', async () => {
    const { points, reason } = await grade({ moves: solution.with(2, 'restart n3') })
    expect(points).toBe(0)
    expect(reason).toMatch(/step 3.*Move 3, “restart n3”/)
    await expect(grade({ moves: Array<string>(100_000).fill('wait') })).rejects.toThrow(
      /plays\.two-values\.moves: .*200/,
    )
  })
})

test.each([
  [{ solution: step.solution.slice(0, -1) }, /solution: does not win.* in flight: .*n2>n9 Accept/],
  [{ solution: ['deliver n1>n2 Vote'] }, /solution\[0\]: .* deliver n1>n7 Prepare/],
  [{ solution: [...step.solution, 'drop n2>n7 Prepare'] }, 'solution[12]: the puzzle is already won'],
  [{ opening: [...step.opening, ...step.solution] }, 'goal: already holds'],
  [{ opening: ['request C'] }, 'opening[0]: “request C”'],
  [{ roles: [['n1', 'n2', 'n7']] }, 'roles: with these roles shuffled'],
  [{ correct: { ...step.correct, differsIn: ['Prepare'] } }, 'correct.differsIn: '],
  [{ hidden: ['Acepted'] }, 'hidden[0]: "Acepted"'],
  [{ goal: [{ ...step.goal[0], check: 'R1' }] }, 'goal[0].check: "R1"'],
  [{ requests: { A: { ...step.requests['A'], client: 'c9' } } }, 'requests.A.client: '],
])('a teacher’s faulty puzzle is refused with the place: %#', (change, expected) => {
  const file = JSON.parse(readFileSync(path, 'utf8')) as { steps: { id: string }[] }
  const steps = file.steps.filter(({ id }) => id === step.id).map((original) => ({ ...original, ...change }))
  expect(() => {
    const changed = parseLab(JSON.stringify({ ...file, steps }), { presets: [], folder: null })
    const problem = playProblem(lab.id, stepOf(changed, step.id, ['puzzle']), 5)
    if (problem !== null) throw new UserError(problem)
  }).toThrow(expected)
})
