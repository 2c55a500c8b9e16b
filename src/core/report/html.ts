/** Writes a report as one HTML file: no scripts, no links to other files, pictures as inline SVG. */
import { unreachable } from '../base/unreachable.ts'
import { formatKey } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { element, markupText, type Markup } from './result/markup.ts'
import type { Block, ListItem, Report, Section } from './sections.ts'
import { pageFooterStyle, reportStyle } from './style.ts'
import { escapeHtml } from './svg.ts'

export function writeHtml({ title, subtitle, byline, footer, sections }: Report, language: Language): string {
  const product = element('p', { class: 'product' }, formatKey('report.title', language))
  return [
    `<!doctype html><html lang="${language}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">`,
    `<meta name="viewport" content="width=device-width"><title>${escapeHtml(title)}</title>`,
    `<style>${reportStyle}\n${pageFooterStyle(footer)}</style></head><body><main>`,
    markupText(element('header', {}, product, element('p', {}, byline))),
    markupText(element('h1', {}, title)),
    markupText(element('p', { class: 'setup' }, subtitle)),
    ...sections.map(sectionHtml),
    `<footer>${escapeHtml(footer)}</footer></main></body></html>\n`,
  ].join('')
}

function sectionHtml({ title, blocks }: Section): string {
  const body = blocks.map((block) => (block.kind === 'figure' ? block.html() : markupText(markupOf(block))))
  if (title === null || body.length === 0) return body.join('')
  return `<section><h2>${escapeHtml(title)}</h2>${body.join('')}</section>`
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
      return element('p', { class: 'notes' }, block.text)
    case 'list': {
      const { items, start } = block
      const isTimed = items.some(({ time }) => time !== undefined)
      const attributes = { class: isTimed ? 'story' : undefined, start }
      return element(start === undefined ? 'ul' : 'ol', attributes, items.map(itemMarkup))
    }
    case 'table': {
      const { header, rows } = block
      // A column of row labels has no header.
      const names = header?.map((name) => element(name === '' ? 'td' : 'th', {}, name))
      const body = rows.map((row) =>
        element(
          'tr',
          {},
          row.map((cell) => element('td', {}, cell)),
        ),
      )
      const parts = [names && element('thead', {}, element('tr', {}, names)), element('tbody', {}, body)]
      if (header === null) return element('table', { class: 'facts' }, parts)
      return element('div', { class: 'wide', tabindex: 0 }, element('table', {}, parts))
    }
    case 'code':
      return element('pre', { class: block.syntax && 'data' }, block.text)
    default:
      return unreachable(block)
  }
}

function itemMarkup({ time, lead, text }: ListItem): Markup {
  const words = element('span', {}, lead !== undefined && element('b', {}, lead), text)
  return element('li', {}, time !== undefined && element('span', { class: 'mono' }, time), words)
}
