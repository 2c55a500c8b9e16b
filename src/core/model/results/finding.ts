/** The kinds of a check's findings. Code branches on these, and never on a message's key or text. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

/** Each kind has a headline in the catalogue, under `violation.`. */
export const violationKinds = [
  /** No read returns an acknowledged write any more. */
  'lost-write',
  /** A queue or log never delivered an acknowledged message. */
  'lost-message',
  /** A read missed an acknowledged write that is not lost. */
  'stale-read',
  /** A read missed an element of a set or list. The check cannot tell whether the element is lost. */
  'missing-element',
  /** A read returned a value after another had replaced it. The check cannot tell whether the other is lost. */
  'overwritten-value',
  'missing-transfer',
  'non-monotonic-read',
  'non-repeatable-read',
  /** A read showed a write that was aborted, or that its transaction replaced before committing. */
  'dirty-read',
  /** A read returned before the write that it shows began. */
  'future-read',
  /** A read returned a value that no operation had written by then. */
  'unwritten-value',
  'resurrected-value',
  /** Two updates replaced the same version. */
  'lost-update',
  'duplicate-element',
  'duplicate-id',
  'wrong-order',
  'skipped-message',
  'wrong-count',
  'wrong-balance',
  /** A reply does not have the form or content that its request requires. */
  'wrong-reply',
  'mutual-exclusion',
  'stale-token',
  'disagreement',
  'divergence',
  'dependency-cycle',
  /** No order of the operations explains their results, and no more specific kind applies. */
  'contradiction',
  /** Requests were not served when the check requires it. */
  'unavailability',
  /** An invariant of the protocol, which clients cannot observe. */
  'invariant',
  'sent-before-durable',
  /** A user's code threw. */
  'exception',
  /** A node of a built-in protocol failed an assertion. */
  'assertion',
  /** A process of a real system exited by itself. */
  'node-died',
] as const

export type ViolationKind = (typeof violationKinds)[number]

export const unknownReasons = [
  /** The check reached its limit of steps, time or memory. */
  'limit',
  'cancelled',
  /** The run's faults left too little to check, as when no read succeeded. Another seed may leave more. */
  'no-evidence',
  /** The history lacks operations that the check needs. */
  'incomplete-history',
  'malformed-history',
  /** A process has two operations outstanding. */
  'busy-process',
  'no-real-time',
  'unknown-initial-value',
  /** The history can be read in several ways, which give different answers. */
  'ambiguous',
  /** The check does not apply to this input. */
  'unsupported',
  /** The check found no violation, but its method can miss one. */
  'inconclusive',
  'light-recording',
  'aborted-run',
  'host-overloaded',
  /** The experiment allows outages of any length. */
  'not-required',
  /** A node waits for a lost peer, as its protocol requires. */
  'blocked',
] as const

export type UnknownReason = (typeof unknownReasons)[number]

export interface Finding {
  readonly kind: ViolationKind
  readonly sentence: CatalogueText
}

export interface Undecided {
  readonly answer: 'unknown'
  readonly kind: UnknownReason
  readonly sentence: CatalogueText
}

/** A check's answer, with a sentence that states what was checked and found. */
export type Conclusion =
  /** `invariant-held`: the sentence says only that the invariant held in all events. */
  | { readonly answer: 'ok'; readonly kind?: 'invariant-held'; readonly sentence: CatalogueText }
  | (Finding & { readonly answer: 'illegal' })
  | Undecided

export function findingOf(kind: ViolationKind, key: string, values: CatalogueText['values'] = {}): Finding {
  return { kind, sentence: textFor(key, values) }
}

export function undecided(kind: UnknownReason, key: string, values: CatalogueText['values'] = {}): Undecided {
  return { answer: 'unknown', kind, sentence: textFor(key, values) }
}

export const stepKinds = ['rule', 'missing-write', 'message-trail', 'omitted-findings'] as const

/** A sentence of a counterexample. An ordinary step of the argument has no kind. */
export interface Step extends CatalogueText {
  readonly kind?: (typeof stepKinds)[number]
}

/** The step that counts the findings that a verdict does not list. */
export function omittedFindings(count: number): Step {
  return { kind: 'omitted-findings', ...textFor('check.more', { count }) }
}
