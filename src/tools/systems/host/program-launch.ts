/** Prepares the launch of a user's program as the nodes of a run. */
import { redactPaths } from '#platform/private-paths.ts'
import { launchText, type MaelstromLaunch, type Program } from '../../../contract/launch.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { withProgramNames } from '../core/experiment/program-names.ts'
import { driverOf } from '../../../host/run/driver-of.ts'

export async function isProgramFound(program: Program): Promise<boolean> {
  return (await driverOf('external').isFound?.(program)) === true
}

/** The launch of a program that the user has named, and the experiment with that command in place of any earlier one. */
export function programLaunch(
  experiment: Experiment,
  { bin, args }: Program,
): { readonly experiment: Experiment; readonly launch: MaelstromLaunch } {
  const withNames = experiment.protocol === 'maelstrom' ? withProgramNames(experiment) : experiment
  return {
    experiment: { ...withNames, launched: redactPaths(launchText([bin, ...args])) },
    launch: { system: 'maelstrom', bin, args },
  }
}
