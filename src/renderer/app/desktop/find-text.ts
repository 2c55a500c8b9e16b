/** Finds a text in what is rendered under `root`, in any letter case and across inline markup. */
export function findText(root: Element, query: string): Range[] {
  if (query.trim() === '') return []
  const parts: { readonly node: Node; readonly start: number }[] = []
  let text = ''
  let lastBlock: Element | null = null
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const parent = node.parentElement!
    if (!parent.checkVisibility({ visibilityProperty: true }) || parent.closest('.hidden-text') !== null)
      continue
    const block = blockOf(parent)
    if (block !== lastBlock) text += '\0'
    lastBlock = block
    parts.push({ node, start: text.length })
    text += node.textContent
  }
  const pattern = query
    .split(/\s+/)
    .map((word) => RegExp.escape(word))
    .join('\\s+')
  return [...text.matchAll(new RegExp(pattern, 'giu'))].map(({ index, 0: { length } }) => {
    const first = parts.findLast(({ start }) => start <= index)!
    const last = parts.findLast(({ start }) => start < index + length)!
    const range = new Range()
    range.setStart(first.node, index - first.start)
    range.setEnd(last.node, index + length - last.start)
    return range
  })
}

function blockOf(element: Element): Element {
  return getComputedStyle(element).display === 'inline' ? blockOf(element.parentElement!) : element
}
