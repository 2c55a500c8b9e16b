import type { RemedySubject } from '../../../src/core/comparison/remedy.ts'
import { searchRemedies } from '../../../src/core/comparison/remedy-search.ts'
import { remedyTrial } from '../../../src/core/comparison/remedy-trial.ts'
import { baselineOf } from '../../../src/core/experiment/deadline.ts'
import { driverCapabilities, type Experiment } from '../../../src/core/experiment/experiment.ts'
import { withValidSettings } from '../../../src/host/campaigns/remedies.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'

export const simulatedPresets = new Map(
  readPresets(() => undefined)
    .filter(({ experiment }) => !driverCapabilities[experiment.driver].needsLaunch)
    .map(({ id, experiment }) => [id, { ...experiment, driver: 'simulated' } satisfies Experiment]),
)

export const presetNamed = (id: string): Experiment => simulatedPresets.get(id)!

/** The search for remedies without threads, which would take longer to start than it runs. */
export function searchInProcess(experiment: Experiment, subject?: RemedySubject) {
  const timed = { ...experiment, deadlineMs: baselineOf(experiment).deadlineMs }
  return searchRemedies({
    experiment: timed,
    subject,
    apply: (set) => withValidSettings(timed, set),
    simulate: async (experiments, eventsMax) => experiments.map((one) => remedyTrial(one, eventsMax)),
  })
}
