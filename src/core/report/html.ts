/** Writes a report as one HTML file: no scripts, no links to other files, pictures as inline SVG. */
import { unreachable } from '../base/unreachable.ts'
import type { Language } from '../text/language.ts'
import { element, markupText, type Markup } from './result/markup.ts'
import {
  shownSections,
  type Block,
  type ListItem,
  type NamedRow,
  type Report,
  type Section,
} from './sections.ts'
import { pageFooterStyle, reportStyle } from './style.ts'
import { escapeHtml } from './svg.ts'

/** A longer cell may break within a word, so that it cannot widen its table. Shorter ones, such as numbers, stay whole. */
const shortCellLengthMax = 20

const contentPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"

/** HTML, or an element around more of it. `key` tells an element from its siblings while its content changes. */
export type HtmlPiece =
  | string
  | { readonly tag: string; readonly key: string; readonly children: readonly HtmlPiece[] }

/** A page in pieces, so that a preview can replace only those that change. */
export interface HtmlPage {
  readonly title: string
  readonly language: Language
  readonly styles: readonly string[]
  readonly body: readonly HtmlPiece[]
}

export type WrittenBlocks = Readonly<Record<'html' | 'styles', readonly string[]>>

export function writeHtml(report: Report, language: Language): string {
  const { title, styles, body } = htmlPage(report, language)
  return [
    `<!doctype html><html lang="${language}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="${contentPolicy}">`,
    `<meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title>`,
    `<style>${[...styles, pageFooterStyle(report.footer)].join('\n')}</style></head>`,
    `<body><main>${body.map(pieceHtml).join('')}</main></body></html>\n`,
  ].join('')
}

/** `written` keeps the HTML of the sections' blocks from one call to the next. */
export function htmlPage(
  report: Report,
  language: Language,
  written = new WeakMap<readonly Block[], WrittenBlocks>(),
): HtmlPage {
  const writtenOf = ({ blocks }: Section): WrittenBlocks => {
    return written.getOrInsertComputed(blocks, () => ({
      html: blocks.map(blockHtml),
      styles: stylesOf(blocks),
    }))
  }
  const { title, subtitle, byline, footer, sections } = report
  const lines = [byline, subtitle].map((text) => text !== '' && element('span', {}, text))
  const body = [
    markupText(element('h1', {}, title)),
    markupText(element('p', { class: 'setup' }, lines)),
    ...shownSections(report).flatMap((section) => sectionPieces(section, writtenOf(section).html)),
    `<footer>${escapeHtml(footer)}</footer>`,
  ]
  const styles = new Set([reportStyle, ...sections.flatMap((section) => writtenOf(section).styles)])
  return { title, language, styles: [...styles], body }
}

/** The style sheets of a page with these blocks. */
export function stylesOf(blocks: readonly Block[]): string[] {
  const own = blocks.flatMap((block) => (block.kind === 'figure' ? (block.style ?? []) : []))
  return [reportStyle, ...new Set(own)]
}

export function blockHtml(block: Block): string {
  const html = block.kind === 'figure' ? block.html() : markupOf(block)
  return typeof html === 'string' ? html : [html].flat().map(markupText).join('')
}

function pieceHtml(piece: HtmlPiece): string {
  if (typeof piece === 'string') return piece
  return `<${piece.tag}>${piece.children.map(pieceHtml).join('')}</${piece.tag}>`
}

function sectionPieces(
  { title, number, role }: Section & { readonly number: string },
  body: readonly string[],
): readonly HtmlPiece[] {
  if (title === null) return body
  const heading = markupText(
    element('h2', {}, number !== '' && element('span', { class: 'number' }, `${number} `), title),
  )
  const around = (tag: string, children: readonly HtmlPiece[]): HtmlPiece => ({ tag, key: title, children })
  return role === 'appendix'
    ? [around('details', [`<summary>${heading}</summary>`, around('section', body)])]
    : [around('section', [heading, ...body])]
}

function markupOf(block: Exclude<Block, { kind: 'figure' }>): Markup {
  switch (block.kind) {
    case 'heading':
      return element('h3', {}, block.text)
    case 'paragraph':
      return element('p', {}, block.text)
    case 'warning':
      return element('p', { class: 'label' }, block.text)
    case 'prose':
      return element(
        'p',
        { class: 'notes' },
        block.lead !== undefined && element('b', {}, block.lead),
        block.text,
      )
    case 'caption':
      return element('p', { class: 'legend' }, element('b', {}, block.lead), block.text)
    case 'columns':
      return columnsMarkup(block.header, block.rows)
    case 'link':
      return element(
        'div',
        { class: 'link' },
        element('p', {}, block.name),
        element(
          'code',
          {},
          block.lines.map((line) => element('span', {}, line)),
        ),
      )
    case 'list': {
      const { items, start } = block
      const isTimed = items.some(({ time }) => time !== undefined)
      const attributes = { class: isTimed ? 'story' : undefined, start }
      return element(start === undefined ? 'ul' : 'ol', attributes, items.map(itemMarkup))
    }
    case 'table': {
      const { header, rows, layout } = block
      // A column of row labels has no header.
      const names = header?.map((name, i) =>
        element(name === '' ? 'td' : 'th', { style: layout && `width: ${layout.shares[i]}%` }, name),
      )
      const body = rows.map((row, i) =>
        element(
          'tr',
          { class: layout?.boldColumns[i + 1] === null ? 'continued' : undefined },
          row.map((cell, j) =>
            element(
              'td',
              {
                class: cell.length > shortCellLengthMax ? 'long' : undefined,
                colspan:
                  header && j === row.length - 1 && row.length < header.length
                    ? header.length - j
                    : undefined,
              },
              layout?.boldColumns[i] === j ? element('b', {}, cell) : cell,
            ),
          ),
        ),
      )
      const parts = [names && element('thead', {}, element('tr', {}, names)), element('tbody', {}, body)]
      if (header === null) return element('table', { class: 'facts' }, parts)
      return element(
        'div',
        { class: 'wide', tabindex: 0 },
        element('table', { class: layout && 'dense' }, parts),
      )
    }
    case 'code':
      return element('pre', { class: block.syntax && 'data' }, block.text)
    default:
      return unreachable(block)
  }
}

function columnsMarkup(header: readonly string[] | null, rows: readonly NamedRow[]): Markup {
  const count = Math.max(header?.length ?? 1, ...rows.map(({ cells }) => cells.length))
  const body = rows.map(({ name, cells }) =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, name),
      cells.map(({ lead, tone, text }) =>
        element(
          'td',
          { colspan: cells.length < count ? count : undefined },
          lead !== undefined && element('b', { class: tone && `toned tone-${tone}` }, lead),
          text,
        ),
      ),
    ),
  )
  const head =
    header &&
    element(
      'tr',
      {},
      element('td', {}),
      header.map((name) => element('th', {}, name)),
    )
  return element(
    'table',
    { class: 'columns' },
    head && element('thead', {}, head),
    element('tbody', {}, body),
  )
}

function itemMarkup({ time, lead, text }: ListItem): Markup {
  const gap = lead !== undefined && text !== '' && ' '
  const words = element('span', {}, lead !== undefined && element('b', {}, lead), gap, text)
  return element('li', {}, time !== undefined && element('span', { class: 'mono' }, time), words)
}
