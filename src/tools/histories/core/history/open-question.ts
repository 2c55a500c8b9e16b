/** Reduces the readings between which a verdict is undecided to the few entries of the mapping that decide it. */
import type { Answer, Verdict } from '../../../../core/model/verdict.ts'
import {
  entriesOf,
  mappingOf,
  meaningAt,
  openMark,
  type Mapping,
  type MappingEntry,
  type OfferedReading,
} from './mapping/mapping.ts'

/** One answer to the question. */
export interface Choice {
  readonly answer: Answer
  /** The position of its whole mapping among the verdict's readings. */
  readonly reading: number
  /** The entries in which it differs from the other choices. */
  readonly entries: readonly MappingEntry[]
}

export interface ModelAnswer {
  readonly model: string
  readonly answer: Answer
}

export function offeredChoices({ witness }: Verdict): readonly Choice[] {
  return (witness.data as { readonly choices?: readonly Choice[] } | null)?.choices ?? []
}

/** The models between which a verdict is undecided, each with its answer. */
export function offeredModels({ witness }: Verdict): readonly ModelAnswer[] {
  return (witness.data as { readonly models?: readonly ModelAnswer[] } | null)?.models ?? []
}

/** Returns one choice for each answer: the first reading, and those that differ least from it. */
export function choicesAmong(readings: readonly Omit<OfferedReading, 'options'>[]): Choice[] {
  const differing = (mapping: Mapping, others: readonly Mapping[]): MappingEntry[] =>
    entriesOf(mapping).filter(({ path, meaning }) => others.some((it) => meaningAt(it, path) !== meaning))
  const first = readings[0]!.mapping
  const distance = ({ mapping }: (typeof readings)[number]): number =>
    differing(mapping, [first]).length + differing(first, [mapping]).length
  const nearest = readings.toSorted((a, b) => distance(a) - distance(b))
  const chosen = nearest.filter((item) => nearest.find(({ answer }) => answer === item.answer) === item)
  const mappings = chosen.map(({ mapping }) => mapping)
  return chosen.map((item) => {
    const entries = differing(item.mapping, mappings)
    return {
      answer: item.answer,
      reading: readings.indexOf(item),
      entries: entries.length > 0 ? entries : entriesOf(item.mapping),
    }
  })
}

/** The mapping to save after these verdicts: the entries on which one of them depends are left for the user to choose. */
export function withOpenQuestion(mapping: Mapping, verdicts: readonly Verdict[]): Mapping {
  const choices = verdicts.map(offeredChoices).find(({ length }) => length > 0) ?? []
  const all = choices.flatMap(({ entries }) => entries)
  const meaningsAt = (path: MappingEntry['path']): string[] => {
    const offered = all.filter((it) => JSON.stringify(it.path) === JSON.stringify(path))
    // A choice that is silent about a value of an unused column, or of the process, takes it for no failure.
    const unstated = meaningAt(mapping, path) ?? (isUnused(path) || isValueOf('process', path) ? 'ok' : [])
    return [
      ...new Set(
        [offered.length < choices.length ? unstated : [], ...offered.map((it) => it.meaning)].flat(),
      ),
    ]
  }
  const isValueOf = (target: string, path: MappingEntry['path']): boolean =>
    path[0] === 'values' && meaningAt(mapping, ['map', path[1]]) === target
  const isUnused = (path: MappingEntry['path']): boolean => isValueOf('ignore', path)
  const isDisputed = ({ path }: MappingEntry): boolean => meaningsAt(path).length > 1
  const marked = ({ path }: MappingEntry): MappingEntry => ({
    path,
    meaning: openMark + meaningsAt(path).join(' or '),
  })
  const open = (all.some(isDisputed) ? all.filter(isDisputed) : all).map(marked)
  if (open.length === 0) return mapping
  const outcomes = all.filter(({ path }) => isUnused(path))
  const kept = entriesOf(mapping).filter(({ path }) => !outcomes.some((it) => it.path[1] === path[1]))
  const ofProcess = all.filter(({ path }) => isValueOf('process', path))
  return { ...mapping, ...mappingOf([...kept, ...outcomes, ...ofProcess, ...open]) }
}
