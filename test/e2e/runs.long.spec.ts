import { readFileSync } from 'node:fs'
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
