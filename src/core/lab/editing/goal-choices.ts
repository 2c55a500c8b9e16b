/** The goals that a task's author can tick, each with bounds that tell her solution from doing nothing. */
import type { Experiment } from '../../experiment/experiment.ts'
import { labMetrics, type LabMeasure } from '../../measure/metric-keys.ts'
import { metrics } from '../../measure/metrics.ts'
import type { Bounds, LabCheck } from '../lab.ts'
import { measureReading } from '../run/quantity.ts'
import { collectRunData, type LabRun } from '../run/run-data.ts'
import { applicableChecks } from '../validation/lab-problem.ts'
import { unmeasurableReason } from '../validation/measure-problem.ts'
import { isRelativeGoal } from '../validation/task-problem.ts'
import {
  asksForHarm,
  desirable,
  goalKey,
  goalMeasures,
  meets,
  numberOf,
  type GoalChoice,
  type GoalValue,
  type GoalValues,
  type PlainGoal,
  type StricterGoal,
} from './goals.ts'

export interface TriedValues {
  /** Of the author's own run, if it differs from its repeat. */
  readonly recorded?: GoalValues | undefined
  /** Both in the order of the seeds. */
  readonly solution: readonly GoalValues[]
  readonly nothing: readonly GoalValues[]
  /** The other runs that must pass or fail, such as those with a late Finish. */
  readonly passing: readonly GoalValues[]
  readonly failing: readonly GoalValues[]
}

/** The figures that most tasks are about. They come before the checks, and the others after them. */
const telling: readonly LabMeasure[] = ['lostWrites', 'lostAmount', 'overwrittenWrites', 'inDoubtAtEnd']
const usual: readonly LabMeasure[] = [
  'lostWrites',
  'staleReads',
  'longestOutageMs',
  'availabilityPercent',
  'latencyP50Ms',
  'servedAtEnd',
  'leaderChanges',
  'latencyP99Ms',
]

export function goalValuesOf(run: LabRun): GoalValues {
  const runData = collectRunData(run)
  const figures = goalMeasures.map((measure): [string, GoalValue] => {
    const reading = measureReading({ measure }, runData)
    return [measure, typeof reading !== 'number' ? null : reading === Infinity ? 'unended' : reading]
  })
  const answers = run.verdicts.map(({ check, answer }): [string, GoalValue] => [
    `verdict ${check}`,
    answer === 'ok' || answer === 'illegal' ? answer : null,
  ])
  return Object.fromEntries([...figures, ...answers])
}

/** Those that the solution has changed come first. With `hasMoves`, shares, rates and percentiles are left out. */
export function goalChoices(experiment: Experiment, hasMoves: boolean, tried: TriedValues): GoalChoice[] {
  const figure = (measure: LabMeasure): PlainGoal => ({ kind: 'measure', measure })
  const subjects = [
    ...telling.map(figure),
    ...applicableChecks(experiment).map((check): PlainGoal => ({ kind: 'verdict', check, answer: 'ok' })),
    ...[...new Set([...usual, ...goalMeasures])].filter((one) => !telling.includes(one)).map(figure),
  ].filter(
    (goal) =>
      goal.kind === 'verdict' ||
      (!(hasMoves && isRelativeGoal(goal)) &&
        unmeasurableReason(labMetrics[goal.measure], experiment) === null),
  )
  const { recorded, solution, nothing } = tried
  const lost = recorded && solution[0] ? differingAnomalies(recorded, solution[0]) : []
  const plain = subjects.flatMap((subject): GoalChoice | [] => {
    const key = goalKey(subject)!
    const repeated = choiceOf(subject, tried)
    if (repeated === null) return []
    // The author means what her own run has shown.
    const hers = lost.includes(key)
      ? choiceOf(subject, { ...tried, solution: [recorded!], passing: [] })
      : null
    const choice = { ...(hers ?? repeated), own: repeated.own, recorded: recorded?.[key] }
    if (hers !== null) return { ...choice, isReliable: false }
    // A run that is only watched is there to show its anomaly.
    const isShown = nothing.length === 0 && isAnomaly(subject) && (numberOf(choice.own) ?? 0) > 0
    return isShown ? { ...choice, goal: { ...subject, min: 1 } as PlainGoal } : choice
  })
  // What settings cost in return for an improvement is to be limited, and not asked for.
  const hasCosts = !hasMoves && plain.some(({ goal, isChanged }) => isChanged && !asksForHarm(goal))
  const isCost = ({ goal }: GoalChoice): boolean => hasCosts && goal.kind === 'measure' && asksForHarm(goal)
  const isUsual = ({ goal }: GoalChoice): boolean => goal.kind === 'measure' && usual.includes(goal.measure)
  const rank = (choice: GoalChoice): number =>
    choice.isChanged ? Number(isCost(choice)) : isUsual(choice) ? 2 : 3
  const limited = (choice: GoalChoice): GoalChoice => {
    const subject = figure((choice.goal as PlainGoal & { kind: 'measure' }).measure)
    return {
      ...choice,
      goal: choiceOf(subject, { ...tried, nothing: [], failing: [] })!.goal,
      isReliable: false,
    }
  }
  return plain.sort((a, b) => rank(a) - rank(b)).map((choice) => (isCost(choice) ? limited(choice) : choice))
}

