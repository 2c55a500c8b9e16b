import type { ContextMenuParams } from 'electron'
import { expect, test } from 'vitest'
import { contextMenuTemplate } from '../../../src/main/menu.ts'

const editFlags = {
  canUndo: true,
  canRedo: false,
  canCut: false,
  canCopy: false,
  canPaste: true,
  canSelectAll: true,
}

test.each([
  ['a field', ['Undo', 'Paste', 'Select all'], { isEditable: true, editFlags }],
  ['a selection', ['Copy'], { selectionText: 'n1' }],
  ['the background', [], {}],
  ['a link to a file', [], { linkURL: 'file:///srv/a' }],
  ['a link to a website', ['Open link in browser', 'Copy link'], { linkURL: 'https://example.org/a' }],
])('The context menu of %s offers %j', (_, labels, target) => {
  const click = { linkURL: '', selectionText: '', isEditable: false, ...target } as ContextMenuParams
  const menu = contextMenuTemplate('en', click, { open: () => undefined, copy: () => undefined })
  expect(menu.flatMap(({ label, enabled = true }) => (enabled ? (label ?? []) : []))).toEqual(labels)
})
