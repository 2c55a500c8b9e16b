/** Compares rows of runs with the same seeds. The result is plain data, from which screens, reports and the terminal word it. */
import { withChangesExpanded } from '../experiment/setting-value.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import {
  comparedMetrics,
  guarantees,
  isDamaged,
  typicalValue,
  valueOf,
  worstDamage,
  type ComparedMeasure,
  type ComparedRun,
  type DamageKind,
  type Guarantee,
} from './compared-run.ts'
import { badness, columns, measureRules, PairedRows, type Column, type Difference } from './differences.ts'
import type { RowSetting } from './setting-label.ts'

export interface RowInput {
  /** The values that tell the row from the others. */
  readonly settings: readonly RowSetting[]
  /** Why the row cannot be run. */
  readonly problem: CatalogueText | null
  /** Whether the system rejects some of the workload's operations. */
  readonly rejectsOperations: boolean
  readonly runs: readonly ComparedRun[]
}

/** One run or, in a comparison of many seeds, the runs with about this value and the worst of them. */
export interface Dot {
  readonly value: number
  readonly seed: number
  readonly count: number
  readonly data: ComparedRun['data']
}

export interface ComparisonRow extends Omit<RowInput, 'runs'> {
  readonly runs: number
  /** The weakest of its runs'; null if they have none. */
  readonly guarantee: Guarantee | null
  readonly damaged: number
  /** The runs in which the safety of the data was not decided. */
  readonly undecided: number
  /** The first of them that has a reason. */
  readonly doubt: { readonly seed: number; readonly reason: CatalogueText } | null
  /** The row's worst kind of damage, and its range over the runs that have it. */
  readonly damage: {
    readonly kind: DamageKind
    readonly runs: number
    readonly min: number
    readonly max: number
  } | null
  /** Medians; for `damaged`, the share of the decided runs. */
  readonly typical: { readonly [measure in ComparedMeasure]?: number | null }
  readonly dots: { readonly [column in Column]: readonly Dot[] }
  /** Whether, in most seeds, a fault had no effect here that had one in another row. */
  readonly missesFault: boolean
}

export interface Comparison {
  readonly rows: readonly ComparisonRow[]
  /** The largest number of runs in a row. */
  readonly seeds: number
  /** The worst kind of damage in any run. */
  readonly damage: DamageKind | null
  readonly countsDiscarded: boolean
  /** The measure that each column shows: the one that the conclusion names, or else its default. */
  readonly shown: { readonly [column in Column]: ComparedMeasure }
  /** At most two, the more important first. */
  readonly differences: readonly Difference[]
  /** The seeds in which all the differences show; null without any. */
  readonly support: { readonly count: number; readonly of: number } | null
  /** Rows that a difference groups together, and that differ clearly in nothing. */
  readonly alike: readonly number[]
  /** With fewer seeds, no difference can be named. */
  readonly seedsNeeded: number
  /** The number of seeds in which rows got different faults, although no varied setting is about faults. */
  readonly unequalSchedules: number
}

/** Above this many seeds, a row shows a histogram instead of a dot per run. */
export const dotsMax = 40
/** Up to this many rows, a sentence may list their names. */
export const listedRowsMax = 5
const binCount = 100

export function compareRows(inputs: readonly RowInput[]): Comparison {
  const runs = inputs.flatMap((row) => row.runs)
  const damage = worstDamage(runs)
  const seeds = Math.max(0, ...inputs.map((row) => row.runs.length))
  const isOld = runs.length > 0 && runs.every((run) => run.measures.onTimeShare === null)
  const measures: ComparedMeasure[] = [
    'damaged',
    // The number of violated checks says nothing about the extent of the damage.
    ...(damage === 'checks' ? [] : (['amount'] as const)),
    ...comparedMetrics.filter((name) => name !== (isOld ? 'onTimeShare' : 'availability')),
  ]
  const paired = new PairedRows(
    inputs.map((row) => row.runs),
    measures,
    damage,
  )
  const differences = paired.mainDifferences(hasListableRows(inputs))
  const shown = shownMeasures(differences, isOld)
  const binnings = columns.map((column) => (seeds > dotsMax ? binning(runs, shown[column], damage) : null))
  const { unequalSchedules, missingFault } = faultMismatches(inputs)
  const rows = inputs.map((input, index): ComparisonRow => {
    const [data, service, cost] = columns.map((column, i) =>
      dotsOf(input.runs, shown[column], damage, binnings[i]!),
    )
    return {
      ...input,
      ...dataOf(input.runs),
      typical: Object.fromEntries(
        [...measures, 'availability' as const].map((name) => [name, typicalValue(input.runs, name, damage)]),
      ),
      dots: { data: data!, service: service!, cost: cost! },
      missesFault: missingFault.has(index),
    }
  })
  const groups = differences.slice(0, 1).flatMap(({ better, worse }) => [better, worse])
  const isAlike = (group: readonly number[]): boolean =>
    group.length > 1 && group.every((a) => group.every((b) => a >= b || !paired.differ(a, b)))
  return {
    rows,
    seeds,
    damage,
    countsDiscarded: runs.some((run) => run.countsDiscarded),
    shown,
    differences,
    support: differences.length === 0 ? null : paired.support(differences),
    alike: groups.find(isAlike) ?? [],
    seedsNeeded: paired.seedsNeeded,
    unequalSchedules,
  }
}

