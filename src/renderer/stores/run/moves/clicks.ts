/** Remembers which moves one click has made, so that Undo takes them back together. A run does not store that. */
import { defineStore } from 'pinia'
import { watch } from 'vue'
import type { TraceEvent } from '../../../../core/trace/event.ts'
import { useSession } from '../session/session.ts'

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

  /** `id` is that of the fault, or of the own client that has asked. */
  function note(kind: 'injected' | 'healed' | 'asked', id: string, click: symbol): void {
    byRun.get(session.state?.runId ?? null)?.set(`${kind} ${id}`, click)
  }

  function clickOf(runId: string | null, event: TraceEvent): symbol | undefined {
    if (event.kind === 'intervened' && event.deed.kind === 'ask')
      return byRun.get(runId)?.get(`asked ${event.deed.client}`)
    const isFault = event.kind === 'injected' || event.kind === 'healed'
    return isFault ? byRun.get(runId)?.get(`${event.kind} ${event.fault}`) : undefined
  }

  return { note, clickOf }
})
