import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { Explanation } from '../explanation.ts'
import { quoted } from '../history-problem.ts'
import { skipMeaning, type Mapping } from '../mapping.ts'
import type { OperationDraft } from '../operation-draft.ts'
import type { HistoryField } from '../reading-report.ts'
import { standardName } from '../standard-names.ts'
import { scopeOf, valueText } from '../value-translation.ts'

/** An aspect of a log, with its readings that explain the data. A verdict is definite only if they all give it. */
export interface Ambiguity {
  readonly kind: 'layout' | 'outcome' | 'result' | 'value' | 'key' | 'transaction' | 'order' | 'number'
  /** The text that completes the sentence "the verdict depends on …". */
  readonly question: CatalogueText
  /** Each of these mappings settles the question. The first produces the history that is shown. */
  readonly readings: readonly Mapping[]
  /** Whether the first reading differs from the one used so far, so that the text must be parsed again. */
  readonly needsRereading: boolean
  /** The index of the reading that claims least: it is ok if any is, and its violations are those of every reading. */
  readonly weakest?: number
  /** Whether the other readings explain fewer reads than the first, so that only their definite verdicts count. */
  readonly isFirstBest?: boolean
}

/** A log after parsing. */
export interface ParsedLog {
  /** The operations in call order. */
  readonly operations: readonly OperationDraft[]
  /** The standard name of each operation name. */
  readonly names: ReadonlyMap<string, string>
  readonly mapping: Mapping
  /** Whether the log has Jepsen's format or the documented one, so that its words have their defined meanings. */
  readonly isStandard: boolean
  /** The names of the columns that hold a field. */
  readonly columnsOf: (field: HistoryField) => readonly string[]
  /** The columns whose cells the operations retain, and that the mapping does not explain. */
  readonly retained: readonly string[]
  /** Computed on the first call. */
  readonly explanation: () => Explanation<OperationDraft>
}

/** Whether the mapping gives meanings to a column's values, or with `operation`, to those in that operation alone. */
export function hasValueMap({ values = {} }: Mapping, column: string, operation?: string): boolean {
  return Object.entries(values).some(([subject, meanings]) => {
    if (Object.values(meanings).every((meaning) => meaning === skipMeaning)) return false
    if (operation === undefined) return subject.toLowerCase() === column.toLowerCase()
    const scope = scopeOf(subject)
    return scope.name.toLowerCase() === column.toLowerCase() && scope.operation === standardName(operation)
  })
}

export function cellOf({ rest }: OperationDraft, column: string): string {
  return valueText(rest?.[column])
}

export function mapAll(columns: readonly string[], target: string): { [column: string]: string } {
  return Object.fromEntries(columns.map((column) => [column, target]))
}

/** Whether operations that agree in `first` always agree in `second`. */
export function determines(
  operations: readonly OperationDraft[],
  first: (operation: OperationDraft) => unknown,
  second: (operation: OperationDraft) => unknown,
): boolean {
  const seen = new Map<unknown, unknown>()
  return operations.every(
    (op) => (seen.get(first(op)) ?? seen.set(first(op), second(op)).get(first(op))) === second(op),
  )
}

export function formatExamples(texts: readonly string[]): string {
  return [...texts.slice(0, 3).map(quoted), ...(texts.length > 3 ? ['…'] : [])].join(', ')
}
