import { once } from 'node:events'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { startHeartbeat } from '../../../../src/tools/queue/redis/heartbeat.ts'
import { parseRedisAddress } from '../../../../src/tools/queue/redis/redis-address.ts'
import { RedisLink } from '../../../../src/tools/queue/redis/redis-link.ts'

afterEach(() => void vi.useRealTimers())

async function linkTo(server: Server, scheme = 'redis'): Promise<RedisLink> {
  await once(server.listen(0, 'localhost'), 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address() as AddressInfo
  return new RedisLink(parseRedisAddress(`${scheme}://localhost:${port}`), () => undefined)
}

test('A slow server is tolerated, and a silent one is reported once within 15 s', async () => {
  vi.useFakeTimers()
  let replyMs = 3_000
  const listener = { onReply: vi.fn<() => void>(), onTimeout: vi.fn<() => void>() }
  const stop = startHeartbeat(() => new Promise((resolve) => setTimeout(resolve, replyMs)), listener)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(listener.onTimeout).not.toHaveBeenCalled()
  replyMs = 40_000
  await vi.advanceTimersByTimeAsync(15_000)
  expect(listener.onTimeout).toHaveBeenCalledOnce()
  listener.onReply.mockClear()
  replyMs = 1
  await vi.advanceTimersByTimeAsync(40_000)
  expect(listener.onReply).toHaveBeenCalled()
  expect(listener.onTimeout).toHaveBeenCalledOnce()
  stop()
})

test.each(['has not responded for 10 s', 'stopped'])(
  'Connecting to a silent server ends with "%s"',
  async (message) => {
    const server = createServer((socket) => socket.once('data', () => server.emit('request')))
    const link = await linkTo(server)
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const stopping = new AbortController()
    const opened = link.open(stopping.signal)
    await once(server, 'request')
    if (message === 'stopped') stopping.abort()
    else vi.advanceTimersByTime(15_000)
    await expect(opened).rejects.toThrow(message)
  },
)

test('A TLS connection sends the server name', async () => {
  const names: string[] = []
  const server = createTlsServer({
    SNICallback(name, done) {
      names.push(name)
      done(new Error('no certificate'))
    },
  })
  const link = await linkTo(server, 'rediss')
  await expect(link.open()).rejects.toThrow('cannot be used')
  expect(names).toEqual(['localhost'])
})
