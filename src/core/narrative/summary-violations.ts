/** The violations of a run, and the operations that demonstrate them. */
import { checkInfoOf } from '../model/results/check-table.ts'
import type { HistoryOperation } from '../trace/history.ts'
import type { Verdict } from '../model/verdict.ts'
import { briefAnswerText, itemsShownMax, resultOf } from '../model/results/brief-answer.ts'
import { isReadOnly } from '../model/operation.ts'
import { operationText } from '../model/display/operation-text.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import type { ViolationKind } from '../model/results/finding.ts'

/** A violated guarantee. */
export interface ViolatedCheck {
  readonly verdict: Verdict
  /** True for a protocol invariant, which clients cannot observe; false for a check of the clients' history. */
  readonly isRule: boolean
}

/** Whether the check is a protocol invariant rather than a check of the clients' history. */
function isInvariantOf(info: ProtocolInfo, check: string): boolean {
  return checkInfoOf(check).kind === 'durability' || info.names.invariant.includes(check)
}

/** Returns the violated checks, earliest first. Runs of older releases do not record the time. */
export function violatedChecks(info: ProtocolInfo, verdicts: readonly Verdict[]): readonly ViolatedCheck[] {
  const lastUs = Number.MAX_SAFE_INTEGER
  return verdicts
    .filter(({ answer }) => answer === 'illegal')
    .map((verdict) => ({ verdict, isRule: isInvariantOf(info, verdict.check) }))
    .sort((a, b) => (a.verdict.atUs ?? lastUs) - (b.verdict.atUs ?? lastUs))
}

/** The worst violation that clients could observe, or null. */
export function clientVisibleViolation(violations: readonly ViolatedCheck[]): Verdict | null {
  const clientVisible = violations.filter(({ isRule }) => !isRule).map(({ verdict }) => verdict)
  const guaranteed = clientVisible.filter(({ promised }) => promised !== false)
  const worst = guaranteed.length > 0 ? guaranteed : clientVisible
  // A lost write also violates linearizability or convergence. The checker that reports it as lost is preferred,
  // because it names the anomaly.
  return (
    worst.find((verdict) => verdict.kind === 'lost-write' || verdict.kind === 'lost-message') ??
    worst[0] ??
    null
  )
}

/** The client operations that show a violation. */
export interface Contradiction {
  readonly check: string
  readonly anomaly: ViolationKind
  readonly lines: readonly CatalogueText[]
  /** The response that completes the counterexample, or else the impossible one; and the earlier one that it contradicts. */
  readonly seen: HistoryOperation | null
  readonly before: HistoryOperation | null
}

/** `operations` is the verdict's counterexample; empty if it is not known yet. */
export function contradictionOf(
  verdict: Verdict,
  violations: readonly ViolatedCheck[],
  operations: readonly HistoryOperation[],
): Contradiction {
  const anomaly = anomalyOf(verdict, violations)
  const ordered = operations.toSorted((a, b) => endUs(a) - endUs(b))
  const results = ordered.filter(hasResult)
  const blocked = results.find(({ index }) => index === verdict.witness.blocked)
  const completing = [blocked ?? [], results.toReversed()].flat().find((op) => endUs(op) === verdict.atUs)
  const seen = completing ?? blocked ?? results.at(-1) ?? ordered.at(-1) ?? null
  return {
    check: verdict.check,
    anomaly,
    lines: [
      verdict.witness.reasons.find((step) => step.kind === 'missing-write') ?? verdict.sentence,
      ...verdict.witness.reasons.filter((step) => step.kind === 'message-trail').slice(0, 1),
    ],
    seen,
    before: seen === null || !missedWriteAnomalies.has(anomaly) ? null : contradictedBy(seen, ordered),
  }
}

export function endUs({ returnUs, callUs }: HistoryOperation): number {
  return returnUs ?? callUs
}

/** Describes how an operation ended, neutrally, because most operations of a counterexample are correct. */
export function describeOutcome(historyOperation: HistoryOperation): CatalogueText {
  const { client, operation, outcome, value } = historyOperation
  const text = operationText(operation)
  if (outcome !== 'ok')
    return textFor(outcome === 'fail' ? 'story.failed' : 'story.unknown', { client, text })
  if (!hasResult(historyOperation)) return textFor('story.wrote', { client, text })
  if (!isReadOnly(operation) || !('key' in operation))
    return textFor('story.answered', { client, text: briefAnswerText(operation, value) })
  const { key } = operation
  const result = resultOf(operation, value)
  if (result === null) return textFor('story.readNothing', { client, key })
  return Array.isArray(result) && result.length > itemsShownMax
    ? textFor('story.readMany', { client, key, count: result.length })
    : textFor('story.read', { client, key, value: JSON.stringify(result) })
}

function hasResult({ operation, outcome, value }: HistoryOperation): boolean {
  return outcome === 'ok' && (value !== null || isReadOnly(operation))
}

/**
 * Returns the last effective operation that ended before the read. Returns null for a counter, because a sum does not
 * show which increment is missing.
 */
function contradictedBy(
  read: HistoryOperation,
  ordered: readonly HistoryOperation[],
): HistoryOperation | null {
  const before = ordered.findLast(
    (historyOperation) =>
      historyOperation !== read &&
      historyOperation.outcome === 'ok' &&
      historyOperation.value !== false &&
      endUs(historyOperation) <= read.callUs,
  )
  return before === undefined || before.operation.f === 'increment' ? null : before
}

/** Anomalies in which a read contradicts one earlier operation. */
const missedWriteAnomalies: ReadonlySet<ViolationKind> = new Set([
  'lost-write',
  'lost-message',
  'stale-read',
  'missing-element',
  'overwritten-value',
  'non-monotonic-read',
  'resurrected-value',
])

export function anomalyOf(verdict: Verdict, violations: readonly ViolatedCheck[]): ViolationKind {
  // Linearizability shows only that a read lacks an element; the set checker knows whether it ever returned.
  const isSetAnomaly = verdict.kind === 'missing-element'
  const setVerdict = isSetAnomaly
    ? violations.find((other) => other.verdict.check === 'set')?.verdict
    : undefined
  const named = setVerdict ?? verdict
  return named.answer === 'illegal' ? named.kind : 'contradiction'
}
