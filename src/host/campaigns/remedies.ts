/** Runs the search for remedies on the campaign's threads. */
import { UserError } from '../../contract/user-error.ts'
import {
  remedySubject,
  type Remedy,
  type RemedySearch,
  type RemedySubject,
} from '../../core/comparison/remedy.ts'
import { searchRemedies } from '../../core/comparison/remedy-search.ts'
import { remedyText, remedyWording, searchText } from '../../core/comparison/remedy-text.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { RunAssessment } from '../../core/experiment/run-checker.ts'
import { plannedExperiment, type StoppableRun } from '../../core/experiment/stopped-run.ts'
import { dataAnswer } from '../../core/narrative/result/data-answer.ts'
import { serviceAnswer } from '../../core/narrative/result/service-answer.ts'
import { protocolInfoOf } from '../../core/protocol/protocol-info-of.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import type { Language } from '../../core/text/language.ts'
import { runnableExperiment } from '../experiments/experiment-text.ts'
import { overrideOf } from '../experiments/setting-text.ts'
import { withGivenSettings } from '../experiments/adapted-settings.ts'
import { mapOnWorkers, type PoolOptions } from './worker-pool.ts'
import { experimentByMeaning, type RecordedMoves } from '../../core/experiment/run-experiment.ts'

export interface RemedyOptions extends PoolOptions {
  readonly subject?: RemedySubject | undefined
  /** Called with the number of runs so far. */
  readonly onRun?: (runs: number) => void
}

/** The search has many small rounds, so `takeWorker` should keep its threads between them. */
export async function findRemedies(
  given: Experiment,
  { subject, onRun, ...pool }: RemedyOptions,
): Promise<RemedySearch> {
  if (protocolInfoOf(given).external !== undefined) throw new UserError(textFor('remedy.notSimulated'))
  const simulated = runnableExperiment({ ...given, driver: 'simulated' })
  // With its own deadline, a change that slows every request would seem to cost nothing.
  const baseline = (await mapOnWorkers([simulated], (call, one) => call('baseline', one), pool))[0]!
  const experiment = { ...simulated, deadlineMs: baseline.deadlineMs }
  let runs = 0
  const options = { ...pool, progress: () => onRun?.(++runs) }
  return searchRemedies({
    experiment,
    subject,
    apply: (set) => withValidSettings(experiment, set),
    simulate: (experiments, eventsMax) =>
      mapOnWorkers(experiments, (call, one) => call('trial', one, eventsMax), options),
  })
}

/** The experiment of a recorded run, and what went wrong in it. */
export function remedyQueryOf(run: StoppableRun & RecordedMoves & RunAssessment): {
  experiment: Experiment
  subject: RemedySubject | null
} {
  const answers = { data: dataAnswer({ ...run, narratedEvents: [] }), service: serviceAnswer(run) }
  return {
    experiment: experimentByMeaning({ ...run, experiment: plannedExperiment(run) }),
    subject: remedySubject(answers),
  }
}

/** The result in words, as the command line prints it. */
export function remediesReport(search: RemedySearch, experiment: Experiment, language: Language) {
  const { state, subject, deadlineMs, changesTried } = search
  const inWords = (remedy: Remedy) => {
    const { set, guaranteed, seeds, price, givesUp } = remedy
    const text = remedyText(remedyWording(remedy, search, experiment, language), language)
    const reservations = remedy.reservations.map(({ kind }) => kind)
    return { set, guaranteed, text, seeds, price, givesUp, reservations }
  }
  const [remedies, changes] = [search.remedies.map(inWords), search.changes.map(inWords)]
  return { remedies, changes, text: searchText(search, language), state, subject, changesTried, deadlineMs }
}

/** Null if the settings give an invalid experiment. */
export function withValidSettings(experiment: Experiment, set: readonly string[]): Experiment | null {
  try {
    return runnableExperiment(withGivenSettings(experiment, set.map(overrideOf)).experiment)
  } catch (error) {
    if (error instanceof UserError) return null
    throw error
  }
}
