import type { Json } from '../../base/json.ts'
import { canonicalJson } from '../../base/canonical-json.ts'
import type { RecordedHistory } from '../../history/recorded-history.ts'
import type { Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { HistoryCheck, HistoryCheckInput } from '../history/history-check.ts'
import { isolationChecks } from '../isolation/isolation-checks.ts'
import type { IsolationLevel } from './isolation-level.ts'
import { LevelSearch, searchFor } from './level-search.ts'
import { isSameValue, stepsOf } from './transaction.ts'
import { checkTransactions } from './check-transactions.ts'

/**
 * Checks transactions over registers, first by cycle detection, which is fast and names the anomaly. Register versions
 * can often be ordered only partially, so a search decides the cases that cycles do not rule out.
 *
 * Reading an unwritten value is a violation, unless the initial values were not stated and that value could be one.
 */
export const registerCheck: HistoryCheck = (input) => {
  const { history } = input
  if (history.isInitialGuessed !== true) return checkRegisters(input, true)
  const verdict = checkRegisters(input, false)
  if (verdict.kind !== 'unknown-initial-value') return verdict
  const assumed = withUnwrittenAsInitial(history)
  const isRuledOut =
    assumed === null || checkRegisters({ ...input, history: assumed }, true).answer === 'illegal'
  return isRuledOut ? checkRegisters(input, true) : verdict
}

/**
 * The check that is named after a level. It gives the same answer as `registerCheck` at that level, and is quicker
 * where the level holds, since it neither names anomalies nor tries other levels.
 */
export function levelCheck(level: IsolationLevel): HistoryCheck {
  return (input) => {
    const [name, constraint] = searchFor(level, input.history.order) ?? []
    // A level that holds with the order of each session holds without it.
    const inSessions = isolationChecks[level]!({ ...input, constraint: 'sessions' })
    const isDecided = constraint === 'sessions' || inSessions.answer === 'ok'
    const searched = isDecided
      ? inSessions
      : name && isolationChecks[name]!({ ...input, constraint: constraint! })
    const isProved = searched && searched.answer === 'ok' && hasDependency(input.history)
    const named = isProved ? searched : registerCheck({ ...input, extraOptions: { level } })
    const verdict = searched && searched.answer === named.answer ? searched : { ...named, check: level }
    if (verdict.answer === 'illegal' || inSessions.answer !== 'illegal') return verdict
    const second = textFor('isolation.notInSessions', { level })
    const sentence = textFor('text.spaced', { first: verdict.sentence, second })
    return { ...verdict, sentence }
  }
}

/** Whether a transaction read a value from another. Without that, `registerCheck` may find no evidence for `ok`. */
function hasDependency({ operations, initial }: RecordedHistory): boolean {
  return operations.some((op) => {
    const steps = op.outcome === 'ok' && op.outputKnown ? stepsOf(op) : []
    const isOwn = (value: Json): boolean =>
      steps.some((step) => step[0] !== 'r' && isSameValue(step[2], value))
    return steps.some(([f, , value]) => f === 'r' && !isSameValue(value, initial) && !isOwn(value))
  })
}

function checkRegisters(input: HistoryCheckInput, isInitialKnown: boolean): Verdict {
  const { history, budget, progress, extraOptions } = input
  const search = new LevelSearch({ ...input, progress: (part) => progress(0.5 + part / 2) })
  const firstHalfProgress = (part: number): void => progress(part / 2)
  return checkTransactions(history, 'register', {
    level: extraOptions.level,
    budget,
    progress: firstHalfProgress,
    search,
    isInitialKnown,
  })
}

/**
 * Returns the history with reads of unwritten values replaced by reads of the initial value; null if a key would need
 * two initial values.
 */
function withUnwrittenAsInitial(history: RecordedHistory): RecordedHistory | null {
  const written = new Set<string>()
  for (const op of history.operations)
    for (const [f, key, value] of stepsOf(op)) if (f !== 'r') written.add(canonicalJson([key, value]))
  const initials = new Map<string, string>()
  let isPossible = true
  const operations = history.operations.map((op) => {
    if (op.outcome !== 'ok' || !op.outputKnown) return op
    const output = stepsOf(op).map(([f, key, value]): Json => {
      const version = canonicalJson([key, value])
      if (written.has(version)) return [f, key, value]
      isPossible &&= (initials.get(canonicalJson(key)) ?? version) === version
      initials.set(canonicalJson(key), version)
      return [f, key, history.initial]
    })
    return { ...op, output }
  })
  return isPossible ? { ...history, operations } : null
}
