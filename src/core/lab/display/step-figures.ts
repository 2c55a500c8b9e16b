/** The values of the figures that an experiment step shows, and the limits that its checks set on them. */
import type { Experiment } from '../../experiment/experiment.ts'
import type { Facts } from '../run/facts.ts'
import type { Bounds } from '../lab.ts'
import type { Quantity } from '../run/quantity.ts'
import type { CheckedFigure, StepFocus } from './step-focus.ts'

export interface RunFigures {
  readonly experiment: Experiment
  /** One for each figure of the step's focus; null if the run has no such value. */
  readonly values: readonly (number | null)[]
}

/** Either is null if there is no such run. */
export interface StepFigures {
  readonly own: RunFigures | null
  readonly baseline: RunFigures | null
}

/** The figures as definitions of facts, for `factsOf`. */
export function figureFacts({ figures }: StepFocus): { readonly [name: string]: Quantity } {
  return Object.fromEntries(figures.map(({ quantity }, index) => [factName(index), quantity]))
}

export function runFigures({ figures }: StepFocus, experiment: Experiment, facts: Facts): RunFigures {
  const values = figures.map((_, index) => facts[factName(index)])
  return { experiment, values: values.map((value) => (typeof value === 'number' ? value : null)) }
}

/** The tightest bounds of the figure's checks, in its own unit. A ratio sets none without a baseline to divide by. */
export function boundsOf({ checks }: CheckedFigure, baseline: number | null): Bounds {
  const given = (bound: keyof Bounds): number[] =>
    checks.flatMap(({ kind, [bound]: value }) => {
      if (value === undefined) return []
      if (kind !== 'ratio') return value
      return baseline === null || baseline === 0 ? [] : value * baseline
    })
  const [mins, maxes] = [given('min'), given('max')]
  return {
    ...(mins.length > 0 && { min: Math.max(...mins) }),
    ...(maxes.length > 0 && { max: Math.min(...maxes) }),
  }
}

function factName(index: number): string {
  return `figure ${index}`
}
