import type { HistoryModelInfo } from '../contract/history.ts'
import { historyModels } from '../core/check/history/history-models.ts'
import { listText } from '../../../core/check/transactions/transaction-describer.ts'
import type { Json } from '../../../core/base/json.ts'
import { offeredChoices, withOpenQuestion } from '../core/history/open-question.ts'
import { mappingJson } from '../core/history/mapping/mapping.ts'
import { ignoredColumnsText, isProvisional, sourceLineText } from '../core/history/provisional.ts'
import type { ReadingReport } from '../core/history/reading-report.ts'
import { hasMessage } from '../../../core/text/catalogue.ts'
import { padToWidth, widthOf } from '../../../core/text/display-width.ts'
import { inAllLanguages, type Language } from '../../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Answer, Verdict } from '../../../core/model/verdict.ts'
import { formatText, formatKey } from '../../../core/text/format.ts'
import { verdictStatement } from '../../../core/narrative/verdict-text.ts'
import { statusColumn } from '../../../host/status-column.ts'
import type { HistoryAssessment, OpenedSummary, LocatedOperation } from './history-check.ts'

export type { Language }

export interface NextStep {
  /** The file to which the command saves its mapping. */
  readonly mappingPath?: string | undefined
  /** For a provisional reading: the same command with that reading's mapping. */
  readonly acceptCommand?: string | undefined
}

/** The overall answer: illegal if any check is, else unknown if any is or if there are no checks. */
export function overallHistoryAnswer(verdicts: readonly Verdict[]): Answer {
  const has = (answer: Answer): boolean => verdicts.some((verdict) => verdict.answer === answer)
  return has('illegal') ? 'illegal' : has('unknown') || verdicts.length === 0 ? 'unknown' : 'ok'
}

/** The command line's JSON output for a checked history. */
export function checkResult(
  file: string,
  summary: OpenedSummary | null,
  { model, verdicts, cited }: HistoryAssessment,
  language: Language,
  { acceptCommand }: NextStep = {},
) {
  return {
    file,
    answer: overallHistoryAnswer(verdicts),
    provisional: isProvisional(summary?.reading, verdicts),
    ...(acceptCommand !== undefined && { acceptCommand }),
    model,
    summary: summary && summaryJson(summary, verdicts, language),
    verdicts: verdicts.map((verdict) => verdictJson(verdict, language)),
    operations: cited.map((operation) => ({
      ...operation,
      return: Number.isFinite(operation.return) ? operation.return : null,
    })),
  }
}

function verdictJson(verdict: Verdict, language: Language) {
  const { check, answer, sentence, witness } = verdict
  return {
    check,
    answer,
    ...(answer !== 'ok' && { kind: verdict.kind }),
    statement: formatText(verdictStatement(verdict, null), language),
    sentence: formatText(sentence, language),
    witness: {
      ...witness,
      reasons: witness.reasons.map((reason: CatalogueText) => formatText(reason, language)),
      cycle: (witness.cycle ?? []).map((edge) => ({
        ...edge,
        sentence: formatText(edge.sentence, language),
      })),
    },
  }
}

/** The text output: a summary of the history, each verdict with its reasons, and the counterexample. */
export function checkLines(
  summary: OpenedSummary | null,
  { model, verdicts, cited, agreeing = [] }: HistoryAssessment,
  language: Language,
  next: NextStep = {},
): string[] {
  return [
    ...(summary === null ? [] : summaryLines(summary, model, language)),
    ...noteLines(
      agreeing.length === 0 ? [] : [textFor('logFormat.otherModelsAgree', { models: agreeing.join(', ') })],
      language,
    ),
    ...noteLines(verdicts.some((verdict) => verdict.kind === 'busy-process') ? [busyNote] : [], language),
    ...verdicts.flatMap((verdict) => {
      const { check, answer, statement, sentence, witness } = verdictJson(verdict, language)
      // A checker may list the edges among its reasons too.
      const reasons = new Set([...witness.reasons, ...witness.cycle.map((edge) => edge.sentence)])
      return [
        `${statusColumn(answer, language)}${check}: ${sentence}`,
        ...(answer === 'illegal' ? [`        ${statement}`] : []),
        ...(answer === 'ok'
          ? []
          : [...reasons].map((reason, i) => `${String(i + 1).padStart(10)}. ${reason}`)),
      ]
    }),
    ...(cited.length === 0
      ? []
      : operationLines(cited.slice(0, operationsMax), cited.length, summary?.clock, language)),
    ...(summary === null ? [] : understandingLines(summary.reading, verdicts, language, next)),
  ]
}

