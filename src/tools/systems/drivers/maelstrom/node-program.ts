/** One process of a Maelstrom program: it is started, initialised, and exchanges messages until it is killed. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { MaelstromLaunch } from '../../../../contract/launch.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { NodeProcess } from '../node-process.ts'
import { longestWaitUs, type Waits } from '../overload-watch.ts'
import type { ProcessGroups } from '../process-groups.ts'
import { formatLine, isBody, parseLine, quoteExcerpt, type Body, type WireMessage } from './wire-message.ts'

/** The client that sends `init` and `topology`. */
const setupClient = 'c0'
const setupSeconds = 10
const extensionMsMin = 100

export interface ProgramListener {
  onMessage(message: WireMessage): void
  /** Called for every message that the process writes (`send`) or is given (`recv`). */
  readonly onWire: ((direction: 'send' | 'recv', message: WireMessage) => void) | undefined
  /** The number of the next message on the whole network. */
  nextId(): number
  onStderr(line: string): void
  wantsStderr(): boolean
  /** Called when the program cannot continue. `reason` is a complete sentence. */
  onFailure(reason: CatalogueText): void
}

export class NodeProgram {
  readonly #name: string
  readonly #listener: ProgramListener
  #process: NodeProcess | null = null
  /** Lines that wait for the process to start and get its `init`. */
  #pendingLines: string[] | null = []
  #setup: { readonly id: number; readonly type: string; readonly end: (isDone: boolean) => void } | null =
    null
  #isReady = false
  #isOver = false

  constructor(name: string, listener: ProgramListener) {
    this.#name = name
    this.#listener = listener
  }

  /** Whether the program has answered its setup requests. */
  get isReady(): boolean {
    return this.#isReady
  }

  /**
   * Starts the process and sends the requests one by one. Resolves when all are answered, or when the process has
   * ended.
   */
  async start(
    { bin, args, setupTimeoutMs = setupSeconds * 1000 }: MaelstromLaunch,
    processes: ProcessGroups,
    requests: readonly (Body & { readonly type: string })[],
  ): Promise<void> {
    const folder = join(processes.folder, this.#name)
    mkdirSync(folder, { recursive: true })
    this.#process = await processes.spawn({
      node: this.#name,
      command: bin,
      args,
      cwd: process.cwd(),
      env: { FAULTLINE_NODE_DATA: folder },
      onStdout: (line) => this.#onLine(line),
      onStderr: (line) => this.#listener.onStderr(line),
      wantsStderr: () => this.#listener.wantsStderr(),
      onExit: (exitReason) => this.fail(exitReason),
    })
    const waits = (): Waits => processes.waitsOf(this.#name)
    for (const [index, request] of requests.entries())
      if (this.#isOver || !(await this.#sendSetupRequest(index + 1, request, setupTimeoutMs, waits))) return
    this.#isReady = true
  }

  send(message: WireMessage): void {
    this.#listener.onWire?.('recv', message)
    const line = formatLine(this.#listener.nextId(), message)
    if (this.#pendingLines === null) this.#process?.write(line)
    else this.#pendingLines.push(line)
  }

  async signal(action: 'kill' | 'pause' | 'resume'): Promise<void> {
    if (action === 'pause') return this.#process?.pause()
    if (action === 'resume') return this.#process?.resume()
    this.#isOver = true
    this.#setup?.end(false)
    await this.#process?.kill()
  }

  /** Reports a protocol violation. The argument continues a sentence that begins with the node's name. */
  fail(violation: CatalogueText): void {
    if (this.#isOver) return
    this.#isOver = true
    const problem = textFor('process.nodeProblem', { node: this.#name, problem: violation })
    this.#listener.onFailure(this.#process?.withLastLines(problem) ?? problem)
    this.#setup?.end(false)
  }

  #sendSetupRequest(
    id: number,
    request: Body & { readonly type: string },
    timeoutMs: number,
    waits: () => Waits,
  ): Promise<boolean> {
    const { type } = request
    const early = this.#pendingLines ?? []
    this.#pendingLines = null
    this.send({ src: setupClient, dest: this.#name, body: { ...request, msg_id: id } })
    for (const line of early) this.#process?.write(line)
    return new Promise((resolve) => {
      let before = waits()
      const onTimeout = (): void => {
        // The time that the process waited for a CPU does not count.
        const now = waits()
        const waitedMs = longestWaitUs(now, before) / 1000
        before = now
        if (waitedMs >= extensionMsMin) timer = setTimeout(onTimeout, waitedMs)
        else this.fail(textFor('process.replyTimedOut', { type, seconds: timeoutMs / 1000 }))
      }
      let timer = setTimeout(onTimeout, timeoutMs)
      const end = (isDone: boolean): void => {
        clearTimeout(timer)
        this.#setup = null
        resolve(isDone)
      }
      this.#setup = { id, type, end }
    })
  }

  #onLine(line: string): void {
    if (this.#isOver || line === '') return
    const message = parseLine(line)
    if ('problem' in message) return this.fail(message.problem)
    this.#listener.onWire?.('send', message)
    if (message.dest !== setupClient) return this.#listener.onMessage(message)
    const { body } = message
    const setup = this.#setup
    if (setup === null || !isBody(body) || body['in_reply_to'] !== setup.id) return
    if (body['type'] === `${setup.type}_ok`) return setup.end(true)
    this.fail(
      textFor('process.unexpectedReply', {
        type: setup.type,
        body: quoteExcerpt(JSON.stringify(body)),
        expected: `{type: "${setup.type}_ok"}`,
      }),
    )
  }
}
