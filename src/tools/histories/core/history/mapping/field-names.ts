/** The synonyms by which CSV columns, and the members of JSON and EDN records, are recognised as fields. */
import {
  jointTargets,
  layoutFields,
  timeFields,
  timeUnits,
  type ColumnMap,
  type HistoryField,
  type ReadColumn,
  type RecordLayout,
  type TimeUnit,
} from '../reading-report.ts'

type Synonyms = { readonly [field in HistoryField]?: string }

const common: Synonyms = {
  process: 'client clientid processid proc pid thread threadid worker workerid session',
  f: 'op operation function func fn action method command cmd',
  key: 'object obj register variable k',
  value: 'val input arg args argument v',
  output: 'result out response reply returnvalue',
  outcome: 'status',
}

const synonyms: { readonly [layout in RecordLayout]: Synonyms } = {
  operations: {
    ...common,
    call: 'start begin invoke invoked invocation started calltime starttime invoketime startedat',
    return:
      'end finish complete completed completion finished returned returntime endtime finishtime endedat',
    duration: 'latency elapsed',
  },
  events: { ...common, type: 'event phase', time: 'timestamp ts' },
}

const node = 'nodeid nodename host hostname server serverid'

/** Names that stand for a field only where no other column does. */
const weakSynonyms: { readonly [layout in RecordLayout]: Synonyms } = {
  operations: { f: 'type kind event', call: 'time timestamp ts', output: 'resp res ret', node },
  events: { type: 'kind', output: 'resp res ret', node },
}

/**
 * The values alone cannot distinguish a server from a key, or a comment from an error. A column with one of these names
 * is therefore trusted to be an annotation: it is not a key, and not an outcome unless its name says so.
 */
const annotations = new Set(
  'comment comments note notes debug node host hostname server index seq latency duration elapsed final'.split(
    ' ',
  ),
)
const errorNames = new Set(['error', 'errors', 'err', 'exception'])

/** Everything that a `ColumnMap` may map a column to. */
export const mapTargets: readonly string[] = [
  ...new Set([...layoutFields.operations, ...layoutFields.events]),
  ...timeFields.flatMap((field) => timeUnits.map((unit) => `${field}_${unit}`)),
  'ignore',
  'members',
  'entry',
  ...jointTargets.keys(),
]

/** The field that a column holds: by the user's map, else by its name. */
export function recogniseColumn(name: string, layout: RecordLayout, map: ColumnMap): ReadColumn {
  const target = mappedTarget(name, map)
  if (target === 'entry') return { name, field: 'value', unit: null, source: 'map' }
  const joint = jointTargets.get(target ?? '')
  if (joint !== undefined) return { name, field: joint, unit: null, source: 'map', isAlsoProcess: true }
  const { base, unit } = splitUnit(target ?? name)
  const normalized = normalizeName(target ?? name)
  const timeField = unit === null ? null : fieldNamed(normalizeName(base), layout)
  const hasUnit = timeField !== null && timeFields.includes(timeField)
  const named = hasUnit ? timeField : fieldNamed(normalized, layout)
  if (named === null && target === undefined && /.\.\D/.test(name)) return nestedColumn(name, layout)
  // A column of ids is taken for transactions only on request, because that changes the model.
  const field = named === 'transaction' && target === undefined ? null : named
  if (target !== undefined) {
    const ownUnit = field !== null && timeFields.includes(field) ? splitUnit(name).unit : null
    return { name, field, unit: hasUnit ? unit : ownUnit, source: 'map' }
  }
  if (field === null) return { name, field, unit: null, source: null }
  const isStandard = normalizeName(hasUnit ? base : name) === field.toLowerCase()
  return { name, field, unit: hasUnit ? unit : null, source: isStandard ? 'name' : 'synonym' }
}

/** `input.op` is named by its last part, but `output.value` and `client.id` by their first. */
function nestedColumn(name: string, layout: RecordLayout): ReadColumn {
  const dotIndex = name.lastIndexOf('.')
  const outer = recogniseColumn(name.slice(0, dotIndex), layout, {}).field
  const inner = recogniseColumn(name.slice(dotIndex + 1), layout, {})
  const isOuter =
    (outer === 'output' && inner.field === 'value') ||
    (outer === 'process' && /\.id$/i.test(name)) ||
    ((outer === 'process' || outer === 'f') && /\.name$/i.test(name))
  // A reply may repeat the key or the operation of its request.
  const isRepeated = outer === 'output' && (inner.field === 'key' || inner.field === 'f')
  const field = isOuter ? outer : isRepeated || inner.field === 'node' ? null : inner.field
  return { name, field, unit: inner.unit, source: field === null ? null : 'synonym' }
}

