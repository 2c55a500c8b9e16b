import type { Language } from '../text/language.ts'
import { textFor } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import { listedToneOf } from '../model/verdict.ts'
import { reportOverviewOf, joinSentences, type ReportOverview } from './report-overview.ts'
import { percentAxis } from './chart-axis.ts'
import { renderChart } from './chart.ts'
import { checksSummaryOf } from './checks-summary.ts'
import { reportedTurningPoints } from './turning-point.ts'
import { reproduceCommand, reproduceLabel, workUntilUs, type ReportDocument } from './document.ts'
import { counterexamplesOf, type ReportedCounterexample } from './counterexamples.ts'
import { barsMax, renderCounterexampleBars } from './counterexample-bars.ts'
import { faultBands, renderMetrics } from './metrics-section.ts'
import { aboutFields } from './run-about.ts'
import { sequenceHtml } from './sequence-diagram.ts'
import { pageFooterStyle, pageWidth, reportStyle } from './style.ts'
import { escapeHtml } from './svg.ts'
import {
  definitionsTable,
  faultColumns,
  finalReadsNote,
  faultsTable,
  interventionLines,
  label,
  labelLines,
  overheadTable,
  secondsText,
  setupLine,
  setupTable,
  type Table,
} from './table.ts'
import { answersMarkup, answerViews } from './result/answers.ts'
import { layoutChart } from './result/chart.ts'
import { element, markupText } from './result/markup.ts'
import { pictureMarkup } from './result/picture-markup.ts'
import { picturesOf } from './result/pictures.ts'
import { showsSequence } from './result/result-page.ts'
import { explainedBudget } from './budget-text.ts'
import { listedVerdicts, verdictsTable, verdictSummary, violationLine } from './verdict-summary.ts'
import { siteTable } from './site-figures.ts'

/**
 * The report as one HTML file: no scripts, no links to other files, pictures as inline SVG. Its first page is the
 * result page; details and data follow.
 */
export function renderHtml(document: ReportDocument, language: Language): string {
  const overview = reportOverviewOf(document, language)
  const title = escapeHtml(overview.title)
  const setup = setupLine(document, overview.incidents, language)
  const footer = `${setup} · ${document.fingerprint}`
  const { page } = overview
  const pictures = picturesOf(page)
  const sequence = document.sequence === undefined ? '' : sequenceHtml(document.sequence, language)
  const isSequenceFirst = sequence !== '' && showsSequence(document.verdicts)
  const markers = isSequenceFirst ? [] : pictures.map(({ moment }) => moment.atUs)
  const figures = pictures
    .map((picture, i) => pictureMarkup(picture, isSequenceFirst ? null : i + 1, language))
    .map((parts) => markupText(element('figure', { class: 'picture' }, parts)))
    .join('')
  const chart = markupText(layoutChart(page, { width: pageWidth, language, markers }).draw())
  return [
    `<!doctype html><html lang="${language}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<meta name="viewport" content="width=device-width"><title>${title}</title><style>${reportStyle}\n${pageFooterStyle(footer)}</style></head><body><main>`,
    byline(document, language),
    `<h1>${title}</h1><p class="setup">${escapeHtml(setup)}</p>`,
    markupText(answersMarkup(answerViews(page.result, language), pageWidth)),
    [...violationLine(document, language), ...labelLines(document, language)]
      .map((content) => `<p class="label">${escapeHtml(content)}</p>`)
      .join(''),
    `<figure class="wide" tabindex="0">${chart}</figure>`,
    isSequenceFirst ? sequence : figures,
    renderAbout(document, language),
    renderFaults(document, overview, language),
    renderSummary(overview, isSequenceFirst ? figures : '', language),
    renderCounterexamples(document, language),
    renderTurningPoints(document, overview, language),
    renderChecks(document, language),
    isSequenceFirst ? '' : `<div class="unprinted">${sequence}</div>`,
    renderDetails(document, overview, language),
    `<footer>${escapeHtml(footer)}</footer></main></body></html>\n`,
  ].join('')
}

function byline({ about, recordedAt }: ReportDocument, language: Language): string {
  const authorAndDate = [about?.author ?? '', recordedAt.slice(0, 10)]
    .filter((part) => part !== '')
    .join(' · ')
  return `<header><p class="product">${escapeHtml(label('title', language))}</p><p>${escapeHtml(authorAndDate)}</p></header>`
}

/** The author's question, expectation and finding. Empty ones are omitted. */
function renderAbout({ about }: ReportDocument, language: Language): string {
  const written = aboutFields.flatMap((field) => {
    const content = about?.[field] ?? ''
    return field === 'author' || content === ''
      ? []
      : [`<div>${heading(field, language)}<p>${escapeHtml(content)}</p></div>`]
  })
  return written.length === 0 ? '' : `<section class="asked">${written.join('')}</section>`
}

