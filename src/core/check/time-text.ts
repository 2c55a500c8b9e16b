import type { RecordedHistory } from '../history/recorded-history.ts'

/**
 * A moment for a sentence: microseconds since the start of the run as seconds, `1.204 s`, to the microsecond where
 * it matters; or an entry of a log, `entry 12`, which `speak` translates.
 */
export function timeText(time: number, clock: RecordedHistory['clock'] = 'us'): string {
  if (!Number.isFinite(time)) return '?'
  if (clock === 'index') return `entry ${time}`
  // A log in nanoseconds may be over within a few microseconds.
  const digits = Math.abs(time) < 1000 ? 9 : 6
  return `${(time / 1_000_000).toFixed(digits).replace(/(\.(?:\d{3})+?)(?:000)+$/, '$1')} s`
}
