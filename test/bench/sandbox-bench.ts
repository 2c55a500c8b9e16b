import { once } from 'node:events'
import { chromium, type CDPSession, type Page } from '@playwright/test'
import { textbookCluster, sandboxOf } from '../../src/core/experiment/sandbox.ts'
import config from '../playwright.config.ts'
import { numberText, type Figure } from './figure.ts'
import type { HostMemory } from './heap-probe.ts'
import { callApi, startApp, type AppProcess } from './lab-process.ts'

const [earlyMinutes, lateMinutes] = [2, 10]
const flat = { is: 'below', value: 1.1 } as const
const probe = new URL('heap-probe.ts', import.meta.url).href

/** Bytes by the name of the figure. */
type Memory = ReadonlyMap<string, number>

/** The default sandbox, open in the workbench: memory at ten minutes as a ratio to memory at two, after garbage collection. */
export async function sandboxBench(report: (figure: Figure) => void): Promise<void> {
  const app = startApp(undefined, ['--expose-gc', '--import', probe])
  const browser = await chromium.launch(config.use?.launchOptions ?? {})
  try {
    const address = await app.address
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto(address.href)
    await page.getByRole('banner').getByRole('button', { name: 'Workbench', exact: true }).click()
    await page.getByRole('radio', { name: 'Cluster', exact: true }).click()
    await callApi(address, 'session.start', [sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox' })])
    const devTools = await page.context().newCDPSession(page)
    const early = await memoryAt(earlyMinutes, page, devTools, app)
    const late = await memoryAt(lateMinutes, page, devTools, app)
    for (const [name, before] of early) {
      const after = late.get(name) ?? 0
      const detail = `${numberText(before / 2 ** 20)} MiB, then ${numberText(after / 2 ** 20)} MiB`
      const limit = name === 'page heap' || name === 'host heap' ? flat : null
      report({ name, value: after / before, unit: '×', limit, detail })
    }
  } finally {
    await browser.close()
    await app.end()
  }
}

async function memoryAt(minutes: number, page: Page, devTools: CDPSession, app: AppProcess): Promise<Memory> {
  await page.waitForFunction(
    (wanted) => parseInt(document.querySelector('[data-testid=clock]')?.textContent ?? '') >= wanted,
    minutes,
    { polling: 1_000, timeout: 2 * minutes * 60_000 },
  )
  await devTools.send('HeapProfiler.collectGarbage')
  const { usedSize } = await devTools.send('Runtime.getHeapUsage')
  app.process.send('measure')
  const [{ threads, residentBytes }] = (await once(app.process, 'message')) as [HostMemory]
  const memory = new Map([
    ['page heap', usedSize],
    ['host resident', residentBytes],
  ])
  for (const { name, bytes } of threads)
    for (const key of ['host heap', `host heap, ${name}`]) memory.set(key, (memory.get(key) ?? 0) + bytes)
  return memory
}
