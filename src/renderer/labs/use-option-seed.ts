import { useNotices } from '../shell/notices.ts'
import { useSettings } from '../shell/settings.ts'

const setting = 'labOptionSeed'

/** The seed of this learner's order of options. It is random, because most labs ask for a name only at the end. */
export function useOptionSeed(): string {
  const settings = useSettings()
  const stored = settings.remembered<string>(setting, '')
  if (stored !== '') return stored
  const seed = Math.random().toString(36).slice(2)
  settings.remember(setting, seed).catch(useNotices().complain)
  return seed
}
