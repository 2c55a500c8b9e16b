import type { BrowserWindowConstructorOptions } from 'electron'

/**
 * The window's options. The page is untrusted: it is sandboxed, without Node or Electron. The window is visible from the
 * start, because on Wayland a hidden one may never get `ready-to-show` (electron/electron#48859).
 */
export function windowOptions(preload: string, isDark: boolean): BrowserWindowConstructorOptions {
  return {
    title: 'Faultline',
    backgroundColor: isDark ? '#111418' : '#ffffff',
    webPreferences: {
      preload,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      allowRunningInsecureContent: false,
      experimentalFeatures: false,
      spellcheck: false,
      navigateOnDragDrop: false,
    },
  }
}
