import { expect, test } from 'vitest'
import { playProblem } from '../../../src/core/board/puzzle-problem.ts'
import { breadth } from '../../soak.ts'
import { builtInPuzzles } from './built-in-puzzles.ts'

test.each(builtInPuzzles())('the puzzle $step.id can be won by each student', ({ lab, step }) => {
  expect(playProblem(lab, step, breadth(2, 50))).toBeNull()
})
