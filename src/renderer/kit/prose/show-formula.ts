/** Puts a formula into an element: its source at once, and the typeset formula when KaTeX has loaded. */
export async function showFormula(element: HTMLElement, tex: string, display: boolean): Promise<void> {
  const source = document.createTextNode(tex)
  element.replaceChildren(source)
  const { typeset } = await import('./typeset.ts')
  // Does nothing if a later call has replaced the source.
  source.replaceWith(typeset(tex, display))
}
