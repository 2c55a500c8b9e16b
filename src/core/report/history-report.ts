import type { RecordedHistory } from '../history/recorded-history.ts'
import type { Language } from '../text/language.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { Verdict } from '../model/verdict.ts'
import { formatText, formatKey } from '../text/format.ts'
import { verdictStatement } from '../i18n/verdict-text.ts'
import { markdownLine } from './markdown-text.ts'

/** A checked history from any source, as the input of a report. */
export interface HistoryReportInput extends Pick<RecordedHistory, 'operations' | 'clock'> {
  readonly name: string
  readonly format: string
  readonly model: string | null
  readonly operationCount: number
  readonly verdicts: readonly Verdict[]
  /** The reader's notes on ignored or assumed data. The verdicts depend on them. */
  readonly notes?: readonly CatalogueText[]
}

/** Formats the verdicts with their counterexamples, as JSON or as Markdown in the given language. */
export function historyReport(input: HistoryReportInput, format: 'md' | 'json', language: Language): string {
  return format === 'json' ? jsonOf(input, language) : markdownOf(input, language)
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

function markdownOf(
  { name, format, model, operationCount, operations, verdicts }: HistoryReportInput,
  language: Language,
): string {
  const translate = (key: string): string => formatKey(`report.history.${key}`, language)
  const head = [
    `# ${markdownLine(name)}`,
    '',
    `${format} · ${markdownLine(model ?? '–')} · ${operationCount} ${translate('operations')}`,
  ]
  const parts = verdicts.flatMap(({ check, answer, sentence, witness }, position) => [
    '',
    `## ${markdownLine(check)}: ${formatKey(`report.short.${answer}`, language)}`,
    '',
    markdownLine(formatText(verdictStatement(verdicts[position]!, null), language)),
    '',
    markdownLine(formatText(sentence, language)),
    ...(witness.reasons.length > 0 ? [''] : []),
    ...witness.reasons.map((reason, i) => `${i + 1}. ${markdownLine(formatText(reason, language))}`),
    ...counterexampleTable(
      witness.operations.flatMap((index) => operations[index] ?? []),
      translate,
    ),
  ])
  return `${[...head, ...parts].join('\n')}\n`
}

function counterexampleTable(
  operations: RecordedHistory['operations'],
  translate: (key: string) => string,
): string[] {
  if (operations.length === 0) return []
  const node = operations.some((operation) => operation.node !== undefined) ? (['node'] as const) : []
  const columns = [
    'index',
    'process',
    ...node,
    'f',
    'key',
    'input',
    'output',
    'call',
    'return',
    'outcome',
  ] as const
  const cell = (value: unknown): string => markdownLine(JSON.stringify(value ?? null))
  return [
    '',
    `| ${columns.map(translate).join(' | ')} |`,
    `| ${columns.map(() => '---').join(' | ')} |`,
    ...operations.map((operation) => `| ${columns.map((name) => cell(operation[name])).join(' | ')} |`),
  ]
}