/** It gives the letters by which the later sections refer to faults. */
function renderFaults(document: ReportDocument, { incidents }: ReportOverview, language: Language): string {
  const faults = faultsTable(document, incidents, language)
  const columns = faultColumns.map((name) => (name === '' ? '' : label(name, language)))
  return section(
    'faults',
    `<p>${escapeHtml(explainedBudget(document, language))}</p>` +
      (faults.length === 0
        ? `<p>${escapeHtml(label('noFaults', language))}</p>`
        : table(columns, faults, 'faults')) +
      interventionLines(document, language)
        .map((line) => `<p>${escapeHtml(line)}</p>`)
        .join(''),
    language,
  )
}

function renderSummary(overview: ReportOverview, figures: string, language: Language): string {
  const { course, disruptions, moments, phases } = overview
  const described = moments.map(({ atUs, text: content, tag }) => {
    const mark = tag === null ? '' : ` <b class="tag">${escapeHtml(label(`tag.${tag}`, language))}</b>`
    return timelineItem(atUs, escapeHtml(content) + mark)
  })
  return section(
    'happened',
    [
      course === '' ? '' : `<p>${escapeHtml(course)}</p>`,
      disruptions === null
        ? ''
        : `<div class="wide" tabindex="0">${table(disruptions[0]!, disruptions.slice(1), 'disruptions')}</div>`,
      figures,
      `<ol class="story">${described.join('')}</ol>`,
      phases === null
        ? ''
        : `<div class="wide" tabindex="0">${table(phases[0]!, phases.slice(1), 'change')}</div>`,
    ].join(''),
    language,
  )
}

function renderTurningPoints(
  document: ReportDocument,
  { incidents }: ReportOverview,
  language: Language,
): string {
  const described = reportedTurningPoints(document, language)
  if (described === null) return ''
  const { lines, curve } = described
  const caption = label('decidedCurve', language)
  const endUs = workUntilUs(document)
  const style = { colour: 'violation', dash: [], mark: 'area' } as const
  const chart =
    curve.length === 0
      ? ''
      : renderChart({
          caption: joinSentences(
            [
              formatText(textFor('result.sentence', { text: caption }), language),
              label('decidedRange', language),
            ],
            language,
          ),
          description: caption,
          endUs,
          axes: [{ ...percentAxis, unit: '%' }],
          bands: faultBands(incidents, endUs),
          lines: [{ name: '', style, axis: 0, points: curve }],
        })
  const content = lines.map(({ atUs, text: item }) => timelineItem(atUs, escapeHtml(item))).join('')
  return section('decided', `<ol class="story">${content}</ol>${chart}`, language)
}

/** Client-side counterexamples in full, and one line per violated invariant, since those mostly follow from each other. */
function renderCounterexamples(document: ReportDocument, language: Language): string {
  const all = counterexamplesOf(document, language)
  const invariants = all.filter(({ isInvariant }) => isInvariant)
  const clientVisible = all
    .filter(({ isInvariant }) => !isInvariant)
    .map((item) => renderCounterexample(item, language))
  const list =
    invariants.length === 0
      ? ''
      : `<ol class="story">${invariants.map(renderInvariantViolation).join('')}</ol>`
  return all.length === 0 ? '' : section('evidence', clientVisible.join('') + list, language)
}

function renderInvariantViolation({ statement, finding, events, atUs }: ReportedCounterexample): string {
  const content = `<b>${escapeHtml(statement)}</b> ${escapeHtml(finding)}`
  return (
    timelineItem(atUs, content) +
    events.map((event) => timelineItem(event.atUs, escapeHtml(event.text))).join('')
  )
}

function renderCounterexample(counterexample: ReportedCounterexample, language: Language): string {
  const { statement, definition, finding, reasons, events } = counterexample
  const steps = reasons.map((reason) => `<li>${escapeHtml(reason)}</li>`).join('')
  const described = events.map(({ atUs, text: content }) => timelineItem(atUs, escapeHtml(content)))
  return (
    `<div class="evidence ${counterexample.tone}"><h3>${escapeHtml(statement)}</h3>` +
    `<p class="definition">${escapeHtml(definition)}</p><p>${escapeHtml(finding)}</p>` +
    renderOperationBars(counterexample, language) +
    (steps === '' ? '' : `<ol>${steps}</ol>`) +
    (described.length === 0 ? '' : `<ol class="story">${described.join('')}</ol>`) +
    '</div>'
  )
}

function renderOperationBars({ check, operations }: ReportedCounterexample, language: Language): string {
  const count = operations.length
  if (count === 0) return ''
  const part = formatText(textFor('report.lastOf', { shown: barsMax, count }), language)
  const caption = count > barsMax ? `<figcaption>${escapeHtml(part)}</figcaption>` : ''
  return `<figure class="wide" tabindex="0">${renderCounterexampleBars(check, operations)}${caption}</figure>`
}

