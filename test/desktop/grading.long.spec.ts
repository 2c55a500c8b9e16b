import '../catalogue.ts'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { languages } from '../../src/core/text/language.ts'
import { axeViolations } from '../e2e/axe.ts'
import { uiTexts } from '../e2e/screen-text.ts'
import { writeClass } from '../unit/grading/marked-class.ts'
import { expect, test } from './desktop.fixture.ts'
import { handOver } from './ordinary-user.ts'

test.use({ screenSize: { width: 1366, height: 768 } })

for (const language of languages)
  test(
    `a question is graded for 30 students with two keys each, and the marks outlast a kill, in ${language}`,
    { tag: language === 'en' ? [] : ['@soak'] },
    async ({ desktop, home, program, openWindow }) => {
      test.slow()
      const t = uiTexts(language)
      const settings = { format: 2, language, theme: language === 'en' ? 'light' : 'dark', layout: {} }
      writeFileSync(join(program.dataFolder, 'settings.json'), JSON.stringify(settings))
      const files = await writeClass(program.dataFolder, join(home, 'class'), 30)
      handOver(home)
      const { app, drop } = await openWindow()
      await desktop.maximize()
      await drop(files)
      const rows = app.getByTestId('class-grid').locator('tbody tr')
      await expect(rows).toHaveCount(30, { timeout: 0 })
      await expect(rows.first().locator('[data-cell]')).toHaveCount(8)
      await expect(rows.nth(14)).toBeInViewport({ ratio: 1 })
      // Students 5, 10 and so on crashed a follower, and 11 and 22 have no run.
      await expect(app.getByRole('columnheader').nth(2)).toContainText(
        t('class.passedOf', { done: 22, count: 30 }),
      )
      await expect(app.getByRole('columnheader').nth(2)).toContainText(t('class.missedBy', { count: 6 }))
      expect(await axeViolations(app)).toEqual([])

      await app.getByRole('button', { name: t('class.gradeStep', { number: 3, count: 30 }) }).click()
      await expect(app.getByTestId('work').locator('svg.chart')).toBeVisible()
      expect(await axeViolations(app)).toEqual([])
      const points = Array.from({ length: 30 }, (_, index) => String(index % 6))
      for (const key of points.flatMap((digit) => [digit, 'Enter'])) await app.keyboard.press(key)
      await expect(app.getByRole('dialog')).toContainText(t('class.doneTitle', { number: 3 }))
      await app.keyboard.press('Enter')
      await expect(app.getByTestId('written-answer')).toContainText('first of the runs 001')

      await app.keyboard.press('Tab')
      await app.keyboard.type('Half a sent')
      await expect
        .poll(() => readFileSync(join(program.dataFolder, 'teacher-points.json'), 'utf8'))
        .toContain('Half a sent')
      await program.kill()
      const { app: restarted } = await openWindow()
      await restarted.evaluate(() => void (location.hash = '#screen=class'))
      await expect(restarted.locator('[data-cell^="why/"]')).toHaveText(points)
      await restarted.locator('[data-cell^="lesson/"]').first().click()
      await expect(restarted.getByRole('textbox', { name: t('class.comment') })).toHaveValue('Half a sent')
    },
  )
