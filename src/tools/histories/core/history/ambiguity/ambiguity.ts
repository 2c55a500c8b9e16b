import type { CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import { explain, type Explanation } from '../explanation.ts'
import type { HistoryPart } from '../history-part.ts'
import { quoted } from '../history-problem.ts'
import { skipMeaning, type Mapping } from '../mapping/mapping.ts'
import type { Column } from '../mapping/record-fields.ts'
import { standardName, standardNames } from '../mapping/standard-names.ts'
import { scopeOf } from '../mapping/value-translation.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import type { HistoryField } from '../reading-report.ts'

/** An aspect of a log, with its readings that explain the data. A verdict is definite only if they all give it. */
export interface Ambiguity {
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
  /** Whether the other readings are plausible only if the first one shows a violation. */
  readonly isOnlyForViolations?: boolean
}

export function isAboutProcess({ readings }: Ambiguity): boolean {
  return Object.values(readings[0]!.map ?? {}).includes('process')
}

/** A log after parsing, with its operations in call order. */
export class ParsedLog {
  readonly operations: readonly OperationDraft[]
  readonly mapping: Mapping
  /** The standard name of each operation name. */
  readonly names: ReadonlyMap<string, string>
  /** Whether the log has Jepsen's format or the documented one, so that its words have their defined meanings. */
  readonly isStandard: boolean
  /** Whether the log is read by the definition of its format, so that no guess may change an outcome. */
  readonly isDeclared: boolean
  readonly columns: readonly Column[]
  /** The columns whose cells the operations retain and the mapping does not explain, and those that hold no field. */
  readonly retained: readonly string[]
  readonly unused: readonly string[]
  #explanation: Explanation<OperationDraft> | undefined
  #explained: Set<OperationDraft> | undefined

  constructor(parts: readonly HistoryPart[], operations: readonly OperationDraft[], mapping: Mapping) {
    this.operations = operations
    this.mapping = mapping
    this.names = standardNames(operations)
    this.isStandard = parts[0]!.isStandard
    this.isDeclared = parts.every((part) => part.isDeclared)
    this.columns = parts.flatMap((part) => part.columns?.columns ?? [])
    const retained = this.columns.filter(
      ({ name, isRetained, isGuessedProcess }) =>
        isRetained && !isGuessedProcess && !hasValueMap(mapping, name),
    )
    this.retained = this.isDeclared ? [] : [...new Set(retained.map(({ name }) => name))]
    this.unused = this.retained.filter((name) => !this.columnsOf('outcome', 'type').includes(name))
  }

  readonly columnsOf = (...fields: HistoryField[]): string[] => [
    ...new Set(
      fields.flatMap((field) => this.columns.filter((it) => it.field === field).map((it) => it.name)),
    ),
  ]

  readonly explanation = (): Explanation<OperationDraft> => (this.#explanation ??= explain(this.operations))

  /** Whether some operation has such a standard name. */
  has(pattern: RegExp): boolean {
    return [...this.names.values()].some((name) => pattern.test(name))
  }

  /** Whether this is a read of a written value, or the write of a value that was read, and has such a name. */
  isExplained(operation: OperationDraft, name: RegExp): boolean {
    this.#explained ??= new Set(this.explanation().explained.flatMap((read) => [read.operation, read.write]))
    return this.#explained.has(operation) && name.test(this.names.get(operation.f)!)
  }

  /** The reads without a result before their key was written. If one succeeded, no error stands for a missing key. */
  get absences(): OperationDraft[] {
    return this.explanation().empty.flatMap(({ operation, write }) => (write === null ? [operation] : []))
  }
}

export type Cell = (operation: OperationDraft) => string
type Property = (operation: OperationDraft) => unknown

/** Whether the mapping gives meanings to a column's values, or with `operation`, to those in that operation alone. */
export function hasValueMap({ values = {} }: Mapping, column: string, operation?: string): boolean {
  return Object.entries(values).some(([subject, meanings]) => {
    if (Object.values(meanings).every((meaning) => meaning === skipMeaning)) return false
    if (operation === undefined) return subject.toLowerCase() === column.toLowerCase()
    const scope = scopeOf(subject)
    return scope.name.toLowerCase() === column.toLowerCase() && scope.operation === standardName(operation)
  })
}

export function cellOf({ rest }: Partial<OperationDraft>, column: string): string {
  return valueText(rest?.[column])
}

/** A client continues under a new name after an unknown outcome. */
export function clientOf({ process }: { readonly process: string }): string {
  return process.replace(/\/\d+$/, '')
}

export function mapAll(columns: readonly string[], target: string): { [column: string]: string } {
  return Object.fromEntries(columns.map((column) => [column, target]))
}

/** Whether operations that agree in `first` always agree in `second`. */
export function determines(all: readonly OperationDraft[], first: Property, second: Property): boolean {
  const seen = new Map<unknown, unknown>()
  return all.every(
    (op) => (seen.get(first(op)) ?? seen.set(first(op), second(op)).get(first(op))) === second(op),
  )
}

export function formatExamples(texts: readonly string[]): string {
  return [...texts.slice(0, 3).map(quoted), ...(texts.length > 3 ? ['…'] : [])].join(', ')
}
