/** Measures a run against other deadlines, as the app does, and compares the mechanisms that the rules of "Why?" then state. */
import { runMeterOptions } from '../../../src/core/experiment/run-checker.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { explainedPeriod } from '../../../src/core/narrative/result/period-reason.ts'
import { resultOf } from '../../../src/core/narrative/run-summary.ts'
import { withStoredDamage } from '../../../src/host/recording/remeasure.ts'
import { coveredUs, lengthUs } from './observed-run.ts'
import type { FalseStatement, Trial } from './trial.ts'

const deadlinesMs = [300, 2_000]

/** For the run's own deadline and then the others: the rule that states the mechanism, and its period. */
function mechanismsByDeadline({ recording }: Trial) {
  const { experiment, verdicts, moveRows, events, durationUs: endUs } = recording
  const { deadlineMs: ownMs, worst } = recording.measures
  if (worst === null) return []
  const options = runMeterOptions(experiment)
  return [ownMs, ...deadlinesMs].flatMap((deadlineMs) => {
    const measures = withStoredDamage(measure(events, { ...options, deadlineMs }), recording.measures)
    const { why, service } = resultOf({
      experiment,
      measures,
      verdicts,
      moveRows,
      narratedEvents: events,
      endUs,
    })
    if (!why.hasMechanism || why.state === 'nothing') return []
    if (service.harm === null) return []
    const { period } = explainedPeriod({ ...recording, measures }, service.harm, endUs)
    return { deadlineMs, rule: why.rule, harm: service.harm, period: period.number }
  })
}

/**
 * A longer deadline may forgive the harm that "Why?" explains, and both answers then speak of another. As long as
 * they speak of the same, the same rule must state its mechanism.
 */
export function checkDeadlines(trial: Trial): FalseStatement[] {
  const [own, ...others] = mechanismsByDeadline(trial)
  return others.flatMap((other) => {
    const [a, b] = [own!.harm, other.harm]
    const isSameHarm = 2 * coveredUs(a, [b]) >= Math.max(lengthUs(a), lengthUs(b))
    // The harm can last through several moves, and "Why?" describes the period between two of them.
    const isSamePeriod = isSameHarm && other.period === own!.period
    // The deadline decides which preemptions fall into a disruption.
    const isSame = other.rule === own!.rule || [own!.rule, other.rule].includes('preemptions')
    return isSamePeriod && !isSame ? { kind: 'a deadline changes the mechanism', detail: [own, other] } : []
  })
}
