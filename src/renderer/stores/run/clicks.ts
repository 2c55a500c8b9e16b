/** Remembers which faults one click has begun or ended, so that Undo takes them back together. A run does not store that. */
import { defineStore } from 'pinia'
import { watch } from 'vue'
import type { TraceEvent } from '../../../core/trace/event.ts'
import { useSession } from './session.ts'

export const useClicks = defineStore('clicks', () => {
  const session = useSession()
  const byRun = new Map<string | null, Map<string, symbol>>()
  // A continued run keeps the ids of its parent's faults.
  watch(
    () => session.state?.runId,
    (id) => {
      if (id !== undefined && !byRun.has(id))
        byRun.set(id, new Map(byRun.get(session.state?.parent?.id ?? null)))
    },
    { immediate: true, flush: 'sync' },
  )

  function note(kind: 'injected' | 'healed', fault: string, click: symbol): void {
    byRun.get(session.state?.runId ?? null)?.set(`${kind} ${fault}`, click)
  }

  function clickOf(runId: string | null, event: TraceEvent): symbol | undefined {
    const isFault = event.kind === 'injected' || event.kind === 'healed'
    return isFault ? byRun.get(runId)?.get(`${event.kind} ${event.fault}`) : undefined
  }

  return { note, clickOf }
})
