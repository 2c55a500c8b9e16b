/** The keyboard on a screen with a board: the arrow keys go through the moves, and Ctrl+Z takes one back. */
import { useEventListener } from '@vueuse/core'
import { nextTick, ref, type Ref } from 'vue'

export interface BoardKeys {
  readonly usesKeyboard: Readonly<Ref<boolean>>
  /** The button of a move disappears with it. The focus then goes to the first of these selectors that matches. */
  readonly restoreFocus: (selectors: readonly string[]) => Promise<void>
}

const stops =
  ':is([data-move], [data-stop], button[data-number], [data-party] [aria-haspopup], [data-message] [aria-haspopup]):enabled'

export function useBoardKeys(root: Readonly<Ref<HTMLElement | null>>, undo: () => unknown): BoardKeys {
  const usesKeyboard = ref(false)

  function focusMove(event: KeyboardEvent): void {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (by === 0 || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return
    if (event.target instanceof HTMLInputElement) return
    // A client's menu would open on this key. Enter opens it.
    event.stopPropagation()
    event.preventDefault()
    const buttons = [...root.value!.querySelectorAll<HTMLElement>(stops)]
    const index = buttons.indexOf(document.activeElement as HTMLElement)
    buttons.at(index === -1 ? 0 : (index + by) % buttons.length)?.focus()
  }

  async function restoreFocus(selectors: readonly string[]): Promise<void> {
    await nextTick()
    const focused = document.activeElement
    if (root.value === null || (root.value.contains(focused) && !focused!.matches(':disabled'))) return
    selectors.flatMap((selector) => root.value!.querySelector<HTMLElement>(selector) ?? [])[0]?.focus()
  }

  useEventListener(root, 'keydown', focusMove, { capture: true })
  useEventListener('keydown', (event) => {
    if (event.key === 'Tab') usesKeyboard.value = true
    const isUndo = (event.ctrlKey || event.metaKey) && !event.shiftKey && event.key === 'z'
    if (!isUndo || event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement)
      return
    event.preventDefault()
    undo()
  })
  return { usesKeyboard, restoreFocus }
}
