import { canonicalJson } from '../../../base/canonical-json.ts'
import { IntList } from '../../../base/int-list.ts'
import type { Json } from '../../../base/json.ts'
import type { CheckBudget } from '../../check-budget.ts'
import type { Decision } from '../decide/decision.ts'
import { registerModel } from '../models/register.ts'
import { precedes } from '../precedence.ts'
import { search, type SearchResult } from '../search/search.ts'
import { prefixAt, type TimedOperation } from '../timed-operation.ts'
import { BackgroundOperations, sortByDistance } from './background-operations.ts'
import { placeFailedCas } from './failed-cas.ts'
import { noValue, RegisterColumns } from './register-columns.ts'
import { findIllegalWindow } from './shrink-register.ts'
import { findStaleReads, findUnwrittenRead } from './stale-reads.ts'
import { checkZones } from './zones.ts'

/**
 * Checks one register. With distinct values the zone test takes O(n log n), and a failed compare-and-set then only
 * needs a valid position in the order found. All other cases go to the search, with that order as a hint.
 */
export function decideRegister(
  source: readonly TimedOperation[],
  initial: Json,
  budget: CheckBudget,
): Decision {
  const columns = new RegisterColumns(source, initial)
  if (!areDistinct(columns)) return decideBySearch(columns, initial, budget)
  if (!budget.spend(columns.effectiveRows.length)) return { answer: 'unknown' }
  const result = checkZones(columns)
  const sources = (rows: readonly number[]): TimedOperation[] => rows.map((row) => columns.operations[row]!)
  if (result.answer === 'illegal')
    return { answer: 'illegal', core: sources(result.operations), blocked: null }
  const { unplaced, order } = placeFailedCas(columns, result.order, failedCasRows(columns))
  if (unplaced.length === 0)
    return { answer: 'ok', order: sources([...order.items.subarray(0, order.length)]) }
  return (
    findLocalContradiction(unplaced, columns, initial, budget) ??
    decideBySearch(columns, initial, budget, order)
  )
}

function failedCasRows({ effectiveRows, differs }: RegisterColumns): IntList {
  const rows = new IntList()
  for (let i = 0; i < effectiveRows.length; i++)
    if (differs[effectiveRows.items[i]!] !== noValue) rows.push(effectiveRows.items[i]!)
  return rows
}

/**
 * Checks whether a failed compare-and-set contradicts the readers of its value, or the operations concurrent with it,
 * regardless of all other operations. This is much cheaper than refuting the whole history, and finds nearly every
 * violation.
 */
function findLocalContradiction(
  suspects: readonly number[],
  columns: RegisterColumns,
  initial: Json,
  budget: CheckBudget,
): Decision | null {
  const { operations, reads, writes, differs } = columns
  const background = new BackgroundOperations(operations, 'register')
  for (const row of suspects.slice(0, suspectsMax)) {
    const suspect = operations[row]!
    const value = differs[row]!
    const sameValue = operations.filter(
      (op, i) => op === suspect || reads[i] === value || writes[i] === value,
    )
    const concurrent = operations.filter((op) => !precedes(op, suspect) && !precedes(suspect, op))
    for (const [neighbours, count] of [
      [sameValue, 16],
      [concurrent, 8],
      [concurrent, 32],
    ] as const) {
      const core = sortByDistance(suspect, neighbours).slice(0, count)
      const windowColumns = new RegisterColumns([...core, ...background.relevantTo(core)], initial)
      if (decideBySearch(windowColumns, initial, budget.child(stepsPerWindow)).answer === 'illegal')
        return { answer: 'illegal', core, blocked: null }
    }
  }
  return null
}

const suspectsMax = 100
const stepsPerWindow = 10_000

/** True if each observed value has only one writer, and the initial value has none. */
function areDistinct({
  effectiveRows,
  writes,
  hasConditional,
  initial,
  valueCount,
}: RegisterColumns): boolean {
  if (hasConditional) return false
  const isWritten = new Uint8Array(valueCount)
  isWritten[initial] = 1
  for (let i = 0; i < effectiveRows.length; i++) {
    const value = writes[effectiveRows.items[i]!]!
    if (value === noValue) continue
    if (isWritten[value] === 1) return false
    isWritten[value] = 1
  }
  return true
}

