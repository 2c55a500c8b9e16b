import { join } from 'node:path'
import { resourcesFolder } from '../../src/platform/node/shipped.ts'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'

test('The menu bar goes back, reloads, opens the manual, and shows About in the language of the page', async ({
  openWindow,
  desktop,
}) => {
  const { app } = await openWindow()
  const verdict = /stale-read[^]*Linearizability/
  await desktop.press('ctrl+o')
  await desktop.open(join(resourcesFolder, 'histories/stale-read.edn'))
  await expect(app.getByRole('main')).toContainText(verdict)
  await desktop.press('alt+Left')
  await expect(app.getByRole('button', { name: t('start.liveSandbox') })).toBeVisible()
  await app.dispatchEvent('main', 'mouseup', { button: 4 })
  await expect(app.getByRole('main')).toContainText(verdict)
  await Promise.all([app.waitForEvent('load'), desktop.press('ctrl+r')])
  await expect(app.getByRole('main')).toContainText(verdict)
  await desktop.press('F1')
  await expect(app.locator('main h1[data-section]')).toBeVisible()

  await new Workbench(app).choose('app.more', 'app.settings')
  await app.getByLabel('简体中文').check()
  await expect(app.getByRole('heading', { name: '设置' })).toBeVisible()
  await desktop.press('alt+h')
  await desktop.chooseFromMenu('End')
  expect(await desktop.run('xprop', '-id', await desktop.dialog(), '_NET_WM_NAME')).toContain('关于')
  await desktop.cancel()
})

test('Only links to websites leave the sandboxed page, for the browser or by the context menu for the clipboard', async ({
  program,
  openWindow,
  desktop,
}) => {
  const { app } = await openWindow()
  expect(await app.evaluate('[typeof require, typeof process]')).toEqual(['undefined', 'undefined'])
  const website = 'https://website.invalid/a'
  await app.evaluate((href) => {
    const link = Object.assign(document.createElement('a'), { href, textContent: 'A website' })
    document.querySelector('main')!.prepend(link)
  }, website)
  await app.getByText('A website').click({ button: 'right' })
  await desktop.chooseFromMenu('End')
  await expect(async () => expect(await desktop.clipboardText()).toBe(website)).toPass()

  await app.evaluate((href) => {
    location.href = href
    for (const url of ['mailto:a@website.invalid', 'faultline://app/', 'about:blank', href]) open(url)
  }, website)
  await expect.poll(() => program.opened()).toEqual([website])
  expect(await desktop.windows()).toHaveLength(1)
  expect(app.url()).toMatch(/^faultline:/)
})
