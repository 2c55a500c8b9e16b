import '../catalogue.ts'
import { join } from 'node:path'
import { isScored, pointsOf, roundedPoints, scoreText } from '../../src/core/lab/score.ts'
import { formatText } from '../../src/core/text/format.ts'
import { readLabs } from '../../src/host/labs/labs.ts'
import { isSoak } from '../soak.ts'
import { expect, test } from './app.fixture.ts'
import { LabPlayer } from './lab-player.ts'

/** A folder that gets a picture of every step that shows a result. */
const pictures = process.env.FAULTLINE_LAB_PICTURES
const labs = isSoak ? readLabs((problem) => expect(problem).toBeUndefined()) : []

for (const [index, lab] of labs.entries()) {
  // A test of a solution costs many seeds. programming.long.spec.ts plays one lab that is all programming.
  if (lab.steps.every(({ kind }) => ['story', 'prediction', 'programming', 'explanation'].includes(kind)))
    continue
  const language = index === 0 ? 'zh-CN' : 'en'
  test(
    `The right answers to ${lab.id} earn full points on the screen`,
    { tag: ['@soak', '@node'] },
    async ({ app, dataFolder }) => {
      const player = new LabPlayer(app, dataFolder, lab, language)
      await player.open()
      for (const [position, step] of player.lab.steps.entries()) {
        await test.step(step.id, () => player.answer(step))
        if (step.kind === 'explanation') await expect(app.locator('.now .note')).toHaveCount(0)
        const name = `${lab.id}-${String(position + 1).padStart(2, '0')}-${step.kind}.png`
        if (pictures !== undefined && !['story', 'prediction', 'estimate'].includes(step.kind)) {
          await expect(app.locator('section[aria-busy=true]')).toHaveCount(0)
          await app.screenshot({ path: join(pictures, name) })
        }
        if (position < lab.steps.length - 1) await player.next(step)
      }
      const sum = (isPending: boolean): number =>
        lab.steps
          .filter(isScored)
          .reduce(
            (total, step) => total + ((step.kind === 'free-text') === isPending ? pointsOf(step) : 0),
            0,
          )
      const [points, pointsPending] = [roundedPoints(sum(false)), sum(true)]
      await expect(app.getByTestId('lab-points')).toHaveText(
        formatText(scoreText({ points, pointsPending, pointsMax: points + pointsPending }), language),
      )
    },
  )
}
