/** The entry of the browser shell: serves the host on loopback and prints its address on one line. */
import { UserError } from '../contract/user-error.ts'
import { runProcess } from '../platform/node/exit.ts'
import { provideLocales } from '../platform/node/locales.ts'
import { serve } from './serve.ts'

provideLocales()
const controller = new AbortController()
// Exit with the parent process if it holds an IPC channel, because an orphaned server could not be stopped.
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'disconnect'] as const)
  process.once(name, () => controller.abort())
process.channel?.unref()

await runProcess(async () => {
  try {
    await serve(process.argv.slice(2), controller.signal)
    return 0
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    process.stderr.write(`faultline: ${error.message}\n`)
    return 1
  }
})
