import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { TurningPoints } from '../../../core/debug/turning-point/turning-point.ts'
import { lab } from '../../api/lab.ts'

/** When it was decided that a run would break its promise, of the run that was last asked about. */
export const useTurningPointStore = defineStore('odds', () => {
  const known = shallowRef<(TurningPoints & { readonly runId: string }) | null>(null)

  async function ask(runId: string): Promise<void> {
    known.value = { ...(await lab().request('runs.turningPoints', runId)), runId }
  }

  return { known, ask }
})
