/** Candidate mappings for a log that parses but fits no model. */
import { groupBy } from '../base/group-by.ts'
import { explain } from './explanation.ts'
import { nameWords, recogniseColumn } from './field-names.ts'
import { nemesis } from './history-event.ts'
import { skipMeaning, type Mapping } from './mapping.ts'
import type { OperationDraft } from './operation-draft.ts'
import type { ColumnMap, ReadColumn } from './reading-report.ts'
import type { RecordedOperation } from './recorded-history.ts'
import { isKnownOperation, standardName } from './standard-names.ts'
import { isControl } from './statement-groups.ts'
import { valueText } from './value-translation.ts'

const renamedMax = 8
const candidatesMax = 27

/** Returns candidate mappings, the most likely first. */
export function mappingCandidates(
  operations: readonly RecordedOperation[],
  columns: readonly ReadColumn[],
): Mapping[] {
  const column = columns.find(({ field }) => field === 'f')?.name
  const byName = [...groupBy(operations, ({ f }) => f)]
  const unknown = byName.filter(([f]) => !isKnownOperation(f))
  if (unknown.length > 0) {
    if (column === undefined || unknown.length > renamedMax) return []
    const renamings = unknown.reduce<{ [f: string]: string }[]>(
      (all, [f, group]) =>
        all
          .flatMap((names) => possibleNames(f, group, operations).map((name) => ({ ...names, [f]: name })))
          .slice(0, candidatesMax),
      [{}],
    )
    const mappings = renamings
      .flatMap((names) => withQueue(names, operations))
      .map((names) => ({ values: { [column]: names } }))
    return [...nemesisMappings(operations, columns), ...mappings]
  }
  if (byName.some(([f]) => standardName(f) === 'commit')) return statementKeys(operations, columns)
  const cas = operations.find(({ f }) => standardName(f) === 'cas')
  const map = cas === undefined ? null : casColumnsAdvice({ ...cas, f: 'cas' }, columns)
  return map === null ? [{ numbers: 'unquoted' }] : [{ map }]
}

/** Whether a mapping claims what the data cannot show: what an operation does, or that records do not matter. */
export function needsConfirmation({ map = {}, values = {} }: Mapping): boolean {
  const isEvident = ([text, meaning]: [string, string]): boolean =>
    /^(?:invoke|return|info|fail|nemesis)$/.test(meaning) || meaning === operationInName(text)
  return (
    Object.entries(map).some(
      ([name, target]) =>
        target === 'expected' ||
        target === 'transaction' ||
        (target.startsWith('duration') && !isDurationName(name)),
    ) ||
    !Object.values(values)
      .flatMap((meanings) => Object.entries(meanings))
      .every(isEvident)
  )
}

/** Any small number could be a duration. */
function isDurationName(name: string): boolean {
  return (
    recogniseColumn(name, 'operations', {}).field === 'duration' || /^[num]?s$/.test(nameWords(name).at(-1)!)
  )
}

/** A process with operations of its own, on keys that no client uses, injects faults. */
function nemesisMappings(
  operations: readonly RecordedOperation[],
  columns: readonly ReadColumn[],
): Mapping[] {
  const column = columns.find(({ field }) => field === 'process')?.name
  const known = operations.filter(({ f }) => isKnownOperation(f) || operationInName(f) !== null)
  const [clients, keys] = [new Set(known.map(({ process }) => process)), new Set(known.map(({ key }) => key))]
  const others = operations.filter(({ process }) => !clients.has(process))
  const isFault = ({ key }: RecordedOperation): boolean => key !== null && !keys.has(key) && !keys.has(null)
  if (column === undefined || known.length === 0 || others.length === 0 || !others.every(isFault)) return []
  return [{ values: { [column]: Object.fromEntries(others.map(({ process }) => [process, nemesis])) } }]
}

