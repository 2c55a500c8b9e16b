import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'

test(
  'At 1280 pixels a labelled run with a long name fits into the title row beside its tabs',
  { tag: '@soak' },
  async ({ app }) => {
    await app.getByTestId('search').click()
    await app.getByPlaceholder(t('start.find')).fill('three-phase partition splits')
    await app.locator('[data-command="preset three-phase-commit-partition-splits"]').click()
    await expect(app.locator('[data-label=beyond]')).toBeVisible()
    const verdict = (await app.getByRole('radiogroup', { name: t('stage.faces') }).boundingBox())!
    const next = (await app.getByRole('button', { name: t('runs.export') }).boundingBox())!
    const bar = (await app.getByRole('banner').boundingBox())!
    expect(verdict.width).toBeGreaterThan(120)
    expect(verdict.x + verdict.width).toBeLessThanOrEqual(next.x)
    expect(verdict.y + verdict.height).toBeLessThanOrEqual(bar.y + bar.height)
    const row = app.getByRole('toolbar', { name: t('bench.controls') })
    expect(
      await row.evaluate((all) => all.scrollWidth - all.clientWidth),
      'the row of the clock fits, too',
    ).toBe(0)
  },
)
