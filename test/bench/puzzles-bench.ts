import { builtInPuzzles, isWarmUp, puzzleOdds } from '../unit/lab/puzzle-odds.ts'
import type { Figure } from './figure.ts'

const students = 50
const playsPerStudent = 4

/** For each built-in puzzle: who can win it, and how often random play or a classmate's moves win it in few enough moves. */
export function puzzlesBench(emit: (figure: Figure) => void): void {
  for (const { lab, step } of builtInPuzzles()) {
    const odds = puzzleOdds(lab, step, students, playsPerStudent)
    const limit = isWarmUp(step) ? null : ({ is: 'below', value: 5 } as const)
    const percent = (name: string, share: number): void =>
      emit({ name: `${step.id}: ${name}`, value: 100 * share, unit: '%', limit, detail: '' })
    emit({
      name: `${step.id}: students with a solution`,
      value: odds.solvable,
      unit: `of ${students}`,
      limit: { is: 'above', value: students - 1 },
      detail: `${odds.versions} versions`,
    })
    percent('random play', odds.random)
    percent('random play without drops', odds.randomWithoutDrops)
    percent('a classmate’s moves', odds.copied)
    percent('a classmate’s possible moves', odds.copiedWithSkips)
  }
}
