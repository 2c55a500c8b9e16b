import type { AppClient } from '../../contract/bridge.ts'
import type { AppStreams, StreamName } from '../../contract/streams.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { formatText } from '../../core/text/format.ts'
import { nearestLanguage } from '../../core/text/language.ts'

const reconnectMs = { from: 250, to: 4_000 }

type Listener = (frame: never) => void

/** A client for the host behind a loopback server: a request is a POST, the streams share one WebSocket. */
export function httpClient(token: string): AppClient {
  const stream = streamSocket(token)
  return {
    request: (async (channel: string, ...parameters: readonly unknown[]) =>
      post(token, channel, parameters)) as AppClient['request'],
    listen: (name, listener) => stream.listen(name, listener),
  }
}

/** Removes the key from the address bar, where it could be seen or copied. The server's cookie replaces it. */
export function hideKey(): void {
  history.replaceState(history.state, '', location.pathname + location.hash)
}

/** Returns the server's access token, from the served page's meta tag or from the URL that the server printed. */
export function pageToken(): string {
  const fromMetaTag = document.querySelector<HTMLMetaElement>('meta[name="faultline-token"]')?.content
  return fromMetaTag ?? new URLSearchParams(location.hash.slice(1)).get('token') ?? ''
}

async function post(token: string, channel: string, parameters: readonly unknown[]): Promise<unknown> {
  const response = await fetch(`/api/${channel}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-faultline-token': token },
    body: JSON.stringify(parameters),
  }).catch((cause: unknown) => {
    const language = nearestLanguage(document.documentElement.lang)
    throw new Error(formatText(textFor('app.hostLost'), language), { cause })
  })
  const body = (await response.json()) as { value?: unknown; error?: string; closing?: true }
  // As in the desktop app, a request that a shutdown interrupts stays unanswered.
  if (body.closing === true) return new Promise<never>(() => undefined)
  if (body.error !== undefined) throw new Error(body.error)
  return body.value
}

/** One socket for all listeners. It reconnects with backoff while there is a listener. */
function streamSocket(token: string): { listen(name: StreamName, listener: Listener): () => void } {
  const listeners = new Map<StreamName, Set<Listener>>()
  let socket: WebSocket | null = null
  let waitMs = reconnectMs.from
  let wasOpen = false
  let isLost = false

  function notify(name: StreamName, frame: AppStreams[StreamName]): void {
    for (const listener of listeners.get(name) ?? []) listener(frame as never)
  }

  /** A reconnected socket has missed frames, so the current states of the run and the campaign are fetched instead. */
  async function onOpen(): Promise<void> {
    waitMs = reconnectMs.from
    if (isLost) notify('connection', 'restored')
    isLost = false
    if (!wasOpen) return void (wasOpen = true)
    const frame = (await post(token, 'session.get', [])) as AppStreams['session'] | null
    if (frame !== null) notify('session', frame)
    if (!listeners.has('campaign')) return
    const campaign = (await post(token, 'campaigns.get', [])) as AppStreams['campaign'] | null
    if (campaign !== null) notify('campaign', campaign)
  }

  function open(): void {
    const scheme = location.protocol === 'https:' ? 'wss' : 'ws'
    socket = new WebSocket(`${scheme}://${location.host}/stream?token=${encodeURIComponent(token)}`)
    // If the host is gone again already, the next socket retries.
    socket.addEventListener('open', () => void onOpen().catch(() => undefined))
    socket.addEventListener('message', (event: MessageEvent<string>) => {
      const { stream, frame } = JSON.parse(event.data) as {
        stream: StreamName
        frame: AppStreams[StreamName]
      }
      notify(stream, frame)
    })
    socket.addEventListener('close', () => {
      socket = null
      if (listeners.size === 0) return
      // A socket that is back at the first try is no news.
      isLost = waitMs > reconnectMs.from
      if (isLost) notify('connection', 'lost')
      setTimeout(open, waitMs)
      waitMs = Math.min(reconnectMs.to, waitMs * 2)
    })
  }

  return {
    listen(name, listener) {
      const streamListeners = listeners.getOrInsert(name, new Set()).add(listener)
      if (socket === null) open()
      return () => {
        streamListeners.delete(listener)
        if (streamListeners.size > 0) return
        listeners.delete(name)
        if (listeners.size === 0) socket?.close()
      }
    },
  }
}
