import { diskStopReasons } from '../disk/disk-fault-state.ts'
import { untoleratedFaults } from '../fault/untolerated-faults.ts'
import { textFor } from '../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../model/verdict.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { ByzantineNodes } from '../trace/byzantine-nodes.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { undecided, type Conclusion } from '../model/results/finding.ts'

const unfinished: Verdict = {
  check: 'liveness',
  ...undecided('no-evidence', 'liveness.undecided'),
  witness: noWitness,
}

/** Collects from the trace the verdicts that an experiment with `liveness` adds. */
export class LivenessCollector {
  /**
   * Null unless the fault model includes Byzantine nodes. Under such a model, no message may make an honest node stop.
   */
  readonly #byzantine: ByzantineNodes | null
  #liveness: Verdict | null = unfinished
  #stopped: Verdict | null = null

  constructor(info: ProtocolInfo) {
    this.#byzantine = untoleratedFaults(info).includes('byzantine') ? null : new ByzantineNodes()
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'monitored') this.#liveness = monitoredLiveness(event)
    else if (kind === 'injected') this.#byzantine?.observe(event)
    else if (kind === 'crashed') this.#stopped ??= this.#failedAssertion(event)
  }

  /**
   * The `assertion` verdict if an honest node failed an assertion, and the `liveness` verdict unless the schedule
   * requires nothing.
   */
  get verdicts(): Verdict[] {
    return [this.#stopped, this.#liveness].filter((verdict) => verdict !== null)
  }

  #failedAssertion({ node, reason, seq, timeUs }: EventOf<'crashed'>): Verdict | null {
    if (this.#byzantine === null || this.#byzantine.has(node)) return null
    if (reason === undefined || Object.values<string>(diskStopReasons).includes(reason)) return null
    return {
      check: 'assertion',
      answer: 'illegal',
      kind: 'assertion',
      sentence: textFor('trace.stopped', { node, reason }),
      witness: { ...noWitness, events: [seq] },
      atUs: timeUs,
    }
  }
}

/** The verdict in the last event of a trace: unknown if the run did not reach its end, null if nothing was required. */
export function monitoredLiveness(last: TraceEvent | undefined): Verdict | null {
  if (last?.kind !== 'monitored') return unfinished
  const { answer, finding: kind, sentence, atUs } = last
  const conclusion = { answer, ...(kind && { kind }), sentence } as Conclusion
  if (conclusion.kind === 'not-required') return null
  return { check: 'liveness', ...conclusion, witness: noWitness, ...(answer === 'illegal' && { atUs }) }
}
