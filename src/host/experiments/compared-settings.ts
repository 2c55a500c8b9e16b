import { experimentNameLengthMax } from '../../contract/guard/experiment-guard.ts'
import { withoutOverwrites } from '../../core/comparison/overwriting-moves.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { shouldOmitCas, withoutCas } from '../../core/experiment/shared-workload.ts'
import { withGivenSettings } from './adapted-settings.ts'
import { overrideOf } from './setting-text.ts'

/** Applies settings such as `nodes=3`, and adds them to the name if they fit, so that the two runs of a comparison can be told apart. */
export function withComparedSettings(experiment: Experiment, settings: readonly string[]): Experiment {
  const changed = withGivenSettings(experiment, settings.map(overrideOf)).experiment
  const name = `${experiment.name} (${settings.join(', ')})`
  return name.length > experimentNameLengthMax ? changed : { ...changed, name }
}

/** The experiment without and with the settings. Both get the operations that both serve. */
export function comparedPair(
  experiment: Experiment,
  settings: readonly string[],
): { readonly experiments: readonly Experiment[]; readonly omitsCas: boolean; readonly omitsMoves: boolean } {
  const paths = settings.map((text) => overrideOf(text).path)
  const varied = withoutOverwrites(experiment, paths)
  const pair = [varied, withComparedSettings(varied, settings)]
  const omitsCas = shouldOmitCas(experiment, pair, paths)
  return { experiments: omitsCas ? pair.map(withoutCas) : pair, omitsCas, omitsMoves: varied !== experiment }
}
