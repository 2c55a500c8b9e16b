/** A report's tables as those of Word. Widths are explicit, because word processors choose them differently. */
import { sum } from 'd3-array'
import { Paragraph, Table, TableBorders, TableCell, TableRow } from 'docx'
import type { Block, Cell } from '../../../core/report/sections.ts'
import { pageWidth } from '../../../core/report/style.ts'
import { textWidth } from '../../../core/text/text-width.ts'
import { colours, rule, textTwips } from './word-styles.ts'
import type { RunWriter } from './word-text.ts'

type TableBlock = Extract<Block, { kind: 'table' | 'columns' }>

/** In pixels. */
const nameWidth = 128
const cellPadding = 12
/** A row with more text may be taller than a page, where Word would cut it off unless it can be split. */
const unsplitLengthMax = 600

export function wordTable(block: TableBlock, runs: RunWriter, hasCaption: boolean): Table {
  const isPlain = block.kind === 'table'
  const body: Cell[][] = isPlain
    ? block.rows.map((row, i) =>
        row.map((text, j) => (block.layout?.boldColumns[i] === j ? { lead: text, text: '' } : { text })),
      )
    : block.rows.map(({ name, cells }) => [{ text: name }, ...cells])
  const header = block.header && [...(isPlain ? [] : ['']), ...block.header].map((text) => ({ text }))
  const rows: Cell[][] = header === null ? body : [header, ...body]
  const count = Math.max(...rows.map(({ length }) => length))
  const layout = isPlain ? block.layout : undefined
  const shares =
    layout?.shares ??
    Array.from({ length: count }, (_, i) => {
      if (isPlain) return shareOf(rows.map((row) => row[i]?.text ?? ''))
      return i === 0 ? nameWidth : (pageWidth - nameWidth) / (count - 1)
    })
  const widths = shares.map((share) => Math.floor((textTwips * share) / sum(shares)))

  function cellOf({ lead, tone, text }: Cell, i: number, row: readonly Cell[]): TableCell {
    const isHeader = row === header
    const columnSpan = i === row.length - 1 ? count - i : 1
    const isName = i === 0 && (!isPlain || header === null)
    const lines = [
      ...(lead ? [runs(lead, { bold: true, color: colours[tone ?? 'text'] })] : []),
      ...(lead && text === ''
        ? []
        : [runs(text, isHeader ? { bold: true } : isName ? { color: colours.soft } : {})]),
    ]
    const keepNext = isHeader || (hasCaption && row === rows.at(-1))
    return new TableCell({
      columnSpan,
      width: { type: 'dxa', size: sum(widths.slice(i, i + columnSpan)) },
      borders: { bottom: rule(isHeader ? colours.text : colours.line) },
      children: lines.map(
        (children) => new Paragraph({ style: layout ? 'DenseText' : 'TableText', keepNext, children }),
      ),
    })
  }

  return new Table({
    layout: 'fixed',
    width: { type: 'dxa', size: sum(widths) },
    columnWidths: widths,
    borders: TableBorders.NONE,
    margins: { top: layout ? 20 : 35, bottom: layout ? 20 : 35, left: 0, right: 120 },
    rows: rows.map(
      (row) =>
        new TableRow({
          ...(row === header && { tableHeader: true }),
          ...(row.every(({ lead = '', text }) => lead.length + text.length <= unsplitLengthMax) && {
            cantSplit: true,
          }),
          children: row.map(cellOf),
        }),
    ),
  })
}

/** A column's share of the width lies between its longest word and its longest text. */
function shareOf(texts: readonly string[]): number {
  const widest = (parts: readonly string[]): number =>
    Math.min(pageWidth, Math.max(...parts.map((part) => textWidth(part, { size: 12 }))) + cellPadding)
  return Math.sqrt(widest(texts) * widest(texts.flatMap((text) => text.split(' ', 50))))
}
