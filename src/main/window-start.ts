import { app, dialog, protocol } from 'electron'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { UserError } from '../contract/user-error.ts'
import { formatKey } from '../core/text/format.ts'
import { nearestLanguage } from '../core/text/language.ts'
import { withDiskErrors } from '../platform/disk-problem.ts'
import { exitProcess } from '../platform/node/exit.ts'
import { defaultDataFolder, freeBytes, makeWritableFolder } from '../platform/node/folders.ts'
import { shrinkIdleHeaps } from '../platform/node/idle-heap.ts'
import { awaitClosingInstance } from './closing-instance.ts'
import { useCompileCache } from './compile-cache.ts'
import { openDesktopApp } from './desktop-app.ts'
import { showFailedStart } from './failed-start.ts'
import { applyGtkTheme } from './gtk-theme.ts'
import { pathOf, type WindowArguments } from './invocation.ts'
import { knownFolder } from './known-folder.ts'
import { pageScheme } from './page-address.ts'
import { reportStart } from './start-report.ts'
import { failureOf, StartWatch } from './start-watch.ts'

/** The message of a second start to the running app. */
interface Handover {
  readonly urls: readonly string[]
}

/** Opens the app in a window. Must be called before Electron is ready. */
export function startWindow({ dataFolder, adapter, files }: WindowArguments): void {
  const start = new StartWatch()
  const fail = (error: unknown): void => void failWithoutWindow(error, start)
  const namedFolder = dataFolder ?? process.env.FAULTLINE_DATA ?? ''
  try {
    useFolders(namedFolder)
  } catch (error) {
    return fail(error)
  }
  awaitClosingInstance()
  // Chromium reorders the arguments of a second start, so that start names its files itself.
  const handover: Handover = { urls: files.map((file) => pathToFileURL(pathOf(file)).href) }
  // On a full disk that lock may fail for lack of room. The data folder's own lock needs none, and then decides.
  if (!app.requestSingleInstanceLock(handover) && freeBytes(app.getPath('userData')) > 0) {
    const language = nearestLanguage(Intl.DateTimeFormat().resolvedOptions().locale)
    if (adapter !== undefined) console.error(`faultline: ${formatKey('desktop.adapterIgnored', language)}`)
    reportStart('done')
    return app.quit()
  }
  // Chromium would search the network for a proxy, and fetch its script, although no page makes a request.
  app.commandLine.appendSwitch('no-proxy-server')
  applyGtkTheme()
  shrinkIdleHeaps()
  // A named data folder may come from someone else, so no bytecode is loaded from it.
  const codeCache = namedFolder === ''
  if (codeCache) useCompileCache(join(app.getPath('sessionData'), 'compile-cache'))
  protocol.registerSchemesAsPrivileged([
    { scheme: pageScheme, privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache } },
  ])
  app.on('window-all-closed', () => app.quit())
  const starting = app.whenReady().then(() => openDesktopApp(start, adapter))
  starting.catch(fail)

  /** A file may be handed over at any time, on macOS even before Electron is ready. */
  const open = (paths: readonly string[]): void => {
    starting.then(({ openFiles }) => openFiles(paths)).catch(() => undefined)
  }
  open(files.map(pathOf))
  app.on('open-file', (event, path) => {
    event.preventDefault()
    open([path])
  })
  app.on('second-instance', (_event, _args, _folder, data) => {
    starting.then((desktopApp) => desktopApp.show()).catch(() => undefined)
    open((data as Partial<Handover> | null)?.urls?.map(pathOf) ?? [])
  })
}

/** Electron allows one instance per `userData` folder, so each data folder can have a window of its own. */
function useFolders(dataFolder: string): void {
  const path = dataFolder === '' ? (knownFolder('userData') ?? defaultDataFolder()) : resolve(dataFolder)
  if (dataFolder !== '') process.env.FAULTLINE_DATA = path
  // On Windows and macOS, Electron's folder is also the data folder, so Chromium's caches get a subfolder.
  const sessionFolder = join(path, 'window')
  // Electron reports a lock that it cannot write as one that another instance holds.
  withDiskErrors(path, () => makeWritableFolder(path, [sessionFolder]))
  app.setPath('userData', path)
  app.setPath('sessionData', sessionFolder)
}

/** Before there is a window, only the data folder causes errors that the user can correct. */
async function failWithoutWindow(error: unknown, start: StartWatch): Promise<void> {
  // Until then, Linux shows no dialog.
  await app.whenReady()
  const failure = failureOf(error instanceof UserError ? 'dataFolder' : 'installation', error)
  // GTK's answer reaches the code only with the next task. Without a window, that can be 30 s away.
  setInterval(() => undefined, 100)
  // The messages themselves may be what is missing.
  await showFailedStart(failure, start, nearestLanguage(app.getLocale())).catch(() =>
    dialog.showErrorBox('Faultline', String(error)),
  )
  await exitProcess(1)
}
