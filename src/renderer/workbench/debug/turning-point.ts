/** The store for the latest search for a point of no return. */
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { TurningPoints } from '../../../core/debug/turning-point/turning-point.ts'
import { lab } from '../../api/lab.ts'

export const useTurningPointStore = defineStore('odds', () => {
  const known = shallowRef<(TurningPoints & { readonly runId: string }) | null>(null)

  async function ask(runId: string): Promise<void> {
    known.value = { ...(await lab().request('runs.turningPoints', runId)), runId }
  }

  return { known, ask }
})
