import type { Json } from '../../../../core/base/json.ts'
import { timeText } from '../../../../core/check/time-text.ts'
import { mappingJson, shellWord, type Mapping } from '../history/mapping/mapping.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../core/history/recorded-history.ts'
import type { Language } from '../../../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import type { Verdict } from '../../../../core/model/verdict.ts'
import { formatText, formatKey } from '../../../../core/text/format.ts'
import { checkDefinition, verdictLabel, verdictStatement } from '../../../../core/narrative/verdict-text.ts'
import { writeHtml } from '../../../../core/report/html.ts'
import { writeMarkdown } from '../../../../core/report/markdown.ts'
import { list, paragraphs, table, type Block, type Report } from '../../../../core/report/sections.ts'

/** A checked history from any source, as the input of a report. */
export interface HistoryReportInput extends Pick<RecordedHistory, 'operations' | 'clock'> {
  readonly name: string
  readonly format: string
  readonly model: string | null
  readonly operationCount: number
  readonly verdicts: readonly Verdict[]
  /** The reader's notes on ignored or assumed data. The verdicts depend on them. */
  readonly notes?: readonly CatalogueText[]
  /** The user's choices, on which the verdicts depend. */
  readonly options?: HistoryOptions
}

/** The options of `faultline check`. */
export interface HistoryOptions extends Mapping {
  readonly checks?: readonly string[] | null
  readonly level?: string | null
  readonly initial?: string | null
  readonly clockSkewMs?: number
  readonly lenient?: boolean
}

const columns = [
  'index',
  'process',
  'node',
  'f',
  'key',
  'input',
  'output',
  'call',
  'return',
  'outcome',
] as const
/** A longer counterexample is cut to its last operations. */
const rowsMax = 200

/** Formats the verdicts with their counterexamples, in the given language. */
export function historyReport(
  input: HistoryReportInput,
  format: 'html' | 'md' | 'json',
  language: Language,
): string {
  if (format === 'json') return jsonOf(input, language)
  const report = reportOf(input, language)
  return format === 'md' ? writeMarkdown(report) : writeHtml(report, language)
}

function jsonOf({ operations, ...input }: HistoryReportInput, language: Language): string {
  const verdicts = input.verdicts.map((verdict) => ({
    ...verdict,
    statement: formatText(verdictStatement(verdict, null), language),
    text: formatText(verdict.sentence, language),
    reasons: verdict.witness.reasons.map((reason) => formatText(reason, language)),
    evidence: verdict.witness.operations.flatMap((index) => operations[index] ?? []),
  }))
  const notes = input.notes?.map((note) => formatText(note, language))
  return `${JSON.stringify({ ...input, notes, verdicts }, null, 2)}\n`
}

function reportOf(input: HistoryReportInput, language: Language): Report {
  const { name, format, model, operationCount: count, verdicts, notes = [] } = input
  const text = (item: CatalogueText): string => formatText(item, language)
  const subtitle = [format, model ?? [], text(textFor('report.history.operations', { count }))]
    .flat()
    .join(' · ')
  const overview =
    verdicts.length < 2 ? [] : verdicts.map((verdict) => ({ text: text(verdictLabel(verdict, null)) }))
  const checks = verdicts.map((verdict) => ({
    title: text(verdictLabel(verdict, null)),
    blocks: [
      ...paragraphs(...[checkDefinition(verdict.check, null) ?? [], verdict.sentence].flat().map(text)),
      ...list(verdict.witness.reasons.map((reason) => ({ text: text(reason) }))),
      ...counterexampleTable(verdict.witness.operations, input, language),
    ],
  }))
  return {
    title: name,
    subtitle,
    byline: '',
    footer: `${name} · ${subtitle}`,
    sections: [
      { title: null, blocks: list(overview) },
      ...checks,
      {
        title: formatKey('report.history.notes', language),
        blocks: list(notes.map((note) => ({ text: text(note) }))),
      },
      { title: formatKey('report.reproduce', language), blocks: reproduceBlocks(input, language) },
    ],
  }
}

function reproduceBlocks({ model, options = {} }: HistoryReportInput, language: Language): Block[] {
  const { checks, level, initial, clockSkewMs = 0, lenient, ...mapping } = options
  const json = mappingJson(mapping).trim()
  const isMapped = json !== '{}'
  const flags = Object.entries({
    model,
    check: checks?.join(','),
    level,
    initial,
    'clock-skew': clockSkewMs > 0 ? `${clockSkewMs}ms` : null,
    mapping: isMapped ? 'mapping.json' : null,
  }).flatMap(([flag, value]) => (typeof value === 'string' ? `--${flag} ${shellWord(value)}` : []))
  const command = ['faultline check FILE', ...flags, ...(lenient === true ? ['--lenient'] : [])].join(' ')
  return [
    ...paragraphs(formatKey(`report.history.reproduce${isMapped ? '.mapped' : ''}`, language)),
    { kind: 'code', text: command },
    ...(isMapped ? [{ kind: 'code', syntax: 'json', text: json } as const] : []),
  ]
}

/** Columns that no operation fills are left out. `operations` may be only the beginning of a long history. */
function counterexampleTable(
  indexes: readonly number[],
  { operations, clock }: HistoryReportInput,
  language: Language,
): Block[] {
  const time = (value: number): string =>
    Number.isFinite(value)
      ? formatText(textFor('report.history.time', { time: timeText(value, clock) }), language)
      : ''
  const rows = indexes
    .flatMap((index) => operations[index] ?? [])
    .slice(-rowsMax)
    .map((item) => ({
      index: `T${item.index}`,
      process: item.process,
      node: item.node ?? '',
      f: item.f,
      key: valueText(item.key),
      input: valueText(item.input),
      output: outputText(item),
      call: time(item.call),
      return: time(item.return),
      outcome: item.outcome,
    }))
  const filled = columns.filter((name) => rows.some((row) => row[name] !== ''))
  const counts = { shown: rows.length, count: indexes.length }
  return [
    ...table(
      filled.map((name) => formatKey(`report.history.${name}`, language)),
      rows.map((row) => filled.map((name) => row[name] || '–')),
    ),
    ...paragraphs(
      rows.length < indexes.length ? formatText(textFor('report.history.someOf', counts), language) : '',
    ),
  ]
}

/** A read that found nothing has the result `null`, and one whose result was not recorded has `?`. */
function outputText({ outcome, outputKnown, f, output }: RecordedOperation): string {
  if (outcome !== 'ok') return ''
  if (!outputKnown) return '?'
  return f === 'read' ? JSON.stringify(output) : valueText(output)
}

function valueText(value: Json): string {
  return value === null ? '' : JSON.stringify(value)
}
