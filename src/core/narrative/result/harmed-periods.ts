/** Finds the periods of a run in which clients lost time. A period lasts from one move to the next. */
import { greatest } from 'd3-array'
import { harmOf } from '../../measure/account/harm.ts'
import { requestParts, timeByReason, totalClientUs, type LostPart } from '../../measure/account/lost-parts.ts'
import { common, countBefore, extentOf, overlapUs, type Span } from '../../measure/availability/spans.ts'
import { moveGroups, type MoveGroup, type RunWithMoves } from '../period-moves.ts'

export interface HarmedPeriod extends Span, MoveGroup {
  /** 0 for the time before the first move. */
  readonly number: number
  /** Of the run's harm, clients lost most in this period. */
  readonly isWorst: boolean
  /** From the first to the last moment in it at which clients lost time. */
  readonly lost: Span
}

/**
 * In order: the worst period, and each other in which a request spent a whole deadline. One that fails early counts as a
 * deadline. Empty if every request after start-up was on time.
 */
export function harmedPeriods(run: RunWithMoves, runEndUs: number): HarmedPeriod[] {
  const { measures, experiment } = run
  const { losses, deadlineMs, startupMs } = measures
  const harm = harmOf(measures)
  if (harm === null) return []
  const endUs = Math.min(runEndUs, Math.round(1_000_000 * experiment.durationSeconds))
  const periods = moveGroups(run, endUs).map((group, number, all) => ({
    ...group,
    number,
    untilUs: all[number + 1]?.fromUs ?? endUs + 1,
  }))
  const lossesIn = distributed(losses, periods)
  // Where the requests were too many to list, those of a period count as one.
  const waitsIn =
    measures.series.requests.misses === undefined ? lossesIn : distributed(requestParts(measures), periods)
  const harmed = periods.filter(({ number, fromUs, untilUs }) => {
    const measured = { fromUs: Math.max(fromUs, 1000 * (startupMs ?? 0)), untilUs }
    const requests = [...Map.groupBy(waitsIn[number]!, ({ miss }) => miss).values()]
    return requests.some((parts) => Math.round(timeWithin(parts, measured)) >= 1000 * deadlineMs)
  })
  const worstOf = (candidates: typeof periods, partsIn: readonly LostPart[][]) =>
    greatest(
      candidates.filter((period) => overlapUs(period, harm) > 0),
      (period) => timeWithin(partsIn[period.number]!, common(period, harm)),
    )
  const worstPeriod = worstOf(harmed, lossesIn) ?? worstOf(periods, waitsIn)
  const listed = new Set([...harmed, worstPeriod])
  return periods.flatMap((period) => {
    if (!listed.has(period)) return []
    const within = (partsIn: readonly LostPart[][]) =>
      partsIn[period.number]!.filter((part) => timeWithin([part], period) > 0)
    const parts = [within(lossesIn), within(waitsIn)].find(({ length }) => length > 0) ?? [period]
    return { ...period, isWorst: period === worstPeriod, lost: common(period, extentOf(parts)) }
  })
}

function timeWithin(parts: readonly LostPart[], span: Span): number {
  return totalClientUs(timeByReason(parts, span))
}

/** For each period, the parts that touch it. */
function distributed(parts: readonly LostPart[], periods: readonly Span[]): LostPart[][] {
  const startsUs = periods.map(({ fromUs }) => fromUs)
  const found = periods.map((): LostPart[] => [])
  for (const part of parts)
    for (let i = countBefore(startsUs, part.fromUs + 1) - 1; (startsUs[i] ?? Infinity) <= part.untilUs; i++)
      found[i]!.push(part)
  return found
}
