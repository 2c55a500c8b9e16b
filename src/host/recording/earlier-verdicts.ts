/**
 * Releases up to 0.3.0 stored verdicts without kinds. These tables list the keys of their messages, and serve only to
 * read their files. A new message needs no entry.
 */
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import type { Conclusion, Step, UnknownReason, ViolationKind } from '../../core/model/results/finding.ts'
import type { Answer, StoredVerdict, Verdict } from '../../core/model/verdict.ts'
import type { TraceEvent } from '../../core/trace/event.ts'

export function withKinds(stored: StoredVerdict): Verdict {
  if (stored.kind !== undefined) return stored as Verdict
  const { check, answer, sentence, witness } = stored
  // Only the violations of invariants and assertions name a rule.
  const namesRule = typeof witness.data === 'object' && witness.data !== null && 'rule' in witness.data
  const fallback = check === 'assertion' ? 'assertion' : namesRule ? 'invariant' : 'contradiction'
  const reasons = witness.reasons.map((step): Step => {
    const kind = lookUp(steps, step)
    return kind === undefined ? step : { kind, ...step }
  })
  return {
    ...stored,
    ...earlierConclusion(answer, sentence, fallback),
    witness: { ...witness, reasons },
  } as Verdict
}

/** The liveness monitor's event has a verdict too. */
export function withFinding(event: TraceEvent): TraceEvent {
  if (event.kind !== 'monitored' || event.finding !== undefined) return event
  const conclusion = earlierConclusion(event.answer, event.sentence, 'unavailability')
  return conclusion.answer === 'ok' ? event : { ...event, finding: conclusion.kind }
}

function earlierConclusion(answer: Answer, sentence: CatalogueText, fallback: ViolationKind): Conclusion {
  if (answer === 'illegal') return { answer, kind: lookUp(violations, sentence) ?? fallback, sentence }
  if (answer === 'unknown') return { answer, kind: lookUp(reasons, sentence) ?? 'inconclusive', sentence }
  const kind = lookUp({ 'invariant-held': ['invariant.ok'] }, sentence)
  return kind === undefined ? { answer, sentence } : { answer, kind, sentence }
}

type Table<Kind extends string> = { readonly [kind in Kind]?: readonly string[] }

function lookUp<Kind extends string>(table: Table<Kind>, { key }: CatalogueText): Kind | undefined {
  return (Object.keys(table) as Kind[]).find((kind) => table[kind]?.includes(key))
}

const violations: Table<ViolationKind> = {
  'lost-write': [
    'linearizable.lost-write',
    'counter.lost',
    'set.lost',
    'log.lost',
    'or-set.lost',
    'siblings.lost',
  ],
  'lost-message': ['objects.queue.lost', 'queue.lost', 'offset-log.lost', 'offset-log.lost-unseen'],
  'stale-read': [
    'linearizable.stale-read',
    'counter.stale',
    'set.stale',
    'or-set.stale',
    'siblings.stale',
    'session.read-your-writes',
  ],
  'missing-element': [
    'linearizable.set.missing',
    'linearizable.set.gone',
    'objects.list.missing',
    'objects.queue.not-empty',
  ],
  'overwritten-value': ['linearizable.not-since'],
  'missing-transfer': ['bank.lost'],
  'non-monotonic-read': [
    'linearizable.went-back',
    'objects.list.shrunk',
    'set.gone',
    'set.flickered',
    'offset-log.poll-back',
    'session.monotonic-reads',
  ],
  'non-repeatable-read': ['isolation.unrepeatable'],
  'dirty-read': [
    'transactions.G1a',
    'transactions.G1b',
    'transactions.dirty-update',
    'isolation.fault.aborted',
    'isolation.fault.intermediate',
    'bank.failed-visible',
  ],
  'future-read': [
    'linearizable.read-before-write',
    'linearizable.set.early',
    'objects.list.early',
    'objects.queue.early',
    'transactions.future-read',
    'isolation.fault.own-future',
  ],
  'unwritten-value': [
    'linearizable.never-written',
    'objects.queue.from-nowhere',
    'set.unexpected',
    'log.unexpected',
    'queue.unexpected',
    'offset-log.unexpected',
    'or-set.unexpected',
    'siblings.unexpected',
    'agreement.nobody',
    'sequential.unwritten',
    'transactions.unexpected-read',
    'isolation.fault.never-written',
    'external.never-written',
  ],
  'resurrected-value': ['or-set.resurrected', 'siblings.resurrected'],
  'lost-update': ['linearizable.taken-twice', 'transactions.lost-update'],
  'duplicate-element': [
    'objects.queue.twice',
    'set.duplicate',
    'log.duplicate',
    'queue.duplicate',
    'offset-log.duplicate',
    'transactions.duplicate-elements',
  ],
  'duplicate-id': ['unique-ids.duplicate', 'fencing.token-twice'],
  'wrong-order': [
    'objects.list.order',
    'objects.queue.overtaken',
    'log.order',
    'offset-log.send-back',
    'fencing.token-fell',
  ],
  'skipped-message': ['offset-log.poll-skip', 'committed-offsets.ahead', 'committed-offsets.uncommitted'],
  'wrong-count': ['counter.extra', 'counter.no-subset', 'counter.below', 'counter.apart'],
  'wrong-balance': ['bank.total', 'bank.negative', 'bank.range'],
  'wrong-reply': ['echo.differs', 'bank.malformed', 'bank.missing', 'bank.foreign'],
  'mutual-exclusion': [
    'objects.mutex.held',
    'objects.mutex.free',
    'mutual-exclusion.overlap',
    'mutual-exclusion.kept',
  ],
  'stale-token': ['fencing.use-late'],
  disagreement: ['agreement.two'],
  divergence: ['converged.lack', 'converged.differ', 'converged.nodeLacks', 'liveness.diverged'],
  'dependency-cycle': [
    'sequential.circle',
    'isolation.cycle',
    'session.monotonic-writes',
    'session.writes-follow-reads',
    'session.causal.CyclicCO',
    'session.causal.WriteCOInitRead',
    'session.causal.WriteCORead',
    'session.causal.CyclicCF',
    'transactions.cycle.G0',
    'transactions.cycle.G1c',
    'transactions.cycle.G-single',
    'transactions.cycle.G-nonadjacent',
    'transactions.cycle.G2-item',
  ],
  unavailability: [
    'echo.unanswered',
    'ok-fraction.low',
    'liveness.stalled',
    'liveness.unrepaired',
    'liveness.noUpdate',
    'liveness.noResponse',
    'liveness.readsBy',
    'liveness.readsOf',
    'liveness.updatesBy',
    'liveness.updatesOf',
  ],
  'sent-before-durable': ['durable-before-send.violated'],
  exception: ['code.exception', 'code.exception.invariant'],
}

