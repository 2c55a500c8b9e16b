import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { runExperiment, saveAs } from '../../src/host/run/run-experiment.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { bareStartSeconds } from './bare-window.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { turnCount, withWindow, type Started } from './fresh-window.ts'
import { secondsUntil, waitInPage } from './wait-in-page.ts'

const runCount = 2_000
/** Every fourth run continues one that is not there. */
const orphanStride = 4
const thinkMs = 2_500

/** The time from a click on Results to its rows, against the start of a bare Electron window. */
export async function resultsBench(report: (figure: Figure) => void): Promise<void> {
  const folder = temporaryFolder()
  const [whole, orphan] = [join(folder.path, 'whole'), join(folder.path, 'orphan')]
  const sandbox = sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox' })
  const experiment = { ...sandbox, driver: 'simulated', durationSeconds: 5 } as const
  const { record } = await runExperiment(experiment, { output: saveAs(() => whole) })
  const parent = { id: 'deleted', fingerprint: record.fingerprint, atUs: 1_000_000, change: {} }
  await runExperiment(experiment, { output: saveAs(() => orphan), parent })
  function addRuns(runs: string): void {
    for (let i = 0; i < runCount; i++)
      copyFileSync(i % orphanStride === 0 ? orphan : whole, join(runs, `run-${i}.faultline`))
  }
  const start = await bareStartSeconds()
  const openings: (readonly number[])[] = []
  for (let turn = 0; turn < turnCount; turn++) {
    const twice = async (app: Started) => [await secondsToOpen(app), await secondsToOpen(await app.restart())]
    openings.push(await withWindow(() => rootFolder, twice, addRuns))
  }
  folder.remove()
  for (const [i, name] of ['Results with 2,000 runs that it has not seen', 'at the next start'].entries()) {
    const seconds = quantile(sortAscending(openings.map((pair) => pair[i]!)), 0.5)
    report({
      name,
      value: seconds / start,
      unit: 'of a bare window',
      limit: i === 0 ? null : { is: 'below', value: 2 },
      detail: `${seconds.toPrecision(3)} : ${numberText(start)} s`,
    })
  }
}

async function secondsToOpen({ page }: Started): Promise<number> {
  await page.getByRole('banner').getByText('Results', { exact: true }).focus()
  await waitInPage(page, thinkMs)
  const fromMs = performance.now()
  await page.keyboard.press('Enter')
  await secondsUntil(page, 'tr[data-run]', fromMs)
  // The rows are painted between these two frames.
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
  return (performance.now() - fromMs) / 1000
}
