import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

const labFile = fileURLToPath(new URL('../inputs/graded/lab.json', import.meta.url))

test('The report of an unfinished lab is exported with its run, and as PDF', async ({ app }) => {
  const bench = new Workbench(app)
  await bench.open('app.labs')
  const chooser = app.waitForEvent('filechooser')
  await bench.button('labs.openFile').click()
  await (await chooser).setFiles(labFile)
  await app.locator('[data-option=no]').click()
  await bench.button('labs.next').click()
  await app.getByTestId('keep-guess').click()
  await bench.runStep()
  await bench.runToEnd()
  await app.getByTestId('hand-in').click()
  await expect(app.getByTestId('lab-points')).toHaveText('4 of 13 points')

  const exported = async (format: string): Promise<string> => {
    const download = app.waitForEvent('download')
    await app.locator(`[data-format=${format}]`).click()
    expect((await download).suggestedFilename()).toBe(`graded-student-1.${format}`)
    return readFileSync(await (await download).path(), 'utf8')
  }
  await app.getByTestId('lab-report').click()
  await app.getByLabel(t('labs.yourName')).fill('Student 1')
  const html = await exported('html')
  expect(html).toContain('<dd>4 / 13<small>2 not shown yet</small>')
  expect(html).toContain('<svg class="plotted chart"')
  // The browser prints from a frame, which is removed afterwards.
  const printed = app.waitForEvent('frameattached')
  await app.locator('[data-format=pdf]').click()
  await printed
})
