import { expect, type Page } from '@playwright/test'
import { t } from './screen-text.ts'
import { Workbench } from './workbench.ts'

/** Starts a live Raft cluster, crashes its leader by mouse, and exports the run as a report, which `save` returns. */
export async function doMainJob(
  app: Page,
  save: ((start: () => Promise<void>) => Promise<string>) | null,
): Promise<void> {
  const bench = new Workbench(app)
  await bench.setUp('live')
  await bench.runLive()
  const leader = await bench.leaderId()
  await bench.chooseFromNodeMenu(leader, 'faults.crash')
  await expect(bench.node(leader)).toHaveAccessibleName(new RegExp(t('topology.crashed')))
  await bench.anotherLeaderThan(leader)
  await bench.finish()
  await expect(bench.verdict).toHaveAttribute('data-answer', 'ok')

  if (save !== null) {
    await bench.choose('runs.export', 'format.report')
    const report = await save(() => app.locator('[data-format=html]').click())
    expect(report).toContain('<svg')
    expect(report).toContain('Crash')
    expect(report).toContain('Linearizability')
  }

  await bench.open('app.runs')
  await expect(app.locator('[data-run] .answer.ok')).toBeVisible()
}
