import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { writeBareWindow } from './bare-window.ts'
import { editedRows } from './edited-rows.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { turnCount, withWindow, type Started } from './fresh-window.ts'
import { lateClicks, lateMinute, longRunId, writeLongRun } from './late-clicks.ts'
import { usageOf } from './process-usage.ts'
import { readyStudy } from './ready-study.ts'
import { secondsUntil, waitInPage } from './wait-in-page.ts'

/** At Home, the spare threads load, and then shrink their heaps. */
const settleMs = { bare: 3_000, home: 9_000, running: 10_000, paused: 5_000 }
/** V8 collects each heap once when it becomes idle, which would be most of a few seconds of a pause. */
const watchMs = { running: 6_000, paused: 20_000 }
const pausedCoresMax = 0.05

/** Each figure with the app's cost, the bare window's cost by which that is divided, their unit, and the limit, if any. */
const ratios = [
  ['from the start to Home', 'start', 'start', 's', 2.6],
  ['from the click to a running cluster', 'running', 'start', 's', 1.1],
  ['from the click to the first leader', 'leader', 'start', 's', 3.2],
  [`the first continuation of a simulated run of ${lateMinute} min`, 'first', 'start', 's', 1.9],
  ['until it has its curves', 'firstMeasured', 'start', 's', null],
  [`Undo at minute ${lateMinute}`, 'undo', 'start', 's', 0.8],
  ['going on after it', 'goOn', 'start', 's', 1.7],
  ['until the curves are back', 'curves', 'start', 's', 1.8],
  ['until the verdicts are back', 'verdicts', 'start', 's', null],
  ['continuing the saved run, with its curves', 'saved', 'start', 's', null],
  ['a click into the past', 'past', 'start', 's', 0.5],
  ['Finish, until the run is saved', 'finish', 'start', 's', 1],
  ["the report's preview", 'preview', 'start', 's', 1],
  ['three systems and five faults, until each cell has a curve', 'firstCurves', 'start', 's', 1.5],
  ['until their 300 runs are done', 'allRuns', 'start', 's', 6.5],
  ['after an edit of one column, until it has its curves', 'editedColumn', 'start', 's', 0.8],
  ['those simulations alone, on one thread', 'simulations', 'start', 's', null],
  ['a study of 45 points, until its first whole figure', 'firstFigure', 'start', 's', 3],
  ['until its 900 runs are done', 'wholeStudy', 'start', 's', null],
  ['memory of Home, with its spare threads', 'homeMb', 'memoryMb', 'MiB', 1.85],
  ['CPU of the slowed Raft sandbox', 'cores', 'cores', 'cores', 2],
  ['its memory', 'memoryMb', 'memoryMb', 'MiB', 2.2],
] as const

type AppCost = Record<(typeof ratios)[number][1] | 'pausedCores' | 'otherAxis', number>
type BareCost = Record<(typeof ratios)[number][2], number>

/** The desktop app against a bare Electron window, in turns. Every start has a new data folder, and so no cache. */
export async function desktopBench(report: (figure: Figure) => void): Promise<void> {
  const bare: BareCost[] = []
  const app: AppCost[] = []
  const folder = temporaryFolder()
  const longRun = join(folder.path, 'run')
  await writeLongRun(longRun)
  const addRun = (runs: string): void => copyFileSync(longRun, join(runs, `${longRunId}.faultline`))
  for (let turn = 0; turn < turnCount; turn++) {
    bare.push(await withWindow(writeBareWindow, bareCost))
    app.push(await withWindow(() => rootFolder, appCost, addRun))
  }
  folder.remove()
  const median = (values: readonly number[]): number => quantile(sortAscending(values), 0.5)
  for (const [name, own, other, unit, ratioMax] of ratios) {
    const [value, baseline] = [median(app.map((cost) => cost[own])), median(bare.map((cost) => cost[other]))]
    report({
      name,
      value: value / baseline,
      unit: 'of a bare window',
      limit: ratioMax === null ? null : { is: 'below', value: ratioMax },
      detail: `${value.toPrecision(3)} : ${numberText(baseline)} ${unit}`,
    })
  }
  report({
    name: "a change of the study's axis",
    value: median(app.map((cost) => cost.otherAxis)),
    unit: 's',
    limit: { is: 'below', value: 1 / 3 },
    detail: app.map((cost) => cost.otherAxis.toPrecision(2)).join(', '),
  })
  const pausedCores = app.map((cost) => cost.pausedCores)
  report({
    name: 'CPU of the paused sandbox',
    value: median(pausedCores),
    unit: 'cores',
    limit: { is: 'below', value: pausedCoresMax },
    detail: pausedCores.map((cores) => cores.toPrecision(2)).join(', '),
  })
}

async function bareCost(started: Started): Promise<BareCost> {
  const start = await secondsUntil(started.page, 'canvas', started.startMs)
  return { start, ...(await steadyUsage(started, settleMs.bare)) }
}

async function appCost(started: Started): Promise<AppCost> {
  const { page, startMs } = started
  const start = await secondsUntil(page, 'main button:enabled', startMs)
  await waitInPage(page, settleMs.home)
  const homeMb = usageOf(started.pid).memoryMb
  await page.getByRole('button', { name: 'Start a live Raft cluster' }).first().focus()
  const clickMs = performance.now()
  await page.keyboard.press('Enter')
  const running = await secondsUntil(page, '[data-testid=phase][data-phase=running]', clickMs)
  const leader = await secondsUntil(page, '[data-node][data-look=leader]', clickMs)
  const slowed = await steadyUsage(started, settleMs.running)
  await page
    .getByRole('button', { name: /^Pause/ })
    .first()
    .click()
  await page.locator('[data-testid=phase][data-phase=paused]').waitFor({ state: 'attached' })
  return {
    start,
    homeMb,
    running,
    leader,
    ...slowed,
    pausedCores: (await steadyUsage(started, settleMs.paused, watchMs.paused)).cores,
    ...(await lateClicks(page)),
    ...(await editedRows(page)),
    ...(await readyStudy(page)),
  }
}

async function steadyUsage(
  { page, pid }: Started,
  afterMs: number,
  forMs = watchMs.running,
): Promise<Omit<BareCost, 'start'>> {
  await waitInPage(page, afterMs)
  const [fromMs, before] = [performance.now(), usageOf(pid)]
  await waitInPage(page, forMs)
  const [untilMs, { cpuSeconds, memoryMb }] = [performance.now(), usageOf(pid)]
  return { cores: (1000 * (cpuSeconds - before.cpuSeconds)) / (untilMs - fromMs), memoryMb }
}
