import { operationText } from '../../model/display/operation-text.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { timeText } from '../time-text.ts'

/**
 * The checks that report a lost write or stale read without times. Their counterexample consists of a write and a read.
 */
const untimedChecks = ['log', 'or-set', 'siblings']

/** Adds a first reason that states when the missing write was acknowledged and when the read missed it. */
export function withMissingWrite(verdict: Verdict, history: readonly HistoryOperation[]): Verdict {
  const isMissed = verdict.kind === 'lost-write' || verdict.kind === 'stale-read'
  if (!isMissed || !untimedChecks.includes(verdict.check)) return verdict
  const { witness } = verdict
  const write = history[witness.operations[0]!]!
  // Of several equal appends, it is not known which one is missing.
  if (write.operation.f === 'append' && witness.operations.length > 2) return verdict
  const read = history[witness.operations.at(-1)!]!
  const reason = textFor('check.missing-write', {
    write: operationText(write.operation),
    writer: write.client,
    reader: read.client,
    time: timeText(read.callUs),
    time2: timeText(write.returnUs ?? Infinity),
  })
  return {
    ...verdict,
    witness: { ...witness, reasons: [{ kind: 'missing-write', ...reason }, ...witness.reasons] },
  }
}