/** The standard names that fit an operation's name or values. Records are skipped only if no read depends on them. */
function possibleNames(
  f: string,
  group: readonly RecordedOperation[],
  all: readonly RecordedOperation[],
): string[] {
  const named = operationInName(f)
  if (named !== null) return [named]
  const others = all.filter((op) => op.f !== f)
  const keys = new Set(others.map(({ key }) => valueText(key)))
  const processes = new Set(others.map(({ process }) => process))
  const isOnData = group.some(({ key }) => key !== null && keys.has(valueText(key)))
  const inputs = group.map(({ input }) => input).filter((input) => input !== null && input !== '')
  if (inputs.length > 0 && inputs.every((input) => Array.isArray(input) && input.length === 2)) return ['cas']
  const as = (name: string, part: readonly RecordedOperation[]): RecordedOperation[] =>
    part.map((op) => ({ ...op, f: name, output: name === 'read' ? (op.output ?? op.input) : null }))
  const asUpdate = (name: string): number =>
    explain([...as(name, group), ...as('read', others)]).explained.length
  const names = [
    ...(inputs.length > 0 && asUpdate('write') > 0 ? ['write'] : []),
    ...(inputs.length > 0 && asUpdate('append') > asUpdate('write') ? ['append'] : []),
    ...(explain([...as('append', others), ...as('read', group)]).explained.length > 0 ? ['read'] : []),
  ]
  if (names.length > 0) return names
  if (!isOnData && !group.some(({ process }) => processes.has(process))) return [skipMeaning]
  if (inputs.length > 0) return ['write', ...(isOnData ? [] : [skipMeaning])]
  const hasResults = new Set(group.map(({ output }) => valueText(output))).size > 1
  return hasResults ? ['read'] : [...(isOnData ? ['delete'] : []), skipMeaning]
}

/** If many values are read and none twice, the writes and reads may be those of a queue. */
function withQueue(
  names: { [f: string]: string },
  operations: readonly RecordedOperation[],
): { [f: string]: string }[] {
  const results = operations
    .flatMap(({ f, input, output }) => (names[f] === 'read' ? [valueText(output ?? input)] : []))
    .filter(Boolean)
  const queueNames: { [name: string]: string } = { write: 'enqueue', read: 'dequeue' }
  const asQueue = Object.fromEntries(Object.entries(names).map(([f, name]) => [f, queueNames[name] ?? name]))
  return results.length >= 10 && new Set(results).size > 0.9 * results.length ? [asQueue, names] : [names]
}

/** Suggests the key that statements need to form transactions: all columns that only reads and writes fill. */
function statementKeys(operations: readonly RecordedOperation[], columns: readonly ReadColumn[]): Mapping[] {
  const cell = (op: RecordedOperation, name: string): string =>
    valueText((op as Partial<OperationDraft>).rest?.[name])
  const steps = operations.filter(({ f }) => !isControl(standardName(f)))
  const commits = operations.filter(({ f }) => standardName(f) === 'commit')
  const filled = columns.map(({ name }) => name).filter((name) => steps.every((op) => cell(op, name) !== ''))
  const statementOnly = filled.filter((name) => commits.every((op) => cell(op, name) === ''))
  // A column whose values reads and writes never share, such as a query plan, names no object.
  const isShared = (name: string): boolean =>
    [...groupBy(steps, (op) => cell(op, name)).values()].some((sameCell) =>
      sameCell.some(({ f }) => f !== sameCell[0]!.f),
    )
  const keys = statementOnly.length > 1 ? statementOnly.filter(isShared) : statementOnly
  if (keys.length === 0) return []
  const id = filled.find((name) => {
    const ids = new Set(commits.map((op) => `${op.process}\n${cell(op, name)}`))
    const shared = steps.filter((op) => ids.has(`${op.process}\n${cell(op, name)}`))
    return ids.size === commits.length && shared.length > steps.length / 2
  })
  const map = Object.fromEntries(keys.map((name) => [name, 'key']))
  return [{ map: { ...(id !== undefined && { [id]: 'transaction' }), ...map } }]
}

/**
 * For a cas whose input is not `[from, to]`, returns a mapping of the ignored columns that may hold those values.
 * Returns null if there are no such columns.
 */
export function casColumnsAdvice(cas: RecordedOperation, columns: readonly ReadColumn[]): ColumnMap | null {
  const [first, second] = Object.keys((cas as Partial<OperationDraft>).rest ?? {})
  if (cas.f !== 'cas' || Array.isArray(cas.input) || first === undefined) return null
  if (cas.input !== null) return { [first]: 'expected' }
  const values = columns.flatMap(({ name, field }) => (field === 'value' ? [[name, 'value'] as const] : []))
  return second === undefined
    ? null
    : { [first]: 'expected', [second]: 'value', ...Object.fromEntries(values) }
}

/** Returns the register operation that a word in the name stands for, as in `GetObject`, or null. */
export function operationInName(f: string): string | null {
  const hasWord = (pattern: RegExp): boolean => nameWords(f).some((word) => pattern.test(word))
  if (hasWord(/^(?:and|if)$/)) return null
  if (hasWord(/^(?:del|delete|remove|drop|erase|evict|unset)$/)) return 'delete'
  if (hasWord(/^(?:get|read|fetch|load|lookup)$/)) return 'read'
  return hasWord(/^(?:put|set|write|store|save)$/) ? 'write' : null
}
