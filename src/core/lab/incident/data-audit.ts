/** Checks an incident's data as its clients see it. Damage shows only in a read, so every change calls for new reads. */
import { workloadOf } from '../../experiment/workload-of.ts'
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { prng } from '../../base/prng.ts'
import { checkTrace } from '../../check/run/check-trace.ts'
import { clientCheckSetup } from '../../experiment/client-check-setup.ts'
import type { Operation } from '../../model/operation.ts'
import type { Verdict } from '../../model/verdict.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import { operationSource } from '../../workload/workload.ts'
import type { GoalState } from './attempt.ts'
import type { IncidentStep } from './incident.ts'

type Finding = Omit<GoalState, 'kind'>
type Addition = Operation & { readonly f: 'add' }

const awaitingRead: Finding = { status: 'open', sentence: textFor('incident.data.open') }

export class DataAudit {
  readonly #step: IncidentStep
  /** Together they cover all data. */
  readonly #reads: readonly Operation[]
  readonly #history: TraceEvent[] = []
  readonly #confirmed: { readonly addition: Addition; readonly seq: number }[] = []
  /** The newest confirmed addition before each change, which is the first to go if the end of a log is lost. */
  readonly #newest = new Set<Addition>()
  readonly #ownRequests: Operation[] = []
  #unread: readonly Operation[]
  #changedSeq = 0
  #lostCount = 0
  #verdicts: readonly Verdict[] = []

  constructor(step: IncidentStep) {
    const { seed } = step.experiment
    const workload = workloadOf(step.experiment)
    this.#step = step
    this.#reads = this.#unread = operationSource(workload, 0, prng(seed, 'audit')).finalReads()
  }

  /** A read that has not succeeded since the last change. */
  get nextRead(): Operation | null {
    return this.#unread[0] ?? null
  }

  /** Null if it is not known. */
  get lostCount(): number | null {
    const isKnown = this.#lostCount > 0 || (this.#unread.length === 0 && this.#confirmed.length > 0)
    return isKnown ? this.#lostCount : null
  }

  /** A write whose loss no read could show, because the student has sent it again. */
  get repeatedWrite(): Operation | null {
    return this.#ownRequests.find((own) => [...this.#newest].some((one) => isSameOperation(one, own))) ?? null
  }

  get kept(): Finding {
    const count = this.lostCount
    if (count === null) return awaitingRead
    const status = count === 0 ? 'met' : 'unmet'
    return { status, sentence: textFor(`incident.kept.${status}`, { count }) }
  }

  guarantee(check: string): Finding {
    const verdict = this.#verdicts.find((one) => one.check === check)
    if (verdict === undefined) return awaitingRead
    if (verdict.answer === 'ok') return { status: 'met', sentence: textFor('incident.guarantee.met') }
    return { status: verdict.answer === 'illegal' ? 'unmet' : 'open', sentence: verdict.sentence }
  }

  onChange(seq: number): void {
    this.#changedSeq = seq
    this.#unread = this.#reads
    this.#verdicts = this.#verdicts.filter(isViolation)
    const newest = this.#confirmed.at(-1)
    if (newest !== undefined) this.#newest.add(newest.addition)
  }

  /** The student's own requests are part of the history, but are no evidence that the data is whole. */
  observe(
    event: EventOf<'invoked' | 'completed'>,
    { operation, seq }: EventOf<'invoked'>,
    isOwn: boolean,
  ): void {
    this.#history.push(event)
    if (isOwn && event.kind === 'invoked') this.#ownRequests.push(operation)
    if (isOwn || event.kind === 'invoked' || event.outcome !== 'ok') return
    if (operation.f === 'add') return void this.#confirmed.push({ addition: operation, seq: event.seq })
    if (operation.f === 'read-set') this.#lostCount ||= this.#countMissing(operation.key, seq, event.value)
    if (seq < this.#changedSeq || this.#unread.length === 0) return
    this.#unread = this.#unread.filter((read) => !isSameOperation(read, operation))
    if (this.#unread.length === 0) this.checkGuarantees()
  }

  checkGuarantees(): void {
    const { experiment, incident } = this.#step
    const checks = incident.goals.flatMap((goal) => (goal.kind === 'guarantee' ? goal.check : []))
    if (checks.length === 0 || this.#verdicts.some(isViolation)) return
    const setup = clientCheckSetup(experiment, protocolInfoOf(experiment))
    this.#verdicts = checkTrace(
      { ...setup, tables: {}, invariants: [], durability: [], checks },
      this.#history,
    )
  }

  #countMissing(key: string, readSeq: number, elements: Json): number {
    const found = new Set<Json>(Array.isArray(elements) ? elements : [])
    return this.#confirmed.filter(
      ({ addition, seq }) => seq < readSeq && addition.key === key && !found.has(addition.element),
    ).length
  }
}

function isViolation({ answer }: Verdict): boolean {
  return answer === 'illegal'
}

export function isSameOperation(a: Operation, b: Operation): boolean {
  return a.f === b.f && canonicalJson(a) === canonicalJson(b)
}
