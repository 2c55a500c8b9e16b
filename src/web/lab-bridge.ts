import { startThread } from '#platform/threads.ts'
import type { Download, Settings } from '../contract/api.ts'
import type { BridgeAnswer, LabBridge } from '../contract/bridge.ts'
import { runOfAddress } from '../contract/run.ts'
import { fileAt } from '../platform/web/file-store.ts'
import { caller } from '../platform/worker-call.ts'
import type { LabTold, PageLabCalls } from './lab.worker.ts'

type Heard = (frame: string) => void

/** As long as a browser may take to begin to save a file. */
const addressMs = 60_000

/** The lab on a thread of this page, behind the bridge that the window of the app has. `language`: for the first start. */
export function startLab(language: Settings['language']): LabBridge {
  const thread = startThread('lab', import.meta.url, { data: language })
  const { call, abandon } = caller<PageLabCalls>(thread)
  thread.onFailure(abandon)
  const listeners = new Map<string, Set<Heard>>()
  /** What nobody listened to yet: the screens may come later than the lab. */
  let early: LabTold[] = []
  thread.on('message', (message) => {
    const told = message as LabTold
    if (told.kind !== 'frame') return
    const all = listeners.get(told.stream)
    if (all === undefined) early.push(told)
    else for (const heard of all) heard(told.frame)
  })

  /** No server can be asked for a file: it gets an address within this page. */
  async function addressed(answer: string): Promise<string> {
    const { value } = JSON.parse(answer) as { readonly value?: Download }
    if (value === undefined) return answer
    const { path } = await call('runFile', ...runOfAddress(value.address)!)
    const address = URL.createObjectURL(new Blob([fileAt(path)!.content]))
    setTimeout(() => URL.revokeObjectURL(address), addressMs)
    return JSON.stringify({ value: { ...value, address } } satisfies BridgeAnswer)
  }

  return {
    async request(channel, parameters) {
      const answer = await call('request', channel, parameters)
      return channel === 'runs.file' || channel === 'runs.reportFile' ? addressed(answer) : answer
    },
    listen(stream, heard) {
      const all = listeners.get(stream) ?? new Set()
      listeners.set(stream, all.add(heard))
      for (const told of early) if (told.stream === stream) heard(told.frame)
      early = early.filter((told) => told.stream !== stream)
      return () => all.delete(heard)
    },
  }
}
