import { expect, test } from './app.fixture.ts'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

test(
  'After a run is discarded, the next run scrolls its feed, and its verdict panel opens and closes',
  { tag: '@soak' },
  async ({ app }) => {
    const bench = new Workbench(app)
    await app.setViewportSize({ width: 1024, height: 640 })
    await bench.setUp()
    await bench.button('bench.run').click()
    await bench.leaderId()
    const verdict = (await bench.verdict.boundingBox())!
    const next = (await app.getByRole('button', { name: t('manual.help') }).boundingBox())!
    expect(verdict.x + verdict.width, 'the verdict covers no button').toBeLessThanOrEqual(next.x)

    await bench.openSideTab('feed.title')
    await bench.feed.hover()
    await app.mouse.wheel(0, -2_000)
    await bench.command('command.discard')
    await expect(bench.phase).toHaveText(t('bench.notStarted'))
    await bench.button('bench.run').click()
    await bench.leaderId()
    await bench.openSideTab('feed.title')
    const elected = await bench.anotherLeaderThan(await bench.crashLeader())
    await expect(
      bench.feed.getByRole('listitem').filter({ hasText: `${elected} is elected leader` }),
    ).toBeInViewport()
    await bench.verdict.click()
    await bench.openDetails()
    await expect(bench.verdictPanel).toBeVisible()
    await app.keyboard.press('Escape')
    await expect(bench.verdictPanel).toBeHidden()
  },
)

test('A lab reports that another run occupies the workbench, replaces it on request, and can inspect a node', async ({
  app,
}) => {
  const bench = new Workbench(app)
  await bench.setUp()
  await bench.button('bench.run').click()
  await bench.leaderId()
  await bench.open('app.labs')
  await app.locator('[data-lab=bank-without-coordinator]').click()
  await bench.button('labs.next').click()
  await app.locator('[data-option]').first().click()
  await bench.button('labs.next').click()
  await bench.enterStudentName()
  const taken = t('labs.benchTaken', { name: t('bench.unnamed') })
  await expect(app.getByRole('main')).toContainText(taken)
  await expect(app.getByRole('toolbar')).toHaveCount(0)
  await bench.button('labs.takeBench').click()
  await expect(bench.node('n2')).toHaveAccessibleName(/participant/)
  await bench.chooseFromNodeMenu('n2', 'faults.inspect')
  await expect(bench.inspector).toContainText('participant')
  await app.keyboard.press('Escape')
  await expect(bench.inspector).toBeHidden()
})
