import { expect, test } from './app.fixture.ts'
import { untranslatedKeys } from './screen-checks.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test(
  'Every question opens on the start view, and a preset of it runs, without an untranslated key',
  { tag: '@soak' },
  async ({ app }) => {
    test.slow()
    const bench = new Workbench(app)
    const questions = app.locator('[data-question]')
    await expect(questions).toHaveCount(10)
    const ids = await questions.evaluateAll((all) =>
      all.map((element) => element.getAttribute('data-question')),
    )
    let lastRun = 'none'
    for (const question of ids) {
      await app.locator(`[data-question=${question}]`).press('Enter')
      await expect(bench.button('start.back')).toBeVisible()
      expect(await app.evaluate(untranslatedKeys), `the start view with ${question} open`).toEqual([])
      const preset = app.locator('[data-preset]').first()
      const id = await preset.getAttribute('data-preset')
      await preset.press('Enter')
      // The previous run occupies the workbench until the new one starts.
      await expect(bench.phase, id!).not.toHaveAttribute('data-bench-run', lastRun)
      await bench.runToEnd()
      await expect(app.getByTestId('result')).toHaveAttribute('aria-busy', 'false')
      expect(await app.evaluate(untranslatedKeys), `the summary of ${id}`).toEqual([])
      await app.getByRole('radio', { name: t('stage.cluster'), exact: true }).click()
      await expect(app.locator('.node:not([data-look=idle])').first(), id!).toBeVisible()
      await bench.openSideTab('feed.title')
      await expect(app.getByTestId('feed').getByRole('listitem').first(), id!).toBeVisible()
      await bench.openTab('cluster')
      await app.locator('.node').first().click()
      expect(await app.evaluate(untranslatedKeys), `${id} on the workbench`).toEqual([])
      await app.keyboard.press('Escape')
      lastRun = (await bench.phase.getAttribute('data-bench-run')) ?? ''
      await app.getByRole('button', { name: 'Home' }).click()
    }
  },
)

test(
  'The search field finds a preset by keywords, and Enter runs the first match',
  { tag: '@soak' },
  async ({ app }) => {
    const field = app.getByPlaceholder(t('start.find'))
    const first = app.locator('[data-command][data-highlighted]')
    await app.getByTestId('search').click()
    await app.keyboard.type('byzantine primary equivocating')
    await expect(first).toHaveAttribute('data-command', 'preset pbft-equivocating-primary')
    await field.press('Escape')
    await expect(field).toHaveCount(0)
    await app.keyboard.press('/')
    await field.fill('lock fencing')
    await expect(first).toHaveAttribute('data-command', /^preset /)
    await field.press('Enter')
    await expect(app.locator('.node:not([data-look=idle])').first()).toBeVisible()
  },
)
