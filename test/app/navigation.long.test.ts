import { t } from '../e2e/screen-text.ts'
import { test } from './harness/app.ts'
import { injectedFailure } from './harness/connection.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

test('A saved run opens when its response arrives, and a reload, Back and Forward keep its moment', async ({
  app,
  host,
}) => {
  const user = new User(app)
  const id = await host.saveRun({ name: 'Mine' })
  await user.open('app.runs')
  app.hold(({ channel }) => channel === 'runs.open')
  await app.locator('[data-run] .title').click()
  await app.settle()
  await expect(app.getByTestId('answer-data')).toBeHidden()
  await app.release()
  await expect(app.getByTestId('answer-data')).toBeVisible()
  await user.openTab('cluster')
  await user.playhead.fill('1500000')
  await app.reload()
  await user.leaderId()
  expect(user.seconds()).toBe(1.5)
  await app.goBack()
  await expect(app.locator('tr[data-run]')).toContainText('Mine')
  await app.goForward()
  await expect(user.phase).toHaveAttribute('data-bench-run', id)
  await app.until(() => expect(user.seconds()).toBe(1.5))
})

test('A run that cannot be read says why, and the app stays usable', async ({ app, host }) => {
  const user = new User(app)
  app.hold(({ channel }) => channel === 'runs.open')
  await app.goto(`#run=${await host.saveRun({ name: 'Mine' })}`)
  await app.settle()
  app.held[0]!.fail()
  await expect(app).toContainText(injectedFailure)
  await app.release()
  await user.setUp()
  await user.simulate()
  await user.chooseFromNodeMenu(await user.leaderId(), 'faults.crash')
  await expect(user.crashedNodes).toHaveCount(1)
  await user.finish()
  await expect(user.phase).toHaveText(t('bench.recorded'))
})
