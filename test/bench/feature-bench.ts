/** Times features of the window, each on a usual input and on ten times that. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { inMainProcess, inspectArgument } from '../desktop/main-process.ts'
import { handOver } from '../desktop/ordinary-user.ts'
import { bareStartSeconds } from './bare-window.ts'
import { clickCost, type ClickCost } from './click-cost.ts'
import type { Feature } from './feature-actions.ts'
import { numberText, type Figure } from './figure.ts'
import { withWindow, type Started } from './fresh-window.ts'

const featureMsMax = 120_000
/** With it, only the first features are timed. */
const featureCount = Number(process.env.FAULTLINE_BENCH_FIRST ?? Infinity)
const quickSecondsMax = 1 / 3
/** CPU time is counted in hundredths of a second, so a smaller one is no divisor. */
const cpuSecondsMin = 0.05

/** `folder` has the inputs of one `size`, which is 1 or 10. */
export interface FeatureSet {
  readonly writeInputs: (folder: string, size: number) => Promise<void> | void
  /** Fills the app's folder of runs before the start. */
  readonly addRuns?: (folder: string, runs: string) => void
  /** Each feature begins on the screen that the one before it leaves. */
  readonly featuresOf: (app: Started, folder: string, size: number) => Feature[]
}

export async function featureBench(features: FeatureSet, report: (figure: Figure) => void): Promise<void> {
  const folder = temporaryFolder()
  try {
    const bare = await bareStartSeconds()
    const costs: Map<string, ClickCost>[] = []
    for (const size of [1, 10]) {
      const inputs = join(folder.path, String(size))
      mkdirSync(inputs)
      await features.writeInputs(inputs, size)
      handOver(folder.path)
      costs.push(await costsOf(features, inputs, size))
    }
    for (const [name, usual] of costs[0]!) {
      const { cpu, wall } = costs[1]!.get(name)!
      report({
        name,
        value: cpu / Math.max(usual.cpu, cpuSecondsMin),
        unit: 'times the CPU',
        limit: { is: 'below', value: 10 },
        detail: [
          `${pair(usual.cpu, cpu)} CPU s`,
          `${pair(usual.wall, wall)} s`,
          `${pair(usual.wall / bare, wall / bare)} of a bare window`,
        ].join(', '),
      })
    }
    report({
      name: 'over a third of a second on the usual input',
      value: [...costs[0]!.values()].filter(({ wall }) => wall > quickSecondsMax).length,
      unit: 'features',
      limit: null,
      detail: `of ${costs[0]!.size}`,
    })
  } finally {
    folder.remove()
  }
}

function pair(usual: number, large: number): string {
  return `${numberText(usual)} : ${numberText(large)}`
}

function costsOf(
  { addRuns, featuresOf }: FeatureSet,
  folder: string,
  size: number,
): Promise<Map<string, ClickCost>> {
  async function measure(app: Started): Promise<Map<string, ClickCost>> {
    const costs = new Map<string, ClickCost>()
    app.page.setDefaultTimeout(featureMsMax)
    await app.page.locator('main button:enabled').first().waitFor()
    // The system's dialog is no cost of the app, so each file is saved under a name of its own without one.
    await inMainProcess(app.program, ({ dialog }) => {
      dialog.showSaveDialog = () =>
        Promise.resolve({ canceled: false, filePath: `${process.cwd()}/${process.hrtime.bigint()}` })
    })
    for (const [name, prepare, shows] of featuresOf(app, folder, size).slice(0, featureCount))
      try {
        costs.set(name, await clickCost(app, await prepare(), shows))
      } catch (error) {
        throw new Error(`"${name}" did not finish at size ${size}.`, { cause: error })
      }
    return costs
  }
  return withWindow(
    () => rootFolder,
    measure,
    (runs) => addRuns?.(folder, runs),
    [inspectArgument],
  )
}
