/** Where the user's own row stands among the others, in the means of each measure. The headline is made of this. */
import { deviation, greatest, least, mean } from 'd3-array'
import {
  valueOf,
  type ComparedMeasure,
  type ComparedRun,
  type DamageKind,
  type Typical,
} from './compared-run.ts'
import { badness, isLarge } from './differences.ts'

/** The most important comes first. */
export const rankedMeasures = [
  'amount',
  'staleReads',
  'inDoubtMsMax',
  'falseSuspicions',
  'detectionMsMean',
  'keysMovedShare',
  'availability',
  'refusedShare',
  'failoverMs',
  'longestOutageMs',
  'latencyP50Ms',
  'messagesPerAnswer',
] as const satisfies readonly ComparedMeasure[]
export type RankedMeasure = (typeof rankedMeasures)[number]

/** Rows are given by their index. `better` and `worse` begin with the row that is furthest from the own one. */
export interface Standing {
  readonly measure: RankedMeasure
  /** The own row, and then those that differ from `better` and `worse` as it does. */
  readonly rows: readonly number[]
  readonly better: readonly number[]
  readonly worse: readonly number[]
  /** The own row differs clearly from none, and lies between `rows` and `worse`. */
  readonly isBetween?: true
}

export interface Contender {
  readonly index: number
  readonly runs: readonly ComparedRun[]
  readonly mean: Typical
  /** Costs are ranked only between rows with the same kind of request. */
  readonly requests?: string | undefined
  /** Its service mostly stops, so its costs are not ranked. */
  readonly isStopped?: boolean
}

/** With fewer seeds, nothing is ranked. */
export const rankedSeedsMin = 8
/** A mean difference is clear if it is this many of its standard errors: with 20 seeds, chance gives that once in 140 times. */
const standardErrorsMin = 3
/** An outage adds retries without answers, and leaves the slowest requests out of the latency. */
const serviceGapMax = 0.1

/** `own` is one of the contenders. */
export function standingsOf(
  contenders: readonly Contender[],
  own: Contender,
  damage: DamageKind | null,
): Standing[] {
  return rankedMeasures.flatMap((measure): Standing | [] => {
    // The number of violated checks says nothing about the extent of the damage.
    if (own.mean[measure] === null || (measure === 'amount' && damage === 'checks')) return []
    const isWorse = (a: Contender, b: Contender): boolean => isClearlyWorse(measure, a, b, damage)
    const badnessOf = (row: Contender): number => badness(measure, row.mean[measure]!)
    const measured = contenders.filter((row) => row.mean[measure] !== null)
    const better = measured.filter((row) => isWorse(own, row)).sort((a, b) => badnessOf(a) - badnessOf(b))
    const worse = measured.filter((row) => isWorse(row, own)).sort((a, b) => badnessOf(b) - badnessOf(a))
    if (better.length + worse.length === 0) {
      const [best, worst] = [least(measured, badnessOf)!, greatest(measured, badnessOf)!]
      return isWorse(worst, best) && [best, worst].every((row) => areComparable(measure, own, row))
        ? { measure, rows: [best.index], better: [], worse: [worst.index], isBetween: true }
        : []
    }
    const [above, below] = [better.at(-1), worse.at(-1)]
    const peers = measured.filter(
      (row) =>
        row !== own &&
        !better.includes(row) &&
        !worse.includes(row) &&
        (above === undefined || isWorse(row, above)) &&
        (below === undefined || isWorse(below, row)),
    )
    const indexes = (rows: readonly Contender[]): number[] => rows.map(({ index }) => index)
    return { measure, rows: indexes([own, ...peers]), better: indexes(better), worse: indexes(worse) }
  })
}

function isClearlyWorse(
  measure: RankedMeasure,
  a: Contender,
  b: Contender,
  damage: DamageKind | null,
): boolean {
  // A time in doubt matters from the same size on as any other wait.
  const sized = measure === 'inDoubtMsMax' ? 'longestOutageMs' : measure
  // A row that has stopped refuses nothing.
  if (measure === 'refusedShare' && isLarge('availability', b.mean.availability, a.mean.availability))
    return false
  if (!isLarge(sized, a.mean[measure], b.mean[measure]) || !areComparable(measure, a, b)) return false
  const others = new Map(b.runs.map((run) => [run.seed, valueOf(run, measure, damage)]))
  const gaps = a.runs.flatMap((run) => {
    const [own, other] = [valueOf(run, measure, damage), others.get(run.seed) ?? null]
    return own === null || other === null ? [] : badness(measure, own) - badness(measure, other)
  })
  if (gaps.length < rankedSeedsMin) return false
  return mean(gaps)! > (standardErrorsMin * deviation(gaps)!) / Math.sqrt(gaps.length)
}

function areComparable(measure: RankedMeasure, a: Contender, b: Contender): boolean {
  if (['availability', 'failoverMs', 'longestOutageMs'].includes(measure)) return true
  if (a.requests !== b.requests) return false
  const isClose = (share: 'availability' | 'successRate' | 'refusedShare'): boolean =>
    Math.abs((a.mean[share] ?? 0) - (b.mean[share] ?? 0)) <= serviceGapMax
  const isCost = measure === 'latencyP50Ms' || measure === 'messagesPerAnswer'
  if (isCost && (a.isStopped === true || b.isStopped === true)) return false
  return !isCost || (isClose('availability') && isClose('successRate') && isClose('refusedShare'))
}
