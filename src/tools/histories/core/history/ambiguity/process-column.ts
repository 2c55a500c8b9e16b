/**
 * Questions a column that was guessed for the process. Any column fits as the process if the operations with one value
 * never overlap, and a log that names no client may have its outcomes, objects or transactions there.
 */
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { evidenceMin, sampleSize, timing } from '../explanation.ts'
import { quoted } from '../history-problem.ts'
import { isAnnotation } from '../mapping/field-names.ts'
import type { Mapping } from '../mapping/mapping.ts'
import { isRead } from '../operations/operation-repairs.ts'
import { cellOf, hasValueMap, type Ambiguity, type Cell, type ParsedLog } from './ambiguity.ts'
import { codeAmbiguity, columnCodes } from './outcome-columns.ts'
import { crossingsOf, hasStatements, isNamedForTransactions, statementsMax } from './unused-columns.ts'

export function processColumnAmbiguity(log: ParsedLog): Ambiguity[] {
  const name = log.columns.find(({ isGuessedProcess, isRetained }) => isGuessedProcess && isRetained)?.name
  if (name === undefined) return []
  const cell: Cell = (op) => cellOf(op, name)
  const ask = (others: readonly Mapping[], isOnlyForViolations: boolean): Ambiguity[] => {
    const question = textFor('logFormat.question.processColumn', { column: quoted(name) })
    const readings = [{ map: { [name]: 'process' } }, ...others]
    return others.length === 0 ? [] : [{ question, readings, needsRereading: false, isOnlyForViolations }]
  }
  const asTransactions = { map: { [name]: 'transaction_and_process' } }
  if (isNamedForTransactions(log, name)) return ask([asTransactions], false)
  const codes = hasValueMap(log.mapping, name) ? [] : columnCodes(log, name)
  const [outcomes] = codeAmbiguity(codes)
  // The values themselves name a failure.
  if (outcomes?.needsRereading === true) return ask(outcomes.readings, false)
  const successes = codes.filter(({ meanings }) => meanings.length === 1).map(({ text }) => text)
  const asCodes =
    outcomes === undefined || showsClients(log, cell, successes) ? [] : outcomes.readings.slice(1)
  const isOnlyForViolations = asCodes.length === 0 || !hasRareReadOfFailure(log, cell, successes)
  // With one success among the codes, they pass whenever keys would.
  const isCovered = asCodes.length > 0 && successes.length === 1
  // One read of a value that was written with another cell refutes a key.
  const mayHoldKeys = !isCovered && !isAnnotation(name) && crossingsOf(log, cell) === 0
  const others = [
    ...asCodes,
    ...(mayHoldKeys ? [{ map: { [name]: 'key_and_process' } }] : []),
    ...(hasStatements(log) && areShortLived(log, cell) ? [asTransactions] : []),
  ]
  // A counterexample within one key also holds if the keys are clients.
  const weakest = mayHoldKeys && asCodes.length === 0 ? { weakest: 1 } : {}
  return ask(others, isOnlyForViolations).map((ambiguity) => ({ ...ambiguity, ...weakest }))
}

/** Transactions are many, and each has a few statements. Clients are few, and go on. */
function areShortLived({ operations }: ParsedLog, cell: Cell): boolean {
  const { size } = new Set(operations.map(cell))
  return size >= 4 * evidenceMin && size < operations.length && operations.length <= statementsMax * size
}

/** Most updates have a code of success, whereas clients may share them in any way, and run at the same time. */
function showsClients({ operations }: ParsedLog, cell: Cell, successes: readonly string[]): boolean {
  const sample = operations.slice(0, sampleSize)
  const updates = sample.filter((op) => !isRead(op)).map(cell)
  const isDominant = (text: string): boolean =>
    updates.filter((it) => it === text).length > 0.75 * updates.length
  return (
    !successes.some(isDominant) &&
    timing(sample.map((op) => ({ ...op, process: '' }))).overlaps >= evidenceMin
  )
}

/**
 * Whether, as codes, the cells would show a few reads of a failed write among many others: the kind of bug that a log is
 * recorded to find. Writes before the first success are rather those of a client that sets the store up.
 */
function hasRareReadOfFailure(log: ParsedLog, cell: Cell, successes: readonly string[]): boolean {
  const { explained } = log.explanation()
  const start = log.operations.find((op) => successes.includes(cell(op)))?.call ?? Infinity
  const count = explained.filter(({ write }) => !successes.includes(cell(write)) && write.call > start).length
  return count > 0 && count < evidenceMin && count <= explained.length / 9
}
