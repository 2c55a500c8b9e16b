import type { Port } from '../worker-call.ts'
import { onChange, put, type Change, type StoredFile } from './file-store.ts'

interface MessageBatch {
  readonly said: unknown
  readonly files: readonly Change[]
}

/**
 * A port whose two ends have the same files: what changed on one side travels with the next message to the other. So
 * whoever hears of a file, however many threads the word went through, finds it.
 */
export function sharingPort(port: MessagePort): Port & { close(): void } {
  const untold = new Map<string, StoredFile | null>()
  const stop = onChange(([path, file], from) => {
    if (from !== port) untold.set(path, file)
  })
  const listeners: ((said: unknown) => void)[] = []
  port.addEventListener('message', ({ data }: MessageEvent<MessageBatch>) => {
    for (const change of data.files) put(change, port)
    for (const heard of listeners) heard(data.said)
  })
  return {
    postMessage(said) {
      port.postMessage({ said, files: [...untold] } satisfies MessageBatch)
      untold.clear()
    },
    on(_, heard) {
      listeners.push(heard)
      port.start()
    },
    close() {
      stop()
      port.close()
    },
  }
}
