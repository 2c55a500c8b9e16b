import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../history/recorded-history.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import { valueText } from '../../history/value-text.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

/** The maximum number of alternative initial values to try. */
const candidatesMax = 3

type Check = (history: RecordedHistory) => Verdict

/**
 * Re-checks a violation that was found with a guessed initial value. The verdict becomes `unknown` if another initial
 * value makes the history legal. Otherwise the counterexample is the one for the value that explains the longest
 * prefix. Also returns the history that the verdict refers to.
 */
export function retryWithOtherInitialValues(
  verdict: Verdict,
  history: RecordedHistory,
  check: Check,
): [Verdict, RecordedHistory] {
  const others = otherInitialValues(history)
  if (others.length === 0) return [verdict, history]
  const { keysRefuted = [] } = (verdict.witness.data ?? {}) as { readonly keysRefuted?: readonly string[] }
  const refutedKeys = new Set(keysRefuted)
  const refuted = history.operations.filter(({ key }) => refutedKeys.has(valueText(key)))
  const byKey = Map.groupBy(refuted, ({ key }) => valueText(key))
  const hasOtherKeys = refuted.length > 0 && refuted.length < history.operations.length
  // A value that does not explain the refuted keys cannot explain the history, so the other keys need no second check.
  const promising = hasOtherKeys
    ? others.filter((initial) => check({ ...history, operations: refuted, initial }).answer === 'ok')
    : others
  const overallBest = findBestAttempt(verdict, history, promising, check)
  if (overallBest.verdict.answer === 'ok') {
    const values = {
      value: canonicalJson(overallBest.history.initial),
      initial: canonicalJson(history.initial),
    }
    return [
      unknownVerdict(verdict, undecided('unknown-initial-value', 'check.other-beginning', values)),
      history,
    ]
  }
  if (!hasOtherKeys && byKey.size < 2) return withAssumption(overallBest, history)
  // A store that did not start empty may have a different initial value for each key.
  for (const key of keysRefuted) {
    const keyHistory = { ...history, operations: byKey.get(key) ?? history.operations }
    const best = findBestAttempt(check(keyHistory), keyHistory, otherInitialValues(keyHistory), check)
    if (best.verdict.answer !== 'ok') return withAssumption(best, history)
  }
  const reason = undecided('unknown-initial-value', 'logFormat.needsInitialValues')
  return [unknownVerdict(verdict, reason), history]
}

interface Attempt {
  readonly verdict: Verdict
  readonly history: RecordedHistory
}

function findBestAttempt(
  verdict: Verdict,
  history: RecordedHistory,
  others: readonly Json[],
  check: Check,
): Attempt {
  if (others.length === 0) return { verdict, history }
  const returns = new Map(history.operations.map((op) => [op.index, op.return]))
  const violationTimeOf = ({ answer, witness }: Verdict): number =>
    answer === 'illegal'
      ? (returns.get(witness.blocked ?? witness.operations.at(-1) ?? -1) ?? -Infinity)
      : Infinity
  let best: Attempt = { verdict, history }
  for (const initial of others) {
    if (best.verdict.answer === 'ok') break
    const other = { ...history, initial }
    const found = check(other)
    if (found.answer === 'ok' || violationTimeOf(found) > violationTimeOf(best.verdict))
      best = { verdict: found, history: other }
  }
  return best
}

function withAssumption({ verdict, history }: Attempt, guessed: RecordedHistory): [Verdict, RecordedHistory] {
  if (history.initial === guessed.initial || verdict.answer !== 'illegal') return [verdict, history]
  const reason = textFor('logFormat.initialValueNotRecorded', { initial: canonicalJson(history.initial) })
  return [
    { ...verdict, witness: { ...verdict.witness, reasons: [...verdict.witness.reasons, reason] } },
    history,
  ]
}

function unknownVerdict({ check, sentence: found, witness }: Verdict, reason: Undecided): Verdict {
  return { check, ...reason, witness: { ...witness, reasons: [found] } }
}

/**
 * Candidates for the registers' initial value other than the guessed one, since recorders rarely store it. They are
 * values observed before any update of the register completed, starting with those that no operation could have
 * written yet. O(operations).
 */
function otherInitialValues({ operations, initial }: RecordedHistory): Json[] {
  const nameOf = (key: Json): Json => (typeof key === 'object' ? `\0${canonicalJson(key)}` : key)
  /** The time at which each register's first update returned. */
  const firstUpdateReturn = new Map<Json, number>()
  for (const op of operations)
    if (op.outcome === 'ok' && valueWrittenBy(op) !== undefined) {
      const key = nameOf(op.key)
      if (op.return < (firstUpdateReturn.get(key) ?? Infinity)) firstUpdateReturn.set(key, op.return)
    }
  const early = operations.filter(
    (op) => valueReadBy(op) !== undefined && op.call <= (firstUpdateReturn.get(nameOf(op.key)) ?? Infinity),
  )
  const lastReturn = early.reduce((latest, op) => Math.max(latest, op.return), -Infinity)
  /** The time at which a write of each value was first invoked, if an early read may have seen it. */
  const firstWriteCall = new Map<string, number>()
  for (const op of operations) {
    const written = op.call <= lastReturn ? valueWrittenBy(op) : undefined
    if (written === undefined) continue
    const name = canonicalJson([op.key, written])
    firstWriteCall.set(name, Math.min(firstWriteCall.get(name) ?? Infinity, op.call))
  }
  const unwritten = new Map<string, Json>()
  const others = new Map<string, Json>()
  for (const op of early) {
    const seen = valueReadBy(op)!
    const isUnwritten = op.return < (firstWriteCall.get(canonicalJson([op.key, seen])) ?? Infinity)
    ;(isUnwritten ? unwritten : others).set(canonicalJson(seen), seen)
  }
  const found = new Map([...unwritten, ...others])
  found.delete(canonicalJson(initial))
  return [...found.values()].slice(0, candidatesMax)
}

/** Returns the value that the operation may have written. A failed compare-and-set wrote nothing. */
function valueWrittenBy({ f, input, output, outcome }: RecordedOperation): Json | undefined {
  if (outcome === 'fail' || (outcome === 'ok' && f === 'cas' && output === false)) return undefined
  if (f === 'write') return input
  return f === 'cas' && Array.isArray(input) ? (input as readonly Json[])[1] : undefined
}

/**
 * Returns the value that the operation observed. An indeterminate compare-and-set may have found its expected value.
 */
function valueReadBy({ f, input, output, outputKnown, outcome }: RecordedOperation): Json | undefined {
  if (f === 'cas' && outcome !== 'fail' && output !== false) return (input as readonly Json[])[0]
  return f === 'read' && outcome === 'ok' && outputKnown ? output : undefined
}
