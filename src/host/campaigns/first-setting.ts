/** Finds the setting that a new comparison should vary, by simulating each value of each candidate on the worker threads. */
import { canonicalJson } from '../../core/base/canonical-json.ts'
import type { Json } from '../../core/base/json.ts'
import type { ComparedRun } from '../../core/comparison/compared-run.ts'
import { settingsToTry, settingThatMatters } from '../../core/comparison/first-setting.ts'
import { offeredSettings, type VariedSetting } from '../../core/comparison/varied-settings.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { completeConfig } from '../../core/protocol/contract.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import { runnableExperiment } from '../experiments/experiment-text.ts'
import { withSharedWorkload } from './cells.ts'
import { mapOnWorkers, type PoolOptions } from './worker-pool.ts'

/** A run that takes more events is given up. This many take a few seconds. */
const eventsMax = 300_000

/** The setting's path. Null if no setting matters for the experiment's faults, or if its run is too long to try them. */
export async function findFirstSetting(given: Experiment, pool: PoolOptions): Promise<string | null> {
  const experiment = runnableExperiment({ ...given, driver: 'simulated' })
  const settings = settingsToTry(experiment, offeredSettings(experiment, protocolInfoOf(experiment)))
  if (settings.length === 0) return null
  /** The runs in the order of the experiments; null for one that was given up. */
  const simulate = (experiments: readonly Experiment[]): Promise<(ComparedRun | null)[]> =>
    mapOnWorkers(experiments, (call, one) => call('trial', one, eventsMax), pool)
  const [baseline = null] = await simulate([experiment])
  if (baseline === null) return null
  const baselineKey = keyOf(experiment)
  const variants = settings.flatMap((setting) =>
    variantsOf(experiment, setting)
      .filter((variant) => keyOf(variant) !== baselineKey)
      .map((variant) => ({ setting, variant })),
  )
  const runs = await simulate(variants.map(({ variant }) => variant))
  const finished = variants.flatMap(({ setting }, i) => {
    const run = runs[i] ?? null
    return run === null ? [] : { setting, run }
  })
  // The baseline stands for each setting's present value, which was not simulated again.
  const tried = settings.map((setting) => ({
    setting,
    runs: [baseline, ...finished.filter((one) => one.setting === setting).map(({ run }) => run)],
  }))
  return settingThatMatters(baseline, tried)?.path ?? null
}

/** The experiment with each valid value of the setting, built as the comparison itself would build it. */
function variantsOf(experiment: Experiment, { path, values }: VariedSetting): Experiment[] {
  const seeds = { from: experiment.seed, upTo: experiment.seed }
  const { cells } = withSharedWorkload({
    experiment,
    source: '',
    grid: [{ path, values }],
    seeds,
    swarm: false,
  })
  return cells.flatMap((cell) => cell.experiment ?? [])
}

/** Equal for experiments that differ only in whether they spell out a default of the protocol. */
function keyOf(experiment: Experiment): string {
  const config = completeConfig(protocolInfoOf(experiment).configFields, experiment.config)
  return canonicalJson(JSON.parse(JSON.stringify({ ...experiment, config })) as Json)
}
