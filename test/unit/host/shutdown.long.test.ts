import { expect, test, vi } from 'vitest'
import { yieldToEventLoop } from '../../../src/platform/node/threads.ts'
import { createHost } from '../../../src/host/host.ts'
import { startAppServer } from '../../../src/server/app-server.ts'
import { scratchFolder } from './scratch-folder.ts'

test('closing the host rejects neither pending nor later requests', async () => {
  const host = await createHost({ dataFolder: scratchFolder(), shell: 'window' })
  await expect(host.request('no.such.channel', [])).rejects.toThrow('There is no channel')
  const failed = vi.fn()
  // The library's thread cannot answer before `close` is called in the same turn.
  host.request('runs.list', []).catch(failed)
  host.request('runs.snapshot', ['some-run', 0]).catch(failed)
  host.runFile('some-run', 'html').catch(failed)
  await host.close()
  host.request('runs.list', []).catch(failed)
  // Rejections are delivered as microtasks, which all run before the next turn.
  await yieldToEventLoop()
  expect(failed).not.toHaveBeenCalled()
})

test('closing the server answers a pending request instead of breaking its connection', async () => {
  let arrived = (): void => undefined
  const arrival = new Promise<void>((resolve) => (arrived = resolve))
  const pending = (): Promise<never> => new Promise(() => arrived())
  const host = { request: pending, runFile: pending, listen: () => () => undefined }
  const server = await startAppServer(host, { port: 0, pages: scratchFolder() })
  const headers = { 'x-faultline-token': new URL(server.address).searchParams.get('token')! }
  const answer = fetch(new URL('/api/runs.list', server.address), { method: 'POST', headers, body: '[]' })
  await arrival
  await server.close()
  expect(await (await answer).json()).toEqual({ error: 'Faultline is shutting down.', closing: true })
})
