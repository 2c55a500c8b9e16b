/** What only the window has: its menu bar, a PDF without a dialog, a page that cannot leave, and an end that gives everything back. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { words } from '../../src/main/words.ts'
import { expect, test as base } from './app.fixture.ts'
import { menuPaths } from './stand-in/menu-paths.ts'
import { Screen } from './stand-in/screen.ts'
import { Workbench } from './workbench.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const sample = fileURLToPath(new URL('../../resources/histories/stale-read.edn', import.meta.url))

const test = base.extend<{ window: Screen }>({
  window: async ({ page, dataFolder }, use) => {
    const window = new Screen(page, root, { ...process.env, FAULTLINE_DATA: dataFolder })
    await window.shown
    await use(window)
    expect(await window.ended(), 'exit code of the app').toBe(0)
  },
})

test('The menu bar speaks the language of the screen, opens a history past the page and says what this is', async ({
  page,
  window,
}) => {
  const { en, 'zh-CN': zh } = words
  window.choose(sample)
  await window.ask('pressMenu', en.file, en.open)
  await expect(page.getByRole('main')).toContainText('stale-read')
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByLabel('简体中文').check()
  await expect(page.getByRole('heading', { name: '设置' })).toBeVisible()
  // The menu is made anew a moment after the screen.
  await expect(() => window.ask('pressMenu', ...menuPaths('zh-CN').about)).toPass()
  expect(window.said).toEqual([expect.stringContaining(zh.stays)])
  await window.close()
})

test('A report becomes a PDF without a question, a run file opens on the screen, and the page cannot leave', async ({
  page,
  window,
  dataFolder,
}) => {
  const bench = new Workbench(page)
  await bench.runShortly('A short one')
  await page.getByRole('button', { name: 'Runs', exact: true }).click()
  await page.locator('[data-run]').getByRole('button', { name: 'Export' }).click()
  const saved = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: 'PDF' }).click()
  const pdf = readFileSync(await (await saved).path())
  expect(pdf.subarray(0, 4).toString()).toBe('%PDF')

  const runs = join(dataFolder, 'runs')
  await window.ask('tellApp', 'second-instance', ['faultline', ...readdirSync(runs)], runs)
  await expect(page.getByRole('button', { name: 'Close the run' })).toBeVisible()

  // What is shown stands behind the # a little later.
  const place = (): string => page.url().replace(/#.*/, '')
  const address = place()
  await page.evaluate(() => (location.href = 'https://example.org/'))
  const popup = page.waitForEvent('popup')
  await page.evaluate(() => void open('about:blank'))
  await expect.poll(async () => (await popup).isClosed()).toBe(true)
  expect(place()).toBe(address)
  await window.close()
})

test('Whoever quits twice in mid-run, while a file is being read, leaves nothing behind', async ({
  page,
  window,
}) => {
  await page.getByRole('button', { name: 'See a leader die' }).click()
  await expect(page.locator('.node[data-look=leader]').first()).toBeVisible()
  window.choose(sample)
  await window.ask('pressMenu', words.en.file, words.en.open)
  for (let press = 0; press < 2; press++) void window.ask('pressMenu', ...menuPaths('en').quit)
  await window.ended()
  expect(window.said).toEqual([])
})