/**
 * Runs the general search. If a first attempt of linear length does not decide, the cheap refutations come before the
 * full search: a stale read, a value that nobody wrote, and a short window before the blocked operation. `guess` lists
 * row indexes in a plausible order.
 */
function decideBySearch(
  columns: RegisterColumns,
  initial: Json,
  budget: CheckBudget,
  guess?: IntList,
): Decision {
  const relevantRows = [...columns.operations.keys()].filter((row) => columns.isRelevant(row))
  const source = (row: number): TimedOperation => columns.operations[relevantRows[row]!]!
  const merged = mergeUnobservedValues(columns, relevantRows)
  const ranks = guess === undefined ? {} : { ranks: ranksOf(relevantRows, guess) }
  const attempt = (attemptBudget: CheckBudget): SearchResult =>
    search(registerModel(initial), merged, { budget: attemptBudget, ...ranks })
  let result = attempt(budget.child(firstAttemptSteps + firstAttemptStepsPerOperation * relevantRows.length))
  if (result.answer === 'unknown' && result.blocked !== null && budget.stopped === null) {
    const [stale] = findStaleReads(columns.operations, canonicalJson(initial))
    const refuted = stale ?? findUnwrittenRead(columns.operations, canonicalJson(initial))
    if (refuted !== undefined)
      return { answer: 'illegal', core: null, blocked: refuted, mayFailEarlier: true }
    const blocked = source(result.blocked)
    if (hasViolationNear(columns, blocked, initial, budget)) return { answer: 'illegal', core: null, blocked }
    result = attempt(budget)
  }
  if (result.answer === 'unknown') return { answer: 'unknown' }
  if (result.answer === 'ok') return { answer: 'ok', order: result.order.map(source) }
  return { answer: 'illegal', core: null, blocked: source(result.blocked) }
}

/** The step limit of the first search attempt. Most histories need a few steps per operation. */
const firstAttemptSteps = 20_000
const firstAttemptStepsPerOperation = 4

/** Whether a window that ends at the blocked operation's return, or a little later, is not linearizable. */
function hasViolationNear(
  { operations }: RegisterColumns,
  blocked: TimedOperation,
  initial: Json,
  budget: CheckBudget,
): boolean {
  const later = operations.filter((op) => op.certain && op.return > blocked.return)
  later.sort((a, b) => a.return - b.return)
  for (const lookahead of [0, 4, 16, 64]) {
    const until = lookahead === 0 ? blocked : later[lookahead - 1]
    if (until === undefined) return false
    const prefix = prefixAt(operations, until.return)
    if (findIllegalWindow(prefix, initial, budget, windowOperationsMax) !== null) return true
  }
  return false
}

const windowOperationsMax = 256

function ranksOf(relevantRows: readonly number[], guess: IntList): number[] {
  const rankOf = new Map<number, number>()
  for (let rank = 0; rank < guess.length; rank++) rankOf.set(guess.items[rank]!, rank)
  return relevantRows.map((row) => rankOf.get(row) ?? guess.length)
}

/** Values that no result mentions are indistinguishable. Merging them gives the search fewer kinds of writes. */
function mergeUnobservedValues(columns: RegisterColumns, relevantRows: readonly number[]): TimedOperation[] {
  const isObserved = new Uint8Array(columns.valueCount)
  for (const row of relevantRows) {
    if (columns.reads[row] !== noValue) isObserved[columns.reads[row]!] = 1
    if (columns.differs[row] !== noValue) isObserved[columns.differs[row]!] = 1
  }
  return relevantRows.map((row) => {
    const source = columns.operations[row]!
    const value = columns.writes[row]!
    if (value === noValue || isObserved[value] === 1) return source
    return {
      ...source,
      input: source.f === 'cas' ? [(source.input as readonly Json[])[0]!, unobservedValue] : unobservedValue,
    }
  })
}

/** A placeholder that no Faultline client writes, and that equals no result in this history. */
const unobservedValue: Json = { 'a value that no answer names': true }
