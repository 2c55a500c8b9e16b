/** The blocks of a report's part, as slides show them. */
import { blockHtml } from '../html.ts'
import type { PartContent } from '../saved-report.ts'
import { paragraphs, type Block } from '../sections.ts'
import { isFigureCaption } from './report-outline.ts'

/** It adds to `reportStyle`, and outranks the sheet of a stored drawing. A screen has more room for a row's set-up than paper. */
export const slideStyle = `
[data-off] { display: none !important; } main > * + * { margin-top: 8px; }
.compared { width: fit-content !important; margin-inline: auto !important; } .columns tr > :first-child { width: 24%; } .fault-cell b + span { display: inline-block !important; white-space: normal !important; }
.compared-row, .compared-head { grid-template-columns: 120px var(--compared-columns) !important; } :is(.compared-row, .compared-head) > :first-child { grid-column: 1 / 3 !important; } .row-note, .row-problem { grid-column-start: 3 !important; }
`.trim()

/** All blocks up to the end of the first figure, without its caption. */
export function slideBlocks({ results = [], slide = [] }: PartContent): readonly Block[] {
  const all = slide.length > 0 && !slide.some(isTooWide) ? slide : results
  const end = all.findIndex(isFigureCaption)
  const blocks = end < 0 ? all : all.slice(0, end)
  return blocks.flatMap((block, i): Block[] => {
    if (block.kind === 'caption') return paragraphs(block.text)
    if (block.kind !== 'columns') return [block]
    const caption = blocks[i + 1]
    // A table without a header, such as a year's, needs its caption's title to be understood.
    if (block.header === null)
      return [
        caption?.kind === 'caption' ? { ...block, header: [caption.lead.replace(/[.。]\s*$/, '')] } : block,
      ]
    // Several runs' answers keep only their leads.
    const rows = block.rows.map(({ name, cells }) => ({
      name,
      cells: cells.map((cell) => (cell.lead ? { ...cell, text: '' } : cell)),
    }))
    return [{ ...block, rows }]
  })
}

/** Format 1 drew a run's slide 960 px wide, whose type is smaller on a screen than that of its figure for paper. */
function isTooWide(block: Block): boolean {
  return block.kind === 'figure' && blockHtml(block).includes('viewBox="0 0 960 ')
}
