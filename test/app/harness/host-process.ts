/** Serves one host after another to the parent process. */
import { once } from 'node:events'
import type * as HostModule from '../../../src/host/host.ts'
import { streams } from '../../../src/contract/streams.ts'
import { resolveImportsDirectly } from '../../../src/platform/node/import-resolution.ts'
import type { HostMessage, HostRequest } from './test-host.ts'
import { poolThreads } from './thread-pool.ts'

// The stage runner has built the bundle, whose threads start three times as fast. Vitest alone takes the sources.
const path = process.env.FAULTLINE_TESTS === undefined ? 'src/host/host.ts' : 'out/main/host.js'
const { href } = new URL(`../../../${path}`, import.meta.url)
resolveImportsDirectly(href)
poolThreads()
const { createHost } = (await import(href)) as typeof HostModule
// The parent may have left by the time that a message is written.
const send = (message: HostMessage): void => void process.send!(message, () => undefined)

let opened: Promise<HostModule.Host>
let isPaused = false

async function open(dataFolder: string): Promise<HostModule.Host> {
  const host = await createHost({ dataFolder, shell: 'browser' })
  for (const stream of streams) host.listen(stream, (frame) => send({ stream, frame }))
  host.listen('session', ({ state }) => (isPaused = state.phase === 'paused'))
  return host
}

/** Resolves when the process would exit, were it not for its parent. */
async function close(host: HostModule.Host): Promise<void> {
  await host.close()
  isPaused = false
  process.channel!.unref()
  await once(process, 'beforeExit')
  process.channel!.ref()
}

async function answer({ channel, parameters }: HostRequest): Promise<unknown> {
  const host = await opened
  if (channel === 'close') return close(host)
  if (channel === 'runFile') return host.runFile(...(parameters as Parameters<typeof host.runFile>))
  if (channel === 'session.discard') isPaused = false
  return host.request(channel, parameters)
}

// The page's clock advances with the host's frames, and a paused run sends only one per second.
setInterval(() => isPaused && send({ stream: 'tick', frame: null }), 50).unref()
process.on('message', (request: HostRequest) => {
  const { id, channel, parameters } = request
  if (channel === 'open') opened = open(parameters[0] as string)
  else
    answer(request).then(
      (value) => send({ id, value }),
      (error: Error) => send({ id, error: error.message }),
    )
})
process.once('disconnect', () => process.exit())
