import { expect, type Page } from '@playwright/test'
import { controlsInSight } from './screen-checks.ts'

/** Fails, listing the controls, if a user would see more than `countMax` of them at once. */
export async function expectFewControls(page: Page, view: string, countMax = 30): Promise<void> {
  const names = await page.evaluate(controlsInSight)
  expect(names.length, `${view}: ${names.join(', ')}`).toBeLessThanOrEqual(countMax)
}
