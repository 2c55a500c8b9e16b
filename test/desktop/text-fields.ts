/** Each function opens a field whose text is stored. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { request } from '../e2e/app-request.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'

async function shown(field: Locator): Promise<Locator> {
  await field.waitFor()
  return field
}

export async function openExperimentName(page: Page): Promise<Locator> {
  await new Workbench(page).setUp()
  return shown(page.getByLabel(t('editor.name'), { exact: true }))
}

export async function openFreeText(page: Page): Promise<Locator> {
  const lab: { steps: { kind: string }[] } = JSON.parse(
    readFileSync(join(rootFolder, 'test/inputs/graded/lab.json'), 'utf8'),
  )
  const steps = ['free-text', 'experiment'].map((wanted) => lab.steps.find(({ kind }) => kind === wanted))
  const content = JSON.stringify({ ...lab, steps })
  await request(page, 'labs.openFile', { name: 'lab.json', mediaType: '', encoding: 'utf8', content })
  await new Workbench(page).open('app.labs')
  await page.locator('[data-lab=graded]').click()
  return shown(page.getByRole('textbox', { name: t('step.free-text') }))
}

export async function openLabCode(page: Page): Promise<Locator> {
  const bench = new Workbench(page)
  await bench.open('app.labs')
  await page.locator('[data-lab=write-a-counter]').click()
  await bench.button('labs.next').click()
  await page.locator('[data-option=two]').click()
  await bench.button('labs.next').click()
  return shown(page.getByRole('textbox', { name: 'counter.ts' }))
}

/** Records the run `short` first. */
export async function openRunNotes(page: Page): Promise<Locator> {
  const bench = new Workbench(page)
  const experiment = { name: 'Short', protocol: 'raft', durationSeconds: 1 }
  await request(page, 'runs.simulate', experiment as never, 'short')
  await bench.open('app.runs')
  await page.locator('[data-run]').getByRole('button').first().click()
  await bench.phase.getByText(t('bench.recorded'), { exact: true }).waitFor()
  await bench.openSideTab('bench.notes')
  return shown(page.getByLabel(t('bench.notesAbout')))
}
