/** Candidate mappings for a log that parses but fits no model. */
import { cellOf, mapAll } from '../ambiguity/ambiguity.ts'
import { explain } from '../explanation.ts'
import { nemesis } from '../operations/history-event.ts'
import type { OperationDraft } from '../operations/operation-draft.ts'
import { isControl } from '../operations/statement-groups.ts'
import type { ColumnMap, ReadColumn } from '../reading-report.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { skipMeaning, type Mapping, type ValueMap } from './mapping.ts'
import { isKnownOperation, operationInName, standardName } from './standard-names.ts'
import { valueText } from '../../../../../core/history/value-text.ts'

type Operation = RecordedOperation & Partial<Pick<OperationDraft, 'rest'>>
type Operations = readonly Operation[]

const renamedMax = 8
const candidatesMax = 27

/** Returns candidate mappings, the most likely first. */
export function mappingCandidates(operations: Operations, columns: readonly ReadColumn[]): Mapping[] {
  const [f, process] = ['f', 'process'].map((wanted) => columns.find(({ field }) => field === wanted)?.name)
  const unknown = [...Map.groupBy(operations, (op) => op.f)].filter(([name]) => !isKnownOperation(name))
  if (unknown.length === 0) {
    if (operations.some((op) => standardName(op.f) === 'commit')) return statementKeys(operations, columns)
    const cas = operations.find((op) => standardName(op.f) === 'cas')
    const map = cas === undefined ? null : casColumnsAdvice({ ...cas, f: 'cas' }, columns)
    return map === null ? [{ numbers: 'unquoted' }] : [{ map }]
  }
  if (f === undefined || unknown.length > renamedMax) return []
  let renamings: ValueMap[] = [{}]
  for (const [name, group] of unknown) {
    const meanings = possibleNames(name, group, operations)
    renamings = renamings
      .flatMap((all) => meanings.map((to) => ({ ...all, [name]: to })))
      .slice(0, candidatesMax)
  }
  const mappings = renamings
    .flatMap((all) => withQueue(all, operations))
    .map((all) => ({ values: { [f]: all } }))
  const injectors = process === undefined ? [] : faultInjectors(operations, columns)
  return injectors.length === 0
    ? mappings
    : [{ values: { [process!]: mapAll(injectors, nemesis) } }, ...mappings]
}

/** Processes with operations of their own, on objects that no client uses, inject faults. */
function faultInjectors(operations: Operations, columns: readonly ReadColumn[]): string[] {
  const known = operations.filter(({ f }) => isKnownOperation(f) || operationInName(f) !== null)
  const clients = new Set(known.map(({ process }) => process))
  const others = operations.filter(({ process }) => !clients.has(process))
  const [unread = ''] = unreadColumns(others[0], columns)
  const object = (op: Operation): string => valueText(op.key) || cellOf(op, unread)
  const objects = new Set(known.map(object))
  const areFaults =
    objects.size < known.length &&
    !objects.has('') &&
    others.every((op) => object(op) !== '' && !objects.has(object(op)))
  return areFaults ? others.map(({ process }) => process) : []
}

