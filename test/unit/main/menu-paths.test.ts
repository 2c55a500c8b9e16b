import { expect, test } from 'vitest'
import { menuTemplate } from '../../../src/main/menu.ts'
import { menuPaths } from '../../e2e/stand-in/menu-paths.ts'
import { menuItemAt, type MenuItem } from '../../e2e/stand-in/menu.ts'

test.each([false, true])(
  'The menu paths used by window tests lead to About and Quit (macOS: %s)',
  (isMac) => {
    const noop = () => undefined
    const actions = { open: noop, back: noop, forward: noop, about: noop, documentation: noop }
    for (const language of ['en', 'zh-CN'] as const) {
      const menu = menuTemplate(language, actions, { isPackaged: true, isMac }) as unknown as MenuItem[]
      const { about, quit } = menuPaths(language, isMac)
      expect(menuItemAt(menu, about).click).toBe(actions.about)
      expect(menuItemAt(menu, quit).role).toBe('quit')
    }
  },
)