/** For a reading that rests on a guess: the examples, and then its question or its mapping, with the step to a verdict. */
export function understandingLines(
  report: ReadingReport,
  verdicts: readonly Verdict[],
  language: Language,
  { mappingPath, acceptCommand }: NextStep,
): string[] {
  const say = (text: CatalogueText, indent = ''): string => indent + formatText(text, language)
  const examples = (report.guessed?.examples ?? []).flatMap(({ source, operation }) => [
    ...source.map((line) => say(sourceLineText(line), '  ')),
    say(textFor('logFormat.readAs', { operation }), '    '),
  ])
  const ignored = ignoredColumnsText(report).map((text) => say(text, '  '))
  const lines =
    examples.length === 0 ? [] : ['', say(textFor('logFormat.understoodAs')), ...examples, ...ignored]
  const step = (name: 'answer' | 'confirm'): string =>
    say(
      mappingPath === undefined
        ? textFor(`logFormat.${name}Step`)
        : textFor(`logFormat.${name}SavedStep`, { path: mappingPath }),
    )
  if (verdicts.some((verdict) => offeredChoices(verdict).length > 0)) return [...lines, '', step('answer')]
  if (acceptCommand === undefined) return lines
  const mapping = mappingJson(report.mapping ?? {})
    .trimEnd()
    .split('\n')
  return [
    ...lines,
    '',
    say(textFor('logFormat.suggestedMapping')),
    ...mapping.map((line) => `  ${line}`),
    '',
    step('confirm'),
    `  ${acceptCommand}`,
  ]
}

/** The maximum number of rows in the table of cited operations. */
const operationsMax = 40

function summaryLines(summary: OpenedSummary, model: string, language: Language): string[] {
  const { name, format, operations, outcomes, processes, keys } = summary
  const { ok, fail, info } = outcomes
  const title = hasMessage(`model.${model}.title`) ? formatKey(`model.${model}.title`, language) : model
  const modelLabel = title === model ? model : `${model} (${title})`
  const counts = textFor('history.operationCounts', {
    operations,
    ok,
    fail,
    info,
    processes,
    keys,
    modelLabel,
  })
  return [
    `${name}: ${format}, ${formatText(counts, language)}`,
    ...noteLines(readingNotes(summary), language),
  ]
}

export function noteLines(notes: readonly CatalogueText[], language: Language): string[] {
  return notes.map(
    (note) => `${formatText(textFor('history.note'), language)}: ${formatText(note, language)}`,
  )
}

/**
 * Returns the parser's notes. If timestamps go backwards, adds a note that says whether timestamps or file order were
 * used.
 */
export function readingNotes({ reading, timeFallsLine: line, isByTimes }: OpenedSummary): CatalogueText[] {
  if (line === null) return [...reading.notes]
  return [
    ...reading.notes,
    isByTimes
      ? textFor('history.backwardsTimeUsesTimestamps', { line })
      : textFor('history.backwardsTimeUsesLines', { line }),
  ]
}

/** The summary with its notes as text, and without the preview. */
function summaryJson(summary: OpenedSummary, verdicts: readonly Verdict[], language: Language) {
  const { rows: _preview, ambiguities: _open, mapping = {}, ...reading } = summary.reading
  const { hasOtherReadings: _internal, ...counts } = summary
  return {
    ...counts,
    reading: {
      ...reading,
      mapping: withOpenQuestion(mapping, verdicts),
      notes: readingNotes(summary).map((note) => formatText(note, language)),
    },
  }
}

