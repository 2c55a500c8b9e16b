/** The CPU time of the whole app for a letter of a teacher's comment, in a class whose every step has a mark. */
import { join } from 'node:path'
import { editedSheet } from '../../src/core/lab/grading/marks.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { handOver } from '../desktop/ordinary-user.ts'
import { t } from '../e2e/screen-text.ts'
import { writeClass } from '../unit/grading/marked-class.ts'
import { untilRest } from './click-cost.ts'
import { quantile, sortAscending, type Figure } from './figure.ts'
import { withWindow, type Started } from './fresh-window.ts'
import { requestIn } from './late-clicks.ts'
import { ratioInTurns } from './ratio-in-turns.ts'

const [letters, pauseMs] = [' timer fired first, and on which node?', 200]
/** V8 collects the graders' heaps once they are idle, which can double the cost of one round. */
const roundCount = 3

export async function commentBench(report: (figure: Figure) => void): Promise<void> {
  report({
    name: 'a letter of a comment with 300 students, CPU s',
    ...(await ratioInTurns([() => letterSeconds(300), () => letterSeconds(30)], 1)),
    unit: 'of one with 30',
    limit: { is: 'below', value: 2 },
  })
}

function letterSeconds(studentCount: number): Promise<number> {
  return withWindow(
    () => rootFolder,
    async (app) => {
      await beginComment(app, studentCount)
      const costs: number[] = []
      for (let round = 0; round < roundCount; round++) {
        const before = await untilRest(app)
        await app.page.keyboard.type(letters, { delay: pauseMs })
        costs.push(((await untilRest(app)) - before) / letters.length)
      }
      return quantile(sortAscending(costs), 0.5)
    },
  )
}

async function beginComment({ page, program, drop }: Started, studentCount: number): Promise<void> {
  const request = requestIn(page)
  const folder = join(program.dataFolder, '../class')
  const files = await writeClass(program.dataFolder, folder, studentCount)
  handOver(folder)
  page.setDefaultTimeout(600_000)
  await page.locator('main button:enabled').first().waitFor()
  await drop(files)
  await page.getByTestId('class-grid').waitFor()
  const edit = { writer: 'bench', markedAt: new Date().toISOString() }
  const sheets = (await request('grading.class')).submissions.map(({ grade }) => {
    const own = grade!.steps.map((step) =>
      editedSheet([], grade!, step, { points: 1, comment: 'Why?' }, edit),
    )
    return { ...own[0]!, marks: own.flatMap(({ marks }) => marks) }
  })
  await request('grading.mark', sheets)
  await page.reload()
  await page.locator('[data-cell^="why/"]:has(.sign)').first().click()
  await page.getByRole('textbox', { name: t('class.comment') }).fill('Which')
}
