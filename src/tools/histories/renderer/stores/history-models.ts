import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { HistoryModelInfo } from '../../contract/history.ts'
import { apiClient } from '../../../../renderer/api/api-client.ts'

/** The descriptions of the history models. The checkers stay in the host. */
export const useHistoryModels = defineStore('history-models', () => {
  const models = shallowRef<readonly HistoryModelInfo[]>([])

  /** Loaded once, because they do not change while the app runs. */
  async function load(): Promise<void> {
    if (models.value.length === 0) models.value = await apiClient().request('histories.models')
  }

  function findById(id: string | null | undefined): HistoryModelInfo | null {
    return models.value.find((model) => model.id === id) ?? null
  }

  return { models, load, findById }
})
