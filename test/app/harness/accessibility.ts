/** Roles and accessible names, as far as the app's markup uses them. No style sheet is loaded, so none hides anything. */

const elementsByRole: { readonly [role: string]: string } = {
  article: 'article',
  banner: '.app > header',
  button: 'button',
  cell: 'td',
  checkbox: 'input[type=checkbox]',
  columnheader: 'thead th',
  combobox: 'select',
  complementary: 'aside',
  heading: 'h1, h2, h3, h4',
  link: 'a[href]',
  list: 'ul, ol',
  listitem: 'li',
  main: 'main',
  navigation: 'nav',
  option: 'option',
  radio: 'input[type=radio]',
  region: 'section',
  row: 'tr',
  searchbox: 'input[type=search]',
  slider: 'input[type=range]',
  spinbutton: 'input[type=number]',
  status: 'output',
  table: 'table',
  term: 'dt',
  textbox: 'textarea, input[type=text], input:not([type])',
}

export function elementsWithRole(root: Element, role: string): Element[] {
  const selector = [`[role=${role}]`, elementsByRole[role] ?? []].flat().join()
  return [...root.querySelectorAll(selector)].filter(
    (element) => (element.getAttribute('role') ?? role) === role,
  )
}

export function isVisible(element: Element): boolean {
  const parent = element.parentElement
  if (element.hasAttribute('hidden') || (element as HTMLElement).style?.display === 'none') return false
  if (parent?.tagName === 'DETAILS' && !parent.hasAttribute('open') && element.tagName !== 'SUMMARY')
    return false
  return parent === null || isVisible(parent)
}

export const isEnabled = (element: Element): boolean =>
  element.closest('[disabled], [aria-disabled=true]') === null

const collapse = (text: string): string => text.replace(/\s+/g, ' ').trim()

export const textOf = (element: Element): string => collapse(element.textContent)

export const nameOf = (element: Element): string =>
  labelOf(element) || collapse(spokenText(element)) || (element.getAttribute('title') ?? '')

export function labelOf(element: Element): string {
  const labels = (): Element[] => [...((element as HTMLInputElement).labels ?? [])]
  return collapse(
    referencedLabel(element) || element.getAttribute('aria-label') || labels().map(spokenText).join(' '),
  )
}

function referencedLabel(element: Element): string {
  const ids = element.getAttribute('aria-labelledby')?.split(' ') ?? []
  return collapse(ids.map((id) => document.getElementById(id)?.textContent ?? '').join(' '))
}

function spokenText(parent: Node): string {
  const parts = [...parent.childNodes].map((node) => {
    if (!(node instanceof Element)) return node.nodeType === Node.TEXT_NODE ? node.textContent : ''
    if (node.getAttribute('aria-hidden') === 'true' || node.tagName === 'SELECT') return ''
    return ` ${node.getAttribute('aria-label') ?? spokenText(node)} `
  })
  return parts.join('')
}
