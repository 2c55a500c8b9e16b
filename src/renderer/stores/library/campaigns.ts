import { defineStore } from 'pinia'
import { onScopeDispose, shallowRef } from 'vue'
import type { CampaignState } from '../../../contract/campaign.ts'
import { apiClient } from '../../api/api-client.ts'
import { sendParts } from './send-file.ts'
import type { ChosenFile } from '../../kit/files/file-dialog.ts'

/** The host's current campaign, with its results so far. */
export const useCampaigns = defineStore('campaigns', () => {
  const state = shallowRef<CampaignState | null>(null)
  let stopListening: (() => void) | null = null
  let lastFrame: CampaignState | null = null
  onScopeDispose(() => stopListening?.())

  /** From then on, the state follows the host's. */
  async function load(): Promise<void> {
    stopListening ??= apiClient().listen('campaign', (update) => (state.value = lastFrame = update))
    const frameBefore = lastFrame
    const reply = await apiClient().request('campaigns.get')
    // A frame that has overtaken the reply may be the campaign's last.
    if (lastFrame === frameBefore || lastFrame?.id !== reply?.id) state.value = reply
  }

  async function openFile(file: ChosenFile): Promise<void> {
    await apiClient().request('campaigns.open', await sendParts(file))
  }

  async function remove(id: string): Promise<void> {
    await apiClient().request('campaigns.delete', id)
    if (state.value?.id === id) state.value = null
  }

  const stop = (): Promise<void> => apiClient().request('campaigns.stop')
  const resume = (): Promise<void> => apiClient().request('campaigns.resume')

  return { state, load, openFile, remove, stop, resume }
})
