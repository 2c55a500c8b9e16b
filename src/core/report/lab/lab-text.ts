/** A lab's own texts in a report. They are Markdown with formulas, unlike anything that a student wrote. */
import { Marked, type MarkedToken, type Token } from 'marked'
import { splitFormulas, type Formula } from '../../lab/display/formulas.ts'
import type { Lab } from '../../lab/lab.ts'
import { escapeControls } from '../../text/control-characters.ts'
import { list, paragraphs, table, type Block } from '../sections.ts'
import { escapeHtml } from '../svg.ts'

/** Returns a formula as HTML that needs no other file. */
export type Typesetter = (formula: Formula) => string

/** Plain text with formulas, such as an option. */
export function formulaHtml(text: string, typeset: Typesetter): string {
  return splitFormulas(text)
    .map((part) => (typeof part === 'string' ? escapeHtml(part) : typeset(part)))
    .join('')
}

/** Markdown as the screen shows it, except that a link is only its text. */
export function labTextBlock(
  text: string,
  className: string,
  images: Lab['images'],
  typeset: Typesetter,
): Block {
  // Markdown must not see the TeX, so each formula passes through it as its index between private-use characters.
  const parts = splitFormulas(escapeControls(text))
  const markdown = parts.map((part, i) => (typeof part === 'string' ? part : `\uE000${i}\uE001`)).join('')
  const withFormulas = (output: string, write: Typesetter): string =>
    output.replace(/\uE000(\d+)\uE001/g, (_, index: string) => {
      const part = parts[Number(index)]
      return typeof part === 'object' ? write(part) : ''
    })
  const marked = new Marked({
    gfm: true,
    tokenizer: { html: () => undefined, tag: () => undefined },
    renderer: {
      link({ tokens }) {
        return this.parser.parseInline(tokens)
      },
      heading({ tokens }) {
        return `<p><b>${this.parser.parseInline(tokens)}</b></p>`
      },
      image({ href, text: description }) {
        if (images === undefined || !Object.hasOwn(images, href)) return escapeHtml(description)
        const alt = withFormulas(description, ({ tex }) => tex)
        return `<img src="${escapeHtml(images[href]!)}" alt="${escapeHtml(alt)}">`
      },
    },
  })
  const plain = (tokens: readonly Token[]): string =>
    withFormulas(tokens.map(plainTextOf).join(''), ({ source }) => source)
  const imagesIn = (token: Token): Block[] => {
    const found: Block[] = []
    void marked.walkTokens([token], (inner) => {
      if (inner.type !== 'image' || !Object.hasOwn(images ?? {}, inner.href as string)) return
      const html = (): string =>
        `<div class="${className}">${marked.parser([{ type: 'paragraph', raw: '', tokens: [inner] }])}</div>`
      found.push({ kind: 'figure', isDrawing: true, html, text: () => [] })
    })
    return found
  }
  return {
    kind: 'figure',
    hasFormulas: true,
    html: () =>
      `<div class="${className}">${withFormulas(marked.parse(markdown, { async: false }), typeset)}</div>`,
    text: () =>
      marked
        .lexer(markdown)
        .flatMap((token) => [...blocksOf(token as MarkedToken, plain), ...imagesIn(token)]),
  }
}

function blocksOf(token: MarkedToken, plain: (tokens: readonly Token[]) => string): Block[] {
  if (token.type === 'code') return [{ kind: 'code', text: plain([token]) }]
  if (token.type === 'list')
    return list(
      token.items.map((item) => ({ text: plain(item.tokens) })),
      token.start === '' ? undefined : token.start,
    )
  if (token.type !== 'table') return paragraphs(plain([token]).trim())
  const cells = (row: typeof token.header): string[] => row.map(({ tokens }) => plain(tokens))
  return table(cells(token.header), token.rows.map(cells))
}

function plainTextOf(token: Token): string {
  const known = token as MarkedToken
  if (known.type === 'list') return known.items.map((item) => ` ${plainTextOf(item)}`).join('')
  if ('tokens' in known && known.tokens !== undefined) return known.tokens.map(plainTextOf).join('')
  return 'text' in known ? known.text : ' '
}
