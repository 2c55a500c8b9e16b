/** The store for the latest search for a point of no return. */
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { TurningPoints } from '../../../../core/debug/turning-point.ts'
import { apiClient } from '../../../api/api-client.ts'

export const useTurningPointStore = defineStore('turning-point', () => {
  const latest = shallowRef<(TurningPoints & { readonly runId: string }) | null>(null)

  async function search(runId: string): Promise<void> {
    latest.value = { ...(await apiClient().request('runs.turningPoints', runId)), runId }
  }

  return { latest, search }
})
