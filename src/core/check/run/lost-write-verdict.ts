/** Names a missed write with what a run knows beyond its history, so that the checks agree with the metrics. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { killingFaults } from '../../model/fault.ts'
import { findingOf } from '../../model/results/finding.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'

export interface LossEvidence {
  readonly history: () => readonly HistoryOperation[]
  /**
   * The `seq` of the lost writes' invocations. The metrics know which reads are final, and whether the replicas rolled
   * back a write that was later overwritten.
   */
  readonly lostWrites: () => ReadonlySet<number>
  readonly faults: readonly {
    readonly kind: string
    readonly fromUs: number
    readonly untilUs: number | null
  }[]
}

/** Labels an anomaly of a register or a set as a stale read, a lost write, or either. */
export function withLostWrite(verdict: Verdict, evidence: LossEvidence): Verdict {
  const { check, kind, sentence, witness } = verdict
  const isRegister = check === 'linearizable' && (kind === 'stale-read' || kind === 'lost-write')
  if (!isRegister && !(check === 'set' && kind === 'missing-element')) return verdict
  // The operations of these counterexamples do not overlap, and the last two are the missed write and the read.
  const history = evidence.history()
  const [write, read] = witness.operations
    .toSorted((a, b) => a - b)
    .slice(-2)
    .map((index) => history[index])
  if (write === undefined || read === undefined) return verdict
  if (evidence.lostWrites().has(write.events[0]))
    return {
      ...verdict,
      ...findingOf('lost-write', isRegister ? 'linearizable.lost-write' : 'set.lost', sentence.values),
    }
  if (!isRegister) return verdict
  const wasKilled = evidence.faults.some(
    (fault) =>
      killingFaults.includes(fault.kind) &&
      fault.fromUs <= read.returnUs! &&
      write.callUs < (fault.untilUs ?? Infinity),
  )
  // The read was stale either way, so campaigns group both by the same message.
  const doubt = wasKilled && !isSeenLater(write, read, history) && { write: 'unseen' }
  return {
    ...verdict,
    ...findingOf('stale-read', 'linearizable.stale-read', { ...sentence.values, ...doubt }),
  }
}

/** Whether an operation that began after the stale read found the written value. */
function isSeenLater(
  { operation: written }: HistoryOperation,
  read: HistoryOperation,
  history: readonly HistoryOperation[],
): boolean {
  if (written.f !== 'write' && written.f !== 'cas') return false
  const wanted = canonicalJson(written.f === 'cas' ? written.to : written.value)
  return history.slice(read.index + 1).some(({ operation, outcome, value }) => {
    if (outcome !== 'ok' || !('key' in operation) || operation.key !== written.key) return false
    if (operation.f === 'cas') return value === true && canonicalJson(operation.from) === wanted
    return operation.f === 'read' && canonicalJson(value) === wanted
  })
}
