/** Tries unused columns as a part of the key, and as the id of a transaction. */
import { textFor } from '../../text/catalogue-text.ts'
import { evidenceMin, explain, type Explanation } from '../explanation.ts'
import { isAnnotation, nameWords } from '../field-names.ts'
import { quoted } from '../history-problem.ts'
import type { OperationDraft } from '../operation-draft.ts'
import { isStatement } from '../statement-groups.ts'
import { valueText } from '../value-translation.ts'
import { cellOf, determines, mapAll, type Ambiguity, type ParsedLog } from './ambiguity.ts'

/** With one value per process and more statements than this, a column describes the process. */
const statementsMax = 8
/** A column is first tried on this many operations, which rule most columns out. */
const sampleSize = 2000

/** A column with two random values agrees with this many reads once in a thousand logs. */
const agreementsMin = 10

/** `isDisputed`: the column may hold something else, so it is not assumed to be a key. */
export function identityAmbiguity(log: ParsedLog, column: string, isDisputed: boolean): Ambiguity | null {
  const { operations, names } = log
  if (isAnnotation(column) || [...names.values()].includes('txn')) return null
  const isNamed = nameWords(column).some((word) => /^(?:tx|txn|transaction|x)(?:id)?$/.test(word))
  const cells = operations.map((op) => cellOf(op, column)).filter((cell) => cell !== '')
  const distinct = new Set(cells).size
  if (distinct === cells.length || (distinct < 2 && !isNamed)) return null
  const isKeyLike =
    cells.length >= 0.9 * operations.length &&
    !cells.every((cell) => /^(?:-?\d+\.\d+|true|false)$/i.test(cell))
  const key = isKeyLike ? keyAmbiguity(log, column, isDisputed) : null
  if (key?.needsRereading === true || !mayHoldTransactions(log, column, isNamed)) return key
  return {
    kind: 'transaction',
    question: textFor('logFormat.question.transactionColumn', { column: quoted(column) }),
    readings: [
      { map: { [column]: 'ignore' } },
      { map: { [column]: 'transaction' } },
      ...(key?.readings.slice(1) ?? []),
    ],
    needsRereading: false,
  }
}

function keyAmbiguity(log: ParsedLog, column: string, isDisputed: boolean): Ambiguity | null {
  const { operations, names, columnsOf } = log
  const cell = (op: OperationDraft): string => cellOf(op, column)
  const key = (op: OperationDraft): string => `${valueText(op.key)}\n${cell(op)}`
  const keyColumns = columnsOf('key')
  // Keys that were taken out of the values cannot be combined with a column.
  if (keyColumns.length === 0 && operations.some((op) => op.key !== null)) return null
  if (determines(operations, (op) => valueText(op.key), cell)) return null
  if (determines(operations, (op) => op.f, cell) && determines(operations, cell, (op) => op.f)) return null
  const writes = operations.slice(0, sampleSize).filter(({ f }) => names.get(f) === 'write')
  // A version or a hash would make every write an object of its own, and so excuse any read.
  const isPerWrite =
    writes.length >= (writes.every((op) => /^\d+$/.test(cell(op))) ? evidenceMin : 4 * evidenceMin) &&
    new Set(writes.map(key)).size >= 0.9 * writes.length
  if (isPerWrite && keyColumns.length > 0) return null
  const crossings = (part: readonly OperationDraft[], before: Explanation<OperationDraft>): number =>
    before.explained.length - explain(part, { key }).explained.length
  // All operations on a few keys also show a column that changes rarely, such as a term.
  const sampledKeys = new Set(operations.slice(0, evidenceMin).map((op) => op.key))
  const sample =
    keyColumns.length === 0
      ? operations.slice(0, sampleSize)
      : operations.filter((op) => sampledKeys.has(op.key))
  if (sample.length < operations.length && crossings(sample, explain(sample)) >= evidenceMin) return null
  const crossCount = crossings(operations, log.explanation())
  if (crossCount >= evidenceMin) return null
  // A key is known before the read. A size or a writer follows from its result, and is missing without one.
  const cellsWritten = new Set(writes.map(cell))
  const { empty } = log.explanation()
  const isOfResult =
    empty.length >= evidenceMin &&
    empty.every(({ operation }) => cell(operation) === cell(empty[0]!.operation))
  if (
    isOfResult &&
    keyColumns.length > 0 &&
    /^0?$/.test(cell(empty[0]!.operation)) &&
    !cellsWritten.has(cell(empty[0]!.operation))
  )
    return null
  const asKey = { map: mapAll([column, ...keyColumns], 'key') }
  // Clients that each see only their own writes are a fault of the system, not separate objects.
  const isKey =
    crossCount === 0 &&
    !isDisputed &&
    !isPerWrite &&
    !determines(operations, (op) => op.process, cell) &&
    separatesReads(log, cell)
  return {
    kind: 'key',
    question: textFor('logFormat.question.keyColumn', { column: quoted(column) }),
    readings: isKey ? [asKey] : [{ map: { [column]: 'ignore' } }, asKey],
    needsRereading: isKey,
    isFirstBest: crossCount > 0,
  }
}

/** Whether reads often passed over the latest update for one with their own value of the column. */
function separatesReads(
  { operations, names, explanation }: ParsedLog,
  cell: (op: OperationDraft) => string,
): boolean {
  const isUpdate = ({ f }: OperationDraft): boolean => /^(?:write|delete)$/.test(names.get(f)!)
  const updated = new Set(operations.filter(isUpdate).map(cell))
  const latest = new Map<string, OperationDraft>()
  let [reads, passes] = [0, 0]
  for (const op of operations) {
    const update = latest.get(valueText(op.key))
    if (op.outcome !== 'ok') continue
    if (isUpdate(op)) latest.set(valueText(op.key), op)
    else if (names.get(op.f) === 'read' && update !== undefined && updated.has(cell(op))) {
      reads++
      if (cell(update) !== cell(op) && valueText(update.input) !== valueText(op.output)) passes++
    }
  }
  return (
    passes >= Math.max(evidenceMin, reads / 5) && passes + explanation().explained.length >= agreementsMin
  )
}

/** The statements of a transaction are consecutive operations of one process. */
function mayHoldTransactions({ operations, names }: ParsedLog, column: string, isNamed: boolean): boolean {
  if (![...names.values()].every(isStatement) || operations.every(({ key }) => key === null)) return false
  if (isNamed) return true
  const current = new Map<string, string>()
  const sizes = new Map<string, number>()
  for (const op of operations) {
    const cell = cellOf(op, column)
    if (cell === '' || (sizes.has(cell) && current.get(op.process) !== cell)) return false
    current.set(op.process, cell)
    sizes.set(cell, (sizes.get(cell) ?? 0) + 1)
  }
  return sizes.size > current.size || [...sizes.values()].every((size) => size <= statementsMax)
}
