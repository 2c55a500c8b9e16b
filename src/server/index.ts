/** The lab in a plain browser: the host on loopback, its address on the one line that is printed. */
import { Refusal } from '../contract/refusal.ts'
import { serve } from './serve.ts'

const stopping = new AbortController()
// Whoever started the lab holds a channel, if there is one: nobody could stop a lab that stayed behind.
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'disconnect'] as const)
  process.once(name, () => stopping.abort())
process.channel?.unref()

try {
  await serve(process.argv.slice(2), stopping.signal)
} catch (error) {
  if (!(error instanceof Refusal)) throw error
  process.stderr.write(`faultline: ${error.message}\n`)
  process.exitCode = 1
}
