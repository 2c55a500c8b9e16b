/**
 * Imitates what Electron does on some systems before the app's code runs. STAND_IN_SYSTEM selects the system. Sources:
 * shell/app/command_line_args.cc, shell/app/electron_main_delegate.cc and lib/common/init.ts.
 */
import { once } from 'node:events'
import { writeSync } from 'node:fs'
import { Readable } from 'node:stream'
import { MessageChannel } from 'node:worker_threads'

/** A shell's exit code for SIGABRT. A real abort could leave a core file. */
const abortCode = 134

/** C's exit(): no `exit` event, and no waiting for output. */
export function exitAtOnce(code: number): never {
  return (process as unknown as { reallyExit(code: number): never }).reallyExit(code)
}

export function abort(message: string): never {
  writeSync(2, `FATAL: ${message}\n`)
  return exitAtOnce(abortCode)
}

export function imitateSystem(system: string | undefined, args: readonly string[]): void {
  const switches = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  if (system === 'linux-root' && !switches.includes('--no-sandbox'))
    abort('Running as root without --no-sandbox is not supported.')
  if (system !== 'windows') return
  // On Windows, Electron exits silently if anything but `--` follows a URL. A single letter before the colon is a
  // drive, not a scheme.
  if (switches.slice(0, -1).some((arg) => /^[a-z][^\s:]+:/i.test(arg))) process.exit(-1)
  const stdin = Readable.from([])
  Object.defineProperty(process, 'stdin', { configurable: false, get: () => stdin })
}

/** Chromium starts just before `ready`. */
export function startChromium(system: string | undefined): void {
  if (system === 'linux-server') abort('Missing X server or $DISPLAY')
}

/**
 * Settles when Electron stops waiting for the main module: when it has loaded, or when libuv's loop has no work
 * (`JoinAppCode` in shell/common/node_bindings.cc). Unlike in Node, compiling WebAssembly is no such work.
 */
export async function joinAppCode(load: () => Promise<unknown>): Promise<void> {
  const instantiate = WebAssembly.instantiate.bind(WebAssembly)
  WebAssembly.instantiate = (async (...parameters: Parameters<typeof instantiate>) => {
    await nextTurnIfAlive()
    return instantiate(...parameters)
  }) as typeof instantiate
  // From then on, Chromium's loop keeps the process alive.
  const emptyLoop = once(process, 'beforeExit').then(() => setInterval(() => undefined, 60_000))
  await Promise.race([load(), emptyLoop])
}

/** Resolves in the event loop's next turn, without being a reason for that turn. */
function nextTurnIfAlive(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel()
  const received = once(port2, 'message').finally(() => port2.close())
  port2.unref()
  setImmediate(() => port1.postMessage(null))
  return received
}
