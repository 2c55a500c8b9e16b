import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { bridgeClient } from '../../src/renderer/api/bridge-client.ts'
import { hideKey, httpClient, pageToken } from '../../src/renderer/api/http-client.ts'
import { frame } from './samples.ts'

class FakeSocket extends EventTarget {
  static readonly all: FakeSocket[] = []
  readonly url: string
  closed = false
  constructor(url: string) {
    super()
    this.url = url
    FakeSocket.all.push(this)
  }
  close(): void {
    this.closed = true
    this.dispatchEvent(new Event('close'))
  }
}

beforeEach(() => {
  FakeSocket.all.length = 0
  vi.useFakeTimers()
  vi.stubGlobal('WebSocket', FakeSocket)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  document.head.replaceChildren()
  location.hash = ''
})

describe('The HTTP client', () => {
  test('sends the parameters as a JSON array and the token in a header', async () => {
    const fetchMock = vi.fn((..._: unknown[]) =>
      Promise.resolve({ json: () => Promise.resolve({ value: [1] }) }),
    )
    vi.stubGlobal('fetch', fetchMock)
    expect(await httpClient('secret').request('labs.answer', 'leader-dies', 'prediction', 'lost')).toEqual([
      1,
    ])
    const [path, init] = fetchMock.mock.calls[0] as unknown as [string, RequestInit]
    expect(path).toBe('/api/labs.answer')
    expect(init.body).toBe('["leader-dies","prediction","lost"]')
    expect(init.headers).toMatchObject({ 'x-faultline-token': 'secret' })
  })

  test("never settles a request that the server's shutdown interrupts", async () => {
    const body = { error: 'Faultline is shutting down.', closing: true }
    vi.stubGlobal('fetch', () => Promise.resolve({ json: () => Promise.resolve(body) }))
    const settled = vi.fn()
    httpClient('secret').request('runs.list').then(settled, settled)
    await vi.runAllTimersAsync()
    expect(settled).not.toHaveBeenCalled()
  })

  test('removes the token from the URL, and keeps the hash', () => {
    history.replaceState(null, '', '/?token=secret#runs')
    const entryCount = history.length
    hideKey()
    expect(location.href).toBe(`${location.origin}/#runs`)
    expect(history.length).toBe(entryCount)
  })

  test("rejects with the server's error message", async () => {
    const errorResponse = { json: () => Promise.resolve({ error: 'nodes: expected 1 to 9' }) }
    vi.stubGlobal('fetch', () => Promise.resolve(errorResponse))
    await expect(httpClient('').request('about.get')).rejects.toThrow('nodes: expected 1 to 9')
  })

  test('delivers frames to all listeners over one socket', () => {
    const client = httpClient('a b')
    const received: unknown[] = []
    const stop = client.listen('session', (sessionFrame) => received.push(sessionFrame))
    client.listen('session', (sessionFrame) => received.push(sessionFrame))
    expect(FakeSocket.all).toHaveLength(1)
    expect(FakeSocket.all[0]!.url).toContain('/stream?token=a%20b')
    const data = JSON.stringify({ stream: 'session', frame: frame() })
    FakeSocket.all[0]!.dispatchEvent(new MessageEvent('message', { data }))
    expect(received).toHaveLength(2)
    stop()
    FakeSocket.all[0]!.dispatchEvent(new MessageEvent('message', { data }))
    expect(received).toHaveLength(3)
  })

  test('reconnects after the socket closes, but not after the last listener has left', () => {
    const client = httpClient('')
    const stop = client.listen('session', () => {})
    FakeSocket.all[0]!.dispatchEvent(new Event('close'))
    vi.advanceTimersByTime(250)
    expect(FakeSocket.all).toHaveLength(2)
    stop()
    expect(FakeSocket.all[1]!.closed).toBe(true)
    vi.advanceTimersByTime(60_000)
    expect(FakeSocket.all).toHaveLength(2)
  })

  test('says that the host is lost once it fails to reconnect, until it is back', async () => {
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
    const client = httpClient('')
    const states: unknown[] = []
    client.listen('connection', (state) => states.push(state))
    const play = (...events: string[]): unknown[] => {
      for (const event of events) {
        FakeSocket.all.at(-1)!.dispatchEvent(new Event(event))
        vi.advanceTimersByTime(4_000)
      }
      return states.splice(0)
    }
    expect(play('open', 'close', 'open')).toEqual([])
    expect(play('close', 'close')).toEqual(['lost'])
    await expect(client.request('about.get')).rejects.toThrow('Faultline is not responding.')
    expect(play('open')).toEqual(['restored'])
  })

  test('fetches the current session after reconnecting', async () => {
    const missed = frame()
    const fetchMock = vi.fn((..._: unknown[]) =>
      Promise.resolve({ json: () => Promise.resolve({ value: missed }) }),
    )
    vi.stubGlobal('fetch', fetchMock)
    const received: unknown[] = []
    httpClient('').listen('session', (sessionFrame) => received.push(sessionFrame))
    FakeSocket.all[0]!.dispatchEvent(new Event('open'))
    expect(fetchMock).not.toHaveBeenCalled()
    FakeSocket.all[0]!.dispatchEvent(new Event('close'))
    vi.advanceTimersByTime(250)
    FakeSocket.all[1]!.dispatchEvent(new Event('open'))
    await vi.waitFor(() => expect(received).toEqual([missed]))
    expect(fetchMock.mock.calls[0]![0]).toBe('/api/session.get')
  })

  test('reads its token from the page, and falls back to the URL', () => {
    location.hash = '#token=from-address'
    expect(pageToken()).toBe('from-address')
    const meta = document.createElement('meta')
    meta.name = 'faultline-token'
    meta.content = 'from-page'
    document.head.append(meta)
    expect(pageToken()).toBe('from-page')
  })
})

describe('The Electron bridge client', () => {
  test("exchanges JSON, and rejects with the host's error message", async () => {
    const request = vi.fn(async (_channel: string, _parameters: string) => '{"value":["a run"]}')
    vi.stubGlobal('lab', { request, listen: () => () => {} })
    const client = bridgeClient()!
    expect(await client.request('settings.set', new Proxy({ theme: 'dark' as const }, {}))).toEqual(['a run'])
    expect(request).toHaveBeenLastCalledWith('settings.set', '[{"theme":"dark"}]')
    request.mockResolvedValueOnce('{"error":"There is no run x in the library."}')
    await expect(client.request('runs.open', 'x')).rejects.toThrow('There is no run x in the library.')
  })

  test('does not exist in a plain browser', () => {
    expect(bridgeClient()).toBeNull()
  })
})
