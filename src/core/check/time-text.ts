import type { RecordedHistory } from '../history/recorded-history.ts'

/**
 * Formats a time for a message. Microseconds since the start of the run are shown as seconds (`1.204 s`), with more
 * digits where needed. A log index is shown as `entry 12`, and any other time without a unit as a plain number.
 */
export function timeText(time: number, clock: RecordedHistory['clock'] = 'us'): string {
  if (!Number.isFinite(time)) return '?'
  if (clock === 'index')
    return Number.isInteger(time) ? `entry ${time}` : String(Number(time.toPrecision(15)))
  // A log with nanosecond timestamps may span only a few microseconds.
  const digits = Math.abs(time) < 1000 ? 9 : 6
  return `${(time / 1_000_000).toFixed(digits).replace(/(\.(?:\d{3})+?)(?:000)+$/, '$1')} s`
}
