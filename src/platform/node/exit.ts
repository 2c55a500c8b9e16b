/**
 * The end of the process, on Node and in Electron. Every exit goes through `exitProcess`, so that code 0 is never the
 * result of an accident: a closed pipe, a full disk or an uncaught error.
 */
import { fstatSync, writeFileSync } from 'node:fs'
import type { Worker } from 'node:worker_threads'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'

/** The errors of a write whose reader is gone, as in `| head`. */
const closedCodes: readonly (string | undefined)[] = ['EPIPE', 'ECONNRESET', 'ENOTCONN', 'EOF']

const threads = new Set<Worker>()
/** The first failed write to standard output. Nothing is written after it, so that the output has no gaps. */
let outputError: NodeJS.ErrnoException | null = null
let outputLanguage: Language = 'en'
let describeFatalError = (error: Error): string | null => `${error?.stack ?? String(error)}\n`
/** Of several exits under way, the first that is not a success decides. */
let exitCode = 0

/** Runs the process's work and exits with its code. The work continues if its output can no longer be written. */
export async function runProcess(work: () => Promise<number>): Promise<never> {
  process.on('worker', (thread) => {
    threads.add(thread)
    thread.once('exit', () => threads.delete(thread))
  })
  process.stdout.on('error', onOutputError)
  // There is nowhere to report it, and results do not go there.
  process.stderr.on('error', () => undefined)
  // Electron would show the first in a dialog, log the second, and keep running.
  process.on('uncaughtException', onUncaughtError)
  process.on('unhandledRejection', onUncaughtError)
  return exitProcess(
    await work().catch((error: unknown) => {
      console.error(error)
      return 1
    }),
  )
}

/** Sets the language in which a failure of standard output is reported. */
export function setOutputLanguage(language: Language): void {
  outputLanguage = language
}

/** Replaces the message for an uncaught error. If `describe` returns null, the process continues. */
export function describeFatalErrors(describe: (error: Error) => string | null): void {
  describeFatalError = describe
}

/** Writes to standard output. */
export function writeOutput(text: string): void {
  if (outputError !== null) return
  try {
    // For a file, `process.stdout` ignores a short write, which is how a disk that fills up first fails.
    if (isOutputFile()) writeFileSync(1, text)
    else process.stdout.write(text)
  } catch (error) {
    onOutputError(error as NodeJS.ErrnoException)
  }
}

/**
 * Ends the process. Code 0 becomes 1 if standard output could not be stored. A forced exit does not wait for the readers
 * of the output.
 */
export async function exitProcess(code: number, { isForced = false } = {}): Promise<never> {
  exitCode ||= code
  // Exiting discards output that a pipe has not yet accepted.
  if (!isForced) for (const stream of [process.stdout, process.stderr]) await flush(stream)
  if (isOutputLost()) exitCode ||= 1
  // Before `ready`, Electron's exit is C's exit(). It can abort under a running thread, and emits no event.
  while (threads.size > 0) await Promise.all([...threads].map(endThread))
  if (process.versions.electron !== undefined) process.emit('exit', exitCode)
  return process.exit(exitCode)
}

function isOutputFile(): boolean {
  try {
    return fstatSync(1).isFile()
  } catch {
    // A graphical program on Windows may have no output at all, and `process.stdout` then discards the text.
    return false
  }
}

function isOutputLost(): boolean {
  return outputError !== null && !closedCodes.includes(outputError.code)
}

function onOutputError(error: NodeJS.ErrnoException): void {
  if (outputError !== null) return
  outputError = error
  if (!isOutputLost()) return
  const { code = error.message } = error
  const problem =
    code === 'ENOSPC' || code === 'EDQUOT'
      ? textFor('cli.outputDiskFull')
      : textFor('cli.outputFailed', { code })
  process.stderr.write(`faultline: ${formatText(problem, outputLanguage)}\n`)
}

function onUncaughtError(error: Error): void {
  const message = describeFatalError(error)
  if (message === null) return
  process.stderr.write(message)
  void exitProcess(1)
}

async function flush(stream: NodeJS.WriteStream): Promise<void> {
  if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve))
  // A failed write emits its error in a later tick.
  await new Promise((resolve) => process.nextTick(resolve))
}

async function endThread(thread: Worker): Promise<void> {
  threads.delete(thread)
  await thread.terminate()
}
