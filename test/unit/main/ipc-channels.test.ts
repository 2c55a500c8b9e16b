import { beforeEach, describe, expect, test, vi } from 'vitest'
import { ipcRequestChannel, type BridgeResponse } from '../../../src/contract/bridge.ts'
import { channels } from '../../../src/contract/channels.ts'
import { UserError } from '../../../src/contract/user-error.ts'
import type { SessionFrame } from '../../../src/contract/session.ts'
import { serveIpcChannels } from '../../../src/main/ipc-channels.ts'

type Sender = 'own' | 'foreign'
type Handler = (event: Sender, channel: string, parameters: string) => Promise<string>

const handlers = new Map<string, Handler>()
const sent: unknown[] = []
const completed: unknown[] = []
const request = vi.fn<(channel: string, parameters: unknown) => Promise<unknown>>()
let emitFrame: (frame: SessionFrame) => void
let stop: () => void

beforeEach(() => {
  handlers.clear()
  sent.length = 0
  completed.length = 0
  request.mockReset().mockImplementation(async (channel) => `answer of ${channel}`)
  stop = serveIpcChannels<Sender>({
    receiver: { handle: (channel, answer) => void handlers.set(channel, answer) },
    host: {
      request,
      listen: (stream, listener) => {
        if (stream === 'session') emitFrame = listener as typeof emitFrame
        return () => (emitFrame = () => undefined)
      },
    },
    isOwnSender: (event) => event === 'own',
    send: (stream, frame) => void sent.push([stream, frame]),
    onDone: (channel, value) => void completed.push([channel, value]),
  })
})

const invoke = async (channel: string, sender: Sender, parameters: unknown): Promise<BridgeResponse> =>
  JSON.parse(
    await handlers.get(ipcRequestChannel)!(sender, channel, JSON.stringify(parameters)),
  ) as BridgeResponse

describe("the main process's IPC handlers", () => {
  test('listen on the request channel only', () => {
    expect([...handlers.keys()]).toEqual([ipcRequestChannel])
  })

  test('forward a request to the host and return its value', async () => {
    expect(await invoke('runs.open', 'own', ['x'])).toEqual({ value: 'answer of runs.open' })
    expect(request).toHaveBeenCalledWith('runs.open', ['x'])
    expect(completed).toEqual([['runs.open', 'answer of runs.open']])
  })

  test("reject a sender other than the app's own page, on every channel", async () => {
    for (const channel of channels)
      expect(await invoke(channel, 'foreign', [])).toEqual({
        error: "Only requests from Faultline's own window are accepted.",
      })
    expect(request).not.toHaveBeenCalled()
  })

  test("return a user error's message, and log an internal error", async () => {
    const consoleError = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    request.mockRejectedValueOnce(new UserError('No such run.'))
    expect(await invoke('runs.open', 'own', ['x'])).toEqual({ error: 'No such run.' })
    expect(consoleError).not.toHaveBeenCalled()
    request.mockRejectedValueOnce(new Error('a bug'))
    expect(await invoke('runs.open', 'own', ['x'])).toEqual({ error: 'Internal error: a bug' })
    expect(consoleError).toHaveBeenCalledOnce()
    consoleError.mockRestore()
  })

  test('forward frames until they are stopped', () => {
    emitFrame({ checkedUs: 1 } as SessionFrame)
    stop()
    emitFrame({ checkedUs: 2 } as SessionFrame)
    expect(sent).toEqual([['stream:session', '{"checkedUs":1}']])
  })
})
