import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from './app.fixture.ts'

test('The first screen loads at most 2.5 MB', async ({ app }) => {
  await app.waitForLoadState('networkidle')
  const sizes = await app.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .map((entry) => (entry as PerformanceResourceTiming).decodedBodySize),
  )
  const bytes = sizes.reduce((sum, size) => sum + size, 0)
  expect(bytes).toBeGreaterThan(500_000)
  expect(bytes).toBeLessThanOrEqual(2_500_000)
})

test('The content security policy blocks requests to other hosts in a new tab, and the URL contains no token', async ({
  app,
  browser,
}) => {
  let requestCount = 0
  const otherServer = createServer((_, response) => {
    requestCount++
    response.end()
  })
  otherServer.on('upgrade', (_, socket) => {
    requestCount++
    socket.destroy()
  })
  await once(otherServer.listen(0, '127.0.0.1'), 'listening')
  const host = `127.0.0.1:${(otherServer.address() as AddressInfo).port}`

  /** Tries five kinds of request in a tab that has only the first tab's cookie, and returns how many arrive. */
  const countRequestsFromTab = async (bypassCSP: boolean): Promise<number> => {
    requestCount = 0
    const context = await browser.newContext({ bypassCSP, storageState: await app.context().storageState() })
    const tab = await context.newPage()
    await tab.goto(app.url())
    await expect(tab.getByTestId('search')).toBeEnabled()
    await tab.evaluate(async (host) => {
      const ended = (target: EventTarget): Promise<void> =>
        new Promise((resolve) => {
          for (const name of ['load', 'error', 'close']) target.addEventListener(name, () => resolve())
        })
      const element = (name: 'img' | 'script' | 'iframe'): HTMLElement => {
        const created = document.createElement(name)
        created.src = `http://${host}/${name}`
        document.body.append(created)
        return created
      }
      await fetch(`http://${host}/fetch`, { mode: 'no-cors' }).catch(() => undefined)
      await Promise.all([element('img'), element('script'), element('iframe')].map(ended))
      try {
        await ended(new WebSocket(`ws://${host}/socket`))
      } catch {
        // A policy may refuse it at once.
      }
    }, host)
    await context.close()
    return requestCount
  }

  expect(app.url()).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/)
  // Control: without the policy all five requests arrive.
  expect(await countRequestsFromTab(true)).toBe(5)
  expect(await countRequestsFromTab(false)).toBe(0)
  otherServer.close()
})
