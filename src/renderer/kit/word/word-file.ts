/** Writes a report as a Word file. Like the other writers, it decides nothing about the content. */
import {
  Document,
  Footer,
  ImageRun,
  Packer,
  PageNumber,
  Paragraph,
  Table,
  TextRun,
  type FileChild,
  type INumberingOptions,
} from 'docx'
import { unreachable } from '../../../core/base/unreachable.ts'
import type { EditableBlock, EditableReport } from '../../../core/report/draft.ts'
import { pageWidth } from '../../../core/report/style.ts'
import type { DrawingPicture } from './drawing-pictures.ts'
import { colours, page, wordStyles } from './word-styles.ts'
import { wordTable } from './word-tables.ts'
import { formulaRuns, linesOf, plainRuns, xmlSafe } from './word-text.ts'

interface Writing {
  /** By the markup of their drawings. */
  readonly pictures: ReadonlyMap<string, DrawingPicture>
  /** Each list adds its own, so that it counts from its start. */
  readonly numberings: INumberingOptions['config'][number][]
}

/** In pixels. A taller picture would not fit on a page with its heading and caption. */
const pictureHeightMax = 920

/** Returns the file as base64. */
export async function wordFile(report: EditableReport, pictures: Writing['pictures']): Promise<string> {
  const writing: Writing = { pictures, numberings: [] }
  const body = report.sections.flatMap(({ number, title, blocks }) => {
    const content = blocks.flatMap((block, i) => partsOf(block, blocks[i + 1]?.kind === 'caption', writing))
    if (title === null) return content
    const children = [...plainRuns(number && `${number}  `, { color: colours.accent }), ...plainRuns(title)]
    return [new Paragraph({ heading: 'Heading1', children }), ...content]
  })
  const pageNumber = new TextRun({ children: [PageNumber.CURRENT, ' / ', PageNumber.TOTAL_PAGES] })
  const footer = new Paragraph({
    style: 'Footer',
    children: [...plainRuns(`${report.footer}\t`), pageNumber],
  })
  const children = [
    new Paragraph({ heading: 'Title', children: plainRuns(report.title) }),
    new Paragraph({
      style: 'Subtitle',
      children: plainRuns([report.byline, report.subtitle].filter(Boolean).join('\t')),
    }),
    // Word joins tables that touch.
    ...body.flatMap((part, i) =>
      part instanceof Table && body[i + 1] instanceof Table
        ? [part, new Paragraph({ style: 'TableText' })]
        : part,
    ),
  ]
  const creator = xmlSafe(report.byline) || 'Faultline'
  const bytes = await Packer.toArrayBuffer(
    new Document({
      title: xmlSafe(report.title),
      creator,
      lastModifiedBy: creator,
      styles: wordStyles(report.language),
      numbering: { config: writing.numberings },
      sections: [
        { properties: { page }, footers: { default: new Footer({ children: [footer] }) }, children },
      ],
    }),
  )
  return new Uint8Array(bytes).toBase64()
}

function partsOf(block: EditableBlock, hasCaption: boolean, { pictures, numberings }: Writing): FileChild[] {
  const runs = block.hasFormulas ? formulaRuns : plainRuns
  const led = (lead: string | undefined, text: string) => [
    ...runs(lead ?? '', { bold: true, color: colours.text }),
    ...runs(text),
  ]
  switch (block.kind) {
    case 'heading':
      return [new Paragraph({ heading: 'Heading2', children: runs(block.text) })]
    case 'paragraph':
      return [new Paragraph({ children: runs(block.text) })]
    case 'warning':
      return [new Paragraph({ style: 'Warning', children: runs(block.text) })]
    case 'caption':
      return [new Paragraph({ style: 'Caption', children: led(block.lead, block.text) })]
    case 'prose':
      return linesOf(block.text).map(
        (line, i) => new Paragraph({ style: 'AuthorText', children: led(i === 0 ? block.lead : '', line) }),
      )
    case 'code':
      return linesOf(block.text).map((line) => new Paragraph({ style: 'Code', children: plainRuns(line) }))
    case 'link':
      return [
        new Paragraph({ keepNext: true, children: runs(block.name, { color: colours.soft }) }),
        new Paragraph({
          style: 'RunLink',
          children: block.lines.map((line, i) => new TextRun({ text: xmlSafe(line), break: Math.min(i, 1) })),
        }),
      ]
    case 'list': {
      const { items, start } = block
      const reference = `list-${numberings.length}`
      const marker =
        start === undefined
          ? ({ format: 'bullet', text: '•' } as const)
          : ({ format: 'decimal', text: '%1.', start } as const)
      numberings.push({
        reference,
        levels: [{ level: 0, ...marker, style: { paragraph: { indent: { left: 400, hanging: 400 } } } }],
      })
      return items.map(({ time, lead, text }) => {
        const children = [
          ...runs(time ? `${time}  ` : '', { color: colours.soft }),
          ...led(lead && `${lead.trimEnd()} `, text.trimStart()),
        ]
        return new Paragraph({ numbering: { reference, level: 0 }, children })
      })
    }
    case 'table':
    case 'columns':
      return block.rows.length === 0 ? [] : [wordTable(block, runs, hasCaption)]
    case 'drawing':
      return [
        new Paragraph({
          keepNext: hasCaption,
          spacing: { before: 100 },
          children: [imageOf(pictures.get(block.html)!)],
        }),
      ]
    default:
      return unreachable(block)
  }
}

function imageOf({ png, width, height, description }: DrawingPicture): ImageRun {
  const scale = Math.min(pageWidth / width, pictureHeightMax / height)
  return new ImageRun({
    type: 'png',
    data: png,
    transformation: { width: width * scale, height: height * scale },
    altText: { name: '', description: xmlSafe(description) },
  })
}
