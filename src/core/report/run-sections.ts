/** The report of a run: its answers and charts, the evidence, the set-up, and how to repeat it. */
import { budgetOf } from '../experiment/all-faults.ts'
import { plannedExperiment } from '../experiment/stopped-run.ts'
import { answerText, questions } from '../narrative/result/result-text.ts'
import type { Result } from '../narrative/result/result.ts'
import { formatSummaryLine } from '../narrative/run-summary.ts'
import { formatText, formatKey } from '../text/format.ts'
import { textFor } from '../text/catalogue-text.ts'
import type { Language } from '../text/language.ts'
import { budgetText } from './budget-text.ts'
import { interruptedFingerprint, reproduceCommand, type ReportDocument } from './document.ts'
import { evidenceBlocks, showsSteps } from './evidence-section.ts'
import { faultColumns, faultRowsOf, interventionLines } from './fault-table.ts'
import { liveLine } from './live-line.ts'
import { metricsBlocks } from './metrics-section.ts'
import { joinSentences, reportOverviewOf, type ReportOverview } from './report-overview.ts'
import { answersMarkup, answerViews } from './result/answers.ts'
import { curveRows } from './result/chart-rows.ts'
import { layoutChart, type ChartOptions } from './result/chart.ts'
import { element, markupText } from './result/markup.ts'
import { captionText, pictureMarkup, pictureTime } from './result/picture-markup.ts'
import type { ResultPage } from './result/result-page.ts'
import { aboutFields } from './run-about.ts'
import { list, paragraphs, table, type Block, type Report, type Section } from './sections.ts'
import { sequenceBlocks } from './sequence-diagram.ts'
import { pageWidth } from './style.ts'
import { label, labelLines, setupLine, setupTable, timeText } from './table.ts'
import { timelineLines } from './text-timeline.ts'

/** More interventions than this are left to the experiment file. */
const interventionsMax = 6

export function runReport(document: ReportDocument, language: Language): Report {
  const overview = reportOverviewOf(document, language)
  const subtitle = setupLine(document, language)
  const section = (name: string, blocks: readonly Block[]): Section => ({
    title: label(name, language),
    blocks,
  })
  const { about, notes, sequence, recordedAt, fingerprint } = document
  const written = (name: string, text = ''): Section =>
    section(name, text === '' ? [] : [{ kind: 'prose', text }])
  return {
    title: overview.title,
    subtitle,
    byline: [about?.author ?? '', recordedAt.slice(0, 10)].filter((part) => part !== '').join(' · '),
    footer: `${subtitle} · ${fingerprint}`,
    sections: [
      { title: null, blocks: resultBlocks(document, overview, language) },
      ...aboutFields.filter((field) => field !== 'author').map((field) => written(field, about?.[field])),
      written('notes', notes),
      section('faults', faultBlocks(document, overview, language)),
      section('happened', courseBlocks(overview, language)),
      section('checks', evidenceBlocks(document, overview.page.result, language)),
      {
        title: formatKey('sequence.title', language),
        blocks: sequence !== undefined && showsSteps(document) ? sequenceBlocks(sequence, language) : [],
      },
      // A shrunk run has a few scripted operations, whose rates and latencies mean nothing.
      section(
        'numbers',
        document.shrunk !== undefined ? [] : metricsBlocks(document, overview.page, language),
      ),
      section('setup', table(null, setupTable(document, language))),
      section('reproduce', reproduceBlocks(document, language)),
    ],
  }
}

/** The result page: the warnings, the three answers, the chart and the pictures. */
function resultBlocks(document: ReportDocument, { page }: ReportOverview, language: Language): Block[] {
  const pictures = document.shrunk === undefined ? (document.pictures ?? []) : []
  const markers = pictures.map(({ eventUs }) => eventUs)
  const live = liveLine(document.experiment, document.measures)
  return [
    ...labelLines(document, language).map((text): Block => ({
      kind: 'warning',
      text: text.charAt(0).toUpperCase() + text.slice(1),
    })),
    ...page.warnings.map((text): Block => ({ kind: 'warning', text: formatText(text, language) })),
    answersBlock(page, language),
    ...(live === null ? [] : paragraphs(formatText(live, language))),
    chartBlock(document, page, {
      language,
      markers,
      rows: [...curveRows, 'requests'],
      isCompact: false,
      height: 0,
    }),
    {
      kind: 'figure',
      html: () =>
        pictures
          .map((picture, i) =>
            element('figure', { class: 'picture' }, pictureMarkup(picture, i + 1, language)),
          )
          .map(markupText)
          .join(''),
      text: () =>
        list(
          pictures.map((picture) => ({
            time: pictureTime(picture, language),
            text: captionText(picture, language),
          })),
          1,
        ),
    },
  ]
}

