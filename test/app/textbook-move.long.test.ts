import { useWorkbench } from '../../src/renderer/stores/run/workbench.ts'
import { textbookSandbox } from '../../src/core/experiment/sandbox.ts'
import { t } from '../e2e/screen-text.ts'
import { everyNth } from '../soak.ts'
import { test, type App } from './harness/app.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

async function sandbox(app: App, protocol: string, driver: 'live' | 'simulated', hasTraffic = true) {
  const user = new User(app)
  const deeds = hasTraffic ? [] : [{ kind: 'traffic', ratePerSecond: 0, atMs: 0 } as const]
  await app.host.request(
    'session.start',
    { ...textbookSandbox(protocol), name: 'Textbook', driver, deeds },
    1,
  )
  await user.button('app.workbench').click()
  await user.openTab('cluster')
  return {
    user,
    button: app.getByTestId('textbook-move'),
    status: app.getByTestId('textbook-status'),
    state: async () => (await app.host.request('session.get'))!.state,
  }
}

for (const driver of everyNth(2, ['simulated', 'live'] as const))
  test(`the textbook move blocks 2PC, keeps the user's "Pause when", and one Undo takes it back (${driver})`, async ({
    app,
  }) => {
    const { user, button, state } = await sandbox(app, 'two-phase-commit', driver)
    // On a busy machine, a live participant can block before the move.
    const own = driver === 'live' ? null : 'participantBlocks'
    if (own !== null) await user.setOption('steer.pauseWhen', own)
    await app.until(() => expect(useWorkbench().pauseWhen).toBe(own))
    await user.runFor(0.2)
    await button.click()
    await expect(user.crashedNodes).toHaveCount(1)
    await expect(app.getByTestId('heading')).toContainText(own === null ? 'in doubt' : t(`moment.${own}`))
    expect((await state()).pauseWhen ?? null).toBe(own)
    if (own === null) {
      await expect(app.getByTestId('reason')).toContainText('the decision of n1: n1 is down')
      await expect(app.locator('[data-waits$=" n1"]')).toHaveCount(1)
    }

    await user.button('editor.undo').click()
    await expect(user.crashedNodes).toHaveCount(0)
    await user.button('editor.undo').click()
    await expect(user.notices).toContainText(t('bench.noMove'))
  })

test('the answer replaces the question once the textbook move has played out', async ({ app }) => {
  const { user, button, status } = await sandbox(app, 'multi-primary', 'simulated', false)
  await button.click()
  await expect(status).toHaveText(t('textbook.multi-primary.watch'))
  await user.runFor(2)
  await expect(status).toHaveText(
    /^After the partition, the later write won: 100[12] was kept, and 100[12] was discarded/,
  )
})

test('one Undo takes back a textbook move of a fault and two requests', async ({ app }) => {
  const { user, button, status, state } = await sandbox(app, 'multi-primary', 'simulated', false)
  await button.click()
  await expect(status).toHaveText(t('textbook.multi-primary.watch'))
  await user.runFor(0.2)
  expect((await state()).experiment.deeds).toMatchObject([{}, { client: 'u1' }, { client: 'u2' }])
  await user.button('editor.undo').click()
  await expect(status).toHaveCount(0)
  await user.button('editor.undo').click()
  await expect(user.notices).toContainText(t('bench.noMove'))
})

test('a textbook move whose moment never comes says so, and Cancel or a fault ends its wait', async ({
  app,
}) => {
  const { user, button, status, state } = await sandbox(app, 'two-phase-commit', 'simulated', false)
  for (const interrupt of [() => button.click(), () => user.chooseFromNodeMenu('n4', 'faults.crash')]) {
    await button.click()
    await expect(status).toHaveText(
      'Waiting until a decision is on disk. The traffic is off, so send a write.',
    )
    await interrupt()
    await expect(status).toHaveCount(0)
    await app.until(async () => expect((await state()).awaitedMoment).toBeNull())
  }
  await expect(user.crashedNodes).toHaveCount(1)
  await expect(button).toHaveCount(0)
})

test('Finish ends the wait of a textbook move without making it', async ({ app }) => {
  const { user, button, status, state } = await sandbox(app, 'two-phase-commit', 'simulated', false)
  await button.click()
  await expect(status).toBeVisible()
  await user.finish()
  const faults = (await state()).experiment.faults.map(({ kind, missed }) => [kind, missed?.reason])
  expect(faults).toEqual([
    ['delay', undefined],
    ['crash', 'end'],
  ])
})
