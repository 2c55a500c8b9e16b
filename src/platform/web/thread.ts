/** Every thread of the page begins here: it is told who it is before anything else of it is loaded. */
import './random-id.ts'
import { begin, type Birth } from './threads.ts'

addEventListener(
  'message',
  ({ data }: MessageEvent<Birth>) => {
    begin(data)
    import(/* @vite-ignore */ data.entry).catch((error: unknown) => {
      // A request may break off, and a worker never asks for a module twice: it gives back what it got, for another one.
      if (error instanceof TypeError && data.retries > 0)
        return postMessage({ ...data, retries: data.retries - 1 } satisfies Birth, {
          transfer: [data.port, ...data.ports],
        })
      // Only what nobody catches is heard by whoever started the thread.
      setTimeout(() => {
        throw error
      })
    })
  },
  { once: true },
)
