import { mount } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import { withSystemKeys } from '../../src/renderer/kit/shortcuts.ts'
import { t } from '../../src/renderer/kit/text/text.ts'
import ShortcutTable from '../../src/renderer/panels/controls/ShortcutTable.vue'

test.each([
  ['MacIntel', 'Undo (⌘Z)', '⌘ K'],
  ['Win32', 'Undo (Ctrl+Z)', 'Ctrl K'],
])("on %s, a hint names the system's own key", (platform, hint, paletteKey) => {
  const spy = vi.spyOn(navigator, 'platform', 'get').mockReturnValue(platform)
  onTestFinished(() => spy.mockRestore())
  expect(withSystemKeys(t('editor.undoHint'))).toBe(hint)
  expect(mount(ShortcutTable).text()).toContain(paletteKey)
})
