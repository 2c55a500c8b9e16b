/** The subject of an experiment step: the answers and the figures that its screen and its report show. */
import { derivedFocus } from './derived-focus.ts'
import type { ExperimentStep, LabStep } from '../lab.ts'
import { isNumberCheck, isSameQuantity, type NumberCheck } from '../checks/number-check.ts'
import type { Quantity } from '../run/quantity.ts'
import type { LabMeasure } from '../../measure/metric-keys.ts'

export interface StepFocus {
  readonly isAboutData: boolean
  readonly isAboutService: boolean
  readonly figures: readonly CheckedFigure[]
  /** The step whose run is shown beside this one's, with its number on the screen; null if there is none. */
  readonly baseline: { readonly step: ExperimentStep; readonly number: number } | null
}

export interface CheckedFigure {
  readonly quantity: Quantity
  /** The step's goals that set a limit on this quantity. */
  readonly checks: readonly NumberCheck[]
  readonly hasBaseline: boolean
}

export function stepFocus(steps: readonly LabStep[], step: ExperimentStep): StepFocus {
  if (step.shows === undefined) return derivedFocus(steps, step)
  const { curves, figures } = step.shows
  const goals = step.checks.filter(isNumberCheck).filter(({ guard }) => guard !== true)
  const index = figures.length === 0 ? -1 : steps.findIndex(({ id }) => id === step.against)
  const baseline = index === -1 ? null : { step: steps[index] as ExperimentStep, number: index + 1 }
  return {
    isAboutData: curves.includes('consistency'),
    isAboutService: curves.includes('availability'),
    figures: figures.map((name) => {
      const quantity = step.facts[name] ?? { measure: name as LabMeasure }
      const checks = goals.filter((check) => isSameQuantity(check, quantity))
      return { quantity, checks, hasBaseline: baseline !== null }
    }),
    baseline,
  }
}
