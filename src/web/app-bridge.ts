/** Starts the host in a web worker, behind the same bridge interface as in the desktop app. */
import { startThread } from '#platform/threads.ts'
import type { Download, Settings } from '../contract/api.ts'
import type { BridgeResponse, AppBridge } from '../contract/bridge.ts'
import { parseRunFileAddress } from '../contract/run.ts'
import { fileAt } from '../platform/web/file-store.ts'
import { createCaller } from '../platform/worker-call.ts'
import type { HostNotification, HostWorkerCalls } from './host.worker.ts'

type FrameListener = (frame: string) => void

/** The time that a browser may need to start a download. */
const objectUrlLifetimeMs = 60_000

/** `language` is the default for the first start. */
export function startHostWorker(language: Settings['language']): AppBridge {
  const thread = startThread('host', import.meta.url, { data: language })
  const { call, abandon } = createCaller<HostWorkerCalls>(thread)
  thread.onFailure(abandon)
  const listeners = new Map<string, Set<FrameListener>>()
  /** Messages that arrived before the renderer subscribed. */
  let early: HostNotification[] = []
  thread.on('message', (message) => {
    const notification = message as HostNotification
    if (notification.kind !== 'frame') return
    const subscribers = listeners.get(notification.stream)
    if (subscribers === undefined) early.push(notification)
    else for (const listener of subscribers) listener(notification.frame)
  })

  /** There is no server to download from, so the file gets an object URL. */
  async function withObjectUrl(response: string): Promise<string> {
    const { value } = JSON.parse(response) as { readonly value?: Download }
    if (value === undefined) return response
    const { path } = await call('runFile', ...parseRunFileAddress(value.address)!)
    const address = URL.createObjectURL(new Blob([fileAt(path)!.content]))
    setTimeout(() => URL.revokeObjectURL(address), objectUrlLifetimeMs)
    return JSON.stringify({ value: { ...value, address } } satisfies BridgeResponse)
  }

  return {
    async request(channel, parameters) {
      const response = await call('request', channel, parameters)
      return channel === 'runs.file' || channel === 'runs.reportFile' ? withObjectUrl(response) : response
    },
    listen(stream, listener) {
      const subscribers = listeners.getOrInsert(stream, new Set()).add(listener)
      for (const notification of early) if (notification.stream === stream) listener(notification.frame)
      early = early.filter((notification) => notification.stream !== stream)
      return () => subscribers.delete(listener)
    },
  }
}