/** The standard names that fit an operation's name or values. Records are skipped only if no read depends on them. */
function possibleNames(f: string, group: Operations, all: Operations): string[] {
  if (operationInName(f) !== null) return [operationInName(f)!]
  const others = all.filter((op) => op.f !== f)
  const keys = new Set(others.map(({ key }) => valueText(key)))
  const isOnData = group.some(({ key }) => key !== null && keys.has(valueText(key)))
  const inputs = group.map(({ input }) => input).filter((input) => input !== null && input !== '')
  if (inputs.length > 0 && inputs.every((input) => Array.isArray(input) && input.length === 2)) return ['cas']
  const explained = (name: string, updates: Operations, reads: Operations): number =>
    explain([
      ...updates.map((op) => ({ ...op, f: name, output: null })),
      ...reads.map((op) => ({ ...op, f: 'read', output: op.output ?? op.input })),
    ]).explained.length
  // An element that the next read of its collection mostly lacks was removed, unless nothing else adds any.
  const lists = others.filter(({ output }) => Array.isArray(output))
  const holds = group.slice(0, 200).flatMap(({ key, input, return: end }) => {
    const next = lists.find((op) => op.key === key && op.call >= end)
    return next === undefined || input === null ? [] : (next.output as unknown[]).includes(input)
  })
  const isAdded = others.some(({ input }) => input !== null && inputs.includes(input))
  if (isAdded && holds.filter(Boolean).length < holds.length / 2) return ['remove']
  const asWrite = inputs.length === 0 ? 0 : explained('write', group, others)
  const names = [
    ...(asWrite > 0 ? ['write'] : []),
    ...(inputs.length > 0 && explained('append', group, others) > asWrite ? ['add', 'append'] : []),
    ...(explained('append', others, group) > 0 ? ['read'] : []),
  ]
  if (names.length > 0) return names
  const processes = new Set(others.map(({ process }) => process))
  if (!isOnData && !group.some(({ process }) => processes.has(process))) return [skipMeaning]
  if (inputs.length > 0) return ['write', ...(isOnData ? [] : [skipMeaning])]
  const hasResults = new Set(group.map(({ output }) => valueText(output))).size > 1
  return hasResults ? ['read'] : [...(isOnData ? ['delete'] : []), skipMeaning]
}

/** If many values are read and none twice, the writes and reads may be those of a queue. */
function withQueue(names: ValueMap, operations: Operations): ValueMap[] {
  const reads = operations.filter(({ f }) => names[f] === 'read')
  const written = new Set(
    operations.flatMap(({ f, input }) => (names[f] === 'write' ? valueText(input) : [])),
  )
  const results = reads
    .map(({ input, output }) => valueText(output ?? input))
    .filter((text) => written.has(text))
  const queueNames: ValueMap = { write: 'enqueue', read: 'dequeue' }
  const asQueue = Object.fromEntries(Object.entries(names).map(([f, name]) => [f, queueNames[name] ?? name]))
  return results.length >= 10 && new Set(results).size > 0.9 * results.length ? [asQueue, names] : [names]
}

/** Suggests the key that statements need to form transactions: the columns that only reads and writes fill and share. */
function statementKeys(operations: Operations, columns: readonly ReadColumn[]): Mapping[] {
  const steps = operations.filter(({ f }) => !isControl(standardName(f)))
  const isKey = (name: string): boolean =>
    operations.every((op) => isControl(standardName(op.f)) === (cellOf(op, name) === '')) &&
    [...Map.groupBy(steps, (op) => cellOf(op, name)).values()].some((same) =>
      same.some(({ f }) => f !== same[0]!.f),
    )
  const keys = columns.map(({ name }) => name).filter(isKey)
  return keys.length === 0 ? [] : [{ map: mapAll(keys, 'key') }]
}

/** For a cas whose input is not `[from, to]`, returns a mapping of the ignored columns that may hold those values. */
export function casColumnsAdvice(cas: Operation, columns: readonly ReadColumn[]): ColumnMap | null {
  const [first, second] = unreadColumns(cas, columns)
  if (cas.f !== 'cas' || Array.isArray(cas.input) || first === undefined) return null
  if (cas.input !== null) return { [first]: 'expected' }
  const values = columns.flatMap(({ name, field }) => (field === 'value' ? [name] : []))
  return second === undefined ? null : { [first]: 'expected', ...mapAll([second, ...values], 'value') }
}

/** The columns whose cells an operation retains, but for its process. */
function unreadColumns(operation: Operation | undefined, columns: readonly ReadColumn[]): string[] {
  const process = columns.find(({ field }) => field === 'process')?.name
  return Object.keys(operation?.rest ?? {}).filter((name) => name !== process)
}
