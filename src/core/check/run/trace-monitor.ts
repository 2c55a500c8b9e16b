import type { Verdict } from '../../model/verdict.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { HistoryFold, type HistoryOperation } from '../../trace/history.ts'
import { Assurance } from './assurance.ts'
import type { CheckSetup } from './check-setup.ts'
import { CommitLog } from './commit-log.ts'
import { DurabilityFold } from './durable-before-send.ts'
import { InvariantFolds } from './invariant.ts'
import { ProcessMonitor } from '../maelstrom/process-monitor.ts'
import { isFullRecordingEvent, lightRecordingVerdict } from './recording.ts'

/**
 * The checkers' incremental state, fed while the trace grows. An intermediate verdict needs no second pass, and no
 * caller has to hold the trace.
 */
export class TraceMonitor {
  /** Null unless the run is a Maelstrom test. */
  readonly processes: ProcessMonitor | null
  /** Null unless an adapter ran the system. */
  readonly assurance: Assurance | null
  /** Empty unless the workload is the bank. */
  readonly commits = new CommitLog()
  readonly #isBank: boolean
  readonly #history = new HistoryFold()
  readonly #durability: DurabilityFold
  readonly #invariants: InvariantFolds
  #length = 0
  #isLight = true

  constructor(setup: CheckSetup) {
    this.processes = setup.maelstrom === undefined ? null : new ProcessMonitor(setup.workload)
    this.assurance = setup.system === undefined ? null : new Assurance()
    this.#isBank = setup.workload === 'bank'
    this.#durability = new DurabilityFold(setup)
    this.#invariants = new InvariantFolds(setup, setup.invariants)
  }

  observe(event: TraceEvent): void {
    this.#length++
    this.#isLight &&= !isFullRecordingEvent(event)
    // Events have too many shapes for inline caches, so each property read is slow: every fold gets only its own kinds.
    const { kind } = event
    if (kind === 'invoked' || kind === 'completed') this.#history.observe(event)
    else if (kind !== 'delivered' && kind !== 'noted' && kind !== 'fired') this.#durability.observe(event)
    if (this.#isBank && (kind === 'invoked' || kind === 'noted')) this.commits.observe(event)
    this.#invariants.observe(event)
    this.processes?.observe(event)
    this.assurance?.observe(event)
  }

  /** The number of events seen. */
  get length(): number {
    return this.#length
  }

  get history(): readonly HistoryOperation[] {
    return this.#history.history
  }

  /** The verdicts of the protocol's invariants so far. */
  verdicts({ isUnfinished = false } = {}): readonly Verdict[] {
    const verdicts = [this.#durability.verdict, ...this.#invariants.verdicts(null, { isUnfinished })]
    return this.#isLight ? verdicts.map(({ check }) => lightRecordingVerdict(check)) : verdicts
  }
}
