/** A value axis, shared by the charts on screen and in reports. */
export interface ValueAxis {
  /** `asinh` is linear near 0 and logarithmic above, so that a count of 1 stays visible beside thousands. */
  readonly scale: 'linear' | 'log' | 'asinh'
  /** Ascending; the first and the last are the ends of the axis. */
  readonly ticks: readonly number[]
}

type Values = readonly (number | null)[]

export const percentAxis: ValueAxis = { scale: 'linear', ticks: [0, 25, 50, 75, 100] }

/** From 0, in at most five whole steps. */
export function linearAxis(values: Values): ValueAxis {
  const max = Math.max(1, maxOf(values))
  const power = 10 ** Math.max(0, Math.floor(Math.log10(max / 5)))
  const step = power * ([1, 2, 5].find((factor) => factor * power * 5 >= max) ?? 10)
  return { scale: 'linear', ticks: Array.from({ length: Math.ceil(max / step) + 1 }, (_, i) => i * step) }
}

/** Whole decades around the positive values; at least two, so that ordinary jitter stays flat. */
export function logAxis(values: Values): ValueAxis {
  const max = maxOf(values) || 1
  const min = values.reduce<number>((least, value) => (value ? Math.min(least, value) : least), max)
  const low = Math.floor(Math.log10(min))
  return { scale: 'log', ticks: decades(low, Math.max(low + 2, Math.ceil(Math.log10(max)))) }
}

/** Above this count, 1 is too close to 0 on a linear axis. */
const linearCountMax = 40

export function countAxis(values: Values): ValueAxis {
  const max = maxOf(values)
  if (max < linearCountMax) return linearAxis([max + 1])
  return { scale: 'asinh', ticks: [0, ...decades(0, Math.ceil(Math.log10(max)))] }
}

/** The height of a value: 0 at the bottom of the axis, 1 at its top. */
export function heightOn({ scale, ticks }: ValueAxis, value: number): number {
  const scaled = { linear: Number, log: Math.log10, asinh: Math.asinh }[scale]
  const [min, max] = [ticks[0]!, ticks.at(-1)!]
  return (scaled(Math.max(min, Math.min(max, value))) - scaled(min)) / (scaled(max) - scaled(min))
}

export function tickLabel(value: number): string {
  return value >= 10_000 ? `${value / 1000}k` : String(value)
}

function maxOf(values: Values): number {
  return values.reduce<number>((max, value) => Math.max(max, value ?? 0), 0)
}

function decades(low: number, high: number): number[] {
  return Array.from({ length: high - low + 1 }, (_, i) => Number(`1e${low + i}`))
}
