/** The description of a log's dialect, and its spelling as command-line options. */
import type { Answer, Verdict } from '../../../../../core/model/verdict.ts'
import { textFor, type CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import { quoted } from '../history-problem.ts'
import type { EventOrder } from '../operations/event-pairing.ts'
import type { ColumnMap } from '../reading-report.ts'

/**
 * Per column, the meanings of its values: an outcome, an event type, an operation's name or another value. `*` stands
 * for every other non-empty value. `result@put` is the column `result` in the operations named `put`.
 */
export type ValueMaps = { readonly [column: string]: ValueMap }
export type ValueMap = { readonly [value: string]: string }

export const otherValues = '*'
/** The meaning of a value whose records are not operations. */
export const skipMeaning = 'skip'

/** Whether the CSV cells `1.1` and `1.10` are one value. With `unquoted`, so are 1 and `"1"`. */
export const numberReadings = ['auto', 'value', 'text', 'unquoted'] as const
export type NumberReading = (typeof numberReadings)[number]

export interface Mapping {
  readonly map?: ColumnMap
  readonly values?: ValueMaps
  readonly order?: EventOrder
  readonly numbers?: NumberReading
  /** Regular expressions whose named groups are the columns of a line. The first that matches counts. */
  readonly patterns?: readonly string[]
}

/** One interpretation of a log, with its command-line options and the resulting answer. */
export interface OfferedReading {
  readonly answer: Answer
  readonly options: string
  readonly mapping: Mapping
}

/** Returns the interpretations between which a verdict is undecided; none for any other verdict. */
export function offeredReadings({ witness }: Verdict): readonly OfferedReading[] {
  return (witness.data as { readonly readings?: readonly OfferedReading[] } | null)?.readings ?? []
}

/** `change` overrides `base` column by column and value by value. */
export function withMapping<T extends Mapping>(base: T, change: Mapping): T {
  const values = Object.entries(change.values ?? {}).map(
    ([column, valueMap]) => [column, { ...base.values?.[column], ...valueMap }] as const,
  )
  return {
    ...base,
    ...change,
    map: { ...base.map, ...change.map },
    values: { ...base.values, ...Object.fromEntries(values) },
  }
}

/** One statement of a mapping: the field of a column, the meaning of a value, or one of the two settings. */
export interface MappingEntry {
  readonly path:
    | readonly ['map', string]
    | readonly ['values', string, string]
    | readonly ['order' | 'numbers']
  readonly meaning: string
}

export function entriesOf({
  map = {},
  values = {},
  order = 'auto',
  numbers = 'auto',
}: Mapping): MappingEntry[] {
  return [
    ...Object.entries(map).map(([column, meaning]) => ({ path: ['map', column] as const, meaning })),
    ...Object.entries(values).flatMap(([column, meanings]) =>
      Object.entries(meanings).map(([text, meaning]) => ({
        path: ['values', column, text] as const,
        meaning,
      })),
    ),
    ...(order === 'auto' ? [] : [{ path: ['order'] as const, meaning: order }]),
    ...(numbers === 'auto' ? [] : [{ path: ['numbers'] as const, meaning: numbers }]),
  ]
}

export function mappingOf(entries: readonly MappingEntry[]): Mapping {
  const single = ({ path, meaning }: MappingEntry): Mapping => {
    if (path[0] === 'map') return { map: { [path[1]]: meaning } }
    return path[0] === 'values' ? { values: { [path[1]]: { [path[2]]: meaning } } } : { [path[0]]: meaning }
  }
  return entries.map(single).reduce((all, one) => withMapping(all, one), {})
}

export function meaningAt(mapping: Mapping, path: MappingEntry['path']): string | undefined {
  const own = <T>(record: { readonly [name: string]: T } = {}, name: string): T | undefined =>
    Object.hasOwn(record, name) ? record[name] : undefined
  if (path[0] === 'map') return own(mapping.map, path[1])
  if (path[0] === 'values') return own(own(mapping.values, path[1]), path[2])
  return mapping[path[0]] === 'auto' ? undefined : mapping[path[0]]
}

/** Whether a guess gives another meaning to something that the user has mapped. It may add a unit to a time. */
export function contradicts(given: Mapping, guess: Mapping): boolean {
  return entriesOf(guess).some(({ path, meaning }) => {
    const stated = meaningAt(given, path)
    return stated !== undefined && stated !== meaning && !meaning.startsWith(`${stated}_`)
  })
}

/** In a saved mapping, a meaning that the user has yet to choose: this mark, then the choices or sample values. */
export const openMark = '? '

export function openEntriesOf(mapping: Mapping): MappingEntry[] {
  return entriesOf(mapping).filter(({ meaning }) => meaning.startsWith(openMark))
}

export function openEntryText({ path, meaning }: MappingEntry): CatalogueText {
  return textFor('logFormat.openEntry', {
    path: path.map(quoted).join(' → '),
    meaning: JSON.stringify(meaning),
  })
}

/** Formats entries as `--map` spells them, such as `who=process; status: 404=absent, 503=info`. */
export function entriesText(entries: readonly MappingEntry[]): string {
  const { map = {}, values = {}, order, numbers } = mappingOf(entries)
  return [
    ...columnsArgument(map),
    ...Object.entries(values).map(([column, meanings]) => `${column}: ${valueMapText(meanings)}`),
    ...(order === undefined ? [] : [`--order ${order}`]),
    ...(numbers === undefined ? [] : [`--numbers ${numbers}`]),
  ].join('; ')
}

/** Returns the text of a mapping file, without empty or default members. */
export function mappingJson({ patterns, map, values, order, numbers }: Mapping): string {
  const isNonDefault = ([, member]: [string, unknown]): boolean =>
    member !== undefined && member !== 'auto' && JSON.stringify(member) !== '{}'
  return `${JSON.stringify(Object.fromEntries(Object.entries({ patterns, map, values, order, numbers }).filter(isNonDefault)), null, 2)}\n`
}

/** The arguments of `faultline check` that select a mapping. */
export function mappingArguments({ map = {}, values = {}, order, numbers }: Mapping): string[] {
  const mapArguments = [
    ...columnsArgument(map),
    ...Object.entries(values).map(
      ([column, valueMap]) => `${quoteIfNeeded(column, /[:=,"]/)}: ${valueMapText(valueMap)}`,
    ),
  ]
  return [
    ...mapArguments.flatMap((argument) => ['--map', argument]),
    ...(order === undefined ? [] : ['--order', order]),
    ...(numbers === undefined ? [] : ['--numbers', numbers]),
  ]
}

/** Those arguments, quoted for a shell. */
export function optionsText(mapping: Mapping): string {
  return mappingArguments(mapping)
    .map((word, index) => (index % 2 === 0 ? word : shellWord(word)))
    .join(' ')
}

/** The one argument of `--map` that has all columns; none for an empty map. */
function columnsArgument(map: ColumnMap): string[] {
  const columns = Object.entries(map).map(([column, target]) => `${column}=${target}`)
  return columns.length === 0 ? [] : [columns.join(',')]
}

/** Formats a value map, as in `200=ok, 503=info`. */
export function valueMapText(values: ValueMap): string {
  return Object.entries(values)
    .map(([value, meaning]) => `${quoteIfNeeded(value, /[=,"]/)}=${quoteIfNeeded(meaning, /[=,"]/)}`)
    .join(', ')
}

const token = String.raw`"(?:[^"\\]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"`
const valuePair = new RegExp(String.raw`\s*(${token}|[^=,"]*?)\s*=\s*(${token}|[^=,"]+?)\s*(?:,|$)`, 'gy')
const valuesHead = new RegExp(String.raw`^\s*(${token}|:?[^:=,"]+?)\s*:(.*)$`, 's')

/** The inverse of `valueMapText`; null for any other text. */
export function parseValueMap(text: string): ValueMap | null {
  const pairs = [...text.matchAll(valuePair)]
  if (pairs.length === 0 || pairs.map(([pair]) => pair).join('') !== text) return null
  return Object.fromEntries(pairs.map(([, value, meaning]) => [unquote(value!), unquote(meaning!)]))
}

/** Parses text such as `status: 200=ok, 503=info`; returns null for any other text. */
export function parseColumnValues(text: string): ValueMaps | null {
  const [, column, rest] = valuesHead.exec(text) ?? []
  const values = rest === undefined ? null : parseValueMap(rest)
  return values === null ? null : { [unquote(column!)]: values }
}

function quoteIfNeeded(text: string, special: RegExp): string {
  const isPlain = text !== '' && text === text.trim() && !special.test(text) && !/\p{Cc}/u.test(text)
  return isPlain ? text : JSON.stringify(text)
}

function unquote(text: string): string {
  if (!text.startsWith('"')) return text
  return JSON.parse(text.replace(/\p{Cc}/gu, (char) => JSON.stringify(char).slice(1, -1))) as string
}

/** Quotes a shell argument. Double quotes are preferred, because they also work in cmd.exe. */
export function shellWord(text: string): string {
  if (/^[\p{L}\d_][\p{L}\d_.,=-]*$/u.test(text)) return text
  return /["$`\\!]/.test(text) ? `'${text.replaceAll("'", String.raw`'\''`)}'` : `"${text}"`
}
