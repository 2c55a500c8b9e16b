import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { expect, test } from './app.fixture.ts'
import { recordedFile } from './recorded-file.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

async function importFile(page: Page, path: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: t('runs.import'), exact: true }).click()
  await (await chooser).setFiles(path)
}

/** Exports a run in the given format and returns the download. */
async function exportRun(page: Page, row: Locator, format: string) {
  await row.getByRole('checkbox').check()
  return downloadFromMenu(page, page.locator('main'), 'runs.export', format)
}

async function downloadFromMenu(
  page: Page,
  container: Locator,
  button: string,
  format: string,
): Promise<{ name: string; content: Buffer }> {
  await container
    .getByRole('button', { name: t(button) })
    .first()
    .click()
  const download = page.waitForEvent('download')
  await page.getByRole('menuitem', { name: t(`format.${format}`) }).click()
  const file = await download
  return { name: file.suggestedFilename(), content: readFileSync(await file.path()) }
}

test(
  'A tab is exported as a self-contained SVG and as a PNG',
  { tag: '@soak' },
  async ({ app: page, dataFolder }) => {
    const bench = new Workbench(page)
    await bench.open('app.runs')
    await importFile(page, await recordedFile('leader-dies', 1, dataFolder))
    await page.locator('tr[data-run]').getByRole('button').first().click()
    for (const view of ['cluster', 'timeline']) {
      await page.getByRole('radio', { name: t(`stage.${view}`) }).click()
      if (view === 'timeline') await expect(page.getByTestId('window')).toHaveAttribute('aria-busy', 'false')
      else await expect(bench.node('n3')).toBeVisible()
      const bar = page.getByRole('banner')
      const svg = await downloadFromMenu(page, bar, 'runs.export', 'svg')
      expect(svg.name).toMatch(new RegExp(`-${view}\\.svg$`))
      // The SVG has real text and does not depend on the page's styles.
      expect(svg.content.toString('utf8')).toMatch(/^<svg [^]*>n3<[^]*<\/svg>\n$/)
      expect(svg.content.toString('utf8')).not.toMatch(/var\(|<image|class=/)
      // A label's halo is painted below its letters.
      expect(svg.content.toString('utf8')).not.toMatch(/<text[^>]*stroke-width:3px[^>]*paint-order:normal/)
      expect(svg.content.toString('utf8')).toContain('paint-order:')
      const png = await downloadFromMenu(page, bar, 'runs.export', 'png')
      expect(png.content.subarray(1, 4).toString()).toBe('PNG')
      expect(png.content.length).toBeGreaterThan(5_000)
    }
  },
)

test('Runs can be imported, compared, replayed, exported, deleted and restored', async ({
  app: page,
  dataFolder,
}) => {
  const bench = new Workbench(page)
  const files = [
    await recordedFile('leader-dies', 1, dataFolder),
    await recordedFile('leader-dies', 2, dataFolder),
  ]
  await bench.open('app.runs')
  await expect(page.getByText(t('runs.empty'))).toBeVisible()
  const rows = page.locator('tr[data-run]')
  for (const [i, file] of files.entries()) {
    await importFile(page, file)
    await expect(rows).toHaveCount(i + 1)
  }

  for (const box of await page.getByRole('checkbox').all()) await box.check()
  await bench.button('runs.compare').click()
  await expect(page.getByRole('heading', { name: t('comparison.oneRunEach') })).toBeVisible()
  await bench.openDetails()
  await page.getByLabel(t('page.compare.equal')).check()
  const okRow = page.locator('tr[data-figure=ok]')
  await expect(okRow.getByRole('cell').filter({ hasText: /^[1-9]\d+$/ })).toHaveCount(2)
  await page.reload()
  await expect(page.getByTestId('compared')).toBeVisible()
  await page.goBack()
  await expect(rows).toHaveCount(2)
  await page.goForward()
  await expect(page.getByTestId('compared')).toBeVisible()
  await bench.open('app.runs')

  const row = rows.first()
  const html = await exportRun(page, row, 'html')
  const text = html.content.toString('utf8')
  expect(html.name).toMatch(/\.html$/)
  expect(text).toContain('<svg')
  expect(text).not.toMatch(/<script|\ssrc=|<link|url\((?!#)|@import/i)
  const history = (await exportRun(page, row, 'edn')).content.toString('utf8')
  expect(history).toMatch(/^\{.*:type :invoke.*:f :\w+/m)
  const runFile = await exportRun(page, row, 'file')

  const id = (await row.getAttribute('data-run'))!
  await bench.button('runs.deleteSelected').click()
  await expect(rows).toHaveCount(1)
  await page.getByRole('button', { name: t('runs.undo') }).click()
  await expect(rows).toHaveCount(2)

  // Delete it again without undo, then import the exported file.
  const exportedRow = page.locator(`tr[data-run="${id}"]`)
  await exportedRow.getByRole('checkbox').check()
  await bench.button('runs.deleteSelected').click()
  await expect(exportedRow).toHaveCount(0)
  const exportedPath = join(dataFolder, 'home.faultline')
  writeFileSync(exportedPath, runFile.content)
  await importFile(page, exportedPath)
  await expect(exportedRow).toHaveCount(1)

  await exportedRow.getByRole('button').first().click()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await expect(bench.verdict).toHaveText('Linearizability held')
  await bench.openTab('cluster')
  const playhead = page.getByRole('slider', { name: t('tracks.moment') })
  await playhead.fill('3000000')
  await expect.poll(() => bench.seconds()).toBe(3)
  // Reloading the URL restores the playhead.
  await expect.poll(() => page.url()).toContain('at=3.000')
  await page.reload()
  await expect.poll(() => bench.seconds()).toBe(3)
  await bench.leaderId()
  await playhead.fill('5000000')
  await expect(bench.topology.getByRole('button', { name: new RegExp(t('topology.crashed')) })).toHaveCount(1)
  const curve = page.locator('[data-row=replicas]')
  await bench.button('chart.fold').click()
  await expect(curve).toHaveCount(0)
  await expect(page.getByTestId('chart-verdict')).toHaveAttribute('data-tone', 'good')
  await bench.button('chart.expand').click()
  await expect(curve).toContainText(t('chart.row.replicas'))
  await bench.button('chart.moreRows').click()
  await page.getByRole('menuitemcheckbox', { name: t('tracks.table') }).click()
  await expect(page.getByRole('columnheader', { name: 'Availability' })).toBeVisible()
  await bench.button('bench.play').click()
  await expect.poll(() => bench.seconds()).toBeGreaterThan(5)
  await bench.button('bench.closeReplay').click()
  await expect(bench.phase).toHaveText(t('bench.draft'))

  // Each action is one step of the history. A run that was deleted meanwhile is reported, and is not run again.
  await page.goBack()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await page.goBack()
  await exportedRow.getByRole('checkbox').check()
  await bench.button('runs.deleteSelected').click()
  await expect(rows).toHaveCount(1)
  await page.goForward()
  await expect(page.getByText(t('link.noRun'))).toBeVisible()
  await expect(rows).toHaveCount(1)
  await page.evaluate(() => (location.hash = '#screen=nowhere'))
  await expect(page.getByText(t('link.noScreen', { name: 'nowhere' }))).toBeVisible()
  await expect(page).toHaveURL(/#screen=runs$/)
})

test('Importing a truncated run file shows an error and leaves the library unchanged', async ({
  app: page,
  dataFolder,
}) => {
  const bench = new Workbench(page)
  const intact = await recordedFile('leader-dies', 3, dataFolder)
  const truncated = join(dataFolder, 'torn.faultline')
  const bytes = readFileSync(intact)
  writeFileSync(truncated, bytes.subarray(0, Math.floor(bytes.length / 2)))
  await bench.open('app.runs')
  await importFile(page, truncated)
  const notices = page.getByRole('list', { name: t('app.notices') })
  await expect(notices.getByRole('listitem')).toContainText(basename(truncated))
  await expect(notices.getByRole('listitem')).toContainText(/\.$/)
  await expect(page.getByText(t('runs.empty'))).toBeVisible()

  await importFile(page, intact)
  await expect(page.locator('tr[data-run]')).toHaveCount(1)
})

const experiment = { format: 1, name: 'Mine', protocol: 'raft', nodes: 3 }
const wrongFiles = [
  { what: 'an unknown key', file: { ...experiment, nodez: 3 }, said: /nodez/ },
  { what: 'ten thousand nodes', file: { ...experiment, nodes: 10_000 }, said: /nodes.*10000|nodes.*10,000/ },
]

test('Opening an invalid experiment file shows an error and keeps the current experiment', async ({
  app: page,
  dataFolder,
}) => {
  const bench = new Workbench(page)
  await bench.choose('start.own', 'editor.new')
  await bench.unfold('all-settings')
  await page.getByLabel(t('editor.name'), { exact: true }).fill('Kept')
  await page.getByLabel(t('editor.name'), { exact: true }).press('Tab')
  for (const { what, file, said } of wrongFiles) {
    const path = join(dataFolder, `${what}.json`)
    writeFileSync(path, JSON.stringify(file))
    const chooser = page.waitForEvent('filechooser')
    await bench.choose('menu.file', 'editor.open')
    await (await chooser).setFiles(path)
    await expect(page.getByRole('alert')).toHaveText(said)
    await expect(page.getByLabel(t('editor.name'), { exact: true })).toHaveValue('Kept')
    await expect(page.getByLabel(t('editor.nodes'), { exact: true })).toHaveValue('5')
  }
})