export function answersBlock(
  { result }: ResultPage,
  language: Language,
  shown: readonly (keyof Result)[] = questions,
): Block {
  const answers = answerViews(result, language).filter(({ question }) => shown.includes(question))
  return {
    kind: 'figure',
    html: () => markupText(answersMarkup(answers, pageWidth)),
    text: () =>
      list(
        answers.map(({ question, title }) => ({ lead: title, text: answerText(result[question], language) })),
      ),
  }
}

export function chartBlock(
  document: ReportDocument,
  page: ResultPage,
  options: Omit<ChartOptions, 'width'>,
): Block & { readonly kind: 'figure' } {
  const { language } = options
  const drawn = { ...document, periods: page.periods }
  return {
    kind: 'figure',
    isDrawing: true,
    html: () => {
      const chart = layoutChart(page, { ...options, width: pageWidth }).draw()
      return markupText(element('figure', { class: 'wide', tabindex: 0 }, chart))
    },
    text: () => [
      {
        kind: 'code',
        text: timelineLines(drawn, page.result, { language, width: 100, footer: '' }).join('\n'),
      },
    ],
  }
}

function faultBlocks(document: ReportDocument, { page }: ReportOverview, language: Language): Block[] {
  const rows = faultRowsOf(document, page.periods, language)
  const interventions = interventionLines(document, language)
  const { length: count } = document.measures.interventions ?? []
  const columns = faultColumns.map((name) => (name === '' ? '' : label(name, language)))
  const { experiment } = document
  const healedUs = new Map(document.measures.faults.map(({ fault, untilUs }) => [fault, untilUs]))
  const isHealedAtEnd = page.periods.some(
    ({ isBackground, untilUs, faults: [{ fault }] }) =>
      !isBackground && Math.min(untilUs ?? 0, healedUs.get(fault) ?? 0) >= page.endUs,
  )
  const budget = { text: budgetText(budgetOf(experiment), language) }
  return [
    ...(rows.length === 0 ? paragraphs(label('noFaults', language)) : table(columns, rows)),
    ...paragraphs(isHealedAtEnd ? label('healedAtEnd', language) : ''),
    ...(count > interventionsMax
      ? paragraphs(formatText(textFor('report.interventions', { count }), language))
      : list(interventions.map((text) => ({ text })))),
    ...paragraphs(
      experiment.budget === undefined ? '' : formatText(textFor('report.budget', budget), language),
    ),
  ]
}

function courseBlocks({ findings, said, moments }: ReportOverview, language: Language): Block[] {
  const events = moments.map(({ atUs, text, tag }) => ({
    time: timeText(atUs, language),
    text:
      tag === null
        ? text
        : formatText(textFor('result.remarked', { text, remark: label(`tag.${tag}`, language) }), language),
  }))
  return [
    ...paragraphs(findings),
    ...list(events),
    ...paragraphs(said === null ? '' : formatText(said.title, language)),
    ...list(
      said?.items.map(({ atUs, sentence }) => ({
        time: timeText(atUs, language),
        text: formatSummaryLine(sentence, language),
      })) ?? [],
    ),
  ]
}

function reproduceBlocks(document: ReportDocument, language: Language): Block[] {
  const experiment = plannedExperiment(document)
  const isPreset = document.situation?.isUnchanged === true
  const isWhole = experiment === document.experiment && document.fingerprint !== interruptedFingerprint
  const sentences = [
    label(isPreset ? 'reproduceSituation' : 'reproduceText', language),
    label(isWhole ? `limit.${experiment.driver}` : 'limit.stopped', language),
    label('limit.one', language),
  ]
  return [
    ...paragraphs(joinSentences(sentences, language)),
    { kind: 'code', text: reproduceCommand(document) },
    { kind: 'code', syntax: 'json', text: compactJson(experiment) },
  ]
}

/** One top-level field per line. */
export function compactJson(value: object): string {
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([key, field]) => `  ${JSON.stringify(key)}: ${JSON.stringify(field)}`)
  return `{\n${fields.join(',\n')}\n}`
}
