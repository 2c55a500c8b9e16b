/** Tries a column that no field uses as a part of the key, a transaction's id, the time, and the previous value. */
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { evidenceMin, explain, sampleSize } from '../explanation.ts'
import { quoted } from '../history-problem.ts'
import { isAnnotation, nameWords } from '../mapping/field-names.ts'
import type { Mapping } from '../mapping/mapping.ts'
import { valueText } from '../../../../../core/history/value-text.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { isStatement } from '../operations/statement-groups.ts'
import {
  cellOf,
  clientOf,
  determines,
  mapAll,
  type Ambiguity,
  type Cell,
  type ParsedLog,
} from './ambiguity.ts'
import { arePreviousValues, renaming } from './result-columns.ts'

/** Groups with more operations than this, on average, are not taken for transactions. */
export const statementsMax = 8

/** `outcome`: the question that the column raises as an outcome, if any. */
export function unusedColumnAmbiguity(log: ParsedLog, name: string, outcome?: Ambiguity): Ambiguity[] {
  const { operations, columnsOf } = log
  const cell: Cell = (op) => cellOf(op, name)
  const filled = operations.filter((op) => cell(op) !== '')
  const updates = arePreviousValues(log, filled, cell) ? [...new Set(filled.map(({ f }) => f))] : []
  const values = { column: quoted(name), f: updates.join(', ') }
  const found = outcome === undefined ? [] : [{ ...outcome, readings: outcome.readings.slice(1) }]
  const ask = (about: 'key' | 'transaction' | 'time' | 'previousValue', reading: Mapping): number =>
    found.push({
      question: textFor(`logFormat.question.${about}Column`, values),
      readings: [reading],
      needsRereading: true,
    })
  const isObject = !isAnnotation(name) && !determines(operations, cell, (op) => op)
  const crossings = isObject && filled.length >= 0.9 * operations.length ? crossingsOf(log, cell) : Infinity
  const { isBefore, isBetween } = placeOf(log, name)
  const isPlausible =
    crossings < evidenceMin && (isBefore || crossings <= log.explanation().explained.length / 9)
  if (isPlausible) ask('key', { map: mapAll([name, ...columnsOf('key')], 'key') })
  // Replicas that share nothing also have reads that never cross, so the data can refute a key but not prove it.
  if (crossings === 0 && isBetween && !determines(operations, clientOf, cell)) return found.slice(-1)
  if (isObject && mayHoldTransactions(log, name, cell)) ask('transaction', { map: { [name]: 'transaction' } })
  if (mayHoldTimes(log, cell)) ask('time', { map: { [name]: 'time' }, order: 'times' })
  const asOutput = mapAll([name, ...columnsOf('output')], 'output')
  if (updates.length > 0) ask('previousValue', { map: asOutput, ...renaming(log, updates, 'get-and-set') })
  const question =
    found.length === 1 ? found[0]!.question : textFor('logFormat.question.columnMeaning', values)
  const readings = [{ map: { [name]: 'ignore' } }, ...found.flatMap((item) => item.readings)]
  const isFirstBest = crossings > 0 && crossings < evidenceMin
  return found.length === 0 ? [] : [{ question, readings, needsRereading: false, isFirstBest }]
}

