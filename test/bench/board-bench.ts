import { once } from 'node:events'
import { chromium, type Page } from '@playwright/test'
import { defaultGiven } from '../../src/core/lab/board/given-state.ts'
import { freeMovesMax, startOfPlay, type PlayState } from '../../src/core/lab/board/saved-play.ts'
import { formatPlayState } from '../../src/renderer/stores/library/play-address.ts'
import { servePage } from '../e2e/page-server.ts'
import config from '../playwright.config.ts'
import { numberText, type Figure } from './figure.ts'
import { callApi, startApp, type AppProcess } from './lab-process.ts'

const board = 'raft.three'
/** A process's CPU time is counted in ticks of 10 ms, so this many clicks around a move are measured together. */
const clickCount = 20
const figureCount = 5
const cpuReporter = 'data:text/javascript,process.on("message",()=>process.send(process.cpuUsage()))'

/** The cost of a click late in a long game, and of opening the longest link, in CPU time of the browser and the host. */
export async function boardBench(report: (figure: Figure) => void): Promise<void> {
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  const devtools = await browser.newBrowserCDPSession()
  const browserMs = async (): Promise<number> => {
    const { processInfo } = await devtools.send('SystemInfo.getProcessInfo')
    return processInfo.reduce((sum, { cpuTime }) => sum + 1_000 * cpuTime, 0)
  }
  const app = startApp(undefined, ['--import', cpuReporter])
  const web = await servePage()
  try {
    const address = await app.address
    const bothMs = async (): Promise<number> => (await browserMs()) + (await hostMs(app))
    for (const [name, url, switched, cpuMs] of [
      ['', address.href, [], bothMs],
      [', a rule off', address.href, ['one-vote'], bothMs],
      [', web edition', web.address, [], browserMs],
    ] as const) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
      await page.goto(url)
      await page.getByRole('heading', { level: 1 }).waitFor()
      for (const figure of await gameFigures(page, switched, cpuMs))
        report({ ...figure, name: figure.name + name })
      await page.close()
    }
    report(await waitingFigure(address))
  } finally {
    await browser.close()
    await web.close()
    await app.end()
  }
}

async function hostMs({ process: host }: AppProcess): Promise<number> {
  host.send('cpu')
  const [{ user, system }] = (await once(host, 'message')) as [NodeJS.CpuUsage]
  return (user + system) / 1_000
}

/** Two nodes win elections in turn. Games with different winners share no first move, so none continues another. */
function game(count: number, winners: string, switched: readonly string[] = []): PlayState {
  const round = winners.split(' ').flatMap((node) => [`fire ${node} election`, 'deliver all'])
  return {
    ...startOfPlay,
    switched,
    moves: Array.from({ length: count }, (_, i) => round[i % round.length]!),
  }
}

async function gameFigures(
  page: Page,
  switched: readonly string[],
  cpuMs: () => Promise<number>,
): Promise<Figure[]> {
  const costOf = async (work: () => Promise<void>): Promise<number> => {
    const before = await cpuMs()
    await work()
    return (await cpuMs()) - before
  }
  const open = (state: PlayState): Promise<void> => {
    const hash = new URLSearchParams({ play: board, state: formatPlayState(state)! }).toString()
    return page.evaluate(actAndAwait, { hash, count: state.moves.length })
  }
  const clickMsAround = async (move: number): Promise<number> => {
    const first = move - clickCount / 2
    const { moves } = game(first + clickCount, 'n1 n2')
    await open(game(first, 'n1 n2', switched))
    if (switched.length > 0) await page.getByTestId('side-by-side').click()
    const totalMs = await costOf(async () => {
      for (let count = first + 1; count <= moves.length; count++)
        await page.evaluate(actAndAwait, { move: moves[count - 1]!, count })
    })
    return totalMs / clickCount
  }
  // The first clicks also load and compile code.
  await clickMsAround(60)
  const [earlyMs, lateMs] = [await clickMsAround(20), await clickMsAround(400)]
  const openingMs = await costOf(() => open(game(freeMovesMax, 'n2 n1', switched)))
  // Each text differs by a name, so that the host searches and replays anew.
  const openFigure = (round: number): Promise<void> => {
    const given = defaultGiven('raft-logs').replace('leader', `leader${round}`)
    return page.evaluate(openGiven, {
      hash: new URLSearchParams({ play: 'raft-logs', given }).toString(),
      name: `leader${round}`,
    })
  }
  await openFigure(0)
  const figureMs = await costOf(async () => {
    for (let round = 1; round <= figureCount; round++) await openFigure(round)
  })
  return [
    {
      name: 'figure 7 opens',
      value: figureMs / figureCount / earlyMs,
      unit: 'clicks',
      limit: { is: 'below', value: 10 },
      detail: `${numberText(figureMs / figureCount)} ms of CPU time`,
    },
    {
      name: 'move 400 against move 20',
      value: lateMs / earlyMs,
      unit: '×',
      limit: { is: 'below', value: 2.4 },
      detail: `${numberText(lateMs)} and ${numberText(earlyMs)} ms of CPU time`,
    },
    {
      name: `a link with ${numberText(freeMovesMax)} moves opens`,
      value: openingMs / earlyMs,
      unit: 'clicks',
      limit: { is: 'below', value: switched.length > 0 ? 23 : 15 },
      detail: `${numberText(openingMs)} ms of CPU time`,
    },
  ]
}

/** Runs in the page: follows the link or makes the move, and waits for the frame that shows `count` moves. */
async function actAndAwait({ hash, move, count }: { hash?: string; move?: string; count: number }) {
  await new Promise<void>((resolve) => {
    const observer = new MutationObserver(() => {
      if (document.querySelector(`[data-moves="${count}"]`) === null) return
      observer.disconnect()
      resolve()
    })
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-moves'] })
    if (hash === undefined) document.querySelector<HTMLElement>(`[data-move="${move}"]`)!.click()
    else location.hash = hash
  })
  await new Promise(requestAnimationFrame)
  await new Promise(requestAnimationFrame)
}

/** Runs in the page: follows the link, and waits for the frame whose table of logs has that name. */
async function openGiven({ hash, name }: { hash: string; name: string }) {
  await new Promise<void>((resolve) => {
    const observer = new MutationObserver(() => {
      if (!document.querySelector('[data-log="n1"]')?.textContent.includes(name)) return
      observer.disconnect()
      resolve()
    })
    observer.observe(document.body, { subtree: true, childList: true })
    location.hash = hash
  })
  await new Promise(requestAnimationFrame)
  await new Promise(requestAnimationFrame)
}

/** Asks the host for something else, again and again, while it replays the longest link. */
async function waitingFigure(address: URL): Promise<Figure> {
  const startMs = performance.now()
  const opening = callApi(address, 'plays.view', [board, game(freeMovesMax, 'n3 n1'), null]).then(() => true)
  let longestMs = 0
  do {
    const askedMs = performance.now()
    await callApi(address, 'settings.get', [])
    longestMs = Math.max(longestMs, performance.now() - askedMs)
  } while (!(await Promise.race([opening, Promise.resolve(false)])))
  const totalMs = performance.now() - startMs
  return {
    name: 'another request waits meanwhile, at most',
    value: longestMs / totalMs,
    unit: '× the opening',
    limit: { is: 'below', value: 0.5 },
    detail: `${numberText(longestMs)} of ${numberText(totalMs)} ms, on the wall clock`,
  }
}
