/** Arrow-key navigation in a table. */

/** Each cell holds one button. A cell without one stops the movement. */
export function moveInTable(event: KeyboardEvent): void {
  const cell = (event.target as HTMLElement).closest('td')
  if (cell === null) return
  const line = cell.parentElement as HTMLTableRowElement
  const beside = (row: Element | null): Element | undefined =>
    (row as HTMLTableRowElement | null)?.cells[cell.cellIndex]
  const goals: { readonly [key: string]: Element | null | undefined } = {
    ArrowLeft: cell.previousElementSibling,
    ArrowRight: cell.nextElementSibling,
    ArrowUp: beside(line.previousElementSibling),
    ArrowDown: beside(line.nextElementSibling),
  }
  const goal = goals[event.key]?.querySelector('button') ?? null
  if (goal === null) return
  goal.focus()
  event.preventDefault()
  event.stopPropagation()
}
