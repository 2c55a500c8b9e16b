import { formatFaultLabel, plannedFaultLabel } from '../../core/narrative/fault-name.ts'
import { faultPeriods } from '../../core/narrative/fault-periods.ts'
import { unreachedFaults } from '../../core/fault/unreached-faults.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { Topic } from '../../core/measure/metrics.ts'
import { isLivenessCheck } from '../../core/model/results/check-table.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { listedToneOf, type Verdict } from '../../core/model/verdict.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import type { ProtocolChoice } from '../../core/protocol/contract.ts'
import { maelstromRows } from '../../core/report/maelstrom-figures.ts'
import { figureText, metricFigures, type Figure } from '../../core/report/metric-figures.ts'
import { interventionLines } from '../../core/report/fault-table.ts'
import { reportedBudget } from '../../core/report/budget-text.ts'
import { verdictsBySeverity, verdictTexts } from '../../core/report/verdict-summary.ts'
import { readerSentence } from '../../core/narrative/own-client-name.ts'
import { refusalTexts } from '../../core/narrative/refusal-text.ts'
import { formatText, formatKey } from '../../core/text/format.ts'
import { formatSummaryLine, type RunNarrative } from '../../core/narrative/run-summary.ts'
import { checkName, verdictLabel } from '../../core/narrative/verdict-text.ts'
import { secondsText } from '../../core/text/seconds.ts'
import type { CheckedRun, RunRecord } from '../recording/recorded-run.ts'
import { narrativeOfRun, periodsOfRun } from '../recording/run-narrative.ts'
import { statusColumn } from '../status-column.ts'
import { resultLines, type ShownRun } from './result-lines.ts'
import { siteTable } from '../../core/report/site-figures.ts'
import { periodTable } from '../../core/report/periods/period-table.ts'
import { padToWidth, widthOf, wrapToWidth } from '../../core/text/display-width.ts'
import { wasSandbox } from '../../core/workload/workload.ts'

/** The number of checks that a grouped line names; the others are only counted. */
const checkNamesMax = 3
const faultLinesMax = 100
/** A dense random schedule can have hundreds of blamed faults, which nobody would type. */
const hintedFaultsMax = 12
const indent = ' '.repeat(10)

/**
 * A run's output for the terminal: its result, and with `verbose` the periods, summary, checks, figures and faults. A sandbox
 * always has its periods, and a Maelstrom test the rest, because that is what they are run for.
 */
export function runLines(
  checked: CheckedRun,
  language: Language,
  {
    verbose = false,
    without,
    isRound = false,
  }: {
    readonly verbose?: boolean | undefined
    readonly without?: string | undefined
    readonly isRound?: boolean
  } = {},
): string[] {
  const runSummary = narrativeOfRun(checked)
  const { record, summaryEvents: narratedEvents } = checked
  const { experiment, measures } = record
  const periods = faultPeriods({
    experiment,
    faults: measures.faults,
    narratedEvents,
    why: runSummary.result.why,
  })
  const run = { ...record, periods }
  // A Maelstrom program has no known fault model or visible replicas, and its run cannot be replayed.
  const isProgram = run.experiment.protocol === 'maelstrom'
  if (!verbose && !isProgram)
    return [
      ...resultLines(run, runSummary.result, language, { isRound }),
      ...(wasSandbox(experiment) ? periodLines(checked, language) : []),
    ]
  const omittedIds = without?.split(',').map((id) => id.trim()) ?? []
  return [
    ...resultLines(run, runSummary.result, language, { hasDetails: true }),
    ...(verbose ? periodLines(checked, language) : []),
    '',
    ...runSummary.lines.map((line) => formatSummaryLine(line, language)),
    ...(protocolInfoOf(experiment).external === undefined ? rerunHint(runSummary, omittedIds, language) : []),
    '',
    ...(verbose
      ? verdictsBySeverity(run).flatMap((item) => verdictLines(item, run.experiment, language))
      : groupedVerdictLines(run, language)),
    '',
    ...figureLines(run.measures, !isProgram, language),
    ...siteLines(run.measures, language),
    ...maelstromRows(run, language).map(
      ([figure, text]) => `${figure.replace(/^./, (first) => first.toLowerCase())}: ${text}`,
    ),
    ...faultTexts(run, omittedIds, language).map((text) => labelled('terminal.line.fault', text, language)),
    ...interventionLines(run, language),
    ...(isProgram || experiment.budget === undefined
      ? []
      : [labelled('terminal.line.budget', reportedBudget(run, language).text, language)]),
    ...(isProgram ? [] : [labelled('terminal.line.fingerprint', run.fingerprint, language)]),
  ]
}

