/** Adds to the host what only a window has: file dialogs, the menu, and files from the system. */
import { app, BrowserWindow, dialog, Menu } from 'electron'
import type { FileContent } from '../contract/api.ts'
import { ipcStreamOf } from '../contract/bridge.ts'
import { validateRow } from '../contract/channel-row.ts'
import { UserError } from '../contract/user-error.ts'
import {
  isWindowChannel,
  windowChannelTable,
  type RecentRun,
  type WindowApi,
  type WindowEvent,
} from '../contract/window-channels.ts'
import { formatText } from '../core/text/format.ts'
import type { Language } from '../core/text/language.ts'
import type { Host } from '../host/host.ts'
import { aboutBox } from './about.ts'
import { ArrivedFiles } from './arrived-files.ts'
import { chooseFiles, chooseSavePath } from './file-dialogs.ts'
import { sendFrame } from './ipc.ts'
import { menuTemplate, type MenuActions } from './menu.ts'
import { printPageOptions, reportPdf } from './report-pdf.ts'
import { savingApi } from './saved-files.ts'
import { zoom } from './zoom.ts'
import { openInSystem, showInFolder } from './system-open.ts'

export interface WindowService extends Pick<Host, 'request' | 'listen'> {
  readonly openFiles: (paths: readonly string[]) => void
  readonly tell: (event: WindowEvent) => void
  /** Installs the menu, if its language or its recent runs have changed. */
  readonly updateMenu: () => void
}

function printPdf(html: FileContent): Promise<FileContent> {
  return reportPdf(html, () => new BrowserWindow(printPageOptions))
}

export function windowService(
  host: Pick<Host, 'request' | 'listen' | 'runFile'>,
  window: BrowserWindow,
  language: () => Language,
): WindowService {
  const arrived = new ArrivedFiles()
  /** The menu's events from before the page listens, which it shows by asking for its files. */
  let early: WindowEvent[] | null = []
  function tell(event: WindowEvent): void {
    if (early === null) sendFrame(window, ipcStreamOf('window'), JSON.stringify(event))
    else if (event.kind !== 'files') early.push(event)
  }
  const actions: MenuActions = {
    tell,
    open: () => void chooseFiles(window).then(openFiles),
    back: () => window.webContents.navigationHistory.goBack(),
    forward: () => window.webContents.navigationHistory.goForward(),
    zoom: (direction) => zoom(window.webContents, direction),
    about: () => void dialog.showMessageBox(window, aboutBox(language(), app.getVersion(), process.versions)),
  }
  let recentRuns: readonly RecentRun[] = []
  let shownMenu = ''

  function openFiles(paths: readonly string[]): void {
    arrived.add(paths)
    tell({ kind: 'files' })
  }

  function updateMenu(): void {
    const environment = { isPackaged: app.isPackaged, isMac: process.platform === 'darwin', recentRuns }
    const template = menuTemplate(language(), actions, environment)
    if (JSON.stringify(template) === shownMenu) return
    shownMenu = JSON.stringify(template)
    Menu.setApplicationMenu(Menu.buildFromTemplate(template))
  }

  const api: WindowApi = {
    ...savingApi({
      runFile: (...run) => host.runFile(...run),
      choosePath: (name) => chooseSavePath(window, name, language()),
      openInSystem,
      openInApp: (path) => openFiles([path]),
      showInFolder,
    }),
    'window.pdf': printPdf,
    async 'window.takeFiles'() {
      const waiting = early
      early = null
      waiting?.forEach(tell)
      return arrived.take(language())
    },
    'window.readFile': (path, offset, length) => arrived.read(path, offset, length),
    async 'window.setRecentRuns'(runs) {
      recentRuns = runs
      updateMenu()
    },
  }

  return {
    openFiles,
    tell,
    updateMenu,
    listen: (stream, listener) => host.listen(stream, listener),
    async request(channel, parameters) {
      if (!isWindowChannel(channel)) return host.request(channel, parameters)
      try {
        const validated = validateRow(channel, windowChannelTable[channel], parameters)
        return await (api[channel] as (...args: unknown[]) => Promise<unknown>)(...validated)
      } catch (error) {
        throw error instanceof UserError
          ? new UserError(error.sentence, formatText(error.sentence, language()))
          : error
      }
    },
  }
}
