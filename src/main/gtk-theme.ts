import { app } from 'electron'
import { earlySettings } from './early-settings.ts'

/**
 * On Linux, menus and dialogs ignore `themeSource` (electron/electron#28887). They follow `GTK_THEME`, which GTK reads
 * before Electron is ready, and so before the host has read the settings.
 */
export function applyGtkTheme(): void {
  if (process.platform !== 'linux' || process.env.GTK_THEME !== undefined) return
  const { theme } = earlySettings()
  if (theme === 'system') return
  process.env.GTK_THEME = theme === 'dark' ? 'Adwaita:dark' : 'Adwaita'
  // The programs that open a report keep the user's own theme.
  app.once('browser-window-created', () => delete process.env.GTK_THEME)
}
