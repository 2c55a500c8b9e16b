/** Round values for the lines of a plot that has room for all of these: 1, 2 or 5 times a power of ten apart. */
export function plotLines(values: readonly number[]): readonly number[] {
  const high = Math.max(...values)
  // A constant, such as 100 % in every cell, is drawn on an axis from zero.
  const low = values.every((value) => value === high) ? 0 : Math.min(...values)
  const rough = Math.max(high - low, Math.abs(high) / 100, high === 0 ? 4 : 1e-6) / 4
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = power * ([1, 2, 5].find((times) => times * power >= rough) ?? 10)
  const first = Math.floor(low / step)
  const last = Math.max(first + 1, Math.ceil(high / step))
  return Array.from({ length: last - first + 1 }, (_, i) => Number(((first + i) * step).toPrecision(12)))
}
