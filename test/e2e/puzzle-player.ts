/** Plays puzzles on the screen. */
import { expect, type Page } from '@playwright/test'
import { studentSetting } from '../../src/contract/api.ts'
import { studentPuzzle } from '../../src/core/board/student-puzzle.ts'
import { isPrediction } from '../../src/core/lab/grading/answers.ts'
import { forStudent } from '../../src/host/labs/for-student.ts'
import type { Lab } from '../../src/core/lab/lab.ts'
import type { PuzzleStep } from '../../src/core/lab/board/puzzle.ts'
import { languages } from '../../src/core/text/language.ts'
import { readLabs } from '../../src/host/labs/labs.ts'
import { request } from './app-request.ts'
import { uiTexts } from './screen-text.ts'

export interface LabPuzzle {
  readonly lab: Lab
  readonly index: number
  /** The student's version, with its solution. */
  readonly puzzle: PuzzleStep
}

const student = 'Ada'

export function builtInPuzzles(): LabPuzzle[] {
  const labs = readLabs((problem) => expect(problem).toBeUndefined()).map((lab) => forStudent(lab, student))
  return labs.flatMap((lab) =>
    lab.steps.flatMap((step, index) =>
      step.kind === 'puzzle' ? [{ lab, index, puzzle: studentPuzzle(step) }] : [],
    ),
  )
}

/** Gives the student's name and the predictions that lock the puzzle, and opens it. */
export async function openPuzzle(page: Page, { lab, index }: LabPuzzle): Promise<void> {
  const { layout } = await request(page, 'settings.get')
  await request(page, 'settings.set', { layout: { ...layout, [studentSetting]: student } })
  for (const step of lab.steps.slice(0, index).filter(isPrediction))
    await request(page, 'labs.answer', lab.id, step.id, 'options' in step ? step.options[0]!.id : 1)
  await page.evaluate((hash) => history.replaceState(null, '', hash), `#lab=${lab.id}`)
  await page.reload()
  await page.locator('[data-step]').nth(index).click()
  await expect(page.getByTestId('puzzle')).toHaveAttribute('aria-busy', 'false')
}

/** Makes the moves, each once the one before it is drawn. */
export async function playMoves(
  page: Page,
  moves: readonly string[],
  by: 'mouse' | 'keyboard' = 'mouse',
): Promise<void> {
  const board = page.getByTestId('puzzle')
  let count = Number(await board.getAttribute('data-moves'))
  for (const move of moves) {
    const button = `[data-move="${move}"]`
    if (move.startsWith('lie ')) await lie(page, move, by)
    else if (by === 'mouse') await page.locator(button).click()
    else await pressOn(page, button)
    await expect(board).toHaveAttribute('data-moves', String(++count))
  }
}

/** A message's lies are in a menu. */
async function lie(page: Page, move: string, by: 'mouse' | 'keyboard'): Promise<void> {
  const [, message, name] = /^lie (.+) (\S+)$/.exec(move)!
  const menu = `[data-message]:has([data-move="drop ${message}"]) [aria-haspopup]`
  const labels = languages.map((language) => uiTexts(language)(`lie.${name}.label`))
  const item = page.getByRole('menuitem', { name: new RegExp(labels.join('|')) })
  await (by === 'mouse' ? page.locator(menu).click() : pressOn(page, menu))
  await (by === 'mouse' ? item.click() : item.press('Enter'))
}

/** Reaches a move with the arrow key, from wherever the screen has put the focus, and presses Enter. */
export async function pressOn(page: Page, selector: string): Promise<void> {
  const count = await page.locator('button').count()
  for (let i = 0; i < count && (await page.locator(`${selector}:focus`).count()) === 0; i++)
    await page.keyboard.press('ArrowDown')
  await expect(page.locator(selector)).toBeFocused()
  await page.keyboard.press('Enter')
}

export async function predict(page: Page, move: number): Promise<void> {
  await page.locator(`button[data-number="${move}"]`).click()
  await page.getByTestId('predict').click()
  await expect(page.getByTestId('puzzle-comparison')).toBeVisible()
}
