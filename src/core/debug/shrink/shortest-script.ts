/**
 * Searches short runs for another failure of the same check. Removing steps cannot turn one failure into another, and the
 * first one found is often not the shortest, least of all on a large cluster.
 */
import { shortRunsOf, shortRunsPerSeed } from '../../campaign/short-runs/short-runs.ts'
import { codeExperiment } from '../../experiment/code-experiment.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { missingFaults } from '../../untimed/script.ts'
import type { Continues } from '../../untimed/shrink-script.ts'
import { scriptOfRun, smallestScript, stallsAnyway } from '../../untimed/smallest-script.ts'
import { stall } from '../../untimed/play-script.ts'
import { stepCountOf } from './reading-size.ts'

/** A counterexample with more steps than this is worth a second search. */
const stepsMax = 30
/** The largest budget of handler calls, for searching and shrinking together. */
const callsMaxDefault = 600_000

/**
 * The shortest counterexample among `script` and those found on the smallest cluster. `script` is null if `failed` has
 * none. The result is null if there is none at all.
 */
export async function shortestScript(
  failed: Experiment,
  script: Experiment | null,
  checks: readonly string[],
  continues: Continues,
  callsMax = Infinity,
): Promise<Experiment | null> {
  const { code, name, mutant, config } = failed
  if (missingFaults(code!.manifest).length > 0) return script
  let shortest = { experiment: script, steps: script === null ? Infinity : stepCountOf(script, checks) }
  let calls = 0
  let isOver = false
  const spend = async (cost: number): Promise<boolean> => {
    isOver ||= (calls += cost) >= Math.min(callsMax, callsMaxDefault) || !(await continues(cost))
    return !isOver
  }
  const plan = { count: shortRunsPerSeed.native, isExtended: true, nodes: Math.min(...code!.manifest.nodes) }
  for (let seed = failed.seed; shortest.steps > stepsMax && !isOver; seed++)
    for (const run of shortRunsOf({ ...codeExperiment(code!), name, mutant, config, seed }, plan)) {
      if (!(await spend(run.inputCount)) || shortest.steps <= stepsMax) break
      if (!checks.every((check) => run.violations.includes(check))) continue
      if (checks.includes(stall) && stallsAnyway(run.setup, run.rules)) return shortest.experiment
      const experiment = await smallestScript(scriptOfRun(run), checks, spend)
      const steps = experiment === null ? Infinity : stepCountOf(experiment, checks)
      if (steps < shortest.steps) shortest = { experiment, steps }
    }
  return shortest.experiment
}
