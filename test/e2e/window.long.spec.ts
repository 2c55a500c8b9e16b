/** Tests the desktop-only features: the menu bar, PDF export without a dialog, blocked navigation and a clean exit. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Locator, Page } from '@playwright/test'
import { messagesOf } from '../catalogue.ts'
import { expect, test as base } from './app.fixture.ts'
import { request } from './app-request.ts'
import { t } from './screen-text.ts'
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
    // A failed test has not ended the app.
    expect(await window.close(), 'exit code of the app').toBe(0)
  },
})

test('The menu bar follows the UI language, opens a history file and shows About', async ({
  page,
  window,
}) => {
  window.choose(sample)
  await window.call('pressMenu', 'File', 'Open a run, comparison or history…')
  await expect(page.getByRole('main')).toContainText('stale-read')
  await window.call('pressMenu', 'View', 'Back')
  await expect(page.getByRole('button', { name: 'See a leader die' })).toBeVisible()
  await page.dispatchEvent('main', 'mouseup', { button: 4 })
  await expect(page.getByRole('main')).toContainText('stale-read')
  await page.reload()
  await expect(page.getByRole('main')).toContainText(/stale-read[^]*Linearizability/)
  await window.call('pressMenu', 'Help', 'Documentation')
  await expect(page).toHaveURL(/manual/)
  await expect(page.locator('main h1[data-section]')).toBeVisible()
  await new Workbench(page).choose('app.more', 'app.settings')
  await page.getByLabel('简体中文').check()
  await expect(page.getByRole('heading', { name: '设置' })).toBeVisible()
  // The menu is rebuilt shortly after the page changes language.
  await expect(() => window.call('pressMenu', ...menuPaths('zh-CN').about)).toPass()
  expect(window.messageBoxes).toEqual([
    expect.stringContaining(messagesOf('zh-CN', 'desktop')['desktop.privacy']!),
  ])
  await window.close()
})

test('A report is exported as PDF without a dialog, a second instance opens a run file, and navigation is blocked', async ({
  page,
  window,
  dataFolder,
}) => {
  const bench = new Workbench(page)
  await bench.recordShortRun('A short one')
  await page.getByRole('button', { name: 'Results', exact: true }).click()
  await page.locator('[data-run]').getByRole('checkbox').check()
  await page.getByRole('button', { name: 'Export' }).click()
  const saved = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: 'PDF' }).click()
  const pdf = readFileSync(await (await saved).path())
  expect(pdf.subarray(0, 4).toString()).toBe('%PDF')

  const runs = join(dataFolder, 'runs')
  await window.call('tellApp', 'second-instance', ['faultline', ...readdirSync(runs)], runs)
  await expect(page.getByRole('button', { name: 'Close the run' })).toBeVisible()

  // Ignore the hash, which is updated a little later.
  const urlWithoutHash = (): string => page.url().replace(/#.*/, '')
  const address = urlWithoutHash()
  await page.evaluate(() => (location.href = 'https://example.org/'))
  const popup = page.waitForEvent('popup')
  await page.evaluate(() => void open('about:blank'))
  await expect.poll(async () => (await popup).isClosed()).toBe(true)
  expect(urlWithoutHash()).toBe(address)
  await window.close()
})

test('Quitting twice during a run, while a file is being read, exits cleanly', async ({ page, window }) => {
  await page.getByRole('button', { name: 'See a leader die' }).click()
  await expect(page.locator('.node[data-look=leader]').first()).toBeVisible()
  window.choose(sample)
  await window.call('pressMenu', 'File', 'Open a run, comparison or history…')
  for (let press = 0; press < 2; press++) void window.call('pressMenu', ...menuPaths('en').quit)
  await window.ended()
  expect(window.messageBoxes).toEqual([])
})

/** Each opens a field, and names the file that stores it. The stage `desktop` tests a run's notes. */
const fields: { [name: string]: (page: Page, bench: Workbench) => Promise<[Locator, string]> } = {
  async "an experiment's name"(page, bench) {
    await bench.setUp()
    return [page.getByLabel(t('editor.name'), { exact: true }), 'draft.json']
  },
  async "a lab's free text"(page, bench) {
    const lab: { steps: { kind: string }[] } = JSON.parse(
      readFileSync(join(root, 'test/inputs/graded/lab.json'), 'utf8'),
    )
    const steps = ['free-text', 'experiment'].map((wanted) => lab.steps.find(({ kind }) => kind === wanted))
    const content = JSON.stringify({ ...lab, steps })
    await request(page, 'labs.openFile', { name: 'lab.json', mediaType: '', encoding: 'utf8', content })
    await bench.open('app.labs')
    await page.locator('[data-lab=graded]').click()
    return [page.getByRole('textbox', { name: t('step.free-text') }), 'labs.json']
  },
  async "a lab's code"(page, bench) {
    await bench.open('app.labs')
    await page.locator('[data-lab=write-a-counter]').click()
    await bench.button('labs.next').click()
    await page.locator('[data-option=two]').click()
    await bench.button('labs.next').click()
    // The editor saves after a pause in the typing, which must not come before Quit.
    await page.getByRole('textbox', { name: 'counter.ts' }).waitFor()
    await page.clock.pauseAt(Date.now() + 60_000)
    return [page.getByRole('textbox', { name: 'counter.ts' }), 'labs.json']
  },
}

for (const [name, open] of Object.entries(fields))
  test(`Quit keeps the text that is being typed in ${name}`, async ({ page, window, dataFolder }) => {
    const [field, place] = await open(page, new Workbench(page))
    await field.fill('typed just before Quit')
    await window.quit()
    expect(readFileSync(join(dataFolder, place)).includes('typed just before Quit')).toBe(true)
  })
