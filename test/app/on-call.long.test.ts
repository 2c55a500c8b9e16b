import { t } from '../e2e/screen-text.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

/** Starts and pauses an attempt, and returns the node that is gone for good. */
async function takeCall(app: App): Promise<{ user: User; gone: string }> {
  const user = new User(app)
  await user.openLab('full-disk')
  await app.getByLabel(t('labs.yourName')).fill('Student 1')
  await user.button('labs.begin').click()
  await user.button('onCall.start').click()
  await user.button('bench.pause').click()
  const gone = await user.topology.getByRole('button', { name: t('topology.gone') }).getAttribute('data-node')
  return { user, gone: gone! }
}

test('an attempt offers only the lab’s actions, and says why one had no effect', async ({ app }) => {
  const { user, gone } = await takeCall(app)
  await expect(user.button('clients.send')).toBeVisible()
  await expect(user.tab('timeline')).toBeVisible()
  for (const absent of [
    user.tab('summary'),
    user.button('runs.export'),
    user.button('bench.finish'),
    user.topology.locator('.action'),
  ])
    await expect(absent).toHaveCount(0)

  await user.node(gone).click()
  await expect(app.getByRole('menu')).not.toContainText(t('faults.isolate'))
  await app.getByRole('menuitem', { name: t('incident.menu.replace-copied') }).click()
  await expect(app.getByTestId('actions')).toContainText(t('incident.refusal.gone', { node: gone }))

  await user.button('bench.pause').click()
  await user.openTab('timeline')
  await expect(app.getByRole('main')).toContainText(t('chart.row.latency'))
  await expect(app.getByRole('main')).not.toContainText(t('chart.row.faults'))
})

test('an attempt survives a reload and a visit to the workbench, and one that ends there fails', async ({
  app,
}) => {
  const { user } = await takeCall(app)
  const panel = app.getByTestId('lab-panel')
  await user.button('onCall.firstHint').click()
  await app.reload()
  await expect(panel).toContainText(t('onCall.hint', { number: 1, count: 3 }))
  await user.button('app.workbench').click()
  await expect(user.topology.locator('.action')).toHaveCount(0)
  await user.button('bench.toLab').click()
  await expect(user.button('incident.menu.add-node')).toBeVisible()

  await user.button('app.workbench').click()
  await user.button('bench.finish').click()
  await user.openLab('full-disk')
  await expect(app.getByTestId('outcome')).toHaveAttribute('data-verdict', 'failed')
  await user.button('onCall.start').or(user.button('onCall.again')).click()
  await expect(panel).toContainText(t('onCall.attempt', { number: 2 }))
  await expect(app.getByTestId('outcome')).toHaveCount(0)
})
