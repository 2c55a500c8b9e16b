import { chromium, type Browser } from '@playwright/test'
import config from '../playwright.config.ts'
import { numberText, type Figure } from './figure.ts'
import { callApi, startApp } from './lab-process.ts'
import { throttledLagsMs } from './slow-page.ts'
import { waitInPage } from './wait-in-page.ts'

const watchMs = 15_000

interface Cost {
  /** The share of a core that the page's main thread takes. */
  readonly percent: number
  readonly lagMs: number
}

/**
 * The page of the Raft sandbox, against that of the release that FAULTLINE_BASELINE names, at the same speed. Both must
 * be built. The page retains a minute of the run, so its heap is left to the `sandbox` benchmark.
 */
export async function sandboxPageBench(report: (figure: Figure) => void): Promise<void> {
  const baseline = process.env.FAULTLINE_BASELINE
  if (baseline === undefined)
    return console.error('skipped: set FAULTLINE_BASELINE to a built checkout of 0.6.0')
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    for (const [name, speed] of [
      ['10× slower', 0.1],
      ['real time', 1],
    ] as const) {
      const released = await costOf(browser, baseline, speed)
      const { percent, lagMs } = await costOf(browser, undefined, speed)
      report({
        name: `CPU time of the page, ${name}`,
        value: percent / released.percent,
        unit: '×',
        limit: { is: 'below', value: 1 },
        detail: `${numberText(percent)} % of a core; the release takes ${numberText(released.percent)} %`,
      })
      report({
        name: `lag of a slow page, ${name}`,
        value: lagMs,
        unit: 'ms',
        limit: { is: 'below', value: 1_000 },
        detail: `the release: ${numberText(released.lagMs)} ms`,
      })
    }
  } finally {
    await browser.close()
  }
}

/** Starts the sandbox from Home, as a user does. */
async function costOf(browser: Browser, checkout: string | undefined, speed: number): Promise<Cost> {
  const app = startApp(undefined, [], checkout)
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: 'en' })
  try {
    const address = await app.address
    await page.goto(address.href)
    // The second name is that of 0.6.0, with which the figures are compared.
    await page
      .getByRole('button', { name: /Start a live Raft cluster|Live sandbox/ })
      .first()
      .click()
    await page.locator('[data-node][data-look=leader]').first().waitFor()
    await callApi(address, 'session.setSpeed', [speed])
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Performance.enable', { timeDomain: 'threadTicks' })
    const taskSeconds = async (): Promise<number> =>
      (await devTools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!
        .value
    // The first interval compiles the code and loads the messages.
    await waitInPage(page, watchMs)
    const fromSeconds = await taskSeconds()
    await waitInPage(page, watchMs)
    const percent = (100_000 * ((await taskSeconds()) - fromSeconds)) / watchMs
    const lagMs = Math.max(...(await throttledLagsMs(page, address)))
    return { percent, lagMs }
  } finally {
    await page.close()
    await app.end()
  }
}
