/** Remembers which moves one click has made, so that Undo takes them back together. A run does not store that. */
import { defineStore } from 'pinia'
import { watch } from 'vue'
import type { MoveRow } from '../../../../core/trace/move-row.ts'
import { useSession } from '../session/session.ts'

export const useClicks = defineStore('clicks', () => {
  const session = useSession()
  /** For each run, the click of each move. A click is a unique symbol, and a move's key is like `healed f1`. */
  const byRun = new Map<string | null, Map<string, symbol>>()
  // A continued run keeps the ids of its parent's faults.
  watch(
    () => session.state?.runId,
    (id) => {
      if (id === undefined || byRun.has(id)) return
      const parentClicks = byRun.get(session.state?.parent?.id ?? null)
      byRun.set(id, new Map(parentClicks))
    },
    { immediate: true, flush: 'sync' },
  )

  function note(kind: 'injected' | 'healed', id: string, click: symbol): void {
    byRun.get(session.state?.runId ?? null)?.set(`${kind} ${id}`, click)
  }

  function clickOf(runId: string | null, row: MoveRow): symbol | number | undefined {
    // The moves of a script that the user has played share the time of the click.
    if (row.planned !== undefined) return row.planned.atMs
    const clicks = byRun.get(runId)
    if (row.kind === 'fault') return clicks?.get(`injected ${row.fault}`)
    return row.kind === 'heal' ? clicks?.get(`healed ${row.fault}`) : undefined
  }

  return { note, clickOf }
})
