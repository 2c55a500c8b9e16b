import type { Host } from '../host/host.ts'

export interface DeferredHost extends Pick<Host, 'request' | 'listen' | 'runFile' | 'close'> {
  /** Creates the host, unless a request has done so already. */
  readonly start: () => void
}

/** Stands for a host that is created after its window. Requests wait for it in order, and never settle if it fails. */
export function deferredHost(create: () => Promise<Host>, onFailure: (error: unknown) => void): DeferredHost {
  let setReady: (host: Host) => void
  const ready = new Promise<Host>((resolve) => (setReady = resolve))
  let created: Host | undefined
  let starting: Promise<void> | undefined
  function start(): void {
    starting ??= create().then((host) => setReady((created = host)), onFailure)
  }
  function withHost<T>(call: (host: Host) => Promise<T>): Promise<T> {
    start()
    return ready.then(call)
  }
  return {
    start,
    request: (...request) => withHost((host) => host.request(...request)),
    runFile: (...run) => withHost((host) => host.runFile(...run)),
    listen(stream, listener) {
      const listening = ready.then((host) => host.listen(stream, listener))
      return () => void listening.then((stop) => stop())
    },
    async close() {
      await (starting ??= Promise.resolve())
      await created?.close()
    },
  }
}
