import { runLabels, type RunLabel } from '../../../core/experiment/run-label.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Measures } from '../../../core/measure/measures.ts'
import { findProtocolInfo } from '../../../core/protocol/protocol-info-of.ts'
import { localizeAll } from '../../kit/text/text.ts'

export interface LocalizedLabel {
  readonly kind: RunLabel['kind']
  readonly text: string
}

/** Returns a function that gives a run's labels from its experiment and the kinds of faults that occurred. */
export function useRunLabels(): (
  experiment: Experiment,
  kinds: readonly string[],
  measures: Measures | null,
) => LocalizedLabel[] {
  return (experiment, kinds, measures) => {
    const protocol = findProtocolInfo(experiment)
    if (protocol === null) return []
    return runLabels(experiment, protocol, kinds, measures).map(({ kind, details }) => ({
      kind,
      text: localizeAll(details),
    }))
  }
}