function periodLines(checked: CheckedRun, language: Language): string[] {
  const { header, shares, rows, legend } = periodTable(
    periodsOfRun(checked),
    protocolInfoOf(checked.record.experiment),
    language,
  )
  const all = [header, ...rows.map(({ cells }) => cells)]
  // A period's number and time are never broken.
  const widths = shares.map((share, i) =>
    Math.min(i < 2 ? Infinity : share - 2, Math.max(...all.map((cells) => widthOf(cells[i]!)))),
  )
  const linesOf = (cells: readonly string[]): string[] => {
    const wrapped = cells.map((cell, i) => wrapToWidth(cell, widths[i]!))
    return Array.from({ length: Math.max(...wrapped.map(({ length }) => length)) }, (_, line) =>
      wrapped
        .map((cell, i) => padToWidth(cell[line] ?? '', widths[i]!))
        .join('  ')
        .trimEnd(),
    )
  }
  const indent = ' '.repeat(widths[0]! + widths[1]! + 4)
  const lines = rows.flatMap(({ cells, reason }) => [
    ...linesOf(cells),
    ...(reason === undefined ? [] : wrapToWidth(reason, 100 - indent.length).map((line) => indent + line)),
  ])
  return ['', ...linesOf(header), ...lines, ...wrapToWidth(legend, 100)]
}

function labelled(key: string, text: string, language: Language): string {
  return formatText(textFor(key, { text }), language)
}

/**
 * Maps fault ids back to their ids in the full experiment, as `--without` expects them. Omitting faults renumbers the
 * remaining ones.
 */
function originalIds(ids: readonly string[], omittedIds: readonly string[]): readonly string[] {
  const gaps = [...new Set(omittedIds)].map((id) => Number(id.slice(1))).sort((a, b) => a - b)
  if (gaps.length === 0) return ids
  return ids.map((id) => `f${gaps.reduce((n, gap) => (gap <= n ? n + 1 : n), Number(id.slice(1)))}`)
}

function rerunHint(
  { result: { why } }: RunNarrative,
  omittedIds: readonly string[],
  language: Language,
): string[] {
  if (why.faults.length === 0 || why.faults.length > hintedFaultsMax) return []
  const faults = [...omittedIds, ...originalIds(why.faults, omittedIds)].join(',')
  return [formatText(textFor('terminal.without', { faults }), language)]
}

/** Violations in full; one line for the checks that held, one for those that do not apply, and one for each reason why checks are undecided. */
function groupedVerdictLines(run: RunRecord, language: Language): string[] {
  const info = protocolInfoOf(run.experiment)
  const groups = new Map<string, Verdict[]>()
  for (const verdict of verdictsBySeverity(run)) {
    const { check, answer } = verdict
    const tone = listedToneOf(verdict)
    const key =
      answer === 'illegal' || isLivenessCheck(check)
        ? check
        : tone === 'unknown'
          ? formatText(verdict.sentence, 'en')
          : tone
    groups.set(key, [...(groups.get(key) ?? []), verdict])
  }
  return [...groups.values()].flatMap((group) => {
    const first = group[0]!
    const tone = listedToneOf(first)
    const finding = formatText(first.sentence, language)
    if (isLivenessCheck(first.check) && first.answer !== 'illegal')
      return `${statusOf(first, language)}${formatText(textFor('result.sentence', { text: verdictLabel(first, info) }), language)} ${finding}`
    if (group.length === 1 && tone !== 'ok' && tone !== 'inapplicable')
      return verdictLines(first, run.experiment, language)
    const names = group
      .slice(0, checkNamesMax)
      .map(({ check }) => formatText(checkName(check, info), language))
    const folded = textFor('result.folded', {
      count: textFor(`result.count.${tone}`, { count: group.length }),
      names: [...names, ...(group.length > checkNamesMax ? ['…'] : [])].join(
        formatKey('metric.comma', language),
      ),
    })
    return [
      statusOf(first, language) + formatText(folded, language),
      ...(tone === 'unknown' ? [indent + finding] : []),
    ]
  })
}

