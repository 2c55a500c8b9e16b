import { UserError } from '../../contract/user-error.ts'
import { allFaults, withoutFaults, withTargetsPinned } from '../../core/experiment/all-faults.ts'
import { injectionsOf } from '../../core/experiment/blame/injections.ts'
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { loadCode } from '../../drivers/code/load-code.ts'

/**
 * The experiment without the faults of a list such as `f1,f3`. In a simulated run, the other faults hit the nodes that
 * they hit in the whole experiment.
 */
export async function withoutListedFaults(experiment: Experiment, list: string): Promise<Experiment> {
  const ids = list.split(',').map((id) => id.trim())
  const existingIds = allFaults(experiment).map((_, i) => `f${i + 1}`)
  const unknown = ids.find((id) => !existingIds.includes(id))
  if (unknown !== undefined)
    throw new UserError(
      problemAt('--without', textFor('cli.unknownFault', { fault: unknown, count: existingIds.length })),
    )
  if (!driverCapabilities[experiment.driver].isDeterministic) return withoutFaults(experiment, ids)
  await loadCode(experiment)
  return withoutFaults(withTargetsPinned(experiment, injectionsOf(experiment)), ids)
}
