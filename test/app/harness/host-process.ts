/** Serves the host of one data folder to the parent process. */
import { createHost } from '../../../src/host/host.ts'
import { streams } from '../../../src/contract/streams.ts'
import { provideLocales } from '../../../src/platform/node/locales.ts'
import type { HostMessage, HostRequest } from './test-host.ts'

provideLocales()
const host = await createHost({ dataFolder: process.argv[2]!, shell: 'browser' })
// The parent may have left by the time that a message is written.
const send = (message: HostMessage): void => void process.send!(message, () => undefined)

for (const stream of streams) host.listen(stream, (frame) => send({ stream, frame }))
process.on('message', ({ id, channel, parameters }: HostRequest) => {
  const response =
    channel === 'runFile'
      ? host.runFile(...(parameters as Parameters<typeof host.runFile>))
      : host.request(channel, parameters)
  response.then(
    (value) => send({ id, value }),
    (error: Error) => send({ id, error: error.message }),
  )
})
process.once('disconnect', () => void host.close())
