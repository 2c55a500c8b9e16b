/** Results, for a comparison: its conclusion, its rows with a dot for each run, and the curves of one run of each. */
import { dotsMax, type Comparison } from '../../comparison/comparison.ts'
import { joinSentences, type Conclusion } from '../../comparison/conclusion.ts'
import type { SampleRun } from '../../comparison/sample-run.ts'
import { answerText } from '../../narrative/result/result-text.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { curveColumns } from '../outline/curve-columns.ts'
import { caption, wording } from '../outline/outline.ts'
import { element, markupText } from '../result/markup.ts'
import { paragraphs, table, type Block } from '../sections.ts'
import { pageWidth } from '../style.ts'
import { layoutDots } from './dot-plot.ts'
import { columnViews, drawnRowsMax, headlineMarkup, rowViews, type RowName } from './row-views.ts'
import { sampleCharts } from './sample-charts.ts'
import { comparisonStyle } from './style.ts'

export interface ComparisonResults {
  readonly comparison: Comparison
  readonly conclusion: Conclusion
  readonly names: readonly RowName[]
  /** The rows' names in one line each. */
  readonly headings: readonly string[]
  /** By row; there may be none. */
  readonly samples: readonly (SampleRun | null)[]
}

const [nameWidth, gap, padding] = [136, 16, 10]
const cellWidth = Math.floor((pageWidth - nameWidth - 3 * gap - 2 * padding - 2) / 3)
const rowsPerDrawing = 7
const printStyle = `
.compared { --compared-columns: ${nameWidth}fr repeat(3, ${cellWidth}fr); --compared-gap: ${gap}px; --compared-padding: ${padding}px; --cell-size: 14px; margin: 8px 0 0; }
.compared .compared-head { break-after: avoid; } .compared .compared-head b { font-size: 13px; } h2.conclusion { --conclusion-size: 15px; margin: 6px 0; letter-spacing: 0; }
@media screen and (max-width: 640px) { .compared > * { min-width: 600px; } }`

export function comparisonBlocks(results: ComparisonResults, language: Language): Block[] {
  const { conclusion, comparison } = results
  const say = wording(language)
  const hidden = comparison.rows.length - drawnRowsMax
  const legend = [
    say(comparison.seeds > dotsMax ? 'comparison.caption.bars' : 'comparison.caption.dots'),
    say('comparison.caption.medians'),
    ...(hidden > 0 ? [say('comparison.moreRows', { count: hidden })] : []),
  ]
  return [
    ...conclusion.warnings.map((text): Block => ({ kind: 'warning', text })),
    {
      kind: 'figure',
      html: () => markupText(headlineMarkup(conclusion.headline, language)),
      text: () =>
        paragraphs(
          joinSentences(
            conclusion.headline.map(({ text }) => text),
            language,
          ),
        ),
    },
    ...paragraphs(joinSentences(conclusion.details, language)),
    ...rowBlocks(results, language),
    caption(
      'figure',
      1,
      { text: joinSentences(legend, language), undrawn: joinSentences(legend.slice(1), language) },
      language,
    ),
    ...curveBlocks(results, language),
  ]
}

/** In Word a drawing cannot go on to the next page, so many rows make several. */
function rowBlocks({ comparison, names }: ComparisonResults, language: Language): Block[] {
  const rows = rowViews(comparison, names, language)
  return rows.flatMap((_, i) =>
    i % rowsPerDrawing === 0 ? rowsBlock(comparison, rows.slice(i, i + rowsPerDrawing), language) : [],
  )
}

function rowsBlock(comparison: Comparison, rows: ReturnType<typeof rowViews>, language: Language): Block {
  const heads = columnViews(comparison, language)
  const remarked = (text: string, remark: string): string =>
    remark === '' ? text : formatText(textFor('result.remarked', { text, remark }), language)
  const html = (): string => {
    const head = heads.map(({ question, measure }) =>
      element('p', {}, element('b', {}, question), element('span', {}, measure)),
    )
    const body = rows.map(({ name, gloss, problem, cells }) =>
      element(
        'div',
        { class: 'compared-row' },
        element(
          'div',
          {},
          element('h3', { class: 'row-name' }, name),
          element('p', { class: 'row-gloss' }, gloss),
        ),
        problem !== null
          ? element('p', { class: 'row-problem' }, problem)
          : cells.map(({ heading, plot }) =>
              element(
                'div',
                { class: 'compared-cell' },
                heading,
                layoutDots({ ...plot, width: cellWidth, height: 62 }).markup,
              ),
            ),
      ),
    )
    return (
      `<style>${comparisonStyle}${printStyle}</style>` +
      markupText(
        element(
          'div',
          { class: 'compared wide', tabindex: 0 },
          element('div', { class: 'compared-head' }, element('p', {}), head),
          body,
        ),
      )
    )
  }
  const text = (): Block[] =>
    table(
      ['', ...heads.map(({ question, measure }) => remarked(question, measure))],
      rows.map(({ name, gloss, problem, cells }) => [
        remarked(name, gloss),
        ...(problem === null ? cells.map((cell) => remarked(cell.text, cell.remark)) : [problem, '', '']),
      ]),
    )
  return { kind: 'figure', isDrawing: true, html, text }
}

/** Two rows abreast in each figure. */
function curveBlocks({ samples, headings }: ComparisonResults, language: Language): Block[] {
  const charts = sampleCharts(samples.slice(0, drawnRowsMax), {
    plotWidth: pageWidth,
    isBrief: false,
    language,
  })
  if (charts === null) return []
  const columns = charts.runs.flatMap((run, row) =>
    run === null
      ? []
      : {
          run: { ...run, faults: run.faults.map((fault) => ({ ...fault, state: 'unblamed' as const })) },
          name: headings[row]!,
        },
  )
  const options = { span: charts.options.span, abreast: Math.min(2, columns.length), language }
  return columns.flatMap(({ run }, i): Block[] => {
    if (i % 2 === 1) return []
    const html = (): string =>
      markupText(
        element(
          'figure',
          { class: 'sample wide', tabindex: 0 },
          curveColumns(columns.slice(i, i + 2), options),
        ),
      )
    const hasRings = columns
      .slice(i, i + 2)
      .some((column) => column.run.measures?.curves?.reads?.wrongUs.length)
    const keys = ['outline.curve.sample', ...(hasRings ? ['outline.curve.rings'] : [])]
    const text = joinSentences(
      keys.map((key) => wording(language)(key, { seed: run.experiment!.seed })),
      language,
    )
    return [
      { kind: 'figure', isDrawing: true, html, text: () => [] },
      caption('figure', 2 + i / 2, { text, undrawn: null }, language),
    ]
  })
}

/** The answer to "Why?" for each run whose curves are drawn. */
export function sampleAnswers(
  { samples, headings }: Pick<ComparisonResults, 'samples' | 'headings'>,
  language: Language,
): Block[] {
  const rows = samples
    .slice(0, drawnRowsMax)
    .flatMap((sample, row) =>
      sample?.why ? { name: headings[row]!, cells: [{ text: answerText(sample.why, language) }] } : [],
    )
  if (rows.length === 0) return []
  const { seed } = samples.find((sample) => sample !== null)!.experiment
  return [
    { kind: 'columns', header: null, rows },
    caption('table', 1, { text: wording(language)('outline.sampleAnswers', { seed }) }, language),
  ]
}
