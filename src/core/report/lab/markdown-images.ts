/** Finds the images in a lab's Markdown, with the parser that shows them. */
import { Marked, type Tokens } from 'marked'
import { withoutFormulas } from '../../lab/display/formulas.ts'

/** HTML is not recognized, as on the screen. */
const marked = new Marked({ gfm: true, tokenizer: { html: () => undefined, tag: () => undefined } })

/** The targets of `![description](target)`, except data URLs. */
export function imagesIn(markdown: string): string[] {
  return imageTokens(withoutFormulas(markdown))
    .map(({ href }) => href)
    .filter((target) => !target.startsWith('data:'))
}

export function withoutImages(markdown: string): string {
  return imageTokens(markdown).reduce((text, { raw }) => text.replace(raw, ''), markdown)
}

function imageTokens(markdown: string): Tokens.Image[] {
  // Every text of every lab comes here when the labs are read, and few have an image.
  if (!markdown.includes('![')) return []
  const images: Tokens.Image[] = []
  void marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'image') images.push(token as Tokens.Image)
  })
  return images
}
