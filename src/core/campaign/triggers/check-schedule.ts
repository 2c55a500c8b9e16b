/** Runs a schedule with its triggers. */
import { prng } from '../../base/prng.ts'
import {
  checkExperiment,
  type CheckedExperiment,
  type ExperimentCheckOptions,
} from '../../experiment/check-experiment.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { nodeIdsOf } from '../../model/identity.ts'
import { leaderTrigger } from './leader-trigger.ts'
import { lineageTrigger } from './lineage-trigger.ts'
import { messageTrigger } from './message-trigger.ts'
import { Nemesis } from './nemesis.ts'
import { priorityTrigger } from './priority-trigger.ts'
import { quorumTrigger } from './quorum-trigger.ts'
import { readerTrigger } from './reader-trigger.ts'
import { lateRejoinTrigger, rejoinTrigger } from './rejoin-trigger.ts'
import { restartTrigger } from './restart-trigger.ts'
import type { Schedule, TriggerSettings } from './schedule.ts'
import type { Trigger, TriggerContext } from './trigger.ts'
import { writeTrigger } from './write-trigger.ts'
import { exactExperiment } from '../../experiment/run-schedule.ts'

export interface CheckedSchedule extends CheckedExperiment {
  /** The same run as an ordinary experiment, in which the triggered faults have fixed times. */
  readonly experiment: Experiment
}

const otherTriggers = {
  write: writeTrigger,
  message: messageTrigger,
  priority: priorityTrigger,
  lineage: lineageTrigger,
  quorum: quorumTrigger,
  reader: readerTrigger,
  rejoin: rejoinTrigger,
  lateRejoin: lateRejoinTrigger,
  restart: restartTrigger,
}

/** Like `checkExperiment`, which gives the same verdicts and fingerprint for the returned experiment. */
export function checkSchedule(
  { triggers: settings, ...experiment }: Schedule,
  options: ExperimentCheckOptions = {},
): CheckedSchedule {
  if (settings === undefined) return checkExperiment(experiment, options)
  const nemesis = new Nemesis(experiment)
  const triggers = createTriggers(settings, experiment, nemesis)
  const checked = checkExperiment(experiment, {
    ...options,
    drive: (simulation) => nemesis.drive(simulation),
    onEvent(event) {
      options.onEvent?.(event)
      for (const trigger of triggers) trigger(event)
    },
  })
  return { ...checked, experiment: exactExperiment(nemesis.recorded, checked.moveRows, checked.script) }
}

function createTriggers(
  { leader, others, ...limits }: TriggerSettings,
  experiment: Experiment,
  nemesis: Nemesis,
): Trigger[] {
  const contextOf = (name: string): TriggerContext => ({
    ...limits,
    nemesis,
    nodes: nodeIdsOf(experiment),
    random: prng(experiment.seed, `${name} trigger`),
  })
  const triggers = others.map((name) => otherTriggers[name](contextOf(name)))
  return leader === null ? triggers : [leaderTrigger(contextOf('leader'), leader), ...triggers]
}