/** Renders one timed list item. `content` is HTML. */
function timelineItem(atUs: number | null, content: string): string {
  return `<li><span class="mono">${atUs === null ? '' : secondsText(atUs)}</span><span>${content}</span></li>`
}

function renderChecks(document: ReportDocument, language: Language): string {
  const { title, held, rest, guarantees, limits } = checksSummaryOf(document, language)
  const lines = rest.map((item) => `<p>${escapeHtml(item)}</p>`).join('')
  return (
    `<section class="checked"><div><h2>${escapeHtml(title)}</h2><p>${escapeHtml(joinSentences(held, language))}</p>${lines}</div>` +
    `<div>${heading('limits', language)}<p>${escapeHtml(joinSentences([guarantees, ...limits], language))}</p></div></section>`
  )
}

/** The data of the run. */
function renderDetails(document: ReportDocument, { incidents }: ReportOverview, language: Language): string {
  const sites = siteTable(document.measures, language)
  const experiment = compactJson(document.experiment)
  const needsExperimentFile = document.situation?.isUnchanged !== true
  return [
    document.notes === ''
      ? ''
      : section('notes', `<p class="notes">${escapeHtml(document.notes)}</p>`, language),
    section(
      'numbers',
      renderMetrics(document, incidents, language) +
        (sites === null ? '' : table(sites[0]!, sites.slice(1), 'sites')) +
        table([], overheadTable(document, language), 'facts'),
      language,
    ),
    section('everyCheck', verdictList(document, language), language),
    section('setup', table([], setupTable(document, language), 'facts'), language),
    section(
      'reproduce',
      `<p>${escapeHtml(label(needsExperimentFile ? reproduceLabel(document) : 'reproduceSituation', language))}</p>` +
        `<pre>${escapeHtml(reproduceCommand(document))}</pre>` +
        `<details${needsExperimentFile ? '' : ' class="unprinted"'}><summary>${escapeHtml(label('experiment', language))}</summary><pre class="data">${escapeHtml(experiment)}</pre></details>`,
      language,
    ),
    `<div class="unprinted">${section('definitions', table([], definitionsTable(document, language), 'facts'), language)}</div>`,
  ].join('')
}

/** One top-level field per line, with spaces at which a long line can wrap. */
function compactJson(value: object): string {
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(
      ([key, field]) => `  ${JSON.stringify(key)}: ${JSON.stringify(field, null, 1).replace(/\n */g, ' ')}`,
    )
  return `{\n${fields.join(',\n')}\n}`
}

/** Every check, violations first. Invariants that held have no finding, so they form a compact list. */
function verdictList(document: ReportDocument, language: Language): string {
  const verdicts = listedVerdicts(document)
  const rows: string[] = []
  const held: string[] = []
  for (const [i, [check, answer, finding]] of verdictsTable(document, language).entries()) {
    const verdict = verdicts[i]!
    if (verdict.kind === 'invariant-held') held.push(`<li>${escapeHtml(finding)}</li>`)
    else
      rows.push(
        `<tr><td class="mono">${escapeHtml(check)}</td><td class="word ${listedToneOf(verdict)}">${escapeHtml(answer)}</td><td>${escapeHtml(finding)}</td></tr>`,
      )
  }
  const note = finalReadsNote(document, language)
  return (
    `<p>${escapeHtml(verdictSummary(document, language))}</p>` +
    (note === null ? '' : `<p>${escapeHtml(note)}</p>`) +
    `<table class="checks"><tbody>${rows.join('')}</tbody></table>` +
    (held.length === 0
      ? ''
      : `<h3>${escapeHtml(label('rulesHold', language))}</h3><ul class="rules">${held.join('')}</ul>`)
  )
}

function section(name: string, body: string, language: Language): string {
  return `<section>${heading(name, language)}${body}</section>`
}

function heading(name: string, language: Language): string {
  return `<h2>${escapeHtml(label(name, language))}</h2>`
}

function table(headers: readonly string[], rows: Table, className: string): string {
  const cells = (row: readonly string[]): string => row.map((cell) => `<td>${escapeHtml(cell)}</td>`).join('')
  // A column of row labels has no header.
  const headerCells = headers
    .map((name) => (name === '' ? '<td></td>' : `<th>${escapeHtml(name)}</th>`))
    .join('')
  const head = headers.length === 0 ? '' : `<thead><tr>${headerCells}</tr></thead>`
  return `<table class="${className}">${head}<tbody>${rows.map((row) => `<tr>${cells(row)}</tr>`).join('')}</tbody></table>`
}
