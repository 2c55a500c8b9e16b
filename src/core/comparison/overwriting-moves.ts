/** A move that sets a varied setting would make the rows of a comparison alike, so they leave it out. */
import type { Experiment } from '../experiment/experiment.ts'
import { withChangesExpanded, type SettingValue } from '../experiment/setting-value.ts'
import type { Intervention } from '../model/intervention.ts'

/** A switch keeps its other settings. Returns the same object if nothing is left out, or if the moves themselves vary. */
export function withoutOverwrites(experiment: Experiment, paths: readonly string[]): Experiment {
  const { deeds = [] } = experiment
  if (paths.some((path) => path.startsWith('deeds'))) return experiment
  const kept = deeds.flatMap((move): Intervention[] => {
    if (move.kind === 'traffic' && paths.includes('workload.ratePerSecond')) return []
    if (move.kind !== 'configure') return [move]
    const all = Object.entries(move.config ?? {})
    const settings = all.filter(([name]) => !paths.includes(`config.${name}`))
    const mutant = paths.includes('mutant') ? undefined : move.mutant
    if (settings.length === all.length && mutant === move.mutant) return [move]
    const rest = {
      ...(settings.length > 0 && { config: Object.fromEntries(settings) }),
      ...(mutant !== undefined && { mutant }),
    }
    return Object.keys(rest).length === 0 ? [] : [{ kind: move.kind, atMs: move.atMs, ...rest }]
  })
  return deeds.every((move, i) => move === kept[i]) ? experiment : { ...experiment, deeds: kept }
}

/** The experiment that a campaign's rows vary. */
export function variedExperiment({
  experiment,
  grid,
  omitsMoves,
}: {
  readonly experiment: Experiment
  readonly grid: readonly { readonly path: string; readonly values: readonly SettingValue[] }[]
  readonly omitsMoves?: boolean
}): Experiment {
  if (omitsMoves !== true) return experiment
  const settings = grid.flatMap(({ path, values }) =>
    values.length > 1 || path.startsWith('deeds') ? values.map((value) => ({ path, value })) : [],
  )
  return withoutOverwrites(
    experiment,
    withChangesExpanded(settings).map(({ path }) => path),
  )
}
