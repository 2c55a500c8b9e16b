/**
 * A lab's step has checks, such as "a read was stale during the partition". A check that passes may name its evidence: the
 * event of the run that satisfied it. This file picks the one piece of evidence that the step is about, so that headings,
 * charts, explanations and reports all point at the same read or transaction.
 */
import { unreachable } from '../../base/unreachable.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { LabCheck, LabCheckItem } from '../lab.ts'

/** A check that something does not happen, or that bounds a figure of the whole run, has no evidence. */
export type Evidence =
  | { readonly kind: 'fault'; readonly atUs: number }
  /**
   * An election, an answer, a heal or a node's note. `answer` states it if the student made that request and no other.
   * `noteSeq` is the position of a note in the trace.
   */
  | {
      readonly kind: 'moment'
      readonly atUs: number
      readonly answer?: CatalogueText
      readonly noteSeq?: number
    }
  | { readonly kind: 'crash'; readonly atUs: number; readonly seq: number }
  | { readonly kind: 'violation'; readonly atUs: number; readonly check: string }
  | StaleRead
  | BlockedTransaction

export interface StaleRead {
  readonly kind: 'read'
  /** The time of its answer. */
  readonly atUs: number
  readonly callUs: number
  readonly client: ClientId
  /** The operation and its result, as a client's row shows them. */
  readonly request: string
  readonly result: string
  /** The time at which the oldest write that it misses was acknowledged. */
  readonly missedUs: number
  /** The kind of the fault during which the check counts reads; `run` if it counts all. */
  readonly during: string
}

export interface BlockedTransaction {
  readonly kind: 'transaction'
  /** The time at which the node reported that it was in doubt. */
  readonly atUs: number
  readonly node: NodeId
  readonly txid: string
  /** Null if the node has not learned it. */
  readonly outcome: { readonly atUs: number; readonly decision: string } | null
}

export interface StepEvidence {
  /** The read, transaction or violation that the step is about; null if its checks have accepted none. */
  readonly subject: Evidence | null
  /** The step does not count wrong reads before this time, at which its fault began. */
  readonly countsFromUs: number
  /** The start of each fault, and the time of each crash, that its checks have accepted. */
  readonly faultsUs: readonly number[]
  /** The evidence of each check, in their order. */
  readonly byCheck: readonly (Evidence | null)[]
}

export const noEvidence: StepEvidence = { subject: null, countsFromUs: 0, faultsUs: [], byCheck: [] }

/** The most specific first. */
const subjectKinds: readonly Evidence['kind'][] = ['read', 'transaction', 'violation']

/** `items` are the results of the `checks`, in the same order. */
export function stepEvidence(
  checks: readonly LabCheck[],
  items: readonly (LabCheckItem | null)[],
): StepEvidence {
  const byCheck = items.map((item) => item?.evidence ?? null)
  const accepted = byCheck.filter((evidence) => evidence !== null)
  const faultsUs = accepted.filter(({ kind }) => kind === 'fault' || kind === 'crash').map(({ atUs }) => atUs)
  // If the step has shown lost writes, that loss is its point. Its stale reads are only a symptom, and are not pointed
  // out.
  const showsLoss = checks.some((check, index) => asksFor('lostWrites', check) && items[index]?.passed)
  if (showsLoss) return { ...noEvidence, faultsUs, byCheck }
  return {
    subject: mostSpecific(accepted),
    countsFromUs: countingStartUs(checks, accepted),
    faultsUs,
    byCheck,
  }
}

function mostSpecific(accepted: readonly Evidence[]): Evidence | null {
  for (const kind of subjectKinds) {
    const subject = accepted.findLast((evidence) => evidence.kind === kind)
    if (subject !== undefined) return subject
  }
  return null
}

/** The start of the step's fault, if the step counts only the stale reads during a fault; otherwise 0. */
function countingStartUs(checks: readonly LabCheck[], accepted: readonly Evidence[]): number {
  const countsOnlyDuringFault = checks.some(
    (check) => asksFor('staleReads', check) && (check.during ?? 'run') !== 'run',
  )
  const fault = accepted.find(({ kind }) => kind === 'fault')
  return countsOnlyDuringFault && fault !== undefined ? fault.atUs : 0
}

/** Whether the check asks that something happens, so that one event meets it. */
export function canHaveEvidence(check: LabCheck): boolean {
  if (check.kind === 'verdict') return check.answer === 'illegal'
  if (check.kind === 'noted') return (check.min ?? 0) > 0
  if (check.kind === 'measure') return asksFor('staleReads', check)
  return check.kind !== 'ratio' && check.kind !== 'minority-silent' && check.kind !== 'no-inert-fault'
}

/** Whether the check requires that the run has such anomalies. */
export function asksFor(
  measure: 'staleReads' | 'lostWrites',
  check: LabCheck,
): check is LabCheck & { kind: 'measure' } {
  return check.kind === 'measure' && check.measure === measure && (check.min ?? 0) > 0
}

/** Null if the check's own sentence says it all, or if a later step may ask the student to find the event. */
export function evidenceText(evidence: Evidence | null | undefined): CatalogueText | null {
  if (evidence === null || evidence === undefined) return null
  switch (evidence.kind) {
    case 'read': {
      const { client, request, result, callUs, missedUs } = evidence
      const times = { called: secondsText(callUs), missed: secondsText(missedUs) }
      return textFor('labStep.evidence.read', { client, request, result, ...times })
    }
    case 'transaction': {
      const { node, txid, outcome } = evidence
      if (outcome === null) return textFor('labStep.evidence.inDoubt', { node, txid })
      const values = { node, txid, decision: outcome.decision, at: secondsText(outcome.atUs) }
      return textFor('labStep.evidence.decided', values)
    }
    case 'moment':
      return evidence.answer ?? null
    case 'fault':
    case 'crash':
    case 'violation':
      return null
    default:
      return unreachable(evidence)
  }
}

export function staleReadTitle({ atUs, during }: StaleRead): CatalogueText {
  return textFor('labStep.evidence.readTitle', { at: secondsText(atUs), during })
}

export function secondsText(timeUs: number): string {
  return (timeUs / 1_000_000).toFixed(3)
}
