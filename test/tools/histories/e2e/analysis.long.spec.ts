import type { Locator, Page } from '@playwright/test'
import { expect, test } from '../../../e2e/app.fixture.ts'
import { axeViolations } from '../../../e2e/axe.ts'
import { recordedFile } from '../../../e2e/recorded-file.ts'
import { clippedTexts, untranslatedKeys } from '../../../e2e/screen-checks.ts'
import { t } from '../../../e2e/screen-text.ts'
import { Workbench } from '../../../e2e/workbench.ts'

/** Page object for the Histories screen. */
class AnalysisScreen {
  readonly page: Page
  readonly answer: Locator
  readonly counterexample: Locator
  readonly focusedOperation: Locator

  constructor(page: Page) {
    this.page = page
    this.answer = page.getByTestId('history-answer')
    this.counterexample = page.getByTestId('evidence-table')
    this.focusedOperation = page.getByTestId('focused-operation')
  }

  async show(): Promise<void> {
    await new Workbench(this.page).open('app.analysis')
    await expect(this.page.getByTestId('analysis')).toBeVisible()
  }

  async sample(id: string): Promise<void> {
    await this.page.locator(`[data-sample=${id}]`).click()
    await expect(this.answer).toBeVisible()
  }

  /** Drops a file with this text onto the page. */
  async drop(name: string, text: string): Promise<void> {
    const transfer = await this.page.evaluateHandle(
      ([name, text]) => {
        const transfer = new DataTransfer()
        transfer.items.add(new File([text], name))
        return transfer
      },
      [name, text] as const,
    )
    await this.page.getByTestId('analysis').dispatchEvent('drop', { dataTransfer: transfer })
  }
}

async function screenProblemsOf(page: Page): Promise<string[]> {
  const found = [untranslatedKeys, clippedTexts].map((check) => page.evaluate(check))
  return (await Promise.all([...found, axeViolations(page)])).flat()
}

test('A counterexample can be navigated by keyboard, and a refused or ambiguous history is accessible', async ({
  app: page,
}) => {
  const analysis = new AnalysisScreen(page)
  await analysis.show()
  expect(await screenProblemsOf(page)).toEqual([])
  await analysis.sample('stale-read')
  await expect(analysis.answer).toHaveAttribute('data-answer', 'illegal')
  await expect(analysis.counterexample.getByRole('row')).not.toHaveCount(0)
  expect(await screenProblemsOf(page)).toEqual([])

  await page.keyboard.press(']')
  await expect(analysis.focusedOperation).toContainText(t('analysis.isEvidence'))
  const first = await analysis.focusedOperation.textContent()
  await page.keyboard.press(']')
  await expect(analysis.focusedOperation).not.toHaveText(first!)
  await page.getByTestId('history-canvas').focus()
  await page.keyboard.press('Home')
  const home = await analysis.focusedOperation.textContent()
  await page.keyboard.press('ArrowRight')
  await expect(analysis.focusedOperation).not.toHaveText(home!)
  await page.keyboard.press('Escape')
  await expect(analysis.focusedOperation).toHaveText('')

  const all = page.getByRole('button', { name: t('analysis.fit'), exact: true })
  await page.keyboard.press('f')
  await expect(all).toBeDisabled()
  await page.keyboard.press('e')
  await expect(all).toBeEnabled()
  await page.getByRole('button', { name: t('analysis.close') }).click()
  await expect(page.locator('[data-sample]').first()).toBeVisible()

  await analysis.drop('torn.edn', '{:type :invoke, :process')
  await expect(page.getByTestId('refusal')).toBeVisible()
  expect(await screenProblemsOf(page)).toEqual([])
  const rows = ['put,x,1,0,4', 'put,y,2,10,14', 'get,y,2,20,24', 'get,x,1,30,34']
  await analysis.drop('log.csv', ['op,slot,value,start_ms,end_ms', ...rows].join('\n'))
  await expect(page.getByTestId('reading-choices')).toBeVisible()
  expect([...(await page.evaluate(clippedTexts)), ...(await axeViolations(page))]).toEqual([])
})

test(
  'A lost update shows its dependency cycle, and clicking an edge focuses its operations',
  { tag: '@soak' },
  async ({ app: page }) => {
    const analysis = new AnalysisScreen(page)
    await analysis.show()
    await analysis.sample('lost-update')
    const edges = page.getByTestId('cycle').getByRole('button')
    await expect(edges).toHaveCount(2)
    await edges.first().click()
    await expect(analysis.focusedOperation).toContainText('append x')
    expect(await screenProblemsOf(page)).toEqual([])
    await page.getByLabel(t('analysis.level')).selectOption('read-committed')
    await page.getByRole('button', { name: t('analysis.check'), exact: true }).click()
    await expect(analysis.answer).toHaveAttribute('data-answer', 'ok')
  },
)

test(
  'A run from the library opens in Histories with its history and verdict',
  { tag: '@soak' },
  async ({ app: page, dataFolder }) => {
    const workbench = new Workbench(page)
    const analysis = new AnalysisScreen(page)
    const file = await recordedFile('stale-read', 1, dataFolder)
    await workbench.open('app.runs')
    const chooser = page.waitForEvent('filechooser')
    await workbench.button('runs.import').click()
    await (await chooser).setFiles(file)
    await page.locator('tr[data-run]').getByRole('checkbox').check()
    await page.getByRole('button', { name: t('analysis.analyse') }).click()
    await expect(analysis.answer).toHaveAttribute('data-answer', 'illegal')
    await expect(page.getByTestId('history-canvas')).toBeVisible()
    expect(await screenProblemsOf(page)).toEqual([])
  },
)
