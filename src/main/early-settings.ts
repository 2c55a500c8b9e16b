import { join } from 'node:path'
import type { Settings } from '../contract/api.ts'
import { languages, type Language } from '../core/text/language.ts'
import { readText } from '../platform/node/files.ts'
import { defaultDataFolder } from '../platform/node/folders.ts'

/** The stored settings that the window needs before there is a host. */
export function earlySettings(): {
  readonly theme: Settings['theme']
  readonly language: Language | undefined
} {
  try {
    const { theme, language } = JSON.parse(readText(join(defaultDataFolder(), 'settings.json'))) as Settings
    return {
      theme: theme === 'dark' || theme === 'light' ? theme : 'system',
      language: languages.find((known) => known === language),
    }
  } catch {
    // There are no settings yet, or the host will report that they are damaged.
    return { theme: 'system', language: undefined }
  }
}
