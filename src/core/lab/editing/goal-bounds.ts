/**
 * Proposes a goal's limit: a round number between the figures of the runs that must pass and of those that must fail. If the
 * solution's outage lasts 400 ms and doing nothing's 3,000 ms, the limit is "at most 500 ms".
 */
import { labMetrics, type LabMeasure } from '../../measure/metric-keys.ts'
import { metrics } from '../../measure/metrics.ts'
import type { Bounds } from '../lab.ts'
import { desirable, numberOf, type GoalValue } from './goals.ts'

interface Figures {
  /** The first is the solution's with the author's own seed. */
  readonly pass: readonly number[]
  readonly fail: readonly number[]
  readonly isWhole: boolean
}

/** Stands for an endless time, since a limit must be finite. */
const endless = 1e9
/** Two counts that differ by less than this leave no room for a margin. */
const roomyCount = 10

/** The limit points from the failing runs toward the solution or, if they agree, toward the better figures. */
export function boundsFor(
  measure: LabMeasure,
  passing: readonly GoalValue[],
  failing: readonly GoalValue[],
): Bounds {
  const { unit, isYesNo } = metrics[labMetrics[measure]]
  const figures = {
    pass: numbersOf(passing),
    fail: numbersOf(failing),
    isWhole: unit === 'count' || unit === 'keys',
  }
  const own = figures.pass[0]!
  if (isYesNo) return own > 0 ? { min: 1 } : { max: 0 }
  // Doing nothing may show an anomaly only with other seeds.
  const other = figures.fail.find((value) => value !== own)
  const isDesirable = desirable.includes(measure)
  const isMin = other === undefined ? isDesirable : own > other
  return isMin ? { min: lowerLimit(figures, isDesirable) } : { max: upperLimit(figures) }
}

function numbersOf(values: readonly GoalValue[]): number[] {
  return values.flatMap((value) => numberOf(value) ?? [])
}

/** Lies 10% to 60% of the gap below the passing figures. Without a gap, it lies up to 10% below the least of them. */
function lowerLimit({ pass, fail, isWhole }: Figures, isDesirable: boolean): number {
  const failMax = Math.max(0, ...fail)
  // No limit helps with a seed at which the solution does no more than doing nothing, so those are left out.
  const passMin = Math.min(pass[0]!, ...pass.filter((value) => value > failMax))
  if (failMax >= passMin || fail.length === 0) {
    const least = Math.min(...pass, endless)
    return roundWithin(0.9 * least, least, isWhole)
  }
  if (isWhole && failMax === 0) return 1
  // A limit far from the solution's figure would let half-hearted solutions pass.
  const gap = Math.min(passMin - failMax, isDesirable ? 0.3 * passMin : endless)
  const top = Math.min(passMin, failMax + endless)
  const margin = isWhole && gap < roomyCount ? 0 : 0.1 * gap
  return roundWithin(top - 0.6 * gap, top - margin, isWhole)
}

/** Lies 10% to 60% of the gap above the passing figures. Without a gap, it lies up to 30% above the greatest of them. */
function upperLimit({ pass, fail, isWhole }: Figures): number {
  const failMin = Math.min(...fail)
  const passMax = Math.min(endless, Math.max(pass[0]!, ...pass.filter((value) => value < failMin)))
  if (passMax >= failMin || failMin === Infinity) {
    const greatest = Math.min(endless, Math.max(...pass))
    return roundWithin(isWhole ? greatest : 1.05 * greatest, 1.3 * greatest, isWhole)
  }
  const wholeGap = failMin - passMax
  if (isWhole && (passMax === 0 || wholeGap < roomyCount)) return passMax
  // Here too, the limit stays near the solution's figure.
  const gap = Math.min(wholeGap, passMax === 0 ? wholeGap / 5 : passMax)
  return roundWithin(passMax + 0.1 * gap, passMax + 0.6 * gap, isWhole)
}

/** The number with the fewest digits between the two, such as 60 between 52.3 and 68. */
function roundWithin(from: number, to: number, isWhole: boolean): number {
  for (let exponent = 9; exponent >= (isWhole ? 0 : -6); exponent--)
    for (const step of exponent > 0 || !isWhole ? [10 ** exponent, 10 ** exponent / 2] : [1]) {
      const value = Number((Math.ceil(from / step) * step).toPrecision(12))
      if (value <= to) return value
    }
  return isWhole ? Math.floor(to) : to
}
