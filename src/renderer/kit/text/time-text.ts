import { t } from './text.ts'

/** Formats a time since the start of the run, to the millisecond: `01:02.345`. */
export function clockText(timeUs: number): string {
  const ms = Math.max(0, Math.round(timeUs / 1000))
  const minutes = Math.floor(ms / 60_000)
  const seconds = ((ms % 60_000) / 1000).toFixed(3).padStart(6, '0')
  return `${String(minutes).padStart(2, '0')}:${seconds}`
}

/** Formats seconds with three decimals, for dense lists. */
export function secondsText(timeUs: number): string {
  return (Math.round(timeUs / 1000) / 1000).toFixed(3)
}

/** Formats a duration to about two significant digits: `4.2 ms`, `87 ms`, `0.43 s`, `12 s`. */
export function durationText(us: number): string {
  const ms = us / 1000
  if (ms < 99.5) return t('metric.ms', { value: ms.toFixed(ms < 9.95 ? 1 : 0) })
  const seconds = ms / 1000
  return t('story.seconds', { value: seconds.toFixed(seconds < 0.995 ? 2 : seconds < 9.95 ? 1 : 0) })
}

/** `2.000 – 3.500 s` */
export function periodText(fromUs: number, untilUs: number): string {
  return t('story.seconds', { value: `${secondsText(fromUs)} – ${secondsText(untilUs)}` })
}
