import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useSettings } from '../shell/settings.ts'
import { useSelection } from './stores/selection.ts'

/** Ways to look at the same moment, in the order of their tabs. */
export const faces = ['cluster', 'space-time', 'logs', 'metrics', 'story'] as const
export type Face = (typeof faces)[number]

/** The face that the stage shows; the next run begins with it again. */
export const useStageView = defineStore('stage-face', () => {
  const settings = useSettings()
  const selection = useSelection()
  const face = computed<Face>(() => {
    if (selection.storyIsOpen) return 'story'
    const kept = settings.remembered('face', 'cluster')
    return faces.find((one) => one === kept) ?? 'cluster'
  })

  /** A story belongs to its run; every other face is remembered for the next one. */
  async function show(next: Face): Promise<void> {
    selection.storyIsOpen = next === 'story'
    if (next !== 'story') await settings.remember('face', next)
  }

  /** The one before or after in the order of the tabs, round and round. */
  const turn = (by: 1 | -1): Promise<void> =>
    show(faces[(faces.indexOf(face.value) + by + faces.length) % faces.length]!)

  return { face, show, turn }
})
