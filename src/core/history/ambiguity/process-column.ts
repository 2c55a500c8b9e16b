/**
 * Questions a column that was guessed for the process. Any column fits as the process if the operations with one value
 * never overlap, and a log that names no client may have its outcomes, objects or transactions there.
 */
import { textFor } from '../../text/catalogue-text.ts'
import { evidenceMin, sampleSize, timing } from '../explanation.ts'
import { isAnnotation } from '../field-names.ts'
import { quoted } from '../history-problem.ts'
import type { Mapping } from '../mapping.ts'
import { isRead } from '../operation-repairs.ts'
import { cellOf, hasValueMap, mapAll, type Ambiguity, type Cell, type ParsedLog } from './ambiguity.ts'
import { codeAmbiguity, columnCodes } from './outcome-columns.ts'
import { crossingsOf, isNamedForTransactions, placeOf } from './unused-columns.ts'

export function processColumnAmbiguity(log: ParsedLog): Ambiguity[] {
  const name = log.columns.find(({ isGuessedProcess, isRetained }) => isGuessedProcess && isRetained)?.name
  if (name === undefined) return []
  const cell: Cell = (op) => cellOf(op, name)
  const ask = (others: readonly Mapping[], isOnlyForViolations: boolean): Ambiguity[] => {
    const question = textFor('logFormat.question.processColumn', { column: quoted(name) })
    const readings = [{ map: { [name]: 'process' } }, ...others]
    return others.length === 0 ? [] : [{ question, readings, needsRereading: false, isOnlyForViolations }]
  }
  if (isNamedForTransactions(log, name)) return ask([{ map: { [name]: 'transaction_and_process' } }], false)
  const codes = hasValueMap(log.mapping, name) ? [] : columnCodes(log, name)
  const [outcomes] = codeAmbiguity(codes)
  // The values themselves name a failure.
  if (outcomes?.needsRereading === true) return ask(outcomes.readings, false)
  const successes = codes.filter(({ meanings }) => meanings.length === 1).map(({ text }) => text)
  const asCodes =
    outcomes === undefined || showsClients(log, cell, successes) ? [] : outcomes.readings.slice(1)
  // With one success among the codes, they pass whenever keys would, and a column after the value is more likely theirs.
  if (asCodes.length > 0 && successes.length === 1 && !placeOf(log, name).isBefore) return ask(asCodes, true)
  // One read of a value that was written with another cell refutes a key.
  const mayHoldKeys = !isAnnotation(name) && crossingsOf(log, cell) === 0
  const asKey = { map: { [name]: 'key_and_process', ...mapAll(log.columnsOf('key'), 'key') } }
  return ask([...asCodes, ...(mayHoldKeys ? [asKey] : [])], true)
}

/** Most updates have a code of success, whereas clients may share them in any way, and run at the same time. */
function showsClients({ operations }: ParsedLog, cell: Cell, successes: readonly string[]): boolean {
  const sample = operations.slice(0, sampleSize)
  const updates = sample.filter((op) => !isRead(op)).map(cell)
  const isUsual = (text: string): boolean =>
    updates.filter((it) => it === text).length > 0.75 * updates.length
  return (
    !successes.some(isUsual) && timing(sample.map((op) => ({ ...op, process: '' }))).overlaps >= evidenceMin
  )
}