/** The anomalies and violations that only one of the two runs has, by `goalKey`. */
export function differingAnomalies(first: GoalValues, second: GoalValues): string[] {
  const isAnomalyKey = (key: string): boolean =>
    key.startsWith('verdict ') || isAnomaly({ kind: 'measure', measure: key as LabMeasure })
  const has = (value: GoalValue = null): boolean => value === 'illegal' || (numberOf(value) ?? 0) > 0
  return Object.keys(first).filter((key) => isAnomalyKey(key) && has(first[key]) !== has(second[key]))
}

/** A row of a trial that mostly passes, although it is not the solution. */
export interface Shortcut {
  readonly count: number
  /** Of its runs that pass. */
  readonly passing: readonly GoalValues[]
}

/** The goal that stops the most shortcuts. It is about a figure that students know, or one that is a goal already. */
export function goalAgainst(
  shortcuts: readonly Shortcut[],
  checks: readonly LabCheck[],
  choices: readonly GoalChoice[],
  { solution, passing }: TriedValues,
): StricterGoal | null {
  const candidates = choices.flatMap(({ goal: offered }) => {
    const key = goalKey(offered)!
    const own = checks.find((check) => goalKey(check) === key) as PlainGoal | undefined
    if (own === undefined && !isAnomaly(offered) && !usual.includes(key as LabMeasure)) return []
    const subject: PlainGoal =
      offered.kind === 'verdict' ? offered : { kind: 'measure', measure: offered.measure }
    return shortcuts.flatMap((shortcut) => {
      const { goal } = choiceOf(subject, { solution, passing, nothing: shortcut.passing, failing: [] })!
      const isMetBy = (values: GoalValues): boolean => meets(goal, values[key] ?? null)
      // A goal must neither turn one of the author's around, nor ask for harm that she has not asked for.
      const isFitting = asksForHarm(goal) === asksForHarm(own ?? offered)
      const isTighter = own === undefined || isWithin(goal, own)
      // A student can make more of any harm by waiting longer.
      const isAmount = goal.kind === 'measure' && asksForHarm(goal) && (goal.min ?? 0) > 1
      if (!isFitting || isAmount || !isTighter || ![...solution, ...passing].every(isMetBy)) return []
      const stopped = shortcuts.filter((one) => 2 * one.passing.filter(isMetBy).length < one.count)
      return { goal, stoppedCount: stopped.length, isOwn: own !== undefined }
    })
  })
  const [best] = candidates.sort(
    (a, b) => b.stoppedCount - a.stoppedCount || Number(b.isOwn) - Number(a.isOwn),
  )
  return best?.stoppedCount ? { goal: best.goal, stoppedCount: best.stoppedCount } : null
}

function isWithin(goal: PlainGoal, other: PlainGoal): boolean {
  if (goal.kind === 'verdict' || other.kind === 'verdict') return false
  return (goal.min ?? 0) >= (other.min ?? 0) && (goal.max ?? Infinity) <= (other.max ?? Infinity)
}

