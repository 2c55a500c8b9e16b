import { textFor } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict, type Violation } from '../../model/verdict.ts'
import type { EventKind, TraceEvent } from '../../trace/event.ts'
import type { Invariant, InvariantFold, Topics } from '../../trace/invariant.ts'
import type { Trace } from '../../trace/trace.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { CheckSetup } from './check-setup.ts'
import { eventsPerReport, isLightRecording, lightRecordingVerdict } from './recording.ts'
import { undecided, type Step, type Undecided } from '../../model/results/finding.ts'

/**
 * Folds all of the protocol's invariants over the trace in a single pass, because a long trace is read from disk. Each
 * verdict is named after its invariant's id.
 */
export function checkInvariants(
  setup: CheckSetup,
  invariants: readonly Invariant[],
  trace: Trace,
  budget: CheckBudget,
  progress: (part: number) => void = () => {},
): Verdict[] {
  if (isLightRecording(trace)) return invariants.map(({ id }) => lightRecordingVerdict(id))
  const folds = new InvariantFolds(setup, invariants)
  let eventCount = 0
  for (const event of trace) {
    if (++eventCount % eventsPerReport === 0) progress(eventCount / trace.length)
    if (!budget.spend()) break
    folds.observe(event)
  }
  return folds.verdicts(budget.stopped === null ? null : limitReached(budget))
}

interface RunningFold {
  readonly invariant: Invariant
  readonly fold: InvariantFold
  violation: Violation | null
  /** Time of the violation. */
  atUs: number
}

/** Checks invariants incrementally, one event at a time. */
export class InvariantFolds {
  /** The id of the invariant that an event violated first. */
  firstViolated: string | null = null
  readonly #folds: readonly RunningFold[]
  readonly #skips: readonly ((event: TraceEvent) => void)[]
  readonly #hasSubscriptions: boolean
  /** The folds that check an event, by its kind, message type or note kind. Filled on demand. */
  readonly #subscribers = {
    events: new Map<string, readonly RunningFold[]>(),
    messages: new Map<string, readonly RunningFold[]>(),
    notes: new Map<string, readonly RunningFold[]>(),
  }
  #eventCount = 0
  #last: TraceEvent | null = null

  constructor(setup: CheckSetup, invariants: readonly Invariant[]) {
    const context = { ...setup }
    this.#folds = invariants.map((invariant) => ({
      invariant,
      fold: invariant.begin(context),
      violation: null,
      atUs: 0,
    }))
    this.#skips = [...new Set(this.#folds.flatMap(({ fold }) => fold.subscription?.skip ?? []))]
    this.#hasSubscriptions = this.#folds.some(({ fold }) => fold.subscription !== undefined)
  }

  observe(event: TraceEvent): void {
    this.#eventCount++
    this.#last = event
    for (const skip of this.#skips) skip(event)
    for (const item of this.#hasSubscriptions ? this.#foldsOf(event) : this.#folds) {
      if (item.violation !== null) continue
      item.violation = item.fold.observe(event)
      if (item.violation === null) continue
      item.atUs = event.timeUs
      this.firstViolated ??= item.invariant.id
    }
  }

  /** Whether an event of this kind can matter to some fold. */
  follows(kind: EventKind): boolean {
    return this.#folds.some(
      ({ fold: { subscription } }) =>
        subscription === undefined ||
        subscription.skip !== undefined ||
        subscription.events?.includes(kind) === true ||
        (kind === 'sent' && subscription.messages !== undefined) ||
        (kind === 'noted' && subscription.notes !== undefined),
    )
  }

  #foldsOf(event: TraceEvent): readonly RunningFold[] {
    const { kind } = event
    const { events, messages, notes } = this.#subscribers
    if (kind === 'sent') {
      const { type } = event.message
      return messages.get(type) ?? this.#subscribe(kind, 'messages', type)
    }
    if (kind !== 'noted') return events.get(kind) ?? this.#subscribe(kind, 'events', kind)
    const note = event.note.kind
    return notes.get(note) ?? this.#subscribe(kind, 'notes', note)
  }

  #subscribe(kind: EventKind, topic: keyof Topics, name: string): readonly RunningFold[] {
    const folds = this.#folds.filter(
      ({ fold: { subscription } }) =>
        subscription === undefined ||
        subscription.events?.includes(kind) === true ||
        subscription[topic]?.some((item) => item === name) === true,
    )
    this.#subscribers[topic].set(name, folds)
    return folds
  }

  /** The ids of the invariants that the events so far violate. */
  violated(): string[] {
    return this.#folds
      .filter(({ fold, violation }) => (violation ?? fold.end()) !== null)
      .map(({ invariant }) => invariant.id)
  }

  /** Whether all invariants are already violated. */
  get areAllViolated(): boolean {
    return this.#folds.every(({ violation }) => violation !== null)
  }

  /** Returns one verdict per invariant. `stopped` is the reason why some events were not checked, or null. */
  verdicts(stopped: Undecided | null = null, { isUnfinished = false } = {}): Verdict[] {
    return this.#folds.map(({ invariant, fold, violation, atUs }) => {
      const found = violation ?? (stopped === null ? fold.end() : null)
      // A missing event may still happen.
      if (isUnfinished && violation === null && found?.omission !== undefined)
        return {
          check: invariant.id,
          ...undecided('no-evidence', 'check.pending'),
          isPending: true,
          witness: noWitness,
        }
      if (found !== null)
        return violationVerdict(
          invariant,
          found,
          found.atUs ?? (violation === null ? (this.#last?.timeUs ?? 0) : atUs),
        )
      const { id: check, rule } = invariant
      if (stopped !== null) return { check, ...stopped, witness: noWitness }
      if (fold.conclusion !== undefined) return { check, ...fold.conclusion(), witness: noWitness }
      const values = { id: check, rule, events: this.#eventCount }
      return {
        check,
        answer: 'ok',
        kind: 'invariant-held',
        sentence: textFor('invariant.ok', values),
        witness: noWitness,
      }
    })
  }
}

function violationVerdict({ id: check, rule }: Invariant, violation: Violation, atUs: number): Verdict {
  const events = [...violation.events].sort((a, b) => a - b)
  // A user's invariant belongs to no numbered rule.
  const reasons: Step[] = rule === check ? [] : [{ kind: 'rule', ...textFor('invariant.rule', { rule }) }]
  const { omission } = violation
  const witness = { events, operations: [], reasons, data: { rule, ...(omission && { omission }) } }
  return {
    check,
    answer: 'illegal',
    kind: violation.kind ?? 'invariant',
    sentence: violation.sentence,
    witness,
    atUs,
  }
}
