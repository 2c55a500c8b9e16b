import type { RunDetail } from '../../contract/run.ts'
import type { Measures } from '../../core/measure/measures.ts'

export interface ComparedMeasure {
  readonly label: string
  readonly unit: string
  readonly values: readonly string[]
  readonly isSame: boolean
  /** What the second run has more than the first; empty where one of them was not measured. */
  readonly difference: string
}

/** The measures of two runs as a table's rows. */
export function comparedMeasures(
  [first, second]: readonly [RunDetail, RunDetail],
  t: (key: string) => string,
): readonly ComparedMeasure[] {
  const row = (
    label: string,
    of: (measures: Measures) => number | null | undefined,
    digits = 0,
    unit = '',
  ): ComparedMeasure => {
    const text = (value: number | null): string => (value === null ? '–' : value.toFixed(digits))
    const [a, b] = [of(first.measures) ?? null, of(second.measures) ?? null]
    const values = [text(a), text(b)]
    const about = { label, unit, values, isSame: values[0] === values[1] }
    if (a === null || b === null) return { ...about, difference: '' }
    // Rounded first, so that no sign stands before a nought.
    const more = Number((b - a).toFixed(digits)) + 0
    return { ...about, difference: `${more > 0 ? '+' : ''}${text(more)}` }
  }
  return [
    row(t('runs.availability'), (m) => (m.availability === null ? null : m.availability * 100), 1, '%'),
    row(t('compare.outage'), longestOutageSeconds, 2, 's'),
    row(t('compare.recovery'), slowestRecoverySeconds, 2, 's'),
    row(t('compare.leaderChanges'), (m) => m.leaderChanges),
    row(t('compare.served'), (m) => m.operations.ok),
    row(t('compare.failed'), (m) => m.operations.fail),
    row(t('compare.unknown'), (m) => m.operations.info),
    row(t('compare.latency'), (m) => m.latencyMs?.p50, 1, 'p50 ms'),
    row(t('compare.latency'), (m) => m.latencyMs?.p99, 1, 'p99 ms'),
    row(t('compare.messages'), (m) => m.messagesPerOperation, 1),
    row(t('compare.attempts'), (m) => m.attemptsPerOperation, 2),
  ]
}

function longestOutageSeconds({ downtimes }: Measures): number {
  return Math.max(0, ...downtimes.map(({ fromUs, untilUs }) => untilUs - fromUs)) / 1_000_000
}

/** Of the faults that interrupted service; null: none did, or one never let go. */
function slowestRecoverySeconds({ recoveries }: Measures): number | null {
  const taken = recoveries.filter(({ interrupted }) => interrupted).map(({ recoveryMs }) => recoveryMs)
  const known = taken.filter((ms) => ms !== null)
  return known.length === 0 || known.length < taken.length ? null : Math.max(...known) / 1000
}
