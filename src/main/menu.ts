import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import type { Settings } from '../contract/api.ts'
import type { RecentRun, WindowEvent } from '../contract/window-channels.ts'
import { formatKey } from '../core/text/format.ts'
import { websiteUrl } from './page-guard.ts'
import type { ZoomDirection } from './zoom.ts'

/** The actions of the menu entries that are not Electron's own. */
export interface MenuActions {
  readonly open: () => void
  readonly back: () => void
  readonly forward: () => void
  readonly about: () => void
  readonly zoom: (direction: ZoomDirection) => void
  /** Passes the choice to the page. */
  readonly tell: (event: WindowEvent) => void
}

export interface MenuEnvironment {
  readonly isPackaged: boolean
  /** On macOS the first menu is the app's, and users expect some entries in it. */
  readonly isMac: boolean
  readonly recentRuns: readonly RecentRun[]
}

const separator: MenuItemConstructorOptions = { type: 'separator' }

/** The menu bar. The page runs the commands that it shares with the palette, or says why it cannot. */
export function menuTemplate(
  language: Settings['language'],
  actions: MenuActions,
  { isPackaged, isMac, recentRuns }: MenuEnvironment,
): MenuItemConstructorOptions[] {
  const labelOf: LabelOf = (key) => formatKey(key, language)
  const entry: EntryOf = (key, click, accelerator) => ({
    label: labelOf(key),
    click,
    ...(accelerator !== undefined && { accelerator }),
  })
  const command = (id: string, key: string, accelerator?: string): MenuItemConstructorOptions =>
    entry(key, () => actions.tell({ kind: 'command', id }), accelerator)
  const menu = (
    key: string,
    letter: string,
    submenu: MenuItemConstructorOptions[],
  ): MenuItemConstructorOptions => ({
    label: isMac ? labelOf(key) : withAccessKey(labelOf(key), letter),
    submenu,
  })
  const quit: MenuItemConstructorOptions = { label: labelOf('menu.quit'), role: 'quit' }
  const about = entry('menu.about', actions.about)
  const settings = command('go-settings', 'app.settings', 'CmdOrCtrl+,')
  const recent = recentRuns.map(({ id, label }) => ({
    id,
    // A single ampersand would mark an access key.
    label: label.replaceAll('&', '&&'),
    click: () => actions.tell({ kind: 'command', id: `run ${id}` }),
  }))
  const help = [command('go-manual', 'menu.documentation', 'F1'), command('help', 'keys.help')]
  return [
    ...(isMac
      ? [
          {
            label: 'Faultline',
            submenu: [about, settings, separator, ...macEntries(labelOf), separator, quit],
          },
        ]
      : []),
    menu('menu.file', 'F', [
      command('newExperiment', 'editor.new', 'CmdOrCtrl+N'),
      entry('menu.open', actions.open, 'CmdOrCtrl+O'),
      { label: labelOf('menu.recent'), submenu: [...recent, separator, command('go-runs', 'menu.allRuns')] },
      separator,
      command('saveExperiment', 'command.saveExperiment', 'CmdOrCtrl+S'),
      {
        label: labelOf('command.export'),
        submenu: [
          command('export-report', 'format.report', 'CmdOrCtrl+E'),
          command('export-file', 'format.file'),
        ],
      },
      ...(isMac ? [] : [separator, settings, quit]),
    ]),
    menu('menu.edit', 'E', [
      entry('menu.undo', () => actions.tell({ kind: 'undo' }), 'CmdOrCtrl+Z'),
      entry('menu.redo', () => actions.tell({ kind: 'redo' }), 'CmdOrCtrl+Shift+Z'),
      separator,
      ...clipboardEntries(labelOf),
      separator,
      entry('menu.find', () => actions.tell({ kind: 'find' }), 'CmdOrCtrl+F'),
    ]),
    menu('menu.view', 'V', [
      entry('menu.palette', () => actions.tell({ kind: 'palette' }), 'CmdOrCtrl+K'),
      ...historyEntries(labelOf, actions, isMac),
      separator,
      ...zoomEntries(entry, actions),
      ...viewEntries(labelOf, isPackaged),
    ]),
    menu('command.run', 'R', [
      command('sandbox', 'bench.sandbox'),
      command('runLive', 'bench.runLive'),
      command('simulate', 'bench.playSimulation'),
      separator,
      command('run', 'keys.run'),
      command('step', 'command.step'),
      command('finish', 'keys.finish'),
    ]),
    menu('menu.window', 'W', [
      { label: labelOf('menu.minimize'), role: 'minimize' },
      { label: labelOf('menu.close'), role: 'close' },
    ]),
    { ...menu('menu.help', 'H', isMac ? help : [...help, about]), role: 'help' },
  ]
}

