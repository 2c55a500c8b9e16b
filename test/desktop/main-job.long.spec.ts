/** What the desktop app must do on every system before it is published. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { t } from '../e2e/screen-text.ts'
import { Workbench } from '../e2e/workbench.ts'
import { expect, test } from './desktop.fixture.ts'

test(
  'A live cluster survives a crash, is saved when the window closes, and its Word report opens',
  { tag: '@main-job' },
  async ({ program, openWindow, home, desktopIfAny: desktop }) => {
    const first = await openWindow()
    const cluster = new Workbench(first.app)
    await first.app.getByRole('button', { name: 'Start a live Raft cluster' }).first().click()
    const leader = await cluster.leaderId()
    await cluster.chooseFromNodeMenu(leader, 'faults.crash')
    await cluster.anotherLeaderThan(leader)
    await (desktop?.closeWindow() ?? first.quit())
    expect(await first.exitCode).toBe(0)

    const { app } = await openWindow()
    const bench = new Workbench(app)
    await bench.open('app.runs')
    await app.locator('[data-run]').getByRole('button').first().click()
    await expect(app.getByTestId('story-head')).toBeVisible()
    await bench.choose('runs.export', 'format.report')
    const crash = new RegExp(`crash[^.]*${leader}`, 'i')
    await expect(app.getByRole('dialog').frameLocator('iframe').locator('body')).toContainText(crash)
    // Only on Linux can a test answer the save dialog.
    if (desktop === null) return
    const report = join(home, 'report.docx')
    await app.locator('[data-format=docx]').click()
    await desktop.save(report)
    await app
      .getByRole('list', { name: t('app.notices') })
      .getByRole('button', { name: t('app.openSaved') })
      .click()
    await expect.poll(() => program.opened()).toEqual([report])
    expect(strFromU8(unzipSync(readFileSync(report))['word/document.xml']!)).toMatch(crash)
  },
)
