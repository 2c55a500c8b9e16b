import type { TimeWindow } from '../../kit/drawing/time-axis.ts'

/** The smallest span: a hundredth of the clock's tick, or the limit of floating-point precision. */
export function minSpan(whole: TimeWindow): number {
  return Math.max(0.01, (Math.abs(whole.from) + Math.abs(whole.to)) * 1e-12)
}

/** Returns the whole time range with a small padding on both sides. */
export function paddedWindow(whole: TimeWindow): TimeWindow {
  const padding = (whole.to - whole.from) * 0.02
  return { from: whole.from - padding, to: whole.to + padding }
}

/** Returns a padded window around a time range, with a minimum span so that some context stays visible. */
export function windowAround(from: number, to: number, whole: TimeWindow): TimeWindow {
  const span = Math.max(to - from, (whole.to - whole.from) * 1e-5, minSpan(whole))
  const middle = (from + to) / 2
  return { from: middle - span * 0.75, to: middle + span * 0.75 }
}

/** Moves the window as little as possible to include the time range, with some padding. */
export function scrollToInclude(window: TimeWindow, from: number, to: number, whole: TimeWindow): TimeWindow {
  const span = window.to - window.from
  const padding = span * 0.08
  if (from >= window.from && to <= window.to) return window
  if (to - from > span - 2 * padding)
    return from >= window.from && from < window.to ? window : windowAround(from, to, whole)
  const offset = from < window.from + padding ? from - padding - window.from : to + padding - window.to
  return { from: window.from + offset, to: window.to + offset }
}
