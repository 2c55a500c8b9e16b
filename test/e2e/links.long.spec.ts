import type { Page } from '@playwright/test'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { linkOf } from '../../src/host/experiments/experiment-link.ts'
import { readPresets } from '../../src/host/presets/presets.ts'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-words.ts'
import { Workbench } from './workbench.ts'

/** Puts an address where the commands are sought, and takes what is offered for it. */
async function openLink(page: Page, put: () => Promise<void>): Promise<void> {
  await page.keyboard.press('Control+k')
  await expect(page.getByRole('dialog')).toBeVisible()
  await put()
  await page.getByRole('option', { name: t('link.open') }).click()
}

const presets = readPresets((sentence) => {
  throw new Error(sentence)
})

/** The link to an experiment, as somebody would send it. */
function linkTo(id: string, change: Partial<Experiment> = {}): string {
  const { experiment } = presets.find((preset) => preset.id === id)!
  return `https://page.example/#x=${linkOf({ ...experiment, driver: 'simulated', ...change })}`
}

const typed = (page: Page, text: string) => () => page.keyboard.insertText(text)

test('A link to a lost write opens the run at that moment, ready to be broken further', async ({ app }) => {
  const bench = new Workbench(app)
  await openLink(app, typed(app, linkTo('lost-write')))
  await bench.untilKept()
  await app
    .getByRole('list', { name: t('story.moments') })
    .getByRole('button')
    .first()
    .click()
  await expect.poll(() => bench.seconds(), 'it was found out long before the end').toBeLessThan(9)
  const moment = await bench.seconds()
  await bench.button('link.copy').click()
  await expect(app.getByRole('list', { name: t('app.notices') })).toContainText(`${moment.toFixed(1)} s`)

  // Somebody else's library has no such run.
  await bench.button('app.runs').click()
  await app.getByRole('button', { name: t('runs.delete', { name: '' }).trim() }).click()
  await expect(app.locator('tr[data-run]')).toHaveCount(0)
  await openLink(app, () => app.keyboard.press('ControlOrMeta+v'))
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await expect.poll(() => bench.seconds()).toBe(moment)
  await expect(bench.verdict).toHaveAttribute('data-answer', 'illegal')
  await app.getByRole('radio', { name: t('stage.cluster') }).click()
  await bench.choose('n3', 'faults.pause')
  await expect(app.getByText(/^Branch at [\d.]+ s$/)).toBeVisible()
})

test('A link that was cut off, and one to a million nodes, are refused where they are opened', async ({
  app,
}) => {
  const notices = app.getByRole('list', { name: t('app.notices') })
  await openLink(app, typed(app, linkTo('leader-dies').slice(0, -30)))
  await expect(notices).toContainText('truncated or corrupted')
  await openLink(app, typed(app, linkTo('leader-dies', { nodes: 1_000_000 })))
  await expect(notices).toContainText(/nodes: 1000000/)
  await openLink(app, typed(app, 'https://page.example/#lab=leader-dies'))
  await expect(app.locator('[data-step=story]')).toBeVisible()
})
