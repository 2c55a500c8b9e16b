/** The mapping to edit for a log that cannot be read, or whose operations fit no model. */
import { targetOf, type ReadingReport } from '../reading-report.ts'
import { listedValuesMax, type ColumnSurvey } from './column-survey.ts'
import { eventTypeNamed, isGuess, mappedTarget, recogniseColumn } from './field-names.ts'
import { mappingOf, openMark, withMapping, type Mapping, type MappingEntry } from './mapping.ts'
import { outcomeFromName } from './outcome-names.ts'
import { isKnownOperation, standardName } from './standard-names.ts'
import { mappedMeaning, namesColumn } from './value-translation.ts'

/** A target may have 100 characters. */
const samplesLengthMax = 70

/** Lists every column. One that neither `known` nor a clear name explains is left open, with some of its values. */
export function mappingDraft(
  survey: ColumnSurvey,
  { columns, layout }: ReadingReport,
  known: Mapping,
): Mapping {
  const { map = {}, values = {} } = known
  const taken = new Set(Object.values(map).map((target) => target.split('_')[0]))
  const names = [...new Set([...columns.map(({ name }) => name), ...survey.columns.keys()])]
  const isColumn = (name: string): boolean => !name.includes('.') || columns.some((it) => it.name === name)
  const recognised = names
    .filter((name) => isColumn(name) && mappedTarget(name, map) === undefined)
    .map((name) => recogniseColumn(name, layout ?? 'operations', {}))
    .filter((it) => it.field === 'duration' || !isGuess(it, layout ?? 'operations'))
  const named = recognised.filter(
    ({ field }) =>
      field !== null && !taken.has(field) && recognised.filter((it) => it.field === field).length === 1,
  )
  const targets = { ...Object.fromEntries(named.map((it) => [it.name, targetOf(it)])), ...map }
  // A map is one value if the user or the name `value` says so. In a reply, the result is usually one of its members.
  const wholes = Object.keys(targets).filter(
    (name) => map[name] !== undefined || /^(?:value|key)$/.test(targets[name]!),
  )
  const entries = [...survey.columns].flatMap(([name, texts]): MappingEntry[] => {
    const whole = wholes.find((it) => name.startsWith(`${it}.`) && targets[it] !== 'members')
    if (whole !== undefined) return [{ path: ['map', whole], meaning: targets[whole]! }]
    const target = mappedTarget(name, targets)
    const hasValueMap = Object.keys(values).some((subject) => namesColumn(subject, name))
    const unlisted =
      texts.size > listedValuesMax ? [] : [...texts].filter((it) => !mappedMeaning(values, name, it))
    const meanings = unlisted.flatMap((text) => {
      const meaning = meaningOf(target ?? (hasValueMap ? 'outcome' : ''), text)
      return meaning === null ? [] : [{ path: ['values', name, text] as const, meaning }]
    })
    if (mappedTarget(name, map) !== undefined || (target === undefined && hasValueMap)) return meanings
    return [{ path: ['map', name], meaning: target ?? openMark + samplesText(texts) }, ...meanings]
  })
  return withMapping(mappingOf(entries), known)
}

function meaningOf(target: string, text: string): string | null {
  if (target === 'outcome') return outcomeFromName(text) ?? `${openMark}ok, fail, info or absent`
  if (target === 'type')
    return outcomeFromName(text) ?? eventTypeNamed(text) ?? `${openMark}invoke, return, ok, fail or info`
  if (target !== 'f') return null
  return isKnownOperation(text) ? standardName(text) : `${openMark}read, write, another operation, or skip`
}

function samplesText(texts: ReadonlySet<string>): string {
  const text = [...texts].slice(0, 5).join(', ')
  const shown = text.length > samplesLengthMax ? `${text.slice(0, samplesLengthMax)}…` : text
  return texts.size === 0 ? 'always empty' : `holds ${shown}${texts.size > 5 && shown === text ? ', …' : ''}`
}
