/** Finds the steps of a run in which clients lost time, and sums that time by its reasons. */
import { greatest } from 'd3-array'
import { shortestOutageUs } from '../../measure/account/outages.ts'
import {
  lostParts,
  requestParts,
  timeByReason,
  totalClientUs,
  type LostPart,
} from '../../measure/account/lost-parts.ts'
import { countBefore, lengthUs, overlapUs, type Span } from '../../measure/availability/spans.ts'
import type { WaitExample } from '../../model/results/lost-time.ts'
import type { Reason } from '../../model/wait.ts'
import { instantUs, moveGroups, type MoveGroup, type RunWithMoves } from '../period-moves.ts'

export interface HarmedPeriod extends Span, MoveGroup {
  /** 0 for the time before the first move. */
  readonly number: number
  readonly clientUs: number
  /** The reason that its sentence gives. */
  readonly reason: Reason
  /** The run's examples that lie in it, those that stand for the most time first. */
  readonly examples: readonly WaitExample[]
  /** All steps of the run, by number. */
  readonly all: readonly MoveGroup[]
}

/** A request that is on time does ordinary work too. So that is a step's reason only with this share of its lost time. */
const workShareMin = 3 / 4
/** After a heal, a node takes about this long to start, and a client to find it. */
const tailUsMax = 300_000

/** In order. Empty if every request after start-up was on time. */
export function harmedPeriods(run: RunWithMoves, runEndUs: number): HarmedPeriod[] {
  const { measures, experiment } = run
  if (measures.worst === null) return []
  const endUs = Math.min(runEndUs, Math.round(1_000_000 * experiment.durationSeconds))
  const groups = moveGroups(run, endUs)
  const startsUs = groups.map(({ fromUs }) => fromUs)
  const byStep = (parts: readonly LostPart[]): LostPart[][] => {
    const found = groups.map((): LostPart[] => [])
    for (const part of parts)
      for (let i = countBefore(startsUs, part.fromUs + 1) - 1; (startsUs[i] ?? Infinity) <= part.untilUs; i++)
        found[i]!.push(part)
    return found
  }
  const partsByStep = byStep(lostParts(measures))
  const waitsByStep =
    measures.series.requests.misses === undefined ? partsByStep : byStep(requestParts(measures))
  const deadlineUs = 1000 * measures.deadlineMs
  const steps = groups.flatMap((group, number) => {
    const untilUs = startsUs[number + 1] ?? endUs + 1
    const span = { fromUs: Math.max(group.fromUs, 1000 * (measures.startupMs ?? 0)), untilUs }
    // A request that a crash fails at once has lost its time just before the step, and has its reason in it.
    const [lost, waited] = [
      timeByReason(partsByStep[number]!, span),
      timeByReason(waitsByStep[number]!, span),
    ]
    const totals = lost.length > 0 ? lost : waited
    const clientUs = totalClientUs(totals)
    if (clientUs === 0 || span.fromUs >= untilUs) return []
    const isBusy = totals[0]!.reason === 'work' && totals[0]!.clientUs >= workShareMin * clientUs
    const { reason } = isBusy ? totals[0]! : totals.find((total) => total.reason !== 'work')!
    const examples = (measures.lostTime?.examples ?? [])
      .filter(({ atUs }) => span.fromUs <= atUs && atUs < untilUs)
      .sort((a, b) => b.clientUs - a.clientUs)
    const own = waitsByStep[number]!.filter((part) => isOwn(part, span, deadlineUs))
    const hasOutage = measures.outages.some(
      (outage) => overlapUs(outage, span) > (outage.fromUs < span.fromUs ? tailUsMax : shortestOutageUs),
    )
    return {
      step: { ...group, untilUs, number, clientUs, reason, examples, all: groups },
      isHarmed: hasOutage || Math.round(totalClientUs(timeByReason(own, span))) >= deadlineUs,
    }
  })
  const worst = worstPeriod(
    steps.map(({ step }) => step),
    measures.worst,
  )
  return steps.flatMap(({ step, isHarmed }) => (isHarmed || step === worst ? step : []))
}

/** Of the steps that share time with the worst period, that which lost most. */
export function worstPeriod(steps: readonly HarmedPeriod[], period: Span): HarmedPeriod | undefined {
  const sharedUs = (step: HarmedPeriod): number => overlapUs(step, period)
  // A move and the period that it begins may differ by an instant.
  const shareUsMin = lengthUs(period) < instantUs ? 1 : Math.min(instantUs, Math.max(...steps.map(sharedUs)))
  return greatest(
    steps.filter((step) => sharedUs(step) >= shareUsMin),
    ({ clientUs }) => clientUs,
  )
}

/**
 * A step does no harm by the start of a request that is late only afterwards. Nor does it by the end of an earlier one, if
 * that is only its round trips, or comes soon after the move.
 */
function isOwn({ miss, reason }: LostPart, { fromUs, untilUs }: Span, deadlineUs: number): boolean {
  if (miss === undefined) return true
  if (miss.fromUs + deadlineUs < fromUs && miss.untilUs - fromUs < Math.max(deadlineUs, tailUsMax))
    return false
  const isLateInStep = Math.min(miss.untilUs, miss.fromUs + deadlineUs) < untilUs
  return isLateInStep && !(reason === 'work' && miss.fromUs < fromUs)
}
