import { findingOf, undecided } from '../../model/results/finding.ts'
import type { Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Assurance } from './assurance.ts'

/**
 * Restates the set check's verdict on the workload `lock`. An element is lost only if two holders overlapped, and a pass
 * needs a client that asked for the lock while its holder stalled.
 */
export function asLockVerdict(verdict: Verdict, assurance: Assurance): Verdict {
  if (verdict.answer === 'ok' && assurance.firstNote('lockContended') === undefined)
    return { ...verdict, ...undecided('no-evidence', 'lock.uncontended') }
  const overlap = assurance.firstNote('lockShared')
  if (verdict.answer !== 'illegal' || overlap === undefined) return verdict
  const { key, holder, other, timeUs } = overlap
  const time = textFor('story.seconds', { value: (timeUs / 1_000_000).toFixed(1) })
  const { witness } = verdict
  return {
    ...verdict,
    ...findingOf('lost-update', 'lock.lostUpdate', { key, holder, other, time }),
    witness: { ...witness, reasons: [verdict.sentence, ...witness.reasons] },
    atUs: timeUs,
  }
}
