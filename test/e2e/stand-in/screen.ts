/**
 * Holds the screen for an app on the stand-in: a page of Playwright takes the place of Electron's window, so that every story, its
 * traces, downloads and pictures work as in a browser, while each request goes preload -> IPC -> main process -> host.
 */
import type { Page, Route } from '@playwright/test'
import { pageHalf } from './page-half.ts'
import { startProgram, type Program, type ScreenCalls } from './program.ts'
import { Schemes } from './schemes.ts'

/** The first window; all later ones are pages that nobody sees. */
const main = 1

export class Screen {
  readonly #page: Page
  readonly #program: Program
  readonly #schemes = new Schemes()
  readonly #hidden = new Map<number, Page>()
  readonly #frames: [channel: string, parameters: readonly unknown[]][] = []
  #showNow: () => void = () => undefined
  #isLoading = false
  #chosen: string[] = []
  /** Resolves when the app shows its window. */
  readonly shown: Promise<void>
  /** What the app said in boxes, in order. */
  readonly said: string[] = []
  /** Addresses that it gave to the system's browser. */
  readonly opened: string[] = []

  constructor(page: Page, appPath: string, env: NodeJS.ProcessEnv, args: readonly string[] = []) {
    this.#page = page
    this.#program = startProgram(this.#calls(), appPath, args, env)
    this.shown = new Promise((resolve, reject) => {
      this.#showNow = resolve
      void this.#program.exitCode.then((code) =>
        reject(new Error(`The app ended with ${code} before it showed a window: ${this.said.join(' ')}`)),
      )
    })
    // Whoever does not wait for the window hears of it by the exit code.
    this.shown.catch(() => undefined)
  }

  /** Asks something of the running app, such as to press an entry of its menu. */
  get ask(): Program['ask'] {
    return this.#program.ask
  }

  /** The file that the person chooses in the next dialog. */
  choose(path: string): void {
    this.#chosen = [path]
  }

  /** Presses the window's cross. */
  async close(): Promise<number | null> {
    // The program may be gone before it answers.
    void this.ask('close', main).catch(() => undefined)
    return this.ended()
  }

  /** Gives the program's exit code once it has ended. */
  async ended(): Promise<number | null> {
    const code = await this.#program.exitCode
    if (this.#page.isClosed()) return code
    // The page goes with its window: what it still asks for, such as its icon, would be sought in the network.
    await this.#page.goto('about:blank')
    await this.#page.unrouteAll({ behavior: 'ignoreErrors' })
    return code
  }

  #calls(): ScreenCalls {
    return {
      schemes: (registered) => this.#schemes.register(registered),
      open: (id, { script, javascript }) =>
        id === main && script !== null ? this.#openMain(script) : this.#openHidden(id, javascript),
      load: async (id, url) => {
        this.#isLoading = true
        await (this.#hidden.get(id) ?? this.#page).goto(this.#schemes.outside(url))
        this.#isLoading = false
      },
      send: (_id, channel, parameters) => {
        this.#frames.push([channel, parameters])
        if (this.#frames.length === 1) void this.#deliver()
      },
      print: async (id, { pageSize, printBackground }) =>
        new Uint8Array(await this.#hidden.get(id)!.pdf({ format: pageSize, printBackground })),
      show: () => this.#showNow(),
      destroy: async (id) => {
        await this.#hidden.get(id)?.context().close()
        this.#hidden.delete(id)
      },
      say: (text) => void this.said.push(text),
      choose: () => ({ filePaths: this.#chosen.splice(0) }),
      outside: (url) => void this.opened.push(url),
    }
  }

  async #openHidden(id: number, javaScriptEnabled: boolean): Promise<void> {
    const context = await this.#page.context().browser()!.newContext({ javaScriptEnabled })
    this.#hidden.set(id, await context.newPage())
  }

  async #openMain(script: string): Promise<void> {
    const page = this.#page
    await page.exposeBinding('standInInvoke', async ({ frame }, question: string) => {
      const [channel, parameters] = JSON.parse(question) as [string, unknown[]]
      const url = this.#schemes.inside(frame.url())
      return JSON.stringify([await this.#whileOpen(this.ask('invoke', main, url, channel, parameters))])
    })
    const content = `if (window === window.top) ((require) => {${script}\n})((${pageHalf.toString()})())`
    await page.addInitScript({ content })
    await page.route('**/*', (route) => this.#serve(route))
    page.on('popup', async (popup) => {
      if (!(await this.ask('mayOpen', main, popup.url()))) await popup.close()
    })
  }

  /** A page whose window was closed is gone with its questions: nobody hears that they failed. */
  async #whileOpen<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer
    } catch (error) {
      if ((error as Error).message.includes('Object has been destroyed')) return new Promise(() => undefined)
      throw error
    }
  }

  async #serve(route: Route): Promise<void> {
    const request = route.request()
    const address = this.#schemes.inside(request.url())
    const leaves =
      request.isNavigationRequest() && request.frame() === this.#page.mainFrame() && !this.#isLoading
    if (leaves && !(await this.ask('navigate', main, address))) return route.abort('aborted')
    if (address === request.url()) return route.continue()
    const { body, ...served } = await this.ask('fetch', address)
    return route.fulfill({ ...served, body: Buffer.from(body) })
  }

  /** What came while the page took the last ones goes with the next: a slow machine must not make a queue of frames. */
  async #deliver(): Promise<void> {
    while (this.#frames.length > 0) {
      const count = this.#frames.length
      const receive = (text: string): void =>
        (window as never as { standInReceive?(text: string): void }).standInReceive?.(text)
      await this.#page.evaluate(receive, JSON.stringify(this.#frames)).catch(() => undefined)
      this.#frames.splice(0, count)
    }
  }
}
