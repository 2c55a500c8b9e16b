/** The words of a comparison's rows and columns, for the app and for reports. */
import type { ComparedMeasure, ComparedMetric } from '../../comparison/compared-run.ts'
import { blocks, type Comparison, type ComparisonRow, type Dot } from '../../comparison/comparison.ts'
import { columns, ruleOf, type Column } from '../../comparison/differences.ts'
import { measureName, measureValue } from '../../comparison/measure-text.ts'
import type { Sentence } from '../../comparison/row-wording.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatKey, formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { icon, type IconName, type Tone } from '../result/icons.ts'
import { element, type Markup } from '../result/markup.ts'
import { columnAxis, isHistogram, type DotPlotSetup } from './dot-plot.ts'

export interface RowName {
  readonly name: string
  readonly gloss: string
}

export interface ColumnView {
  readonly column: Column
  readonly question: string
  readonly measure: string
}

export interface CellView {
  readonly column: Column
  readonly text: string
  /** Whether safe data is guaranteed, and the column's other figures. It may be empty. */
  readonly remark: string
  readonly heading: Markup
  readonly plot: Omit<DotPlotSetup, 'width' | 'height'>
}

export interface RowView extends RowName {
  readonly index: number
  /** Why the row cannot be run. */
  readonly problem: string | null
  readonly cells: readonly CellView[]
}

/** Further rows are only in the tables. */
export const drawnRowsMax = 24

export function columnViews(
  { shown, damage, countsDiscarded }: Comparison,
  language: Language,
): ColumnView[] {
  const damageName = textFor(`comparison.measure.${countsDiscarded ? 'discarded' : (damage ?? 'none')}`)
  return columns.map((column) => ({
    column,
    question: formatKey(`comparison.question.${column}`, language),
    measure: formatText(
      column === 'data' ? damageName : measureName(shown[column] as ComparedMetric),
      language,
    ),
  }))
}

export function rowViews(comparison: Comparison, names: readonly RowName[], language: Language): RowView[] {
  const axes = columns.map((column) => columnAxis(comparison, column, language))
  return comparison.rows.slice(0, drawnRowsMax).map((row, index) => {
    const { name, gloss } = names[index]!
    const cells = columns.map((column, i): CellView => {
      const measure = comparison.shown[column]
      const isWorse =
        measure === 'inDoubtMsMax'
          ? blocks(row)
          : comparison.differences.some((one) => one.measure === measure && one.worse.includes(index))
      const answer =
        column === 'data'
          ? dataAnswer(row)
          : { text: figureOf(row, measure), tone: isWorse ? 'warning' : null }
      const text = row.runs === 0 ? '–' : formatText(answer.text, language)
      const guarantee = column === 'data' ? guaranteeRemark(row, language) : ''
      const stops = column === 'service' ? stopsRemark(row, language) : ''
      const remark = [guarantee, stops, ...otherFigures(comparison, row, column, language)]
        .filter(Boolean)
        .join(' · ')
      const isToned = answer.tone === 'bad' || answer.tone === 'warning'
      const heading = element(
        'p',
        { class: 'cell-answer' },
        element(
          'b',
          {},
          row.runs > 0 && 'icon' in answer && icon(answer.icon, answer.tone),
          element('span', { class: isToned ? `toned tone-${answer.tone}` : undefined }, text),
        ),
        remark !== '' && [' ', element('span', { class: 'cell-remark' }, remark)],
      )
      const description = formatText(
        textFor('comparison.plot', { name, answer: text, runs: row.runs }),
        language,
      )
      const plot = {
        dots: row.dots[column],
        measure,
        axis: axes[i]!,
        isHistogram: isHistogram(comparison),
        isWorse,
        description,
      }
      return { column, text, remark, heading, plot }
    })
    return { index, name, gloss, problem: row.problem && formatText(row.problem, language), cells }
  })
}

