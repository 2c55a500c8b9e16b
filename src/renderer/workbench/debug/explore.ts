import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { ExploreResult } from '../../../contract/run.ts'
import { lab } from '../../api/lab.ts'

/** So many events ahead: more than most mistakes need, and some seconds of work. */
export const eventsAhead = 8

/** What can go wrong after a moment, of the run and the moment that were last asked about. */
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
