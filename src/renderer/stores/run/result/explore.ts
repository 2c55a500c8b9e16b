/** The store for the latest state-space exploration. */
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { ExploreResult } from '../../../../contract/run.ts'
import { apiClient } from '../../../api/api-client.ts'

/** The depth bound: more than most bugs need, and a few seconds of work. */
export const exploreDepthMax = 8

export const useExplore = defineStore('explore', () => {
  const latest = shallowRef<{
    readonly runId: string
    readonly atUs: number
    readonly result: ExploreResult
  } | null>(null)

  async function explore(runId: string, atUs: number): Promise<void> {
    latest.value = {
      runId,
      atUs,
      result: await apiClient().request('runs.explore', runId, atUs, exploreDepthMax),
    }
  }

  return { latest, explore }
})
