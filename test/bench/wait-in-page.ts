import type { Page } from '@playwright/test'

/** Waits until `ms` have passed on the page's clock, without interacting with the page. */
export async function waitInPage(page: Page, ms: number): Promise<void> {
  const untilMs = ms + (await page.evaluate(() => performance.now()))
  await page.waitForFunction((until) => performance.now() >= until, untilMs, { polling: 250 })
}

/** A locator would look only twice a second. */
export async function secondsUntil(page: Page, selector: string, fromMs: number): Promise<number> {
  await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, { polling: 20 })
  return (performance.now() - fromMs) / 1000
}
