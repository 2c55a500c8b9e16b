/** Runs a command or a script instead of opening a window. */
import { runProcess } from '../platform/node/exit.ts'
import type { Invocation } from './invocation.ts'
import { runScript } from './script.ts'
import { restoreStandardInput } from './standard-input.ts'

/** Ends the process with the exit code. */
export function runAndExit(invocation: Exclude<Invocation, { kind: 'window' }>): Promise<never> {
  // Electron starts Chromium as soon as the event loop has no work, and compiling WebAssembly does not count as work.
  setInterval(() => undefined, 60_000)
  restoreStandardInput()
  return runProcess(async () => {
    if (invocation.kind === 'script') return runScript(invocation.file, invocation.args)
    const { runInProcess } = await import('../cli/process.ts')
    return runInProcess(invocation.args)
  })
}
