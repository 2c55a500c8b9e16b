import type { Outcome } from '../../../../../core/model/operation.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import type { Column, Members, RecordFields } from './record-fields.ts'
import { valueText } from '../../../../../core/history/value-text.ts'

/** The records that agree in every column that says how an operation ended. */
export interface RecordKind {
  readonly cells: readonly { readonly column: Column; readonly text: string }[]
  /** The line of the first such record. */
  readonly line: number
  /** For each outcome that such records gave an operation, the first of these operations. */
  readonly operations: { [outcome in Outcome]?: OperationDraft }
  /** The line of the first read among them that has a value and does not count as successful. */
  discardedReadLine: number | null
}

/** Collects the values in the columns of outcomes and event types. */
export class OutcomeCells {
  readonly #kinds = new Map<string, RecordKind>()
  #columns: readonly Column[] = []
  #columnCount = 0

  get kinds(): RecordKind[] {
    return [...this.#kinds.values()]
  }

  /** `operation`: the one that the record completes, if any. */
  observe(
    fields: RecordFields,
    members: Members,
    line: number,
    operation: OperationDraft | null,
  ): RecordKind {
    if (this.#columnCount !== fields.size) {
      this.#columnCount = fields.size
      this.#columns = fields.columns.filter(
        ({ field, isTranslated }) => field === 'outcome' || field === 'type' || isTranslated,
      )
    }
    const columns = this.#columns
    const label =
      columns.length === 1
        ? valueText(members[columns[0]!.name])
        : columns.map(({ name }) => `\0${valueText(members[name])}`).join('')
    let kind = this.#kinds.get(label)
    if (kind === undefined) {
      const cells = columns.map((column) => ({ column, text: valueText(members[column.name]) }))
      this.#kinds.set(label, (kind = { cells, line, operations: {}, discardedReadLine: null }))
    }
    if (operation !== null) kind.operations[operation.outcome] ??= operation
    return kind
  }
}
