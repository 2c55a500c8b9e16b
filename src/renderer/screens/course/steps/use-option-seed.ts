import { useNotices } from '../../../stores/ui/notices.ts'
import { useSettings } from '../../../stores/ui/settings.ts'

const setting = 'labOptionSeed'

/** The seed of this learner's order of options. It is random, because most labs ask for a name only at the end. */
export function useOptionSeed(): string {
  const settings = useSettings()
  const stored = settings.getPreference<string>(setting, '')
  if (stored !== '') return stored
  const seed = Math.random().toString(36).slice(2)
  settings.setPreference(setting, seed).catch(useNotices().showError)
  return seed
}
