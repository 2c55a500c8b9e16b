import { presetNamed } from '../../contract/preset.ts'
import { usePresets } from '../experiment/presets.ts'
import { useLabs } from '../labs/labs.ts'
import { useSettings } from '../shell/settings.ts'

/** The name of a run for people: what came with the app, situations and guided labs, has one in every language. */
export function useRunTitle(): (name: string) => string {
  const presets = usePresets()
  const labs = useLabs()
  const settings = useSettings()
  return (name) => {
    const preset = presetNamed(name, presets.presets)
    // A lab's run is called after it and the step.
    const lab = labs.cards.find(({ title }) => name.startsWith(`${title.en}: `))
    return (preset ?? lab)?.title[settings.language] ?? name
  }
}
