import { marked } from 'marked'

const entities: { readonly [name: string]: string } = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  nbsp: '\u00a0',
}

/** The text that a reader sees when the Markdown is rendered: no tags and no comments, not even an unclosed one. */
export function renderedText(markdown: string): string {
  return marked
    .parse(markdown, { async: false })
    .replace(/<!--[^]*?(-->|$)/g, '')
    .replace(/<br\s*\/?>/g, '\n')
    .replace(/<[^>]*>/g, '')
    .replace(/&(?:#(\d+)|(\w+));/g, (whole, code?: string, name?: string) =>
      code === undefined ? (entities[name!] ?? whole) : String.fromCodePoint(Number(code)),
    )
}
