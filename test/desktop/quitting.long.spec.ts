import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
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
  await app.locator('[data-question=crashes]').click()
  await app.locator('[data-preset=leader-dies]').click()
  await expect(app.locator('.node[data-look=leader]').first()).toBeVisible()
  await desktop.press('ctrl+q', 'ctrl+q')
  expect(await exitCode).toBe(0)
})

/** Starts a live sandbox, and wipes every disk once it has acknowledged writes and no more traffic. */
async function loseWrites(app: Page, protocol: string): Promise<void> {
  await request(app, 'session.start', {
    ...sandboxOf(textbookCluster(protocol)),
    name: 'Lost',
    driver: 'live',
  })
  const frame = async () => (await request(app, 'session.get'))!
  await expect.poll(async () => (await frame()).measures?.operations.ok ?? 0).toBeGreaterThan(8)
  await request(app, 'session.act', { kind: 'traffic', ratePerSecond: 0 })
  await request(app, 'session.inject', { kind: 'wipe', target: 'all', atMs: 0, untilMs: null })
  // The recorder stores its events once a second.
  const { nowUs } = (await frame()).state
  await expect.poll(async () => (await frame()).measuredUs).toBeGreaterThan(nowUs + 2_000_000)
}

/** A busy machine may not finish the run in time, so either answer is right. */
async function expectUnsafeRun(app: Page): Promise<void> {
  const runs = await request(app, 'runs.list')
  expect(runs).toHaveLength(1)
  expect((await request(app, 'runs.story', runs[0]!.id)).result.data.state).toMatch(/lost|unknown/)
}

test('A start right after closing the window gets a window, which does not call lost data safe', async ({
  openWindow,
  desktop,
}) => {
  const first = await openWindow()
  // Its clients wait for 3 s before their final reads, so the process stays as long as it may.
  await loseWrites(first.app, 'publish-subscribe')
  await Promise.all([first.app.waitForEvent('close'), desktop.closeWindow()])
  const { app } = await openWindow()
  expect(await first.exitCode).toBe(0)
  await expectUnsafeRun(app)
})

test(
  'A killed run is unknown, until Continue and Finish find its loss',
  { tag: '@soak' },
  async ({ program, openWindow }) => {
    await loseWrites((await openWindow()).app, 'sharding')
    await program.kill()
    const { app } = await openWindow()
    const bench = new Workbench(app)
    await expect(app.getByRole('main').locator('.answer')).toHaveClass(/unknown/)
    await bench.open('app.runs')
    await expect(app.locator('[data-run]')).toContainText('Unknown, the data was not read back')
    await app.locator('[data-run]').getByRole('button').first().click()
    await expect(app.getByTestId('read-back')).toBeVisible()
    await expect(bench.verdict).toHaveAttribute('data-answer', 'unknown')
    await bench.button('bench.continue').click()
    await bench.button('bench.finish').click()
    await expect(app.getByTestId('answer-data')).toContainText(/No, .* lost/)
  },
)

test(
  'A shutdown of the system keeps a running cluster’s run',
  { tag: '@soak' },
  async ({ program, openWindow }) => {
    test.skip(process.platform === 'win32', 'Windows has no signal for it.')
    const first = await openWindow()
    await loseWrites(first.app, 'sharding')
    process.kill(program.pid, 'SIGTERM')
    expect(await first.exitCode).toBe(0)
    await expectUnsafeRun((await openWindow()).app)
  },
)

test(
  'Closing the window on a full disk keeps the run',
  { tag: '@soak' },
  async ({ smallDisk, program, openWindow, desktop }) => {
    execFileSync('mount', ['-o', 'remount,size=64m', smallDisk])
    program.env['FAULTLINE_DATA'] = smallDisk
    const first = await openWindow()
    await loseWrites(first.app, 'sharding')
    const filler = join(smallDisk, 'filler')
    expect(() => writeFileSync(filler, Buffer.alloc(64 << 20))).toThrow('ENOSPC')
    await desktop.closeWindow()
    expect(await first.exitCode).toBe(0)
    rmSync(filler)
    await expectUnsafeRun((await openWindow()).app)
  },
)
