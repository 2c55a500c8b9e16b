import type { Launch } from '../contract/launch.ts'
import { UserError } from '../contract/user-error.ts'
import type { Experiment } from '../core/experiment/experiment.ts'
import { textFor } from '../core/text/catalogue-text.ts'

/**
 * Returns the launch, or throws if it is missing or for another system. The command recorded in `experiment.launched`
 * is never executed.
 */
export function requiredLaunch({ protocol }: Experiment, launch: Launch | undefined): Launch {
  if (launch?.system === (protocol === 'system' ? 'module' : protocol)) return launch
  if (protocol === 'system') throw new UserError(textFor('adapter.notNamed'))
  throw new UserError(textFor('process.needsCommandLine', { protocol }))
}
