import { readFileSync } from 'node:fs'
import { chromium, type Page } from '@playwright/test'
import { assert } from '../../src/core/base/assert.ts'
import { viewCode } from '../../src/host/code/board-view.ts'
import { emptyPlay } from '../../src/renderer/stores/code-board/kept-plays.ts'
import config from '../playwright.config.ts'
import { numberText, quantile, sortAscending, type Figure } from './figure.ts'
import { callApi, startApp } from './lab-process.ts'

const moveCount = 40
const rounds = { warmUp: 3, measured: 9 }
const code = {
  file: 'raft.ts',
  source: readFileSync(new URL('../../resources/labs/write-raft/solution.ts', import.meta.url), 'utf8'),
}

/** The time from a keystroke in a user's Raft to the frame that shows its replay, against that of a move on the built-in Raft. */
export async function codeBoardBench(report: (figure: Figure) => void): Promise<void> {
  const app = startApp()
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    const address = await app.address
    const play = { ...emptyPlay, branch: await raftMoves(), at: moveCount }
    await callApi(address, 'code.setDraft', [{ ...code, loaded: null, watched: null, earlier: [] }])
    await callApi(address, 'code.setPlays', [
      'file raft.ts',
      { plays: [play], current: play.id, before: code.source },
    ])
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
    await page.goto(address.href)
    await page.getByRole('main').waitFor()
    const moveMs = await medianMs(await builtInMove(page))
    const editMs = await medianMs(await edit(page))
    report({
      name: `an edit is replayed over ${moveCount} moves, against a move on a built-in board`,
      value: editMs / moveMs,
      unit: 'times the time',
      limit: { is: 'below', value: 7 },
      detail: `medians of ${numberText(editMs)} and ${numberText(moveMs)} ms`,
    })
  } finally {
    await browser.close()
    await app.end()
  }
}

/** An election, and then writes. Each move delivers the oldest message, if there is one. */
async function raftMoves(): Promise<readonly string[]> {
  let moves: readonly string[] = []
  for (let next: string | null = 'fire n1 election'; moves.length < moveCount;) {
    const play = { requirements: null, board: null, check: null, before: null }
    const view = await viewCode({ ...code, ...play, moves, at: moves.length, next })
    assert(view.kind === 'replayed' && view.skippedCount === 0, 'Every move is possible.')
    moves = view.moves
    const move =
      view.legalMoves.find(({ kind }) => kind === 'deliver') ??
      view.legalMoves.find((legal) => legal.kind === 'request' && legal.operation.f === 'write')
    next = move!.text
  }
  return moves
}

async function builtInMove(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(() => void (location.hash = '#play=raft.three'))
  await page.locator('[data-move="fire n1 election"]').click()
  await page.locator('[data-moves="1"]').waitFor()
  return async () => {
    const isQuiet = (await page.locator('[data-message]').count()) === 0
    return drawingTimeMs(page, `${isQuiet ? '[data-move^="fire n1"]' : '[data-message] .deliver'} >> nth=0`)
  }
}

/** Each edit adds a type error. Once that is reported, typing has paused and the type checker is idle. */
async function edit(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(() => void (location.hash = '#screen=workbench&tab=board'))
  const board = page.locator(`[data-testid=code-board][data-moves="${moveCount}"]`)
  const status = page.getByTestId('type-status')
  await page.locator('.cm-ranLine').first().click()
  await page.keyboard.press('ControlOrMeta+End')
  let count = 0
  return async () => {
    await status.filter({ hasText: count === 0 ? 'No type errors' : `${count} error` }).waitFor()
    count++
    return board.evaluate(async (element) => {
      const startMs = performance.now()
      await new Promise<void>((resolve) => {
        const observer = new MutationObserver(() => {
          if (element.ariaBusy !== 'false') return
          observer.disconnect()
          resolve()
        })
        observer.observe(element, { attributeFilter: ['aria-busy'] })
        document.execCommand('insertText', false, ';Math.missing')
      })
      await new Promise(requestAnimationFrame)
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
}

async function medianMs(measure: () => Promise<number>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round < rounds.warmUp + rounds.measured; round++) times.push(await measure())
  return quantile(sortAscending(times.slice(rounds.warmUp)), 0.5)
}

/** The time from a click to the frame that shows its move. */
function drawingTimeMs(page: Page, selector: string): Promise<number> {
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