/** Whether a list of the rows' names can be read: they are few, and each is the value of one setting. */
export function hasListableRows(rows: readonly Pick<RowInput, 'settings'>[]): boolean {
  return rows.length <= listedRowsMax && rows.every(({ settings }) => settings.length <= 1)
}

/** Whether the setting changes which faults a run gets. */
export function isFaultSetting(path: string): boolean {
  return /^(loss|delay|budget|durationSeconds|faults|deeds|storm)\b/.test(path)
}

function shownMeasures(differences: readonly Difference[], isOld: boolean): Comparison['shown'] {
  const named = (column: Column): ComparedMeasure | undefined =>
    differences.find(({ measure }) => measureRules[measure].column === column)?.measure
  return {
    data: 'amount',
    service: named('service') ?? (isOld ? 'availability' : 'onTimeShare'),
    cost: named('cost') ?? 'latencyP50Ms',
  }
}

function dataOf(
  runs: readonly ComparedRun[],
): Pick<ComparisonRow, 'runs' | 'guarantee' | 'damaged' | 'undecided' | 'doubt' | 'damage'> {
  const kind = worstDamage(runs)
  const amounts = runs
    .filter(({ data }) => data === kind)
    .map(({ amount }) => amount)
    .sort((a, b) => a - b)
  const doubted = runs.find(({ doubt }) => doubt !== undefined)
  const declared = guarantees.find((weakest) => runs.some(({ guarantee }) => guarantee === weakest)) ?? null
  return {
    runs: runs.length,
    // A guarantee that a run has violated is none.
    guarantee: kind !== null && declared === 'guaranteed' ? 'none' : declared,
    damaged: runs.filter(isDamaged).length,
    undecided: runs.filter(({ data }) => data === 'unknown').length,
    doubt: doubted === undefined ? null : { seed: doubted.seed, reason: doubted.doubt! },
    damage: kind && { kind, runs: amounts.length, min: amounts[0]!, max: amounts.at(-1)! },
  }
}

/** Returns the number of a value's bin, on a scale that all rows share. */
function binning(
  runs: readonly ComparedRun[],
  measure: ComparedMeasure,
  damage: DamageKind | null,
): (value: number) => number {
  const values = runs.flatMap((run) => valueOf(run, measure, damage) ?? [])
  const min = values.reduce((a, b) => Math.min(a, b), Infinity)
  const max = values.reduce((a, b) => Math.max(a, b), -Infinity)
  return (value) => Math.round((binCount * (value - min)) / (max - min || 1))
}

function dotsOf(
  runs: readonly ComparedRun[],
  measure: ComparedMeasure,
  damage: DamageKind | null,
  binOf: ((value: number) => number) | null,
): Dot[] {
  const dots = new Map<string | number, Dot>()
  for (const run of runs) {
    const { seed, data } = run
    // An undecided run is drawn too, so that it can be opened.
    const value = valueOf(run, measure, damage) ?? (measure === 'amount' && data === 'unknown' ? 0 : null)
    if (value === null) continue
    const key = binOf === null ? seed : `${binOf(value)} ${measure === 'amount' ? data : ''}`
    const known = dots.get(key)
    const isWorst = known === undefined || badness(measure, value) > badness(measure, known.value)
    dots.set(key, { ...(isWorst ? { value, seed, data } : known), count: (known?.count ?? 0) + 1 })
  }
  return [...dots.values()]
}

/** Compares, seed by seed, the faults of the rows that should have the same ones. */
function faultMismatches(rows: readonly RowInput[]): {
  readonly unequalSchedules: number
  readonly missingFault: ReadonlySet<number>
} {
  const peers = new Map<string, { readonly row: number; readonly run: ComparedRun }[]>()
  for (const [row, { settings, runs }] of rows.entries()) {
    const faults = JSON.stringify(withChangesExpanded(settings).filter(({ path }) => isFaultSetting(path)))
    for (const run of runs.filter(({ schedule }) => schedule !== null)) {
      const key = `${run.seed} ${faults}`
      if (!peers.has(key)) peers.set(key, [])
      peers.get(key)!.push({ row, run })
    }
  }
  const unequal = new Set<number>()
  const misses = rows.map(() => 0)
  for (const group of peers.values()) {
    const { seed, schedule } = group[0]!.run
    const fewest = group.reduce((count, { run }) => Math.min(count, run.inertFaults), Infinity)
    if (group.some(({ run }) => run.schedule !== schedule)) unequal.add(seed)
    else for (const { row, run } of group) if (run.inertFaults > fewest) misses[row]!++
  }
  const missingFault = new Set([...rows.keys()].filter((row) => 2 * misses[row]! > rows[row]!.runs.length))
  return { unequalSchedules: unequal.size, missingFault }
}
