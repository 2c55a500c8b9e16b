/** One process of an external system: its pipes, its last lines and its signals. */
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import type { Readable } from 'node:stream'
import { redactPaths } from '#platform/private-paths.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { LastLines } from './last-lines.ts'
import { LineSplitter } from './line-splitter.ts'
import { continueGroup, interruptGroup, killGroup, stopGroup, waitForExits } from './process-signals.ts'

const mebibyte = 2 ** 20
const stdoutLineMibMax = 16
const unreadMibMax = 64
const batchLengthMax = 1 << 16
const stderrLineMax = 2_000
const unwantedTailMax = 1_000
/** The time to wait for the output of an exited process: a daemon that it started may keep the pipes open. */
const drainMs = 1_000
const pauseMsMax = 2_000

export interface ProcessListener {
  /** Receives each line of standard output. If omitted, standard output is logged like standard error. */
  readonly onStdout?: (line: string) => void
  readonly onStderr: (line: string) => void
  /** While it returns false, the standard error is discarded except for its last lines. */
  readonly wantsStderr?: () => boolean
  /**
   * Called at most once, if the process exits by itself or exceeds a limit. The argument continues a sentence that
   * begins with the node's name.
   */
  readonly onExit: (reason: CatalogueText) => void
}

export class NodeProcess {
  readonly pid: number
  /** Resolves when the process has exited and the rest of its group has been killed. */
  readonly exited: Promise<void>
  readonly #child: ChildProcessWithoutNullStreams
  readonly #tag: string
  /** Null once the process has been killed or has failed. */
  #listener: ProcessListener | null
  readonly #lastLines = new LastLines()
  /** The buffered input of the current event loop turn. */
  #batch = ''
  #hasExited = false

  /** `child` must lead a process group, and have the tag in its environment. */
  constructor(child: ChildProcessWithoutNullStreams, pid: number, tag: string, listener: ProcessListener) {
    this.pid = pid
    this.#tag = tag
    this.#child = child
    this.#listener = listener
    // Writing to a process that has exited fails; its exit is what gets reported.
    child.stdin.on('error', () => undefined)
    this.#readLog(child.stderr)
    if (listener.onStdout === undefined) this.#readLog(child.stdout)
    else
      readLines(child.stdout, stdoutLineMibMax * mebibyte, (line, isTruncated) => {
        if (!isTruncated) return this.#listener?.onStdout?.(line)
        this.#fail(textFor('process.lineTooLong', { mebibytes: stdoutLineMibMax }))
      })
    this.exited = new Promise((resolve) =>
      child.once('exit', (code, signal) => {
        this.#hasExited = true
        if (this.#listener !== null) {
          killGroup(pid)
          const reason =
            signal === null
              ? textFor('process.exitedWithCode', { code: code ?? 0 })
              : textFor('process.killedBySignal', { signal })
          // After a stall, timers fire before pipes are read, so the output gets one more turn of the event loop.
          const drainTimer = setTimeout(() => setImmediate(() => this.#fail(reason)), drainMs).unref()
          child.once('close', () => {
            clearTimeout(drainTimer)
            this.#fail(reason)
          })
        }
        resolve()
      }),
    )
  }

  /** The end of its standard error, oldest first. */
  get lastLines(): readonly string[] {
    return this.#lastLines.lines
  }

  /** Null while it runs, and if a signal ended it. */
  get exitCode(): number | null {
    return this.#child.exitCode
  }

  /** Whether another program ended it, such as the kernel when memory ran out. A crash raises other signals. */
  get wasKilled(): boolean {
    return ['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'].includes(this.#child.signalCode ?? '')
  }

  /** Appends the last log lines, if there are any, to a complete sentence. */
  withLastLines(problem: CatalogueText): CatalogueText {
    return this.#lastLines.appendTo(problem)
  }

  /**
   * Writes to the process's standard input. Writes are batched per event loop turn, because the system call dominates
   * the cost of a message.
   */
  write(text: string): void {
    if (this.#child.stdin.writableLength > unreadMibMax * mebibyte)
      return this.#fail(textFor('process.tooMuchUnreadInput', { mebibytes: unreadMibMax }))
    if (this.#batch === '') queueMicrotask(() => this.#flush())
    this.#batch += text
    if (this.#batch.length > batchLengthMax) this.#flush()
  }

  async pause(): Promise<void> {
    await this.stop(pauseMsMax)
  }

  /** Pauses it. Returns the ids of the processes that have stopped, or null if one still runs after that time. */
  async stop(waitMsMax: number): Promise<number[] | null> {
    this.#flush()
    return this.#hasExited ? [] : stopGroup(this.pid, this.#tag, waitMsMax)
  }

  resume(): void {
    if (!this.#hasExited) continueGroup(this.pid, this.#tag)
  }

  /** Sends SIGKILL, and resolves when its descendants have exited too. The listener is not called again. */
  async kill(): Promise<void> {
    this.#flush()
    // After the process has exited, its pid may have been reused.
    const killed = this.#listener !== null && !this.#hasExited ? killGroup(this.pid) : []
    this.#listener = null
    const { stdin, stdout, stderr } = this.#child
    for (const stream of [stdin, stdout, stderr]) stream.destroy()
    await this.exited
    await waitForExits(killed)
  }

  /** Like `kill`, but lets the process exit by itself first. */
  async interrupt(): Promise<void> {
    const isRunning = this.#listener !== null && !this.#hasExited
    this.#listener = null
    if (isRunning) await interruptGroup(this.pid, this.exited)
    await this.kill()
  }

  #flush(): void {
    const { stdin } = this.#child
    if (this.#batch !== '' && stdin.writable) stdin.write(this.#batch)
    this.#batch = ''
  }

  #fail(reason: CatalogueText): void {
    const listener = this.#listener
    void this.kill()
    listener?.onExit(reason)
  }

  #readLog(stream: Readable): void {
    const onLine = (written: string, isTruncated: boolean): void => {
      const line = redactPaths(written)
      this.#lastLines.add(line)
      if (isWanted()) this.#listener?.onStderr(isTruncated ? `${line}…` : line)
    }
    const isWanted = (): boolean => this.#listener?.wantsStderr?.() !== false
    readLines(stream, stderrLineMax, onLine, (text) => (isWanted() ? text : text.slice(-unwantedTailMax)))
  }
}

function readLines(
  stream: Readable,
  lengthMax: number,
  onLine: (line: string, isTruncated: boolean) => void,
  filterText = (text: string): string => text,
): void {
  const lines = new LineSplitter(lengthMax, onLine)
  stream.setEncoding('utf8')
  stream.on('data', (text: string) => lines.add(filterText(text)))
  stream.on('end', () => lines.end())
}