/** Whether a column was assigned its field only because there was no better candidate. */
export function isGuess({ name, field, source }: ReadColumn, layout: RecordLayout): boolean {
  if (field === null || source !== 'synonym') return false
  const normalized = normalizeName(splitUnit(name.slice(name.lastIndexOf('.') + 1)).base)
  return hasSynonym(weakSynonyms[layout], field, normalized) || field === 'duration'
}

/** The event type that a word for the start or the end of an operation stands for. */
export function eventTypeNamed(word: string): 'invoke' | 'return' | null {
  const normalized = normalizeName(word)
  const field = hasSynonym(weakSynonyms.operations, 'call', normalized)
    ? null
    : fieldNamed(normalized, 'operations')
  return field === 'call' || normalized === 'request'
    ? 'invoke'
    : field === 'return' || field === 'output'
      ? 'return'
      : null
}

/** The user's mapping of a column. Case matters only if the map has both spellings. */
export function mappedTarget(name: string, map: ColumnMap): string | undefined {
  if (Object.hasOwn(map, name)) return map[name]
  return Object.entries(map).find(([column]) => column.toLowerCase() === name.toLowerCase())?.[1]
}

/** Returns the layout of records with these names, or null if the names do not determine it. */
export function layoutOf(names: readonly string[], map: ColumnMap): RecordLayout | null {
  const has = (layout: RecordLayout, field: HistoryField): boolean =>
    names.some((name) => {
      const column = recogniseColumn(name, layout, map)
      return column.field === field && (field === 'duration' || !isGuess(column, layout))
    })
  if (Object.values(map).includes('type')) return 'events'
  if (has('operations', 'call') || has('operations', 'return')) return 'operations'
  if (has('events', 'type') && has('events', 'f')) return 'events'
  if (has('operations', 'duration') && has('events', 'time')) return 'operations'
  const hasKind = names.some((name) => recogniseColumn(name, 'events', map).field === 'type')
  return hasKind || has('events', 'outcome') ? 'events' : null
}

/** The words of `errorCode`, `error_code` and `Error code`. */
export function nameWords(name: string): string[] {
  return name
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .split(/[^\p{L}\d]+/u)
}

export function namesDuration(name: string): boolean {
  return /^(?:[num]?s|time|took|dur|duration|latency|elapsed|rtt?)$/.test(nameWords(name).at(-1)!)
}

export function isErrorName(name: string): boolean {
  return nameWords(name).some((word) => errorNames.has(word))
}

/** Whether the name says that the column describes the circumstances of an operation, or its error. */
export function isAnnotation(name: string): boolean {
  return isErrorName(name) || annotations.has(headWord(name))
}

/** Whether a name such as `threadName` or `who` suggests the process, although it is no synonym. */
export function suggestsProcess(name: string): boolean {
  const head = headWord(name)
  return fieldNamed(head, 'operations') === 'process' || /^(?:who|caller|actor)$/.test(head)
}

/** The word that says what a column holds: `host` in `db_host_name`. */
function headWord(name: string): string {
  return nameWords(name).findLast((word) => !/^(?:id|name|ip|addr|address|no|[nuµm]?s|\d*)$/.test(word)) ?? ''
}

function fieldNamed(normalized: string, layout: RecordLayout): HistoryField | null {
  const named = (field: HistoryField): boolean =>
    field.toLowerCase() === normalized ||
    hasSynonym(synonyms[layout], field, normalized) ||
    hasSynonym(weakSynonyms[layout], field, normalized)
  return layoutFields[layout].find(named) ?? null
}

function hasSynonym(names: Synonyms, field: HistoryField, normalized: string): boolean {
  return names[field]?.split(' ').includes(normalized) ?? false
}

/** `Client ID`, `client_id` and `clientId` are one name. */
function normalizeName(name: string): string {
  return name.toLowerCase().replace(/[\s_?:-]/g, '')
}

/** Splits `call_ms`, `Call (ms)` and `callMs`. */
function splitUnit(name: string): { base: string; unit: TimeUnit | null } {
  const found =
    /[\s_([-](ns|us|[µμ]s|ms|s|(?:nano|micro|milli)s(?:econds)?|sec(?:s|onds)?)[)\]]?$/i.exec(name) ??
    /(Ns|Us|Ms|(?:Nano|Micro|Milli)s(?:econds)?|Sec(?:s|onds)?)$/.exec(name)
  if (found === null) return { base: name, unit: null }
  const word = found[1]!.toLowerCase().replace(/^(?:[µμ]|micro)/, 'u')
  return { base: name.slice(0, found.index), unit: (word.startsWith('s') ? 's' : `${word[0]!}s`) as TimeUnit }
}
