/**
 * The evidence that a pass of a real system needs. Its faults are signals and proxies that can miss, and a cluster may
 * discard writes long after the last fault, so a history without a violation proves little by itself.
 */
import { canonicalJson } from '../../base/canonical-json.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Json } from '../../base/json.ts'
import { undecided, type Undecided } from '../../model/finding.ts'
import type { NodeId } from '../../model/identity.ts'
import { systemNoteOf, type SystemNote } from '../../model/system-note.ts'
import type { Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { SystemChecks } from './check-setup.ts'

type NoteOf<K extends SystemNote['kind']> = SystemNote & { readonly kind: K }

interface FaultRecord {
  readonly injected: EventOf<'injected'>
  healedSeq: number
  hasActed: boolean
  /** The targets whose signal or action has been recorded. */
  readonly reached: Set<NodeId>
  error: string | null
}

/** The kinds of fault that send each signal. */
const signalledKinds: { readonly [signal: string]: readonly string[] } = {
  kill: ['crash', 'rolling-restart'],
  pause: ['pause'],
  wipe: ['wipe'],
}

/** Collects the evidence from a trace. */
export class Assurance {
  readonly #faults = new Map<string, FaultRecord>()
  #bypass: NoteOf<'bypass'> | null = null
  #unsettled: NoteOf<'unsettled'> | null = null
  #settledSeq = Infinity

  observe(event: TraceEvent): void {
    if (event.kind === 'injected') {
      const record = { injected: event, healedSeq: Infinity, hasActed: false, error: null }
      this.#faults.set(event.fault, { ...record, reached: new Set() })
    } else if (event.kind === 'healed') {
      const record = this.#faults.get(event.fault)
      if (record !== undefined) record.healedSeq = event.seq
    } else if (event.kind === 'noted') this.#onNote(event)
  }

  /** Whether the operation was invoked after the cluster had settled. */
  isFinalRead({ events }: HistoryOperation): boolean {
    return events[0] > this.#settledSeq
  }

  /** Turns a pass without evidence into `unknown`. A violation stays a violation. */
  assured(verdict: Verdict, history: readonly HistoryOperation[], checks: SystemChecks): Verdict {
    const gap = verdict.answer === 'ok' ? this.#findGap(history, checks) : null
    return gap === null ? verdict : { ...verdict, ...gap }
  }

  /** The reason why the final reads are missing or incomplete, or null. */
  finalReadsGap(history: readonly HistoryOperation[]): Undecided | null {
    if (this.#unsettled !== null) {
      const { unready, leaders } = this.#unsettled
      return unready === '' ? gap('leaders', { leaders }) : gap('unready', { nodes: unready })
    }
    const reads = history.filter((item) => this.isFinalRead(item))
    if (reads.length === 0) return gap('noFinalReads')
    const attempts = groupBy(reads, ({ operation }) => canonicalJson(operation as Json))
    const failed = [...attempts.values()].find((group) => !group.some(isOk))?.at(-1)
    return failed === undefined ? null : gap('finalReadFailed', { reason: failed.reason ?? '–' })
  }

  #onNote({ node, note, seq }: EventOf<'noted'>): void {
    const evidence = systemNoteOf(note)
    if (evidence?.kind === 'bypass') this.#bypass ??= evidence
    else if (evidence?.kind === 'settled') this.#settledSeq = seq
    else if (evidence?.kind === 'unsettled') this.#unsettled = evidence
    else if (evidence?.kind === 'acted') {
      const record = this.#faults.get(evidence.fault)
      if (record !== undefined) record.hasActed = true
    } else if (evidence?.kind === 'signalled') {
      const kinds = Object.hasOwn(signalledKinds, evidence.signal) ? signalledKinds[evidence.signal]! : []
      const record = this.#reach(node, ({ faultKind }) => kinds.includes(faultKind))
      if (record !== undefined) record.hasActed ||= evidence.processes > 0 || evidence.signal === 'wipe'
    } else if (evidence?.kind === 'action') {
      const record = this.#reach(node, (injected) => actionOf(injected) === evidence.name)
      if (record === undefined) return
      record.hasActed ||= evidence.error === null
      record.error ??= evidence.error
    }
  }

  /** Signals are asynchronous, so one belongs to the latest matching fault that still lacks its own on that node. */
  #reach(node: NodeId, matches: (injected: EventOf<'injected'>) => boolean): FaultRecord | undefined {
    const record = [...this.#faults.values()].findLast(
      ({ injected, reached }) => matches(injected) && injected.targets.includes(node) && !reached.has(node),
    )
    record?.reached.add(node)
    return record
  }

  #findGap(history: readonly HistoryOperation[], { unreachedFaults }: SystemChecks): Undecided | null {
    if (this.#bypass !== null) {
      const { from, to, port } = this.#bypass
      return gap('bypass', { from, to, port: String(port) })
    }
    const workload = history.filter((item) => !this.isFinalRead(item))
    const successes = workload.filter(isOk)
    const firstSuccessSeq = successes.reduce((first, { events }) => Math.min(first, events[1]!), Infinity)
    const lastSuccessSeq = successes.at(-1)?.events[0] ?? 0
    const lastCallSeq = workload.at(-1)?.events[0] ?? 0
    for (const { injected, healedSeq, hasActed, error } of this.#faults.values()) {
      const time = textFor('story.seconds', { value: (injected.timeUs / 1_000_000).toFixed(1) })
      const fault = { kind: `fault.kind.${injected.faultKind}`, time }
      if (!hasActed && error !== null)
        return gap('actionFailed', { name: actionOf(injected) ?? '', time, error })
      if (!hasActed) return gap('notActed', fault)
      if (firstSuccessSeq > injected.seq) return gap('noneBefore', fault)
      // A fault that outlasts the workload needs a success after its start.
      if (lastSuccessSeq < (healedSeq < lastCallSeq ? healedSeq : injected.seq))
        return gap('noneAfter', fault)
    }
    return (
      this.finalReadsGap(history) ??
      (unreachedFaults > 0 ? gap('unreached', { count: unreachedFaults }) : null)
    )
  }
}

function actionOf(injected: EventOf<'injected'>): string | null {
  return 'action' in injected && 'name' in injected.action ? String(injected.action.name) : null
}

function isOk({ outcome }: HistoryOperation): boolean {
  return outcome === 'ok'
}

function gap(name: string, values: Undecided['sentence']['values'] = {}): Undecided {
  return undecided('no-evidence', `system.gap.${name}`, values)
}
