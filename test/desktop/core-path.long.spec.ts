import '../catalogue.ts'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { corePath } from '../../src/core/lab/course.ts'
import { isScored, pointsOf, roundedPoints } from '../../src/core/lab/grading/score.ts'
import { readLab } from '../../src/host/labs/labs.ts'
import { LabPlayer } from '../e2e/lab-player.ts'
import { uiTexts } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'

const t = uiTexts('zh-CN')

for (const id of corePath)
  test(
    `${id} is taken in Chinese, up to its report and its graded submission`,
    { tag: '@soak' },
    async ({ desktop, home, program, openWindow }) => {
      test.setTimeout(900_000)
      const { app } = await openWindow()
      const click = (key: string) =>
        app
          .getByRole('button', { name: t(key), exact: true })
          .first()
          .click()
      const player = new LabPlayer(app, program.dataFolder, readLab(`resources/labs/${id}/lab.json`), 'zh-CN')
      const { steps, title } = player.lab
      await player.open()
      for (const step of steps) {
        await test.step(step.id, () => player.answer(step))
        await player.photograph(step)
        if (step !== steps.at(-1)) await player.next(step)
      }

      const [report, submission] = [join(home, 'report.html'), join(home, 'work.handin')]
      await app.locator('[data-format=html]').click()
      await desktop.save(report)
      await expect.poll(() => existsSync(report)).toBe(true)
      expect(readFileSync(report, 'utf8')).toContain(title['zh-CN'])
      await click('labs.saveSubmission')
      await desktop.save(submission)
      await expect.poll(() => existsSync(submission)).toBe(true)

      await click('labs.back')
      await new Workbench(app).choose('labs.forTeachers', 'labs.grade', t)
      await click('labs.chooseFiles')
      await desktop.open(submission)
      const automatic = steps.filter(isScored).filter(({ kind }) => kind !== 'free-text')
      const points = roundedPoints(automatic.reduce((sum, step) => sum + pointsOf(step), 0))
      await expect(
        app.getByRole('row', { name: /Ada/ }).getByRole('cell', { name: new RegExp(`^${points} `) }),
      ).toBeVisible()
    },
  )
