import '../catalogue.ts'
import { correctReplay } from '../../src/core/board/correct-replay.ts'
import { pointsOf } from '../../src/core/lab/grading/score.ts'
import { isSoak } from '../soak.ts'
import { request } from './app-request.ts'
import { expect, test } from './app.fixture.ts'
import { axeViolations } from './axe.ts'
import { builtInPuzzles, openPuzzle, playMoves, predict, pressOn } from './puzzle-player.ts'
import { t } from './screen-text.ts'

test('The first puzzle can be won by keyboard, keeps its moves after a reload, and shows the correct protocol', async ({
  app,
}) => {
  const deliver = 'deliver c1>n1 Request'
  await app.getByRole('heading', { level: 1 }).waitFor()
  await app.evaluate(() => void (location.hash = '#screen=puzzle'))
  await expect(app.getByRole('heading', { level: 1 })).toBeFocused()
  await playMoves(app, ['drop c1>n1 Request'], 'keyboard')
  await app.getByRole('button', { name: t('board.undo') }).press('Enter')
  await expect(app.getByRole('heading', { level: 1 })).toBeFocused()
  await playMoves(app, ['wait'], 'keyboard')
  await app.keyboard.press('Control+z')
  await expect(app.getByTestId('puzzle')).toHaveAttribute('data-moves', '0')
  await playMoves(app, [deliver, 'wait'], 'keyboard')

  await app.reload()
  await expect(app.getByTestId('puzzle')).toHaveAttribute('data-moves', '2')
  expect(await axeViolations(app)).toEqual([])
  await playMoves(app, [deliver], 'keyboard')
  await expect(app.getByRole('status')).toContainText(t('board.won', { count: 3 }))
  // The account had 100, and each payment takes 10.
  await expect(app.getByRole('group', { name: 'n1' })).toContainText(/a1\s*80/)

  await pressOn(app, '[data-number="3"]')
  await app.keyboard.press('Tab')
  await app.keyboard.press('Enter')
  await expect(app.locator('[data-result]')).toContainText(t('board.right', { number: 3 }))
  await expect(app.getByRole('group', { name: 'n1' })).toContainText([/a1\s*80/, /a1\s*90/])
})

// Drawing the student's openings takes time, also in a run that leaves these tests out.
for (const [number, found] of (isSoak ? builtInPuzzles() : []).entries()) {
  const { lab, puzzle } = found
  test(
    `The model solution of ${lab.id}/${puzzle.id} earns full points on the screen, across a reload`,
    { tag: '@soak' },
    async ({ app }) => {
      await request(app, 'settings.set', { theme: number % 2 === 0 ? 'dark' : 'light' })
      await openPuzzle(app, found)
      await playMoves(app, puzzle.solution.slice(0, -1))
      await app.reload()
      await expect(app.getByTestId('puzzle')).toHaveAttribute(
        'data-moves',
        String(puzzle.solution.length - 1),
      )
      expect(await axeViolations(app)).toEqual([])
      await playMoves(app, puzzle.solution.slice(-1), 'keyboard')
      if (puzzle.correct !== undefined)
        await predict(app, correctReplay(puzzle, puzzle.correct, puzzle.solution).differsAt!)
      const max = pointsOf(puzzle)
      await expect(app.getByTestId('puzzle-points')).toHaveText(t('board.points', { points: max, max }))
      await expect(app.getByRole('main')).not.toContainText(/\b(board|says)\.\w|\{n\d\}/)
      expect(await axeViolations(app)).toEqual([])

      await app.getByRole('button', { name: t('board.openRun') }).click()
      await expect(app.getByTestId('phase')).toHaveText(t('bench.recorded'))
    },
  )
}
