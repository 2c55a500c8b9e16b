import { chromium, type Page } from '@playwright/test'
import { builtInPuzzles, openPuzzle } from '../e2e/puzzle-player.ts'
import config from '../playwright.config.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { startApp } from './lab-process.ts'

/** Plays the solution of every built-in puzzle, and measures the time from a click to the frame that shows its move. */
export async function boardBench(report: (figure: Figure) => void): Promise<void> {
  const app = startApp()
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto((await app.address).href)
    await page.getByRole('main').waitFor()
    const times: number[] = []
    for (const found of builtInPuzzles()) {
      await openPuzzle(page, found)
      for (const move of found.puzzle.solution) times.push(await drawingTimeMs(page, move))
    }
    const sorted = sortAscending(times)
    report({
      name: 'a move is drawn, 95th percentile',
      value: quantile(sorted, 0.95),
      unit: 'ms',
      limit: null,
      detail: `${times.length} moves, median ${numberText(quantile(sorted, 0.5))} ms, slowest ${numberText(sorted.at(-1)!)} ms`,
    })
  } finally {
    await browser.close()
    await app.end()
  }
}

function drawingTimeMs(page: Page, move: string): Promise<number> {
  return page.locator(`[data-move="${move}"]`).evaluate(async (button: HTMLElement) => {
    const { dataset } = button.closest<HTMLElement>('[data-moves]')!
    const [before, startMs] = [dataset['moves'], performance.now()]
    button.click()
    while (dataset['moves'] === before) await new Promise(requestAnimationFrame)
    // A task runs after the frame is painted.
    await new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel()
      port1.addEventListener('message', resolve)
      port1.start()
      port2.postMessage(null)
    })
    return performance.now() - startMs
  })
}