/** The menu for a right click that the page has not handled itself. Empty if there is nothing to offer. */
export function contextMenuTemplate(
  language: Settings['language'],
  { linkURL, isEditable, selectionText, editFlags }: ContextMenuParams,
  link: { readonly open: (url: string) => void; readonly copy: (url: string) => void },
): MenuItemConstructorOptions[] {
  const labelOf: LabelOf = (key) => formatKey(key, language)
  if (isEditable)
    return [
      { label: labelOf('menu.undo'), role: 'undo', enabled: editFlags.canUndo },
      { label: labelOf('menu.redo'), role: 'redo', enabled: editFlags.canRedo },
      separator,
      ...clipboardEntries(labelOf, editFlags),
    ]
  const entries: MenuItemConstructorOptions[] = []
  const website = websiteUrl(linkURL)
  if (website !== null)
    entries.push(
      { label: labelOf('menu.openLink'), click: () => link.open(website) },
      { label: labelOf('menu.copyLink'), click: () => link.copy(website) },
    )
  if (selectionText !== '') entries.push({ label: labelOf('menu.copy'), role: 'copy' })
  return entries
}

type LabelOf = (key: string) => string
type EntryOf = (key: string, click: () => void, accelerator?: string) => MenuItemConstructorOptions

/** Alt with the letter opens the menu. A Chinese title shows the letter in brackets. */
function withAccessKey(title: string, letter: string): string {
  return title.startsWith(letter) ? `&${title}` : `${title}(&${letter})`
}

/** An entry has one shortcut, so hidden copies carry the other keys that browsers accept. */
function zoomEntries(entry: EntryOf, { zoom }: MenuActions): MenuItemConstructorOptions[] {
  const entries = (
    key: string,
    direction: ZoomDirection,
    keys: readonly string[],
  ): MenuItemConstructorOptions[] =>
    keys.map((name, index) => ({
      ...entry(key, () => zoom(direction), `CmdOrCtrl+${name}`),
      visible: index === 0,
    }))
  return [
    ...entries('menu.zoomIn', 'in', ['=', 'Plus', 'numadd']),
    ...entries('menu.zoomOut', 'out', ['-', 'numsub']),
    ...entries('menu.resetZoom', 'reset', ['0', 'num0']),
  ]
}

function macEntries(labelOf: LabelOf): MenuItemConstructorOptions[] {
  return [
    { label: labelOf('menu.services'), role: 'services' },
    separator,
    { label: labelOf('menu.hide'), role: 'hide' },
    { label: labelOf('menu.hideOthers'), role: 'hideOthers' },
    { label: labelOf('menu.showAll'), role: 'unhide' },
  ]
}

/** Without `flags`, every entry is enabled. */
function clipboardEntries(
  labelOf: LabelOf,
  flags?: ContextMenuParams['editFlags'],
): MenuItemConstructorOptions[] {
  return [
    { label: labelOf('menu.cut'), role: 'cut', enabled: flags?.canCut ?? true },
    { label: labelOf('menu.copy'), role: 'copy', enabled: flags?.canCopy ?? true },
    { label: labelOf('menu.paste'), role: 'paste', enabled: flags?.canPaste ?? true },
    { label: labelOf('menu.selectAll'), role: 'selectAll', enabled: flags?.canSelectAll ?? true },
  ]
}

/** The keys are those of each system's browsers: on macOS, Option with an arrow moves by a word. */
function historyEntries(
  labelOf: LabelOf,
  { back, forward }: MenuActions,
  isMac: boolean,
): MenuItemConstructorOptions[] {
  return [
    { label: labelOf('menu.back'), accelerator: isMac ? 'Cmd+[' : 'Alt+Left', click: back },
    { label: labelOf('menu.forward'), accelerator: isMac ? 'Cmd+]' : 'Alt+Right', click: forward },
  ]
}

function viewEntries(labelOf: LabelOf, isPackaged: boolean): MenuItemConstructorOptions[] {
  const developer: MenuItemConstructorOptions[] = [
    { label: labelOf('menu.developer'), role: 'toggleDevTools' },
  ]
  return [
    { label: labelOf('menu.fullScreen'), role: 'togglefullscreen' },
    { label: labelOf('menu.reload'), role: 'reload' },
    ...(isPackaged ? [] : developer),
  ]
}
