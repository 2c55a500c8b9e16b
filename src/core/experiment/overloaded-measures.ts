import type { Measures } from '../measure/measures.ts'
import { checkInfoOf } from '../model/results/check-table.ts'
import type { Verdict } from '../model/verdict.ts'

/** If this computer's stalls excuse what a Maelstrom program lacks, its writes may merely be late, and are not counted as lost. */
export function withoutUnconfirmedLostWrites(measures: Measures, verdicts: readonly Verdict[]): Measures {
  const { consistency, series, maelstrom } = measures
  if (maelstrom === undefined || !consistency.lostWrites) return measures
  const safety = verdicts.filter(({ check }) => checkInfoOf(check).kind !== 'availability')
  const isExcused = safety.some(({ kind }) => kind === 'host-overloaded')
  if (!isExcused || safety.some(({ answer }) => answer === 'illegal')) return measures
  const notMeasurable = { ...consistency.notMeasurable, lostWrites: 'overloaded' } as const
  return {
    ...measures,
    consistency: { ...consistency, lostWrites: null, lostAmount: null, notMeasurable },
    series: { ...series, lostWrites: null },
  }
}
