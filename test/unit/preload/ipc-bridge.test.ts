import { expect, test, vi } from 'vitest'
import { createAppBridge, type IpcRendererSubset } from '../../../src/preload/app-bridge.ts'

type IpcListener = Parameters<IpcRendererSubset['on']>[1]

function fakeIpcRenderer() {
  const listeners = new Set<IpcListener>()
  return {
    listeners,
    invoke: vi.fn(async (..._args: string[]) => 'a response'),
    on: (_channel: string, listener: IpcListener) => void listeners.add(listener),
    removeListener: (_channel: string, listener: IpcListener) => void listeners.delete(listener),
  }
}

test('the bridge exposes only request and listen, and is frozen', () => {
  const bridge = createAppBridge(fakeIpcRenderer())
  expect(Object.keys(bridge)).toEqual(['request', 'listen'])
  expect(Object.isFrozen(bridge)).toBe(true)
})

test.each(['runs.open', '__proto__', 'ELECTRON_BROWSER_REQUIRE'])(
  'a request for %s reaches only the IPC channel for requests',
  async (channel) => {
    const ipc = fakeIpcRenderer()
    expect(await createAppBridge(ipc).request(channel, '[1]')).toBe('a response')
    expect(ipc.invoke.mock.calls).toEqual([['lab:request', channel, '[1]']])
  },
)

test('the bridge rejects an unknown stream', () => {
  const bridge = createAppBridge(fakeIpcRenderer())
  expect(() => bridge.listen('unknown', () => undefined)).toThrow('There is no stream unknown.')
})

test('a listener receives frames without the IPC event until it unsubscribes', () => {
  const ipc = fakeIpcRenderer()
  const frames: unknown[] = []
  const stop = createAppBridge(ipc).listen('session', (...args) => frames.push(args))
  const [emit] = ipc.listeners
  emit!({ sender: 'the door' }, 'a frame')
  stop()
  expect(ipc.listeners.size).toBe(0)
  expect(frames).toEqual([['a frame']])
})
