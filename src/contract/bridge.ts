import type { AppApi } from './channels.ts'
import type { AppStreams, StreamName } from './streams.ts'
import type { WindowApi } from './window-channels.ts'

type ClientApi = AppApi & WindowApi

/** The renderer's connection to the host, independent of the transport. */
export interface AppClient {
  request<C extends keyof ClientApi>(
    channel: C,
    ...parameters: Parameters<ClientApi[C]>
  ): ReturnType<ClientApi[C]>
  /** Subscribes to a stream and returns the function that unsubscribes. */
  listen<S extends StreamName>(stream: S, listener: (frame: AppStreams[S]) => void): () => void
}

/**
 * The object that the preload script exposes to the page. Everything passes as JSON text, as it does to a browser,
 * because Electron clones objects slowly and only to a depth of 1,000.
 */
export interface AppBridge {
  /** `parameters` is a JSON array; the result is a `BridgeResponse` as JSON. */
  request(channel: string, parameters: string): Promise<string>
  /** Subscribes to a stream and returns the function that unsubscribes. */
  listen(stream: string, listener: (frame: string) => void): () => void
}

/** The response to a request. Errors are returned as values, because IPC would add its own prefix to a thrown error. */
export type BridgeResponse = { readonly value: unknown } | { readonly error: string }

/** The one IPC channel for requests to the main process. Its arguments are the API channel and its parameters. */
export const ipcRequestChannel = 'lab:request'

/** The IPC channel on which the main process pushes a stream to the renderer. */
export function ipcStreamOf(stream: StreamName): string {
  return `stream:${stream}`
}
