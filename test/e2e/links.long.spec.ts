import { expect, test } from './app.fixture.ts'
import { linkTo } from './preset-link.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test('A link to a lost write opens the run at the linked time, where it can be branched', async ({ app }) => {
  const bench = new Workbench(app)
  await bench.openLink(linkTo('lost-write'))
  await bench.runToEnd()
  await bench.openDetails()
  await app
    .getByRole('list', { name: t('story.moments') })
    .getByRole('button')
    .first()
    .click()
  await expect.poll(() => bench.seconds(), 'the violation is detected long before the end').toBeLessThan(9)
  const linkedSeconds = await bench.seconds()
  await bench.choose('app.more', 'link.copy')
  await expect(app.getByRole('list', { name: t('app.notices') })).toContainText(
    `${linkedSeconds.toFixed(1)} s`,
  )

  // Delete the run, as the recipient's library would not have it.
  await bench.open('app.runs')
  await app.getByRole('checkbox').check()
  await bench.button('runs.deleteSelected').click()
  await expect(app.locator('tr[data-run]')).toHaveCount(0)
  await bench.openLink()
  await expect(bench.phase).toHaveText(t('bench.recorded'))
  await expect.poll(() => bench.seconds()).toBe(linkedSeconds)
  await expect(bench.verdict).toHaveAttribute('data-answer', 'illegal')
  await app.getByRole('radio', { name: t('stage.cluster') }).click()
  await bench.chooseFromNodeMenu('n3', 'faults.pause')
  await expect(app.getByText(/^Branch at [\d.]+ s$/)).toBeVisible()
})

test(
  'A truncated link and a link with a million nodes are rejected with a notice',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    const notices = app.getByRole('list', { name: t('app.notices') })
    await bench.openLink(linkTo('leader-dies').slice(0, -30))
    await expect(notices).toContainText('truncated or corrupted')
    await bench.openLink(linkTo('leader-dies', { nodes: 1_000_000 }))
    await expect(notices).toContainText(/nodes: 1000000/)
    await bench.openLink('https://page.example/#lab=leader-dies')
    await expect(app.locator('[data-step=story]')).toBeVisible()
  },
)
