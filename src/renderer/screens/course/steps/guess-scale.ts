/** Maps an estimate to its position on a number line, 0 to 1 from left to right. */
export interface GuessScale {
  fractionOf(value: number): number
  /** Rounded to a whole number with two significant digits. */
  valueAt(fraction: number): number
  readonly ticks: readonly number[]
}

/** Returns a linear scale for percentages, and a logarithmic scale for all other units. */
export function guessScale(unit: string): GuessScale {
  return unit.trim() === '%' ? linearScale(100) : logScale(10_000)
}

function linearScale(max: number): GuessScale {
  return {
    fractionOf: (value) => clampToUnit(value / max),
    valueAt: (fraction) => Math.round(clampToUnit(fraction) * max),
    ticks: [0, 25, 50, 75, 100],
  }
}

function logScale(max: number): GuessScale {
  const decades = Math.log10(max)
  return {
    fractionOf: (value) => clampToUnit(Math.log10(Math.max(1, value)) / decades),
    valueAt: (fraction) => Math.round(Number((10 ** (clampToUnit(fraction) * decades)).toPrecision(2))),
    ticks: Array.from({ length: decades + 1 }, (_, power) => 10 ** power),
  }
}

function clampToUnit(fraction: number): number {
  return Math.min(1, Math.max(0, fraction))
}
