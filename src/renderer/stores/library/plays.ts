import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { ProtocolPlays } from '../../../core/lab/board/saved-play.ts'
import type { PlayState } from '../../../core/lab/board/saved-play.ts'
import { apiClient } from '../../api/api-client.ts'
import type { ScreenRoute } from '../ui/place.ts'
import { useSettings } from '../ui/settings.ts'

const finishedPreference = 'finishedPlays'

/** The plays of Learn > Protocols, and those that the learner has followed to the end. */
export const usePlays = defineStore('plays', () => {
  const settings = useSettings()
  const protocols = shallowRef<readonly ProtocolPlays[]>([])
  /** The place to which the screen returns. */
  const lastRoute = shallowRef<(ScreenRoute & { readonly view: 'play' }) | null>(null)

  async function load(): Promise<void> {
    if (protocols.value.length === 0) protocols.value = await apiClient().request('plays.list')
  }

  const view = (id: string, state: PlayState, revision: string | null = null, given?: string) =>
    given === undefined
      ? apiClient().request('plays.view', id, state, revision)
      : apiClient().request('plays.view', id, state, revision, given)

  const finished = (): string[] => settings.getPreference<string>(finishedPreference, '').split(' ')
  const isFinished = (id: string): boolean => finished().includes(id)

  /** The learner is not held up if the setting cannot be stored. */
  function noteFinished(id: string): void {
    if (isFinished(id)) return
    settings.setPreference(finishedPreference, [...finished(), id].join(' ').trim()).catch(() => undefined)
  }

  return { protocols, lastRoute, load, view, isFinished, noteFinished }
})
