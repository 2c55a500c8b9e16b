import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { formatText } from '../core/text/format.ts'
import { nearestLanguage, type Language } from '../core/text/language.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { describeFatalErrors, writeOutput } from '../platform/node/exit.ts'
import { defaultDataFolder } from '../platform/node/folders.ts'
import { shrinkIdleHeaps } from '../platform/node/idle-heap.ts'
import { rendererFolder } from '../platform/node/shipped.ts'
import { createHost } from '../host/host.ts'
import { parseServerArguments } from './arguments.ts'
import { openBrowser } from './browser.ts'
import { startAppServer } from './app-server.ts'
import { fatalErrorMessage } from './uncaught-error.ts'

/** Closing waits for threads to end. Exiting without them loses nothing, because a run in progress is in its journal. */
const closeMsMax = 10_000

interface ServeOptions {
  /** The run that the address opens. */
  readonly runFile?: string | undefined
  /** The adapter of the real system that the app can run. */
  readonly adapter?: string | undefined
  /** Replaces the locale as the app's first language. Only this translates the line with the address, which scripts read. */
  readonly chosenLanguage?: Language | undefined
}

/** Serves the app on loopback and prints its address. Returns after the signal aborts; throws if it cannot start. */
export async function serve(
  args: readonly string[],
  signal: AbortSignal,
  { runFile, adapter, chosenLanguage }: ServeOptions = {},
): Promise<void> {
  const { port, shouldOpenBrowser, dataFolder } = parseServerArguments(args)
  // The limit set in engine-flags.mjs is meant for this thread only; worker threads set their own.
  setFlagsFromString('--max-semi-space-size=0')
  describeFatalErrors(fatalErrorMessage)
  shrinkIdleHeaps()

  const language = chosenLanguage ?? nearestLanguage(Intl.DateTimeFormat().resolvedOptions().locale)
  const host = await createHost({
    dataFolder: dataFolder ?? defaultDataFolder(),
    shell: 'browser',
    language,
    adapter,
  })
  const closeAndRethrow = async (error: unknown): Promise<never> => {
    await host.close()
    throw error
  }
  // The tool for real systems loads the adapter, so that a broken one is refused before the server starts.
  if (adapter !== undefined) await host.request('system.experiment', []).catch(closeAndRethrow)
  const fragment = runFile === undefined ? '' : `#run=${await host.openRun(runFile).catch(closeAndRethrow)}`
  const server = await startAppServer(host, { port, pages: rendererFolder }).catch(closeAndRethrow)
  const listening = textFor('server.listening', { address: server.address + fragment })
  writeOutput(`${formatText(listening, chosenLanguage ?? 'en')}\n`)
  if (shouldOpenBrowser && !signal.aborted && !(await openBrowser(server.invitation + fragment)))
    process.stderr.write(`${formatText(textFor('server.noBrowser'), language)}\n`)
  if (!signal.aborted) await once(signal, 'abort')
  const closing = server.close().then(() => host.close())
  await Promise.race([closing.catch(console.error), setTimeout(closeMsMax)])
}
