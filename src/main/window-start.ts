import { app, dialog, protocol } from 'electron'
import { mkdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { withDiskErrors } from '../platform/disk-problem.ts'
import { exitProcess } from '../platform/node/exit.ts'
import { keepHeapsSmall } from '../platform/node/memory.ts'
import { openDesktopApp } from './desktop-app.ts'
import { pageScheme } from './page-address.ts'
import { ownFilesOf } from './run-files.ts'
import { reportStart } from './start-report.ts'

/** Opens the app in a window. Must be called before Electron is ready. */
export function startWindow(dataOption: string | null): void {
  const dataFolder = dataOption ?? process.env.FAULTLINE_DATA ?? ''
  try {
    if (dataFolder !== '') useDataFolder(resolve(dataFolder))
  } catch (error) {
    return fail(error)
  }
  if (!app.requestSingleInstanceLock()) {
    reportStart('done')
    return app.quit()
  }
  keepHeapsSmall()
  // On Windows and macOS, Electron's folder is also the data folder, so Chromium's caches get a subfolder.
  const sessionFolder = join(app.getPath('userData'), 'window')
  mkdirSync(sessionFolder, { recursive: true })
  app.setPath('sessionData', sessionFolder)
  protocol.registerSchemesAsPrivileged([
    { scheme: pageScheme, privileges: { standard: true, secure: true, supportFetchAPI: true } },
  ])
  app.on('window-all-closed', () => app.quit())
  const starting = app.whenReady().then(openDesktopApp)
  starting.catch(fail)

  /** A file may be handed over at any time, on macOS even before Electron is ready. */
  const open = (paths: readonly string[]): void => {
    starting.then(({ openFile }) => paths.forEach(openFile)).catch(() => undefined)
  }
  open(ownFilesOf(process.argv, process.cwd()))
  app.on('open-file', (event, path) => {
    event.preventDefault()
    open([path])
  })
  app.on('second-instance', (_event, args, folder) => {
    starting.then((desktopApp) => desktopApp.show()).catch(() => undefined)
    open(ownFilesOf(args, folder))
  })
}

/** Electron allows one instance per `userData` folder, so each data folder can have a window of its own. */
function useDataFolder(path: string): void {
  withDiskErrors(path, () => mkdirSync(join(path, 'window'), { recursive: true }))
  process.env.FAULTLINE_DATA = path
  app.setPath('userData', path)
}

function fail(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error)
  if (!reportStart(`failed ${message}`)) dialog.showErrorBox('Faultline', message)
  void exitProcess(1)
}