const reasons: Table<UnknownReason> = {
  limit: [
    'check.bound',
    'check.bound.time',
    'check.bound.memory',
    'check.ended.steps',
    'check.ended.time',
    'check.ended.memory',
  ],
  cancelled: ['check.cancelled', 'check.ended.cancelled'],
  'no-evidence': [
    'check.nothing-succeeded',
    'check.no-last-reads',
    'converged.unread',
    'liveness.undecided',
    'check.unserved.reads',
    'check.unserved.updates',
    'check.unserved.readBack',
    'check.unserved.values',
  ],
  'incomplete-history': [
    'check.nothing-asked',
    'counter.unread',
    'set.unread',
    'bank.no-reading',
    'queue.not-drained',
    'offset-log.unobserved',
    'transactions.no-order',
    'external.noFinalReads',
    'ok-fraction.never',
    'ok-fraction.deadNodes',
    'liveness.noRequests',
    'liveness.never',
    'broadcast.unknown.broadcast-integrity',
    'broadcast.unknown.fifo-order',
    'broadcast.unknown.causal-order',
    'broadcast.unknown.total-order',
    'broadcast.unknown.broadcast-validity',
    'broadcast.unknown.broadcast-agreement',
  ],
  'malformed-history': [
    'bank.strange-transfer',
    'check.assumption.duplicate-index',
    'check.assumption.no-call',
    'check.assumption.no-return',
    'check.assumption.return-before-call',
    'check.assumption.wrong-answer',
  ],
  'busy-process': ['check.assumption.busy-process'],
  'no-real-time': ['check.assumption.no-order', 'sequential.no-real-time', 'transactions.no-times'],
  'unknown-initial-value': [
    'transactions.unwritten',
    'check.other-beginning',
    'logFormat.needsInitialValues',
    'bank.no-opening',
  ],
  ambiguous: [
    'converged.late',
    'long-fork.two-values',
    'transactions.repeated-write',
    'isolation.repeated-write',
    'isolation.repeated-beginning',
    'logFormat.verdictDepends',
    'logFormat.verdictMayDepend',
    'logFormat.ambiguousTrueResult',
  ],
  unsupported: [
    'check.not-fitting',
    'session.foreign',
    'session.needs',
    'transactions.no-such-level',
    'counter.too-large',
    'custom.broken',
    'custom.broken-at',
    'code.invariant.unchecked',
  ],
  'light-recording': ['check.light'],
  'aborted-run': ['external.aborted'],
  'host-overloaded': ['liveness.busy', 'external.overloaded'],
  'not-required': [
    'liveness.unbounded.never',
    'liveness.unbounded.open',
    'liveness.unbounded.resumed',
    'liveness.unbounded.service',
  ],
  blocked: ['liveness.waits'],
}

const steps: Table<NonNullable<Step['kind']>> = {
  rule: ['invariant.rule'],
  'missing-write': ['check.missing-write'],
  'omitted-findings': ['check.more'],
  'message-trail': [
    'trail.killed',
    'trail.late',
    'trail.received',
    'trail.opaque',
    'trail.inFlight',
    'trail.dropped',
    'trail.droppedOnce',
    'trail.neverSent',
  ],
}