/** `Seed 3: 40 lost` */
export function dotText(
  dot: Dot,
  { measure }: CellView['plot'],
  damage: Comparison['damage'],
): CatalogueText {
  const { seed, count, value, data } = dot
  // A run with a lesser kind of damage is drawn at 0.
  const figure =
    measure !== 'amount'
      ? measureValue(measure, value)
      : textFor(data === damage ? `comparison.amount.${data}` : `comparison.dot.${data}`, {
          amount: value,
          max: value,
        })
  return textFor(count === 1 ? 'comparison.dot' : 'comparison.bar', { seed, figure, count })
}

export function headlineMarkup(headline: readonly Sentence[], language: Language): Markup {
  const sentences = headline.map(({ text, emphasis }, i) => {
    const at = emphasis === undefined ? -1 : text.indexOf(emphasis.text)
    const words =
      emphasis === undefined || at < 0
        ? text
        : [
            text.slice(0, at),
            element('span', { class: `toned tone-${emphasis.tone}` }, emphasis.text),
            text.slice(at + emphasis.text.length),
          ]
    return [i > 0 && formatKey('text.sentenceSeparator', language), element('span', {}, words)]
  })
  return element('h2', { class: 'conclusion' }, sentences)
}

interface DataAnswer {
  readonly text: CatalogueText
  readonly icon: IconName
  readonly tone: Tone
}

function dataAnswer({ runs, damaged, undecided, damage }: ComparisonRow): DataAnswer {
  if (damage === null)
    return undecided === 0
      ? { text: textFor('comparison.cell.safe', { runs }), icon: 'tick', tone: 'good' }
      : {
          text: textFor('comparison.cell.undecided', { count: undecided, runs }),
          icon: 'question',
          tone: 'unknown',
        }
  const { kind, min, max } = damage
  const amount = min === max ? min : textFor('comparison.range', { from: min, to: max })
  const text =
    damage.runs === runs && (kind !== 'checks' || runs === 1)
      ? textFor('comparison.cell.damaged', { what: textFor(`comparison.amount.${kind}`, { amount, max }) })
      : textFor('comparison.cell.sometimes', { count: damaged, runs })
  return { text, icon: 'octagon', tone: 'bad' }
}

function guaranteeRemark({ runs, damaged, undecided, guarantee }: ComparisonRow, language: Language): string {
  if (damaged > 0 || undecided === runs || guarantee === null || guarantee === 'no-data') return ''
  return formatKey(`comparison.cell.${guarantee === 'beyond' ? 'none' : guarantee}`, language)
}

function stopsRemark({ stopped, runs }: ComparisonRow, language: Language): string {
  return stopped === null
    ? ''
    : formatText(textFor('comparison.cell.stopped', { count: stopped.runs, runs }), language)
}

/** Every figure that the conclusion names can be found in the rows. */
function otherFigures(
  { differences, shown }: Comparison,
  row: ComparisonRow,
  column: Column,
  language: Language,
): string[] {
  const named = new Set(differences.map(({ measure }) => measure).filter((measure) => measure !== 'damaged'))
  return [...named]
    .filter((measure) => measure !== shown[column] && ruleOf(measure).column === column && row.runs > 0)
    .map((measure) => ({ title: measureName(measure as ComparedMetric), value: figureOf(row, measure) }))
    .map((values) => formatText(textFor('text.setting', values), language))
}

function figureOf(
  { typical, blocked, failovers, runs }: ComparisonRow,
  measure: ComparedMeasure,
): CatalogueText {
  const value = typical[measure]
  // The median leaves out the runs in which no node took over, which may be the worst.
  if (measure === 'failoverMs' && failovers < runs)
    return textFor('comparison.cell.failovers', {
      time: measureValue(measure, value ?? 0),
      count: failovers,
      runs,
    })
  if (value === null) return textFor('comparison.cell.unmeasured')
  if (measure !== 'inDoubtMsMax' || blocked!.runs === 0) return measureValue(measure, value)
  const time = measureValue(measure, blocked!.longestMs)
  return textFor('comparison.cell.blocked', { time, count: blocked!.runs, runs })
}
