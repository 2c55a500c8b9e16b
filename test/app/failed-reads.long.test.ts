import { vi } from 'vitest'
import { overdueMs } from '../../src/renderer/stores/host/use-query.ts'
import { t } from '../e2e/screen-text.ts'
import { test, type App } from './harness/app.ts'
import { injectedFailure } from './harness/connection.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

/** The host answers again, but never to the requests that it has left unanswered. */
async function tryAgain(app: App): Promise<void> {
  app.hold(() => false)
  const buttons = new User(app).button('app.tryAgain')
  for (let left = buttons.count(); left > 0; left--) await buttons.first().click()
  await app.settle()
  expect(app.getByRole('alert').texts()).toEqual([])
}

test.for(['refuses', 'hangs'])(
  'While the host %s, each screen says so, and Try again completes it',
  async (kind, { app }) => {
    const user = new User(app)
    await user.runPreset('lease-lock-paused-holder')
    await user.runToEnd()
    await user.openTab('cluster')
    await app.settle()
    for (const [open, content] of [
      [() => user.openTab('summary'), app.getByRole('list', { name: t('page.pictures') })],
      [() => user.open('app.campaign'), app.getByText(t('campaign.about'))],
      [() => app.goto('#play=raft-election'), app.locator('.play')],
    ] as const) {
      app.hold()
      await open()
      await app.settle()
      if (kind === 'hangs') await vi.advanceTimersByTimeAsync(overdueMs)
      else for (const call of app.held) call.fail()
      await expect(app.getByRole('alert').first()).toContainText(
        kind === 'hangs' ? t('app.overdue') : injectedFailure,
      )
      expect([content.count(), app.locator('[aria-busy=true]').count()]).toEqual([0, 0])
      await tryAgain(app)
      expect(content.count()).toBe(1)
    }
  },
)

test('Code and plays that could not be read are not replaced', async ({ app }) => {
  const user = new User(app)
  const board = app.getByTestId('code-board')
  const crash = board.getByRole('button', { name: 'Crash: n1' })
  for (const [read, write, open] of [
    ['code.getDraft', 'code.setDraft', () => user.command('code.write')],
    ['code.getPlays', 'code.setPlays', () => user.openTab('board')],
  ] as const) {
    app.hold(({ channel }) => channel === read)
    await open()
    await app.until(() => app.held[0]!.fail())
    await app.settle()
    await expect(app.getByRole('alert')).toContainText(injectedFailure)
    expect(app.calls.map(({ channel }) => channel)).not.toContain(write)
    expect(crash.count()).toBe(0)
    await tryAgain(app)
  }
  await crash.click()
  await expect(board).toHaveAttribute('data-moves', '1')
})
