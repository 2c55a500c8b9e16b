import { defineStore } from 'pinia'
import { ref } from 'vue'
import { apiClient } from '../../../../renderer/api/api-client.ts'
import { useDraft } from '../../../../renderer/stores/experiment/draft.ts'

/** The adapter that the host runs real systems with. The page can show its path, but cannot set it. */
export const useAdapter = defineStore('adapter', () => {
  const draft = useDraft()
  const path = ref<string | null>(null)

  async function refresh(): Promise<void> {
    path.value = await apiClient().request('system.adapter')
  }

  /** Describes the draft's system anew. A draft for the same system keeps its settings and workload. */
  async function load(): Promise<void> {
    await refresh()
    if (path.value === null) return
    const { launched: _, ...fresh } = await apiClient().request('system.experiment')
    const { protocol, system, name, faults, durationSeconds, seed, notes } = draft.experiment
    if (protocol !== fresh.protocol) return
    const retained = { name, faults, durationSeconds, seed, notes }
    const isSame = system?.name === fresh.system!.name
    draft.load(isSame ? { ...draft.experiment, system: fresh.system! } : { ...fresh, ...retained })
  }

  async function choose(): Promise<void> {
    if ((await apiClient().request('system.choose')) !== null) await load()
  }

  return { path, refresh, load, choose }
})