function verdictLines(verdict: Verdict, experiment: ProtocolChoice, language: Language): string[] {
  const reasons = verdict.answer === 'ok' ? [] : verdict.witness.reasons
  return [...verdictTexts(verdict, experiment), ...reasons].map(
    (item, i) =>
      (i === 0 ? statusOf(verdict, language) : indent) + formatText(readerSentence(item), language),
  )
}

/** `illegal` and `unknown` always determine the exit code, so an advisory liveness verdict is marked differently. */
function statusOf(verdict: Verdict, language: Language): string {
  const { check, answer, promised } = verdict
  if (verdict.applies === false) return statusColumn('inapplicable', language)
  const isAdvisory = isLivenessCheck(check) && promised === false && answer !== 'ok'
  if (!isAdvisory) return statusColumn(answer, language)
  return statusColumn(answer === 'illegal' ? 'warning' : 'note', language)
}

function figureLines(measures: Measures, hasConsistency: boolean, language: Language): string[] {
  const line = (key: string, ...topics: Topic[]): string => {
    const figures = topics.flatMap((topic) => metricFigures(topic, measures))
    return labelled(key, figureList(figures, language), language)
  }
  return [
    line('terminal.line.service', 'availability'),
    ...(hasConsistency ? [line('terminal.line.consistency', 'consistency')] : []),
    line('terminal.line.operations', 'throughput'),
    line(
      'terminal.line.performance',
      'latency',
      ...(measures.maelstrom === undefined ? ['cost' as const] : []),
    ),
  ]
}

function siteLines(measures: Measures, language: Language): string[] {
  const [header = [], ...rows] = siteTable(measures, language) ?? []
  return rows.map(([name, members, ...values], index) => {
    const figures = values.map((value, i) => `${header[i + 2]!.toLowerCase()} ${value}`).join('; ')
    const hasClients = measures.sites![index]!.clients.length > 0
    const text = `${name}${members === '' ? '' : ` (${members})`}: ${hasClients ? figures : formatKey('site.noClients', language)}`
    return labelled('terminal.line.site', text, language)
  })
}

/** Figures that are not measurable for the same reason share one item. */
function figureList(figures: readonly Figure[], language: Language): string {
  const items = new Map<string, { readonly names: string[]; readonly text: string }>()
  for (const figure of figures) {
    const { id, isMeasured } = figure
    const text = formatText(figureText(figure), language)
    const key = isMeasured ? id : text
    const name = formatKey(`metric.name.${id}`, language).toLowerCase()
    items.set(key, { names: [...(items.get(key)?.names ?? []), name], text })
  }
  return [...items.values()].map(({ names, text }) => `${names.join(', ')} ${text}`).join('; ')
}

function faultTexts(
  { experiment, measures, durationUs, periods }: ShownRun,
  omittedIds: readonly string[],
  language: Language,
): string[] {
  const inSeconds = (value: string): string => formatText(textFor('text.seconds', { value }), language)
  const unlisted = periods.slice(faultLinesMax).flatMap(({ faults }) => faults).length
  return [
    ...periods.slice(0, faultLinesMax).map(({ faults, title, fromUs, untilUs, isBlamed }) => {
      const [{ inert }] = faults
      const remarks = faults.flatMap(refusalTexts).map((item) => formatText(item, language))
      const remark = remarks.join('; ') || (inert === true ? formatKey('terminal.inert', language) : '')
      const times = [...new Set([fromUs, untilUs ?? durationUs])].map((us) => secondsText(us)).join('–')
      const ids = faults.map(({ fault }) => fault)
      const id = isBlamed ? ` [${originalIds(ids, omittedIds).join()}]` : ''
      return `${formatFaultLabel(title, language)}, ${inSeconds(times)}${remark && ` (${remark})`}${id}`
    }),
    ...(unlisted > 0 ? [`… (+${unlisted}, --json)`] : []),
    ...unreachedFaults(experiment.faults, measures.faults).map(
      (fault) =>
        `${plannedFaultLabel(fault, protocolInfoOf(experiment), language)}, ${inSeconds(secondsText(fault.atMs * 1000))} (${formatKey('fault.unreached', language)})`,
    ),
  ]
}
