/** The process that runs the adapter named by its argument. */
import { createInterface } from 'node:readline'
import { lineMark, type AdapterMessage, type CallMessage } from './adapter-calls.ts'
import { locatedErrorText } from './adapter-module.ts'
import { AdapterServer } from './adapter-server.ts'

const path = process.argv[2]!
let batch = ''

/** A batch starts a new line, because the adapter may have printed part of one. */
function send(message: AdapterMessage): void {
  if (batch === '')
    setImmediate(() => {
      process.stdout.write(`\n${batch}`)
      batch = ''
    })
  batch += `${lineMark}${JSON.stringify(message)}\n`
}

const server = new AdapterServer(path, send)
createInterface({ input: process.stdin }).on(
  'line',
  (line) => void server.answer(JSON.parse(line) as CallMessage),
)
// Client libraries throw from event handlers when a server dies, which is what faults are for.
process.on('uncaughtException', (error) =>
  process.stderr.write(`uncaught: ${locatedErrorText(error, path)}\n`),
)
