/** Follows saved plays on the screen. */
import { expect, type Page } from '@playwright/test'
import { questionBefore } from '../../src/core/board/ask.ts'
import type { SavedPlay } from '../../src/core/lab/board/saved-play.ts'

/** Opens the question before that step, unless it is open, and gives the node's own answer. */
export async function answerRightly(page: Page, play: SavedPlay, step: number): Promise<void> {
  const forward = page.getByTestId('forward')
  if (await forward.isVisible()) await forward.click()
  await page.locator(`[data-choice="${questionBefore(play, step)!.key}"]`).click()
  await expect(page.getByTestId('play')).toHaveAttribute('data-moves', String(step))
}
