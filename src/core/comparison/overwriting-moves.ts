/**
 * A comparison runs an experiment once for each value of a setting. If one of the experiment's interventions (`deeds`)
 * changes that setting during the run, all runs end up alike. This file removes such changes.
 */
import type { Experiment } from '../experiment/experiment.ts'
import { withChangesExpanded, type SettingValue } from '../experiment/setting-value.ts'
import type { Intervention } from '../model/intervention.ts'

/** A setting of a campaign, with the values that it takes. */
interface Axis {
  readonly path: string
  readonly values: readonly SettingValue[]
}

/**
 * `paths` name the varied settings. Returns the same object if nothing is removed, or if the comparison sets the
 * interventions itself.
 */
export function withoutOverwrites(experiment: Experiment, paths: readonly string[]): Experiment {
  const { deeds = [] } = experiment
  if (paths.some(isInterventionPath)) return experiment
  const kept = deeds.flatMap((move) => remainderOf(move, paths) ?? [])
  const isUnchanged = deeds.every((move, i) => move === kept[i])
  return isUnchanged ? experiment : { ...experiment, deeds: kept }
}

function isInterventionPath(path: string): boolean {
  return path.startsWith('deeds')
}

/** The intervention without its changes to the varied settings; null if it changes nothing else. */
function remainderOf(move: Intervention, paths: readonly string[]): Intervention | null {
  if (move.kind === 'traffic' && paths.includes('workload.ratePerSecond')) return null
  if (move.kind !== 'configure') return move
  const settings = Object.entries(move.config ?? {})
  const keptSettings = settings.filter(([name]) => !paths.includes(`config.${name}`))
  const mutant = paths.includes('mutant') ? undefined : move.mutant
  if (keptSettings.length === settings.length && mutant === move.mutant) return move
  if (keptSettings.length === 0 && mutant === undefined) return null
  return {
    kind: move.kind,
    atMs: move.atMs,
    ...(keptSettings.length > 0 && { config: Object.fromEntries(keptSettings) }),
    ...(mutant !== undefined && { mutant }),
  }
}

/**
 * The experiment from which a campaign derives its runs. With `omitsMoves`, the changes to any setting that has several
 * values in the `grid` are removed.
 */
export function variedExperiment({
  experiment,
  grid,
  omitsMoves,
}: {
  readonly experiment: Experiment
  readonly grid: readonly Axis[]
  readonly omitsMoves?: boolean
}): Experiment {
  if (omitsMoves !== true) return experiment
  // An axis that sets the interventions counts even with a single value, so that `withoutOverwrites` leaves them alone.
  const axes = grid.filter(({ path, values }) => values.length > 1 || isInterventionPath(path))
  return withoutOverwrites(experiment, axes.flatMap(pathsSetBy))
}

/** Usually just the axis's own path. A value of the axis `changes` names the paths itself: `config.R=2; config.W=2`. */
function pathsSetBy({ path, values }: Axis): string[] {
  const settings = withChangesExpanded(values.map((value) => ({ path, value })))
  return settings.map((setting) => setting.path)
}