const busyNote = textFor('history.lenientOverlapHint')

/** Formats operations as a table. The time columns are named after their unit, as in a CSV file. */
function operationLines(
  operations: readonly LocatedOperation[],
  total: number,
  clock: OpenedSummary['clock'] | undefined,
  language: Language,
): string[] {
  // Messages about transactions refer to operation 4 of the history as T4.
  const hasLineNumbers = operations.some(({ line }) => line !== null)
  const hasNodes = operations.some(({ node }) => node !== undefined)
  const rows = operations.map((operation) => [
    `T${operation.index}`,
    ...(hasLineNumbers
      ? [`${operation.file === undefined ? '' : `${operation.file}:`}${operation.line ?? ''}`]
      : []),
    operation.process,
    ...(hasNodes ? [operation.node ?? ''] : []),
    [operation.f, ...(operation.key === null ? [] : [shortJson(operation.key)])].join(' '),
    inputText(operation),
    outputText(operation),
    String(operation.call),
    Number.isFinite(operation.return) ? String(operation.return) : '',
    operation.outcome,
  ])
  const times = clock === 'us' ? ['call_us', 'return_us'] : ['call', 'return']
  const heading = (column: string): string => formatKey(`terminal.column.${column}`, language)
  const table = [
    [
      'T',
      ...(hasLineNumbers ? [heading('line')] : []),
      heading('process'),
      ...(hasNodes ? [heading('node')] : []),
      'f',
      ...['value', 'output', ...times, 'outcome'].map(heading),
    ],
    ...rows,
  ]
  const widths = table[0]!.map((_, i) => Math.max(...table.map((row) => widthOf(row[i]!))))
  return [
    '',
    ...table.map((row) =>
      row
        .map((cell, i) => padToWidth(cell, widths[i]!))
        .join('  ')
        .trimEnd(),
    ),
    ...(total > operations.length
      ? [formatText(textFor('history.moreOperations', { count: total - operations.length }), language)]
      : []),
  ]
}

/** The value column. The output of a transaction repeats its steps, so they are shown only once. */
function inputText({ f, input, output, outputKnown }: LocatedOperation): string {
  if (f === 'txn') return outputKnown && output !== null ? '' : stepsText(input)
  return input === null ? '' : shortJson(input)
}

/** The output column: empty for a successful write, `null` for a read of an unset value. */
function outputText({ f, outcome, output, outputKnown, input }: LocatedOperation): string {
  if (outcome !== 'ok' || (output === null && input !== null)) return ''
  if (!outputKnown) return '?'
  return f === 'txn' ? stepsText(output) : shortJson(output)
}

/** Every step of a transaction, since a reason may cite any of them. A long list shows its end, as in the reasons. */
function stepsText(steps: Json): string {
  if (!Array.isArray(steps) || !steps.every(Array.isArray)) return shortJson(steps)
  return (steps as readonly (readonly Json[])[])
    .map((step) =>
      step.map((part, i) => (i < 2 && typeof part === 'string' ? part : listText(part))).join(' '),
    )
    .join(', ')
}

function shortJson(value: Json): string {
  const text = JSON.stringify(value)
  return text.length > 48 ? `${text.slice(0, 47)}…` : text
}

/** The models' descriptions, without their checkers. */
export function historyModelInfos(): HistoryModelInfo[] {
  return historyModels.map(({ id, checks, onRequest, initialShape }) => ({
    id,
    title: inAllLanguages((language) => formatKey(`model.${id}.title`, language)),
    operations: inAllLanguages((language) => formatKey(`model.${id}.operations`, language)),
    checks: Object.keys(checks),
    onRequest,
    begins: initialShape !== undefined,
  }))
}
