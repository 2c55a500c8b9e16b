import type { Page } from '@playwright/test'
import type { SessionFrame } from '../../src/contract/session.ts'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import type { Figure } from './figure.ts'
import { callApi } from './lab-process.ts'

const slowdown = 6
const watchMs = 20_000

/**
 * Measures, on the default live sandbox, how soon a click is acknowledged, and how far the screen's clock is behind
 * the run while the page's CPU is throttled.
 */
export async function measureSlowPage(
  page: Page,
  address: URL,
  report: (figure: Figure) => void,
): Promise<void> {
  await callApi(address, 'session.start', [
    { ...sandboxOf(textbookCluster('raft')), name: 'Slow page', driver: 'live' },
  ])
  await page.locator('[data-testid=phase][data-phase=running]').waitFor({ state: 'attached' })
  await page.getByRole('radio', { name: 'Cluster', exact: true }).click()
  await page.locator('.node[data-look=leader]').first().waitFor()
  const limit = { is: 'below', value: 100 } as const
  const selectMs = await responseMs(page, '.node[data-node=n1]', '[aria-keyshortcuts][title^=Crash]')
  report({
    name: 'a click on a node',
    value: selectMs,
    unit: 'ms',
    limit,
    detail: 'until its actions are drawn',
  })
  const crashMs = await responseMs(page, '[aria-keyshortcuts][title^=Crash]', '.node[aria-busy=true]')
  report({ name: 'a click on Crash', value: crashMs, unit: 'ms', limit, detail: 'until the node is marked' })
  await page.keyboard.press('Escape')

  const lagsMs = await throttledLagsMs(page, address)
  await callApi(address, 'session.discard', [])
  report({
    name: 'greatest lag of a slow page',
    value: Math.max(...lagsMs),
    unit: 'ms',
    limit: { is: 'below', value: 1_000 },
    detail: `CPU throttled ${slowdown} times for ${watchMs / 1000} s; ${Math.round(lagsMs.at(-1)!)} ms at the end`,
  })
}

/** The age of the screen's clock at each frame, on the wall clock, while the page's CPU is throttled. */
export async function throttledLagsMs(page: Page, address: URL): Promise<number[]> {
  // The run's time zero on the wall clock. The reply's own delay makes it late, by a few milliseconds at most.
  const { state } = (await callApi(address, 'session.get', [])) as SessionFrame
  const speed = state.speed || 1
  const startMs = Date.now() - state.nowUs / 1000 / speed
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
  const lagsMs = await clockLagsMs(page, startMs, speed)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 })
  return lagsMs
}

/** The time from a click until the frame in which `result` appears has been drawn. */
function responseMs(page: Page, target: string, result: string): Promise<number> {
  return page.evaluate(
    (selectors) =>
      new Promise<number>((resolve) => {
        const fromMs = performance.now()
        const observer = new MutationObserver(() => {
          if (document.querySelector(selectors.result) === null) return
          observer.disconnect()
          requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs)))
        })
        observer.observe(document.body, { subtree: true, childList: true, attributes: true })
        document.querySelector<HTMLElement>(selectors.target)!.click()
      }),
    { target, result },
  )
}

/** At each animation frame, the age of the clock that was on screen until then. */
function clockLagsMs(page: Page, startMs: number, speed: number): Promise<number[]> {
  return page.evaluate(
    async ([zeroMs, untilMs, pace]) => {
      const lagsMs: number[] = []
      while (Date.now() < untilMs) {
        const [minutes, seconds] = document.querySelector('[data-testid=clock]')!.textContent.split(':')
        await new Promise(requestAnimationFrame)
        lagsMs.push(Date.now() - zeroMs - ((Number(minutes) * 60 + Number(seconds)) * 1000) / pace)
      }
      return lagsMs
    },
    [startMs, Date.now() + watchMs, speed] as const,
  )
}
