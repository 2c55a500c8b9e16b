import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import type { Settings } from '../contract/api.ts'
import { formatKey } from '../core/text/format.ts'
import { websiteUrl } from './page-guard.ts'

/** The actions of the menu entries that are not Electron's own. */
export interface MenuActions {
  readonly open: () => void
  readonly back: () => void
  readonly forward: () => void
  readonly about: () => void
  readonly documentation: () => void
}

export interface MenuEnvironment {
  readonly isPackaged: boolean
  /** On macOS the first menu is the app's, and users expect some entries in it. */
  readonly isMac: boolean
}

const separator: MenuItemConstructorOptions = { type: 'separator' }

/** The menu bar. The app's own actions are on its screens, with their own shortcuts. */
export function menuTemplate(
  language: Settings['language'],
  actions: MenuActions,
  { isPackaged, isMac }: MenuEnvironment,
): MenuItemConstructorOptions[] {
  const labelOf: LabelOf = (key) => formatKey(key, language)
  const open: MenuItemConstructorOptions = {
    label: labelOf('menu.open'),
    accelerator: 'CmdOrCtrl+O',
    click: actions.open,
  }
  const quit: MenuItemConstructorOptions = { label: labelOf('menu.quit'), role: 'quit' }
  const about: MenuItemConstructorOptions = { label: labelOf('menu.about'), click: actions.about }
  const documentation = { label: labelOf('menu.documentation'), click: actions.documentation }
  return [
    ...(isMac
      ? [{ label: 'Faultline', submenu: [about, separator, ...macEntries(labelOf), separator, quit] }]
      : []),
    { label: labelOf('menu.file'), submenu: isMac ? [open] : [open, separator, quit] },
    { label: labelOf('menu.edit'), submenu: editEntries(labelOf) },
    {
      label: labelOf('menu.view'),
      submenu: [...historyEntries(labelOf, actions, isMac), separator, ...viewEntries(labelOf, isPackaged)],
    },
    {
      label: labelOf('menu.window'),
      submenu: [
        { label: labelOf('menu.minimize'), role: 'minimize' },
        { label: labelOf('menu.close'), role: 'close' },
      ],
    },
    { label: labelOf('menu.help'), role: 'help', submenu: isMac ? [documentation] : [documentation, about] },
  ]
}

/** The menu for a right click that the page has not handled itself. Empty if there is nothing to offer. */
export function contextMenuTemplate(
  language: Settings['language'],
  { linkURL, isEditable, selectionText, editFlags }: ContextMenuParams,
  link: { readonly open: (url: string) => void; readonly copy: (url: string) => void },
): MenuItemConstructorOptions[] {
  const labelOf: LabelOf = (key) => formatKey(key, language)
  if (isEditable) return editEntries(labelOf, editFlags)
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
function editEntries(labelOf: LabelOf, flags?: ContextMenuParams['editFlags']): MenuItemConstructorOptions[] {
  return [
    { label: labelOf('menu.undo'), role: 'undo', enabled: flags?.canUndo ?? true },
    { label: labelOf('menu.redo'), role: 'redo', enabled: flags?.canRedo ?? true },
    separator,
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
    { label: labelOf('menu.zoomIn'), role: 'zoomIn' },
    { label: labelOf('menu.zoomOut'), role: 'zoomOut' },
    { label: labelOf('menu.resetZoom'), role: 'resetZoom' },
    { label: labelOf('menu.fullScreen'), role: 'togglefullscreen' },
    { label: labelOf('menu.reload'), role: 'reload' },
    ...(isPackaged ? [] : developer),
  ]
}