function choiceOf(subject: PlainGoal, tried: TriedValues): GoalChoice | null {
  const valuesOf = (...lists: (readonly GoalValues[])[]): GoalValue[] =>
    lists.flat().map((values) => values[goalKey(subject)!] ?? null)
  const [solution, nothing] = [valuesOf(tried.solution), valuesOf(tried.nothing)]
  const [passing, failing] = [valuesOf(tried.solution, tried.passing), valuesOf(tried.nothing, tried.failing)]
  const [own = null, without = null] = [solution[0], nothing[0]]
  if (own === null) return null
  const goalFor = (pass: GoalValue[], fail: GoalValue[]): PlainGoal =>
    subject.kind === 'verdict'
      ? { ...subject, answer: own === 'ok' ? 'ok' : 'illegal' }
      : { ...subject, ...boundsFor(subject.measure, pass, fail) }
  const [goal, firstGoal] = [goalFor(passing, failing), goalFor(solution, nothing)]
  const isChanged =
    nothing.length > 0 &&
    nothing.filter((value) => meets(firstGoal, value)).length < (isAnomaly(subject) ? nothing.length : 1) &&
    (isAnomaly(subject) || solution.every((value) => meets(firstGoal, value))) &&
    (solution.length > 1 || differsClearly(own, without))
  const isReliable =
    failing.length > 0 &&
    passing.every((value) => meets(goal, value)) &&
    !failing.some((value) => meets(goal, value))
  return { goal, own, without, isChanged, isReliable }
}

function isAnomaly(goal: PlainGoal): boolean {
  return goal.kind === 'verdict' || metrics[labMetrics[goal.measure]].isAnomaly === true
}

/** One seed cannot show how much a figure varies. */
function differsClearly(own: GoalValue, without: GoalValue): boolean {
  const [first, second] = [numberOf(own), numberOf(without)]
  return first === null || second === null || Math.abs(first - second) >= 0.05 * Math.min(first, second)
}

/** The first value of each list is that of the author's own seed. */
function boundsFor(
  measure: LabMeasure,
  passing: readonly GoalValue[],
  failing: readonly GoalValue[],
): Bounds {
  const [pass, fail] = [passing, failing].map((values) =>
    values.flatMap((value) => numberOf(value) ?? []),
  ) as [number[], number[]]
  const { unit, isYesNo } = metrics[labMetrics[measure]]
  const own = pass[0]!
  // Doing nothing may show an anomaly only with other seeds.
  const without = fail.find((value) => value !== own) ?? own
  if (isYesNo) return own > 0 ? { min: 1 } : { max: 0 }
  const isWhole = unit === 'count' || unit === 'keys'
  const isMin = own === without ? desirable.includes(measure) : own > without
  if (isMin) {
    const high = Math.max(0, ...fail)
    // Seeds with which the solution does no more than doing nothing cannot be helped by a bound.
    const low = Math.min(own, ...pass.filter((value) => value > high))
    if (high >= low || fail.length === 0)
      return { min: roundWithin(0.9 * Math.min(...pass, 1e9), Math.min(...pass, 1e9), isWhole) }
    if (isWhole && high === 0) return { min: 1 }
    const gap = Math.min(low - high, desirable.includes(measure) ? 0.3 * low : 1e9)
    const top = Math.min(low, high + 1e9)
    return { min: roundWithin(top - 0.6 * gap, top - (isWhole && gap < 10 ? 0 : 0.1) * gap, isWhole) }
  }
  const low = Math.min(...fail)
  const high = Math.min(1e9, Math.max(own, ...pass.filter((value) => value < low)))
  const all = Math.min(1e9, Math.max(...pass))
  if (high >= low || low === Infinity)
    return { max: roundWithin(isWhole ? all : 1.05 * all, 1.3 * all, isWhole) }
  if (isWhole && (high === 0 || low - high < 10)) return { max: high }
  // A limit far from the solution's figure would let half-hearted ones pass.
  const gap = Math.min(low - high, high || (low - high) / 5)
  return { max: roundWithin(high + 0.1 * gap, high + 0.6 * gap, isWhole) }
}

/** The number with the fewest digits between the two, such as 60 between 52.3 and 68. */
function roundWithin(from: number, to: number, isWhole: boolean): number {
  for (let exponent = 9; exponent >= (isWhole ? 0 : -6); exponent--)
    for (const step of exponent > 0 || !isWhole ? [10 ** exponent, 10 ** exponent / 2] : [1]) {
      const value = Number((Math.ceil(from / step) * step).toPrecision(12))
      if (value <= to) return value
    }
  return isWhole ? Math.floor(to) : to
}
