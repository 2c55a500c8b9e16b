/** The store for the latest state-space exploration. */
import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { ExploreResult } from '../../../contract/run.ts'
import { lab } from '../../api/lab.ts'

/** The depth bound: more than most bugs need, and a few seconds of work. */
export const eventsAhead = 8

export const useExplore = defineStore('foresight', () => {
  const known = shallowRef<{
    readonly runId: string
    readonly atUs: number
    readonly found: ExploreResult
  } | null>(null)

  async function ask(runId: string, atUs: number): Promise<void> {
    known.value = { runId, atUs, found: await lab().request('runs.lookAhead', runId, atUs, eventsAhead) }
  }

  return { known, ask }
})
