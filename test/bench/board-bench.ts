import { chromium, type Page } from '@playwright/test'
import { playFiles } from '../../src/host/plays/saved-plays.ts'
import { answerRightly } from '../e2e/play-player.ts'
import { builtInPuzzles, openPuzzle } from '../e2e/puzzle-player.ts'
import config from '../playwright.config.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { startApp } from './lab-process.ts'
import { longGameBench } from './long-game-bench.ts'

/** Plays the solution of every built-in puzzle and the script of every saved play, and measures the time from a click to the frame that shows its move. */
export async function boardBench(report: (figure: Figure) => void): Promise<void> {
  const app = startApp()
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto((await app.address).href)
    await page.getByRole('main').waitFor()
    const reportMedian = (name: string, times: number[]): void => {
      const sorted = sortAscending(times)
      report({
        name: `${name} is drawn, median`,
        value: quantile(sorted, 0.5),
        unit: 'ms',
        limit: null,
        detail: `${times.length} moves, 95th percentile ${numberText(quantile(sorted, 0.95))} ms, slowest ${numberText(sorted.at(-1)!)} ms`,
      })
    }
    reportMedian('a puzzle’s move', await puzzleTimesMs(page))
    reportMedian('a step of a script', await scriptTimesMs(page))
    await page.close()
    await longGameBench(browser, report)
  } finally {
    await browser.close()
    await app.end()
  }
}

async function puzzleTimesMs(page: Page): Promise<number[]> {
  const times: number[] = []
  for (const found of builtInPuzzles()) {
    await openPuzzle(page, found)
    for (const move of found.puzzle.solution) times.push(await drawingTimeMs(page, `[data-move="${move}"]`))
  }
  return times
}

async function scriptTimesMs(page: Page): Promise<number[]> {
  const times: number[] = []
  for (const { entry, play } of playFiles().flatMap(({ plays }) => plays)) {
    await page.evaluate((id) => void (location.hash = `#play=${id}`), entry.id)
    await page.getByRole('heading', { level: 1, name: entry.title.en }).waitFor()
    for (let step = 1; step < play.script.length; step++) {
      if (play.script[step]!.ask === undefined) times.push(await drawingTimeMs(page, '[data-testid=forward]'))
      else await answerRightly(page, play, step)
    }
  }
  return times
}

export function drawingTimeMs(page: Page, selector: string): Promise<number> {
  return page.locator(selector).evaluate(async (button: HTMLElement) => {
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
