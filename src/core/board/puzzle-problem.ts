/** Verifies a teacher's puzzle by playing it. */
import { shownGoals } from '../lab/events/goal-terms.ts'
import { studentSeed } from '../lab/for-student.ts'
import type { Lab } from '../lab/lab.ts'
import { differsByStudent, type PuzzleStep } from '../lab/board/puzzle.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../text/catalogue-text.ts'
import { correctReplay, correctRules } from './correct-replay.ts'
import { holds, isWon } from './goal.ts'
import { Play, playMoves } from './play.ts'
import { notPossible, openingProblem, scriptProblems } from './script-problem.ts'
import { studentPuzzle, winAmong } from './student-puzzle.ts'

/** The problems of a lab's puzzles and own plays, each after its path in the file. */
export function playProblems({ id, steps }: Lab, studentCount: number): CatalogueText[] {
  return steps.flatMap((step, index) => {
    if (step.kind === 'play' && typeof step.play !== 'string')
      return scriptProblems(step.play).map((problem) => prefixed(`steps[${index}].play.`, problem))
    const problem = step.kind === 'puzzle' ? playProblem(id, step, studentCount) : null
    return problem === null ? [] : [prefixed(`steps[${index}].`, problem)]
  })
}

/** The first problem of the puzzle as written, or else of one of so many students' versions. */
export function playProblem(lab: string, step: PuzzleStep, studentCount: number): CatalogueText | null {
  const problem = solutionProblem(studentPuzzle(step))
  if (problem !== null || !differsByStudent(step)) return problem
  for (let index = 1; index <= studentCount; index++) {
    const puzzle = studentPuzzle({ ...step, seed: studentSeed(lab, `student ${index}`) })
    const own = solutionProblem(puzzle)
    if (own !== null) return problemAt('roles', textFor('puzzle.failsForStudent', { problem: own }))
  }
  return null
}

export function solutionProblem(puzzle: PuzzleStep): CatalogueText | null {
  const { solution, correct } = puzzle
  const start = new Play(puzzle)
  const opening = openingProblem(start)
  if (opening !== null) return opening
  if (isWon(start)) return problemAt('goal', textFor('puzzle.wonWithoutMove'))
  if (puzzle.isSealed) return null
  const play = playMoves(puzzle, solution)
  const { length } = play.moves
  if (length < solution.length) return problemAt(`solution[${length}]`, notPossible(solution[length]!, play))
  const unmet = puzzle.goal.findIndex((condition) => !holds(condition, play))
  if (unmet !== -1) return problemAt('solution', goalNotMet(unmet, play))
  const count = winAmong(puzzle, solution)!.length
  if (count < length) return problemAt(`solution[${count}]`, textFor('puzzle.alreadyWon'))
  const shown = shownGoals(puzzle.goal)
  if (
    shown.length < puzzle.goal.length &&
    (winAmong({ ...puzzle, goal: shown }, solution)?.length ?? 0) < length
  )
    return problemAt('goal', textFor('puzzle.hiddenTooLate'))
  if (correct === undefined) return null
  if (winAmong({ ...puzzle, ...correctRules(puzzle, correct) }, solution) !== null)
    return problemAt('correct', textFor('puzzle.winsOnCorrect'))
  return correctReplay(puzzle, correct, solution).differsAt === null
    ? problemAt('correct.differsIn', textFor('puzzle.noDifference'))
    : null
}

function goalNotMet(index: number, { position }: Play): CatalogueText {
  const messages = position.messages.map(({ from, to, message }) => `${from}>${to} ${message.type}`)
  return textFor('puzzle.goalNotMet', { index, messages: messages.join('; ') || textFor('validation.none') })
}
