/** Measures how often a puzzle is won without understanding it. The prediction is taken to be right. */
import { prng, type Prng } from '../../../src/core/base/prng.ts'
import { studentSeed } from '../../../src/core/lab/for-student.ts'
import { differsByStudent, type PuzzleStep } from '../../../src/core/lab/puzzle.ts'
import { isWon } from '../../../src/core/puzzle/goal.ts'
import { Play } from '../../../src/core/puzzle/play.ts'
import { winProblem } from '../../../src/core/puzzle/puzzle-result.ts'
import { studentPuzzle, winAmong } from '../../../src/core/puzzle/student-puzzle.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'

export function builtInPuzzles(): { lab: string; step: PuzzleStep }[] {
  return readLabs((problem) => {
    throw new Error(problem)
  }).flatMap(({ id, steps }) => steps.flatMap((step) => (step.kind === 'puzzle' ? [{ lab: id, step }] : [])))
}

export const isWarmUp = (step: PuzzleStep): boolean => !differsByStudent(step)

export function puzzleOdds(lab: string, step: PuzzleStep, students: number, playsPerStudent: number) {
  const puzzles = Array.from({ length: students }, (_, index) =>
    studentPuzzle({ ...step, seed: studentSeed(lab, `Student ${index + 1}`) }),
  )
  const share = (results: readonly boolean[]): number => results.filter(Boolean).length / results.length
  const random = prng(1, step.id)
  const atRandom = (drops: boolean): number =>
    share(
      puzzles.flatMap((puzzle) =>
        Array.from({ length: playsPerStudent }, () => winsAtRandom(puzzle, random, drops)),
      ),
    )
  const pairs = puzzles.flatMap((own) =>
    puzzles.filter((other) => other !== own).map(({ solution }) => ({ own, solution })),
  )
  // The same pair of versions recurs often.
  const known = new Map<string, number>()
  const wins = pairs.map(({ own, solution }) => {
    const key = JSON.stringify([own.opening, own.requests, own.solution.length, solution])
    const length = known.get(key) ?? winAmong(own, solution)?.length ?? Infinity
    known.set(key, length)
    const isShort = length <= own.solution.length + own.spareMoves
    return { withSkips: isShort, asIs: isShort && winProblem(own, solution.slice(0, length)) === null }
  })
  return {
    solvable: puzzles.filter((puzzle) => winProblem(puzzle, puzzle.solution) === null).length,
    versions: new Set(puzzles.map(({ opening, requests }) => JSON.stringify([opening, requests]))).size,
    random: atRandom(true),
    randomWithoutDrops: atRandom(false),
    copied: share(wins.map(({ asIs }) => asIs)),
    copiedWithSkips: share(wins.map(({ withSkips }) => withSkips)),
  }
}

function winsAtRandom(puzzle: PuzzleStep, random: Prng, drops: boolean): boolean {
  const play = new Play(puzzle)
  while (play.moves.length < puzzle.solution.length + puzzle.spareMoves) {
    const moves = play.legalMoves().filter(({ kind }) => drops || kind !== 'drop')
    if (moves.length === 0) return false
    play.take(random.pick(moves).text)
    if (isWon(play)) return true
  }
  return false
}
