/** Opens a context menu without a right click. */

/** Opens the context menu of the element that received the event, below the element, as a right click would. */
export function openContextMenu(event: Pick<Event, 'currentTarget'>): void {
  const element = event.currentTarget as HTMLElement
  const box = element.getBoundingClientRect()
  const at = { clientX: box.left + box.width / 2, clientY: box.bottom - 6 }
  element.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true, ...at }))
}
