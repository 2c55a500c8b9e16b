import { mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import config from '../playwright.config.ts'
import { numberText, type Figure } from './figure.ts'
import { callApi, startApp } from './lab-process.ts'
import { writeLongRun } from './long-run.ts'
import { measureSlowPage } from './slow-page.ts'
import { waitInPage } from './wait-in-page.ts'

type Report = (figure: Figure) => void

type Activity = 'scrub' | 'zoom' | 'watch'

const eventCount = 1_000_000
const screens = ['Workbench', 'Results', 'Histories', 'Learn', 'Settings']

/**
 * Measures the renderer: frame rates in a long run and a busy one, idle CPU after a run, the script size of each
 * screen, and the lag of a slow page.
 */
export async function pageBench(report: Report): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-page-'))
  mkdirSync(join(folder, 'runs'))
  writeLongRun(join(folder, 'begun'), join(folder, 'runs', 'long.faultline'), eventCount)
  const app = startApp(folder)
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    const address = await app.address
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto(address.href)
    await page.getByTestId('find-preset').waitFor()
    await measureScriptSizes(page, report)
    await measureLongRun(page, report)
    await measureBusyRun(page, address, report)
    await measureSlowPage(page, address, report)
  } finally {
    await browser.close()
    await app.end()
  }
}

async function openScreen(page: Page, name: string): Promise<void> {
  const isInMenu = name === 'Settings'
  await page
    .getByRole('banner')
    .getByRole('button', { name: isInMenu ? 'More' : name, exact: true })
    .click()
  if (isInMenu) await page.getByRole('menuitem', { name, exact: true }).click()
}

/** Measures the kilobytes of script loaded on the first use of each screen. */
async function measureScriptSizes(page: Page, report: Report): Promise<void> {
  /** Returns the bytes loaded, once no new script has arrived for 500 ms. */
  const loaded = async (): Promise<number> => {
    for (let last = -1; ; await waitInPage(page, 500)) {
      const bytes = await page.evaluate(() =>
        performance
          .getEntriesByType('resource')
          .filter(({ name }) => name.endsWith('.js'))
          .reduce((sum, entry) => sum + (entry as PerformanceResourceTiming).decodedBodySize, 0),
      )
      if (bytes === last) return bytes
      last = bytes
    }
  }
  let before = 0
  for (const screen of ['Start', ...screens]) {
    if (screen !== 'Start') await openScreen(page, screen)
    const bytes = await loaded()
    const detail =
      screen === 'Start' ? 'with everything that all screens share' : 'more than the screens before it'
    report({ name: `code of ${screen}`, value: (bytes - before) / 1024, unit: 'KiB', limit: null, detail })
    before = bytes
  }
}

/** Measures scrubbing and zooming in a recorded run of a million events. */
async function measureLongRun(page: Page, report: Report): Promise<void> {
  await openScreen(page, 'Results')
  await openScreen(page, 'Runs')
  await page.locator('tr[data-run] button').first().click()
  await page.getByRole('radio', { name: 'Cluster', exact: true }).click()
  const playhead = page.getByRole('slider', { name: 'Playhead' })
  await playhead.waitFor()
  const detail = `${eventCount} events`
  for (const view of ['Cluster', 'Timeline']) {
    await page.getByRole('radio', { name: view, exact: true }).click()
    if (view === 'Timeline') await page.locator('[data-testid=window][aria-busy=false]').waitFor()
    report(await frameRate(`scrubbing, ${view}`, page, 'scrub', detail))
    report(await frameRate(`zooming, ${view}`, page, 'zoom', detail))
  }
}

/** Returns the frame rate during an activity, as a fraction of an empty page's frame rate in the same browser. */
async function frameRate(name: string, page: Page, activity: Activity, detail: string): Promise<Figure> {
  const rate = await framesPerSecond(page, activity)
  const empty = await page.context().browser()!.newPage()
  const baseline = await framesPerSecond(empty, 'watch')
  await empty.close()
  return {
    name,
    value: rate / baseline,
    unit: 'of an empty page',
    limit: { is: 'above', value: 0.5 },
    detail: `${numberText(rate)} frames/s, ${detail}`,
  }
}

/** Measures frames per second while the activity runs before each frame. */
function framesPerSecond(page: Page, activity: Activity): Promise<number> {
  return page.evaluate((currentActivity) => {
    const act = (step: number): void => {
      const lanes = document.querySelector('[data-testid=window] section')
      if (currentActivity === 'scrub' && lanes !== null) {
        const key = step % 40 < 20 ? 'PageUp' : 'PageDown'
        document.querySelector('[role=slider]')!.dispatchEvent(new KeyboardEvent('keydown', { key }))
      } else if (currentActivity === 'scrub') {
        const slider = document.querySelector<HTMLInputElement>('input[type=range]')!
        slider.value = String(Number(slider.max) * Math.abs(Math.sin(step / 40)))
        slider.dispatchEvent(new Event('input'))
      } else if (currentActivity === 'zoom') {
        const axis = lanes ?? document.querySelector('input[type=range]')!.parentElement!
        const { left, top, width } = axis.getBoundingClientRect()
        const position = { clientX: left + width / 2, clientY: top + 5, bubbles: true, cancelable: true }
        axis.dispatchEvent(
          new WheelEvent('wheel', { ...position, ctrlKey: true, deltaY: step % 120 < 60 ? -120 : 120 }),
        )
      }
    }
    return new Promise<number>((resolve) => {
      const fromMs = performance.now()
      let step = 0
      const next = (): void => {
        const passedMs = performance.now() - fromMs
        if (passedMs >= 5_000) return resolve((step * 1000) / passedMs)
        act(step++)
        requestAnimationFrame(next)
      }
      requestAnimationFrame(next)
    })
  }, activity)
}

/** Measures 25 nodes that send 1,000 messages per second, then the workbench's idle CPU use after the run. */
async function measureBusyRun(page: Page, address: URL, report: Report): Promise<void> {
  const seconds = 12
  const experiment = validExperiment({
    name: 'Busy',
    protocol: 'membership',
    config: { detector: 'heartbeat', intervalMs: 600, timeoutMs: 2_000 },
    nodes: 25,
    driver: 'simulated',
    durationSeconds: seconds,
    workload: { kind: 'members', clients: 4 },
  })
  await page.getByRole('button', { name: 'Close the run' }).click()
  await page.getByRole('radio', { name: 'Cluster', exact: true }).click()
  await callApi(address, 'session.start', [experiment])
  await page.getByTestId('phase').filter({ hasText: 'running' }).waitFor()
  // All its messages are heartbeats, which are hidden by default.
  await page.locator('button.kinds').click()
  await page.getByRole('menuitemcheckbox', { name: /^Heartbeat/ }).click()
  await page.keyboard.press('Escape')
  const detail = '25 nodes, about 1,000 messages a second'
  report(await frameRate('a busy cluster', page, 'watch', detail))
  await page.locator('[data-testid=verdict][data-final=true]').waitFor({ timeout: 60_000 })
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Performance.enable')
  const taskSeconds = async (): Promise<number> => {
    const { metrics } = await devtools.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'TaskDuration')!.value
  }
  // Let the final rendering finish first.
  await waitInPage(page, 2_000)
  const [from, idleSeconds] = [await taskSeconds(), 4]
  await waitInPage(page, idleSeconds * 1000)
  report({
    name: 'a bench that is done',
    value: (((await taskSeconds()) - from) / idleSeconds) * 100,
    unit: '% of a processor',
    limit: null,
    detail: '',
  })
}
