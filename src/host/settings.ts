import type { Settings } from '../contract/api.ts'
import { validateWith } from '../contract/guard/validate.ts'
import { settingsGuard } from '../contract/guard/settings-guard.ts'
import { storedFormats } from './stored-formats.ts'
import { VersionedFile, type StoredFormat } from './versioned-file.ts'

const settingsDefaults: Settings = { language: 'en', theme: 'system', layout: {} }

const settingsFormat: StoredFormat<Settings> = {
  number: storedFormats.settings,
  // Format 2 adds only the format number.
  migrations: [(settings) => settings],
  validate: (settings) => validateWith(settingsGuard, settings),
  merge: (current, restored) => ({ ...restored, layout: { ...current.layout, ...restored.layout } }),
}

/** The user's settings, in a file that is replaced at every change. */
export class SettingsStore {
  readonly file: VersionedFile<Settings>
  readonly #defaults: Settings

  /** `language` is the operating system's, for the first start. */
  constructor(path: string, language: Settings['language']) {
    this.file = new VersionedFile(path, settingsFormat)
    this.#defaults = { ...settingsDefaults, language }
  }

  get(): Settings {
    return this.file.content ?? this.#defaults
  }

  /** Members of the layout are merged, everything else is replaced. */
  set(change: Partial<Settings>): Settings {
    this.file.refresh()
    const layout = { ...this.get().layout, ...change.layout }
    const changed = { ...this.get(), ...change, layout }
    this.file.write(changed)
    return changed
  }
}
