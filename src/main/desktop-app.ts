import { app, nativeTheme, protocol, session } from 'electron'
import type { Settings } from '../contract/api.ts'
import { UserError } from '../contract/user-error.ts'
import { textFor } from '../core/text/catalogue-text.ts'
import { nearestLanguage } from '../core/text/language.ts'
import { exitProcess } from '../platform/node/exit.ts'
import { defaultDataFolder } from '../platform/node/folders.ts'
import { rendererFolder } from '../platform/node/shipped.ts'
import { startFallbackServer, useBrowser } from './browser-fallback.ts'
import { announceClosing } from './closing-instance.ts'
import { deferredHost } from './deferred-host.ts'
import { earlySettings } from './early-settings.ts'
import { showFailedStart } from './failed-start.ts'
import { bindHost } from './ipc.ts'
import { createAppWindow, loadPage } from './app-window.ts'
import { chooseFile } from './file-dialogs.ts'
import { pageAddress, pageScheme } from './page-address.ts'
import { pageResponse } from './page-response.ts'
import { followSleep, quitAtSessionEnd } from './power.ts'
import { failureOf, type StartFailure, type StartWatch } from './start-watch.ts'
import { windowService } from './window-service.ts'
import { openInSystem } from './system-open.ts'

/** The system may be waiting to shut down. */
const finishMsMax = 3_000

export interface DesktopApp {
  /** Brings the window to the front. */
  readonly show: () => void
  readonly openFiles: (paths: readonly string[]) => void
}

/** Opens the window, and then starts its host. */
export async function openDesktopApp(start: StartWatch, adapter: string | undefined): Promise<DesktopApp> {
  // Chromium would download a dictionary from Google, although no page checks spelling (electron/electron#22995).
  session.defaultSession.setSpellCheckerLanguages([])
  const page = pageAddress(process.env.ELECTRON_RENDERER_URL, app.isPackaged)
  const hostOptions = {
    dataFolder: defaultDataFolder(),
    language: nearestLanguage(app.getLocale()),
    adapter,
    finishMsMax,
  }
  const host = deferredHost(
    async () => {
      const { createHost } = await import('../host/host.ts')
      return createHost({
        ...hostOptions,
        shell: 'window',
        chooseFile: (): Promise<string | null> => chooseFile(window),
        openFolder: async (path) => (await openInSystem(path)) === '',
        onWallClock: followSleep({
          pauseRun: (): Promise<unknown> => host.request('session.pause', []),
          onPaused: (runId): void => service.tell({ kind: 'pausedForSleep', runId }),
        }),
      })
    },
    (error) => start.fail(failureOf(error instanceof UserError ? 'dataFolder' : 'installation', error)),
  )
  const settings = earlySettings()
  let language = settings.language ?? hostOptions.language
  nativeTheme.themeSource = settings.theme
  const window = createAppWindow(page, () => language)
  protocol.handle(pageScheme, async ({ url }) => {
    const response = await pageResponse(rendererFolder, url)
    if (response.status === 404 && (url === page.url || url.endsWith('.js')))
      start.fail({ part: 'installation', reason: textFor('desktop.fileMissing', { url }) })
    return response
  })
  const service = windowService(host, window, () => language)
  service.updateMenu()
  const unbind = bindHost(service, window, page, (channel, value) => {
    start.complete()
    if (channel !== 'settings.set' && channel !== 'settings.get') return
    const current = value as Settings
    language = current.language
    if (nativeTheme.themeSource !== current.theme) nativeTheme.themeSource = current.theme
    service.updateMenu()
  })
  let close = async (): Promise<void> => {
    unbind()
    await host.close()
  }
  const onFailure = async (failure: StartFailure): Promise<void> => {
    const next = await showFailedStart(failure, start, language, window)
    if (next === 'continue') return
    if (next === 'serve') {
      // A page that comes to life later must not reach the closed host.
      window.loadURL('about:blank').catch(() => undefined)
      // The window's host must release the data folder first.
      const serving = close().then(() => startFallbackServer(hostOptions))
      close = async () => (await serving).close()
      await serving.then(
        (server) => useBrowser(server, language, window),
        (error: unknown) => showFailedStart(failureOf('installation', error), start, language, window),
      )
    }
    app.quit()
  }
  let closing: Promise<void> | undefined
  const closeOnce = (): Promise<void> => (closing ??= close().catch((error: unknown) => console.error(error)))
  closeAtQuit(closeOnce, start)
  quitAtSessionEnd(window, closeOnce)
  start.watchWindow((failure) => void onFailure(failure))
  await loadPage(window, page.url, () => language, start)
  // Loading the host blocks the thread that serves the page's files, so it begins when the page has them.
  host.start()
  return {
    openFiles: service.openFiles,
    show() {
      if (window.isDestroyed()) return
      if (window.isMinimized()) window.restore()
      window.show()
      window.focus()
    },
  }
}

/**
 * Exits after `close`, however often the user asks. It runs when the windows are gone, because the page saves the field
 * that is being edited as it unloads.
 */
function closeAtQuit(close: () => Promise<void>, start: StartWatch): void {
  let closing: Promise<never> | undefined
  app.on('before-quit', () => start.end())
  app.on('will-quit', (event) => {
    event.preventDefault()
    announceClosing()
    closing ??= close().then(() => exitProcess(start.hasFailed ? 1 : 0))
  })
}
