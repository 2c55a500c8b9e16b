/**
 * The whole app on the real host, without a browser. The page's clock moves only in `tick`, and stands still while the
 * host works, so a busy machine changes no outcome. A run in progress follows the host's clock, at one tick per frame.
 */
import { readFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { createPinia, disposePinia } from 'pinia'
import { expect, test as base, vi } from 'vitest'
import { createApp } from 'vue'
import { parseRunFileAddress } from '../../../src/contract/run.ts'
import type { NamedFile } from '../../../src/platform/file.ts'
import { setApiClient } from '../../../src/renderer/api/api-client.ts'
import Root from '../../../src/renderer/app/App.vue'
// Test files share their modules, but the mock below lasts only for the first, which may never draw a cluster.
import '../../../src/renderer/panels/topology/graph/use-topology.ts'
import { scaledTimeout } from '../../patience.ts'
import { textOf } from './accessibility.ts'
import { fakeBrowser, tickMs, type Browser } from './browser.ts'
import { Connection, type Call } from './connection.ts'
import { Locator } from './locator.ts'
import { TestHost } from './test-host.ts'

// There is no canvas. The buttons of the nodes lie above it, and are rendered as usual.
vi.mock('cytoscape', async (load) => {
  const { default: cytoscape } = await load<{ default: (...parameters: unknown[]) => unknown }>()
  const headless = (first: unknown, ...rest: unknown[]): unknown =>
    cytoscape(typeof first === 'string' ? first : { headless: true }, ...rest)
  return { default: headless }
})

/** The contents of files, by name. */
export type Files = { readonly [name: string]: string | Uint8Array }

/** Longer than any delay after which the page sends a request. */
const quietMs = 1_100
const waitMsMax = scaledTimeout(20_000)

/** Gives a test a host with an empty data folder, and the app at Home. */
export const test = base.extend<{ host: TestHost; app: App }>({
  // Vitest reads the parameter's pattern to learn what a fixture needs; this one needs nothing.
  // oxlint-disable-next-line no-empty-pattern
  host: async ({}, use) => {
    const host = new TestHost()
    await use(host)
    await host.close()
  },
  app: ({ host }, use) => withApp(host, use),
})

/** Opens the app in a new tab while `use` runs. An error on the console fails the test. */
export async function withApp<T>(host: TestHost, use: (app: App) => Promise<T>, hash = ''): Promise<T> {
  const app = new App(host, fakeBrowser(hash))
  const errors = vi.spyOn(console, 'error')
  try {
    await app.settle()
    const result = await use(app)
    expect(errors.mock.calls, 'errors on the console').toEqual([])
    return result
  } finally {
    await app.unload()
    vi.unstubAllGlobals()
    vi.restoreAllMocks()
    vi.useRealTimers()
  }
}

export class App extends Locator {
  readonly host: TestHost
  readonly #browser: Browser
  #holds: (call: Call) => boolean = () => false
  #releasesIfStuck = false
  #connection!: Connection
  #unmount!: () => void

  constructor(host: TestHost, browser: Browser) {
    super({ until: (check) => this.until(check), tick: (ms) => this.tick(ms), visit: browser.visit })
    this.host = host
    this.#browser = browser
    this.#load()
  }

  /** The fragment in the address bar. */
  get address(): string {
    return location.hash
  }

  /** The documents that were loaded into a frame for printing. */
  get printed(): readonly Blob[] {
    return this.#browser.printed
  }

  /** The requests since the page was loaded. */
  get calls(): readonly Call[] {
    return this.#connection.calls
  }

  /** The calls whose responses are held, the oldest first. */
  get held(): readonly Call[] {
    return this.#connection.held
  }

  /** From now on, holds the responses of these calls until they are released or failed. */
  hold(which: (call: Call) => boolean = () => true): void {
    this.#holds = which
  }

  /** From now on, holds the frames of all streams. */
  holdFrames(): void {
    this.#connection.holdsFrames = true
  }

  /** Stops holding, and lets the held responses and frames arrive. */
  async release(): Promise<void> {
    this.#connection.holdsFrames = false
    this.hold(() => false)
    for (const call of this.held) call.release()
    await this.settle()
  }

  async tick(ms = tickMs): Promise<void> {
    await vi.dynamicImportSettled()
    await this.#connection.exchange(setImmediate)
    await vi.advanceTimersByTimeAsync(ms - 1)
    await vi.dynamicImportSettled()
    // Vue ignores an event that is no younger than its listener.
    await vi.advanceTimersByTimeAsync(1)
  }

  async pass(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += tickMs) await this.tick()
  }

  /** While `work` runs, a wait that makes no progress releases the oldest held response. */
  releasingIfStuck<T>(work: () => Promise<T>): Promise<T> {
    this.#releasesIfStuck = true
    return work().finally(() => (this.#releasesIfStuck = false))
  }

  /** Ticks until the page has stopped making requests. A recording that plays reaches its end. */
  async settle(): Promise<void> {
    let activeAtMs = performance.now()
    await this.until(() => {
      if (this.#connection.isWaiting) activeAtMs = performance.now()
      if (performance.now() - activeAtMs < quietMs)
        throw new Error(`The page keeps requesting ${this.calls.at(-1)?.channel}.`)
    })
  }

  /** Ticks until `check` no longer throws. It gives up when neither the page nor the host has anything left to do. */
  async until<T>(check: () => T): Promise<T> {
    for (let [waitedMs, idleMs] = [0, 0]; ; waitedMs += tickMs) {
      idleMs = this.#connection.isWaiting || this.host.isStreaming ? 0 : idleMs + tickMs
      try {
        return check()
      } catch (error) {
        if (this.#releasesIfStuck && waitedMs > quietMs) this.held[0]?.release()
        if (idleMs > 3 * quietMs || waitedMs > waitMsMax) {
          ;(error as Error).message +=
            `\nAt ${this.address.slice(0, 120)}: ${textOf(document.body).slice(0, 1_000)}`
          throw error
        }
      }
      await this.tick()
    }
  }

  async goto(hash: string): Promise<void> {
    this.#browser.visit(hash)
    await this.tick()
  }

  async goBack(): Promise<void> {
    history.go(-1)
    await this.tick()
  }

  async goForward(): Promise<void> {
    history.go(1)
    await this.tick()
  }

  /** The responses that have not arrived are lost. Variables at the top of a module keep their values. */
  async reload(): Promise<void> {
    await this.unload()
    this.#load()
    await this.tick()
  }

  /** Answers the file dialog that the app has opened. */
  async chooseFiles(files: Files): Promise<void> {
    await this.until(() => expect(this.#browser.dialogs, 'file dialogs').toHaveLength(1))
    const input = this.#browser.dialogs.pop()!
    Object.defineProperty(input, 'files', { value: filesOf(files) }).dispatchEvent(new Event('change'))
    await this.tick()
  }

  async dropFiles(files: Files): Promise<void> {
    const items = filesOf(files).map((file) => ({ getAsFile: () => file, webkitGetAsEntry: () => null }))
    const drop = new Event('drop', { bubbles: true, cancelable: true })
    document.body.dispatchEvent(Object.assign(drop, { dataTransfer: { types: ['Files'], items } }))
    await this.tick()
  }

  /** Waits for the file that the app saves. */
  async download(): Promise<{ readonly name: string; readonly content: Buffer }> {
    await this.until(() => expect(this.#browser.downloads, 'downloads').toHaveLength(1))
    const { name, source } = this.#browser.downloads.pop()!
    if (typeof source !== 'string') return { name, content: Buffer.from(await source.arrayBuffer()) }
    const file = (await this.host.send('runFile', parseRunFileAddress(source)!)) as NamedFile
    return { name: file.name, content: readFileSync(file.path) }
  }

  async unload(): Promise<void> {
    for (const type of ['beforeunload', 'pagehide']) dispatchEvent(new Event(type))
    await setImmediate()
    this.#connection.close()
    // A browser unmounts nothing, so what the components store on their way out is undone.
    const stored = Object.entries<string>(sessionStorage)
    await vi.dynamicImportSettled()
    this.#unmount()
    await vi.advanceTimersByTimeAsync(tickMs)
    vi.clearAllTimers()
    sessionStorage.clear()
    for (const [key, value] of stored) sessionStorage.setItem(key, value)
    document.body.replaceChildren()
  }

  #load(): void {
    this.#connection = new Connection(this.host, (call) => this.#holds(call))
    setApiClient(this.#connection.client)
    const pinia = createPinia()
    const root = createApp(Root).use(pinia)
    root.config.errorHandler = (error) => console.error(error)
    root.mount(document.body.appendChild(document.createElement('div')))
    this.#unmount = () => {
      root.unmount()
      disposePinia(pinia)
    }
  }
}

function filesOf(files: Files): File[] {
  return Object.entries(files).map(([name, content]) => new File([content as BlobPart], name))
}
