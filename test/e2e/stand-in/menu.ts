/** An entry of Electron's menus, as far as the app uses them. */
export interface MenuItem {
  readonly label?: string
  readonly role?: string
  readonly type?: string
  readonly enabled?: boolean
  readonly click?: () => void
  readonly submenu?: readonly MenuItem[]
}

/** The Electron menu roles (lib/browser/api/menu-item-roles.ts) that the app's menus may use. */
const roles = new Set(
  (
    'quit undo redo cut copy paste pasteandmatchstyle selectall delete zoomin zoomout resetzoom togglefullscreen reload ' +
    'forcereload toggledevtools minimize close about hide hideothers unhide services front zoom help'
  ).split(' '),
)

/** Throws for a template that Electron would reject. */
export function checkTemplate(template: readonly MenuItem[]): void {
  for (const { label, role, type, submenu = [] } of template) {
    if (label === undefined && role === undefined && type === undefined)
      throw new TypeError('Invalid template for MenuItem: must have at least one of label, role or type')
    if (role !== undefined && !roles.has(role.toLowerCase())) throw new Error(`Electron has no role ${role}`)
    checkTemplate(submenu)
  }
}

/** Finds the menu item at a path of labels, outermost first. */
export function menuItemAt(menu: readonly MenuItem[], labels: readonly string[]): MenuItem {
  let item: MenuItem = { submenu: menu }
  for (const label of labels) {
    const { submenu = [] } = item
    const found = submenu.find((entry) => entry.label === label)
    if (found === undefined)
      throw new Error(`no menu entry ${label}, there are ${submenu.map((entry) => entry.label).join(', ')}`)
    item = found
  }
  return item
}
