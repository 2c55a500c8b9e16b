/** Serves the app to the user's browser, as `faultline serve` does, if its own window does not work. */
import { clipboard, dialog, shell, type BrowserWindow } from 'electron'
import { formatKey } from '../core/text/format.ts'
import type { Language } from '../core/text/language.ts'
import type { HostOptions } from '../host/host.ts'
import { rendererFolder } from '../platform/node/shipped.ts'
import type { AppServer } from '../server/app-server.ts'

/** Closing the server also closes its host. */
export async function startFallbackServer(options: Omit<HostOptions, 'shell'>): Promise<AppServer> {
  const { startAppServer } = await import('../server/app-server.ts')
  const { createHost } = await import('../host/host.ts')
  const host = await createHost({ ...options, shell: 'browser' })
  const server = await startAppServer(host, { port: 0, pages: rendererFolder })
  return { ...server, close: () => server.close().then(() => host.close()) }
}

/**
 * Opens the browser, and returns when the user quits. The dialog needs a window: without one, macOS would block the
 * event loop, and with it the server.
 */
export async function useBrowser(
  server: AppServer,
  language: Language,
  window: BrowserWindow,
): Promise<void> {
  // If no browser opens, the dialog offers the address.
  shell.openExternal(server.invitation).catch(console.error)
  const box = {
    title: 'Faultline',
    message: formatKey('desktop.inBrowser', language),
    detail: formatKey('desktop.inBrowserAdvice', language),
    buttons: [formatKey('desktop.copyAddress', language), formatKey('menu.quit', language)],
    cancelId: 1,
    noLink: true,
  }
  while ((await dialog.showMessageBox(window, box)).response !== box.cancelId)
    await clipboard.writeText(server.address)
}
