/** Shrinks the script of a user's protocol to an experiment that the simulator confirms. */
import { checkExperiment } from '../experiment/check-experiment.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { experimentProblem } from '../experiment/validation/experiment-problem.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { needsNoForcedTimer, playScript, stall, type UntimedRun } from './play-script.ts'
import { endedExperiment } from './script-experiment.ts'
import type { Action, ScriptRules } from './script.ts'
import { shrinkScript, violatesAll, type Continues, type Fails } from './shrink-script.ts'
import type { UntimedSetup } from './untimed-setup.ts'

export interface Script {
  readonly setup: UntimedSetup
  readonly rules: ScriptRules
  readonly actions: readonly Action[]
}

export function scriptOfRun({ setup, rules, steps }: UntimedRun): Script {
  return { setup, rules, actions: steps.map(({ action }) => action) }
}

/** Whether a probe stays unanswered without any script. Its stall after one would then show nothing about the script. */
export function stallsAnyway(setup: UntimedSetup, rules: ScriptRules): boolean {
  return rules.calm === 'service' && playScript(setup, rules, []).violations.includes(stall)
}

/** Null if the script does not violate the checks, in the model or in the simulator. */
export async function smallestScript(
  { setup, rules, actions }: Script,
  checks: readonly string[],
  continues: Continues,
): Promise<Experiment | null> {
  let events = 0
  const suspects = violatesAll(checks)
  const isConfirmed = (run: UntimedRun): boolean => {
    const experiment = endedExperiment(run)
    if (experimentProblem(experiment, protocolInfoOf(experiment)) !== null) return false
    const { verdicts } = checkExperiment(experiment, {
      fingerprinted: false,
      measured: false,
      onEvent: () => (events += 1),
    })
    return checks.every((name) =>
      verdicts.some(({ check, answer }) => check === name && answer === 'illegal'),
    )
  }
  const shrink = (earlyTimers: ScriptRules['earlyTimers'], script: readonly Action[], fails: Fails) =>
    shrinkScript(setup, { ...rules, earlyTimers }, script, fails, (inputs) => {
      const cost = inputs + events
      events = 0
      return continues(cost)
    })
  // Timers that simply fire spare the reader the leaps of the clocks.
  if (setup.experiment.code!.manifest.faults.includes('clock')) {
    const forced = await shrink('force', withForcedTimers(actions), suspects)
    if (forced !== null && needsNoForcedTimer(forced) && isConfirmed(forced)) return endedExperiment(forced)
  }
  const smallest = await shrink('leap', actions, suspects)
  if (smallest === null) return null
  if (isConfirmed(smallest)) return endedExperiment(smallest)
  // The simulator's ending has random delays, so it may avoid what the model's runs into.
  const confirmed = await shrink('leap', actions, (run) => suspects(run) && isConfirmed(run))
  return confirmed && endedExperiment(confirmed)
}

function withForcedTimers(actions: readonly Action[]): Action[] {
  return actions.flatMap((action) => {
    if (action.kind === 'wait') return []
    return action.kind === 'fire' ? { ...action, isEarly: true } : action
  })
}
