/** Runs a command or a script instead of opening a window. */
import { app } from 'electron'
import type { Worker } from 'node:worker_threads'
import type { Invocation } from './invocation.ts'
import { runScript } from './script.ts'
import { restoreStandardInput } from './standard-input.ts'

/** Ends the process with the exit code. */
export async function runAndExit(invocation: Exclude<Invocation, { kind: 'window' }>): Promise<void> {
  const threads = new Set<Worker>()
  process.on('worker', (thread) => {
    threads.add(thread)
    thread.once('exit', () => threads.delete(thread))
  })
  restoreStandardInput()
  const running =
    invocation.kind === 'script'
      ? runScript(invocation.file, invocation.args)
      : import('../cli/process.ts').then(({ runInProcess }) => runInProcess(invocation.args))
  // Electron would show an uncaught error in a dialog and keep running.
  const code = await running.catch((error: unknown) => {
    console.error(error)
    return 1
  })
  // Exiting discards output that a pipe has not yet accepted.
  for (const stream of [process.stdout, process.stderr])
    await new Promise((resolve) => stream.write('', resolve))
  // Before `ready`, `app.exit` calls C's exit(), which can abort under a running thread and so replace the exit code.
  await Promise.all([...threads].map((thread) => thread.terminate()))
  app.exit(code)
}
