/**
 * Attaches to the desktop app through Chromium's debugging port. Playwright's launcher for Electron needs Node's
 * inspector, which the installed app's fuses disable.
 */
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { chromium, expect, type Browser, type Locator, type Page } from '@playwright/test'
import { shortLivedSwitches } from '../e2e/short-lived.ts'
import { scaledTimeout } from '../patience.ts'
import type { DesktopProgram } from './desktop-program.ts'

export interface AppWindow {
  readonly app: Page
  readonly exitCode: Promise<number | null>
  /** Drops files or folders on the middle of `target`, or of the page. */
  readonly drop: (paths: string[], target?: Locator) => Promise<void>
  /** Connects to the same window anew. Chromium closes its TCP connections when the computer sleeps. */
  readonly reattach: () => Promise<AppWindow>
  /** Quits as the menu does, and expects exit code 0. */
  readonly quit: () => Promise<void>
}

/** Starts the program, and returns when it shows a screen. */
export async function openWindow(program: DesktopProgram, args: readonly string[]): Promise<AppWindow> {
  // Message animations keep a CPU busy.
  const window = await attachedStart(program, [
    '--force-prefers-reduced-motion',
    ...shortLivedSwitches,
    ...args,
  ])
  await expect(window.app.getByRole('main').getByRole('button', { disabled: false }).first()).toBeVisible()
  return window
}

/** Starts the program, and returns as soon as it has a page. */
export async function attachedStart(program: DesktopProgram, args: readonly string[]): Promise<AppWindow> {
  const port = await freePort()
  return attach(port, program.start([`--remote-debugging-port=${port}`, ...args]))
}

async function attach(port: number, exitCode: Promise<number | null>): Promise<AppWindow> {
  const browser = await Promise.race([
    connect(port),
    exitCode.then((code) => Promise.reject(new Error(`The app ended with ${code} before it had a window.`))),
  ])
  const context = browser.contexts()[0]!
  const app = context.pages()[0] ?? (await context.waitForEvent('page'))
  app.setDefaultTimeout(scaledTimeout(40_000))
  return {
    app,
    exitCode,
    reattach: () => attach(port, exitCode),
    async drop(files, target = app.locator('body')) {
      const { x, y, width, height } = (await target.boundingBox())!
      const drag = { x: x + width / 2, y: y + height / 2, data: { items: [], files, dragOperationsMask: 1 } }
      const session = await context.newCDPSession(app)
      for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
        await session.send('Input.dispatchDragEvent', { type, ...drag })
    },
    async quit() {
      // Electron quits without an answer, and may have quit already.
      void browser
        .newBrowserCDPSession()
        .then((session) => session.send('Browser.close'))
        .catch(() => undefined)
      expect(await exitCode, 'exit code after Quit').toBe(0)
    },
  }
}

/** The portable launcher passes no output on, so the open port is the only sign that the app has started. */
async function connect(port: number): Promise<Browser> {
  const address = `http://127.0.0.1:${port}`
  await expect(() => fetch(`${address}/json/version`)).toPass({ intervals: [100] })
  // By default, Playwright would take over downloads, the focus and the colour scheme.
  return chromium.connectOverCDP(address, { isLocal: true, noDefaults: true, timeout: 0 })
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return port
}
