/** A lab's check `event`. */
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { secondsText } from '../../text/seconds.ts'
import { isEventGoal, type EventGoal } from '../events/event-goal.ts'
import { goalResults, isMet, missOf } from '../events/goal-results.ts'
import { eventText } from '../events/event-text.ts'
import { happeningsOf, type Happening } from '../events/happenings.ts'
import { termsOfGoal } from '../events/goal-terms.ts'
import type { LabCheck, LabCheckItem } from '../lab.ts'
import type { LabRunData } from '../run/run-data.ts'
import { healedByHand } from './heal-check.ts'

/** By a run's `narratedEvents`, which the data of all its tries share. */
const known = new WeakMap<object, readonly Happening[]>()

/** `checks` are the step's, which give the order. */
export function checkEvent(check: EventGoal, checks: readonly LabCheck[], runData: LabRunData): LabCheckItem {
  const [goals, happenings] = [checks.filter(isEventGoal) as EventGoal[], happeningsInRun(runData)]
  const index = goals.indexOf(check)
  const found = goalResults(goals, happenings)[index]
  const plain = eventText(check.event, protocolInfoOf(runData.run.experiment))
  const terms = termsOfGoal(check, goals)
  const event = terms === null ? plain : textFor('eventGoal.withTerms', { event: plain, terms })
  if (isMet(found)) {
    const sentence = textFor('lab.check.event.yes', { event, at: secondsText(found.timeUs) })
    return { passed: true, sentence, evidence: { kind: 'moment', atUs: found.timeUs } }
  }
  return {
    passed: false,
    sentence: textFor(`lab.check.event.${missOf(goals, index, happenings)}`, { event }),
  }
}

/** The end of a run heals every fault and reads every key. That is not the student's doing, so it is left out. */
export function happeningsInRun(runData: LabRunData): readonly Happening[] {
  return known.getOrInsertComputed(runData.narratedEvents, () => {
    const { experiment, events, happenings = happeningsOf(experiment, events) } = runData.run
    const healed = healedByHand(runData)
    return happenings.filter(
      ({ event, timeUs, id }) =>
        timeUs < 1e6 * experiment.durationSeconds && (event.kind !== 'heal' || healed.includes(id!)),
    )
  })
}
