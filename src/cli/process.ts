import { exitProcess, setOutputLanguage } from '../platform/node/exit.ts'
import { findLanguage, runCommandLine } from './command-line.ts'
import { exitCodes } from './exit-code.ts'
import { processTerminal } from './output/terminal.ts'

/** Runs one command on this process's streams and signals, and returns its exit code. */
export function runInProcess(args: readonly string[]): Promise<number> {
  setOutputLanguage(findLanguage(args))
  const controller = new AbortController()
  // A single Ctrl+C often arrives twice (from the terminal and from npm), so a repeated signal forces an exit only
  // after three seconds.
  let abortedAtMs = Infinity
  // `disconnect` fires when the parent process closes its IPC channel, which also cancels the command.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'disconnect'] as const)
    process.on(name, () => {
      if (performance.now() - abortedAtMs > 3_000) void exitProcess(exitCodes.stopped, { isForced: true })
      abortedAtMs = Math.min(abortedAtMs, performance.now())
      controller.abort()
    })
  process.channel?.unref()
  return runCommandLine(args, processTerminal, controller.signal)
}
