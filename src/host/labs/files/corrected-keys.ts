/** Keys of released labs that were not what their questions ask for. Work for those revisions is right under either key. */
import type { Lab, ObservedFigure } from '../../../core/lab/lab.ts'
import type { NoteFilter } from '../../../core/lab/run/quantity.ts'

interface Correction {
  readonly lab: string
  readonly step: string
  /** The index of the figure. */
  readonly figure: number
  /** The conditions that the key lacked. */
  readonly filter: Partial<NoteFilter>
}

const corrections: readonly Correction[] = [
  // A hinted replica that is sent across the partition never arrives, so no write counts it.
  { lab: 'r-plus-w', step: 'own-run', figure: 0, filter: { reaches: 'at' } },
]

export function withCorrectedKeys(lab: Lab): Lab {
  const steps = lab.steps.map((step) => {
    const correction = corrections.find((one) => one.lab === lab.id && one.step === step.id)
    if (step.kind !== 'observation' || correction === undefined) return step
    const figure = step.figures[correction.figure]!
    const corrected = withFilter(figure, correction.filter)
    const isCorrect = JSON.stringify(corrected) === JSON.stringify(figure)
    return isCorrect ? step : { ...step, correctedFigures: step.figures.with(correction.figure, corrected) }
  })
  return { ...lab, steps }
}

function withFilter(figure: ObservedFigure, filter: Partial<NoteFilter>): ObservedFigure {
  if ('event' in figure) return { ...figure, event: { ...figure.event, ...filter } }
  const { value } = figure
  return typeof value === 'object' && 'note' in value ? { ...figure, value: { ...value, ...filter } } : figure
}
