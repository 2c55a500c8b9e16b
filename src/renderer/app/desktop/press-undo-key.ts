import { isMac } from '../../kit/shortcuts.ts'

/**
 * Edit > Undo and Redo press their key, so that both mean the same wherever the focus is: a move, an edit in Set up,
 * code or text. A handler of that key must prevent its default, or else the menu's shortcut presses it again.
 */
export function pressUndoKey(action: 'undo' | 'redo'): void {
  const redoKey = isMac() ? { key: 'Z', keyCode: 90, shiftKey: true } : { key: 'y' }
  const event = new KeyboardEvent('keydown', {
    ...(action === 'undo' ? { key: 'z' } : redoKey),
    metaKey: isMac(),
    ctrlKey: !isMac(),
    bubbles: true,
    cancelable: true,
  })
  // A text field ignores keys that a script sends, and only `execCommand` reaches its history.
  if ((document.activeElement ?? document.body).dispatchEvent(event)) document.execCommand(action)
}
