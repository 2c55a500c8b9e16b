import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { request } from '../e2e/app-request.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'

const typed = 'typed just before the end'

/** Each opens a field, and names the file that stores it. */
const fields: { [name: string]: (page: Page, bench: Workbench) => Promise<[Locator, string]> } = {
  async "an experiment's name"(page, bench) {
    await bench.setUp()
    return [page.getByLabel(t('editor.name'), { exact: true }), 'draft.json']
  },
  async "a lab's free text"(page, bench) {
    const lab: { steps: { kind: string }[] } = JSON.parse(
      readFileSync(join(rootFolder, 'test/inputs/graded/lab.json'), 'utf8'),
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
  test(`Quit keeps the text that is being typed in ${name}`, async ({ program, openWindow }) => {
    const { app, quit } = await openWindow()
    const [field, file] = await open(app, new Workbench(app))
    await field.fill(typed)
    await quit()
    expect(readFileSync(join(program.dataFolder, file), 'utf8')).toContain(typed)
  })

test("Closing the window keeps the text that is being typed in a run's notes", async ({
  program,
  openWindow,
  desktop,
}) => {
  const { app, exitCode } = await openWindow()
  const bench = new Workbench(app)
  await request(
    app,
    'runs.carryOut',
    { name: 'Short', protocol: 'raft', durationSeconds: 1 } as never,
    'short',
  )
  await bench.open('app.runs')
  await app.locator('[data-run]').getByRole('button').first().click()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await bench.openSideTab('bench.notes')
  await app.getByLabel(t('bench.notesAbout')).fill(typed)
  await desktop.closeWindow()
  expect(await exitCode).toBe(0)
  expect(readFileSync(join(program.dataFolder, 'runs/short.faultline')).includes(typed)).toBe(true)
})

test('Quitting twice during a run, in a small window, exits cleanly', async ({ openWindow, desktop }) => {
  const { app, exitCode } = await openWindow()
  // At this size, the table of the nodes' files loses its scroll bar as it adapts, which must log no error.
  await desktop.place({ x: 50, y: 60, width: 1300, height: 800 })
  await app.getByTestId('find-preset').fill('leader-dies')
  await app.locator('[data-preset=leader-dies]').click()
  await expect(app.locator('.node[data-look=leader]').first()).toBeVisible()
  await desktop.press('ctrl+q', 'ctrl+q')
  expect(await exitCode).toBe(0)
})