/** The number of reads that a part of the key would leave unexplained; Infinity if the cells cannot be one. */
export function crossingsOf({ operations, names, columnsOf, explanation }: ParsedLog, cell: Cell): number {
  const [f, ownKey]: [Cell, Cell] = [(op) => op.f, (op) => valueText(op.key)]
  const key: Cell = (op) => `${ownKey(op)}\n${cell(op)}`
  const hasKey = columnsOf('key').length > 0
  const writes = operations.slice(0, sampleSize).filter((op) => names.get(op.f) === 'write')
  // A version, a hash or a size follows from the result of an operation, and as a key would excuse any read.
  const writesMin = (writes.every((op) => /^\d+$/.test(cell(op))) ? 1 : 4) * evidenceMin
  const isPerWrite = writes.length >= writesMin && new Set(writes.map(key)).size >= 0.9 * writes.length
  const [{ empty }, isBlank] = [explanation(), (op: OperationDraft) => /^0?$/.test(cell(op))]
  const isOfResult =
    empty.length >= evidenceMin && empty.every((read) => isBlank(read.operation)) && !writes.some(isBlank)
  const isOfName = determines(operations, f, cell) && determines(operations, cell, f)
  const isMeasured = operations.every((op) => /^(?:-?\d+\.\d+|true|false|)$/i.test(cell(op)))
  const hasOtherKeys = !hasKey && operations.some((op) => op.key !== null || op.f === 'txn')
  if (isOfName || isMeasured || hasOtherKeys || (hasKey && (isPerWrite || isOfResult))) return Infinity
  // A logger's level and message have one value for success.
  const successes = new Set(operations.flatMap((op) => (op.outcome === 'ok' ? [cell(op)] : [])))
  if (determines(operations, ownKey, cell) || (hasKey && successes.size === 1)) return Infinity
  const crossings = (part: readonly OperationDraft[]): number =>
    explain(part).explained.length - explain(part, { key }).explained.length
  // All operations on a few keys rule most columns out, also one that changes rarely, such as a term.
  const keys = new Set(operations.slice(0, evidenceMin).map((op) => op.key))
  const sample = hasKey ? operations.filter((op) => keys.has(op.key)) : operations.slice(0, sampleSize)
  return crossings(sample) >= evidenceMin ? Infinity : crossings(operations)
}

/** A record names its object before the value or a key that has its usual name, mostly right after the operation. */
function placeOf({ columns, columnsOf, mapping }: ParsedLog, name: string) {
  const names = columns.map((column) => column.name)
  const end = columnsOf('key').find((key) => !mapping.map?.[key]) ?? columnsOf('value')[0]
  const distance = names.indexOf(name) - names.indexOf(columnsOf('f')[0]!)
  const isBefore = names.indexOf(name) < names.indexOf(end!)
  return { isBefore, isBetween: isBefore && (distance === 1 || distance === 2) }
}

/** Whether the log has statements, and the name of a column says that it groups them. */
export function isNamedForTransactions(log: ParsedLog, name: string): boolean {
  return nameWords(name).some((word) => /^(?:tx|txn|transaction|x)(?:id)?$/.test(word)) && hasStatements(log)
}

export function hasStatements({ operations, names }: ParsedLog): boolean {
  return [...names.values()].every(isStatement) && operations.some(({ key }) => key !== null)
}

/** The statements of a transaction are a few consecutive operations of one process. */
function mayHoldTransactions(log: ParsedLog, name: string, cell: Cell): boolean {
  if (isNamedForTransactions(log, name)) return true
  if (!hasStatements(log)) return false
  const { operations } = log
  const [current, seen] = [new Map<string, string>(), new Set<string>()]
  for (const op of operations) {
    if (cell(op) === '' || (seen.has(cell(op)) && current.get(op.process) !== cell(op))) return false
    current.set(op.process, cell(op))
    seen.add(cell(op))
  }
  return seen.size > current.size || (seen.size > 1 && operations.length <= statementsMax * seen.size)
}

/** In a log of events without times: numbers or dates that increase within each process, but not from line to line. */
function mayHoldTimes({ operations, columnsOf }: ParsedLog, cell: Cell): boolean {
  if (columnsOf('type').length === 0 || columnsOf('time').length > 0) return false
  const isBefore = (a = '', b = ''): boolean =>
    Number.isNaN(Number(b)) ? a < b : a === '' || Number(a) < Number(b)
  const latest = new Map<string, string>()
  let [last, goesBack] = ['', false]
  for (const op of operations.toSorted((a, b) => a.return - b.return || 0)) {
    if (!/^\d[\d.:TZ+ -]*$/.test(cell(op)) || !isBefore(latest.get(op.process), cell(op))) return false
    goesBack ||= last !== '' && isBefore(cell(op), last)
    latest.set(op.process, (last = cell(op)))
  }
  return goesBack
}
