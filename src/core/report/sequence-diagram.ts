/** The steps to a violation in a report: a sequence diagram for HTML, and a numbered list for Markdown. */
import {
  closingSections,
  laneLabel,
  omissionLines,
  stepEffects,
  stepGaps,
  stepLabel,
  stepRoute,
  stepTime,
} from '../narrative/sequence/sequence-text.ts'
import { clientLabel, readerSentence } from '../narrative/own-client-name.ts'
import type { Sequence } from '../narrative/sequence/sequence.ts'
import { formatKey, formatText } from '../text/format.ts'
import type { Language } from '../text/language.ts'
import { element, line, rectangle, steps, textElement, type Content, type Markup } from './result/markup.ts'
import { list, paragraphs, type Block } from './sections.ts'
import { layoutSequence, type SequenceLayout, type SequenceRow } from './sequence-layout.ts'

export function sequenceBlocks(sequence: Sequence, language: Language): Block[] {
  return [
    ...paragraphs(formatText(readerSentence(sequence.sentence), language, { shortTimes: true })),
    { kind: 'figure', html: () => diagram(sequence, language), text: () => stepList(sequence, language) },
    ...paragraphs(omissionLines(sequence, language).join(' ')),
    ...closingSections(sequence, language).flatMap(({ heading, lines }): Block[] => [
      ...paragraphs(heading),
      { kind: 'code', text: lines.join('\n') },
    ]),
  ]
}

function diagram(sequence: Sequence, language: Language): Markup {
  const layout = layoutSequence(sequence, language)
  const { width, height, laneTop, rows } = layout
  // A printed page can end only between two drawings, so each step is one.
  const strip = (top: number, bottom: number, content: Content): Markup =>
    element(
      'svg',
      { class: 'sequence', viewBox: steps`0 ${top} ${width} ${bottom - top}`, 'aria-hidden': 'true' },
      content,
    )
  const names = layout.lanes.map(({ id, x }) =>
    textElement('strong', x, laneTop - 8, clientLabel(id, language), 'middle'),
  )
  const strips = rows.map((row, i) => {
    const bottom = rows[i + 1]?.top ?? height
    const mark = row.step.isMarked && rectangle('band', 0, row.top, width, row.height)
    const lanes = layout.lanes.map(({ x }) => line('grid', x, row.top, x, bottom))
    return strip(row.top, bottom, [mark, lanes, renderRow(row, layout)])
  })
  return element(
    'figure',
    { class: 'wide steps', tabindex: 0 },
    element(
      'div',
      { role: 'img', 'aria-label': formatKey('sequence.title', language) },
      strip(0, laneTop, names),
      strips,
    ),
    element('figcaption', {}, formatKey('sequence.legend', language)),
  )
}

/** The steps that contradict each other are bold. A gap interrupts the list. */
function stepList(sequence: Sequence, language: Language): Block[] {
  const blocks: Block[] = []
  for (const step of sequence.steps) {
    const effects = stepEffects(step, language).join(', ')
    const parts = [
      stepTime(step, sequence),
      stepRoute(step, language),
      stepLabel(step, language),
      effects && `${laneLabel(step, language)}: ${effects}`,
    ]
    const text = parts.filter((part) => part !== '').join(' · ')
    const item = step.isMarked ? { lead: text, text: '' } : { text }
    const { before, after } = stepGaps(step, sequence, language)
    blocks.push(...paragraphs(before ?? ''))
    const last = blocks.at(-1)
    if (last?.kind === 'list') blocks[blocks.length - 1] = { ...last, items: [...last.items, item] }
    else blocks.push(...list([item], step.number))
    blocks.push(...paragraphs(after ?? ''))
  }
  return blocks
}

function renderRow(row: SequenceRow, { width, lineHeight }: SequenceLayout): Markup {
  const { step, top, y, arrow, dotX, time } = row
  const parts = [
    textElement('tick', 26, y + 4, `${step.isMarked ? '*' : ''}${step.number}`, 'end'),
    step.idleUs > 0 && line('grid idle', 0, top + 2, width, top + 2),
    time !== null && textElement('tick', 34, y + 4, time),
    ...row.gaps.map((gap) => textElement('tick', gap.x, gap.y, gap.text)),
    ...row.labelLines.map((text, i) => textElement('value', row.labelX, row.labelY + i * lineHeight, text)),
    ...row.effects.map((text, i) => textElement('value', row.effectsX, y + i * lineHeight, text)),
    dotX !== null && element('circle', { cx: dotX, cy: y, r: 3 }),
  ]
  if (arrow !== null) {
    const { x1, x2 } = arrow
    const backX = x2 + 7 * Math.sign(x1 - x2)
    const isLost = step.kind === 'message' && step.fate === 'dropped'
    parts.push(
      line(isLost ? 'arrow idle' : 'arrow', x1, y, x2, y),
      isLost
        ? textElement('strong', x2, y + 4, '×', 'middle')
        : element('path', { d: steps`M${x2} ${y}L${backX} ${y - 3}V${y + 3}z` }),
    )
  }
  return element('g', { class: step.isMarked ? 'step marked' : 'step' }, parts)
}
