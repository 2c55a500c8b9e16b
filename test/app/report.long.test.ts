import { t } from '../e2e/screen-text.ts'
import { experimentOf } from '../unit/code/forwarding-protocol.ts'
import { registerSource } from '../unit/code/sources.ts'
import { test } from './harness/app.ts'
import { injectedFailure } from './harness/connection.ts'
import { expect } from './harness/expect.ts'
import { User } from './user.ts'

test("A report has up to six moments of a running cluster and the author's text, which a failed write does not lose", async ({
  app,
}) => {
  const user = new User(app)
  const dialog = app.getByRole('dialog')
  await user.setUp()
  await user.simulate()
  await user.leaderId()
  for (let count = 1; count <= 7; count++) {
    await user.runFor(0.1)
    await user.choose('runs.export', 'bench.addToReport')
    await expect(user.notices).toContainText(count > 6 ? 'shows at most 6 moments' : `has ${count} of`)
  }
  await user.finish()

  await user.choose('runs.export', 'format.report')
  const captions = dialog.getByRole('textbox', { name: 'Caption at' })
  await expect(captions).toHaveCount(6)
  await dialog.getByRole('button', { name: 'Remove the figure' }).first().click()
  await expect(captions).toHaveCount(5)
  await captions.last().fill('My <moment>')
  await captions.last().press('Tab')
  await app.settle()

  app.hold(({ channel }) => channel === 'reports.setText')
  await user.field('reportDialog.question').fill('Who leads?')
  await user.button('app.close', dialog).click()
  await app.until(() => expect(app.held).toHaveLength(1))
  app.held[0]!.fail()
  await expect(dialog.getByRole('alert')).toContainText(injectedFailure)
  app.hold(() => false)
  await user.field('reportDialog.conclusion').fill('Typed <last>')
  await dialog.locator('[data-format=html]').click()
  const html = String((await app.download()).content)
  expect(html).toMatch(/Who leads\?.*Figure 6\.[^<]*My &lt;moment&gt;.*Typed &lt;last&gt;/s)
  expect(html).not.toContain('Figure 7')
  await expect(dialog).toHaveCount(0)

  await user.choose('runs.export', 'format.report')
  await expect(user.field('reportDialog.question')).toHaveValue('Who leads?')
  await user.field('bench.notes').fill('Seen once')
  await user.button('app.close', dialog).click()
  await expect(dialog).toHaveCount(0)
  await user.choose('app.more', 'bench.notes')
  await expect(app.getByLabel(t('bench.notesAbout'))).toHaveValue('Seen once')
})

test("A report has the author's code only once they tick it, and a copied link says that it has", async ({
  app,
}) => {
  const user = new User(app)
  const comment = 'my own solution'
  const experiment = {
    ...(await experimentOf(registerSource({ top: `// ${comment}` }))),
    durationSeconds: 0.3,
  }
  await app.goto(`#run=${await app.host.request('runs.simulate', experiment, null)}`)
  await user.untilSaved()
  await user.choose('app.more', 'link.copy')
  await expect(user.notices).toContainText('It includes your protocol’s source code')
  for (const isTicked of [false, true]) {
    await user.choose('runs.export', 'format.report')
    const box = app.getByRole('checkbox', { name: t('reportDialog.includeCode') })
    await expect(box).toBeVisible()
    if (isTicked) await box.check()
    await app.getByRole('dialog').locator('[data-format=md]').click()
    expect(String((await app.download()).content).includes(comment)).toBe(isTicked)
    await expect(app.getByRole('dialog')).toHaveCount(0)
  }
})
