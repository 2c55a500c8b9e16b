import { app } from 'electron'
import { join } from 'node:path'
import type { Settings } from '../contract/api.ts'
import { readText } from '../platform/node/files.ts'
import { defaultDataFolder } from '../platform/node/folders.ts'

/**
 * On Linux, menus and dialogs ignore `themeSource` (electron/electron#28887). They follow `GTK_THEME`, which GTK reads
 * before Electron is ready, and so before the host has read the settings.
 */
export function applyGtkTheme(): void {
  if (process.platform !== 'linux' || process.env.GTK_THEME !== undefined) return
  const theme = storedTheme()
  if (theme !== 'dark' && theme !== 'light') return
  process.env.GTK_THEME = theme === 'dark' ? 'Adwaita:dark' : 'Adwaita'
  // The programs that open a report keep the user's own theme.
  app.once('browser-window-created', () => delete process.env.GTK_THEME)
}

function storedTheme(): Settings['theme'] {
  try {
    return (JSON.parse(readText(join(defaultDataFolder(), 'settings.json'))) as Settings).theme
  } catch {
    // There are no settings yet, or the host will report that they are damaged.
    return 'system'
  }
}
