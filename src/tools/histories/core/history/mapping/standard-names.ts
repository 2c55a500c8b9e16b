import { textFor, type CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { nameWords } from './field-names.ts'
import { outcomeFromName } from './outcome-names.ts'

const synonyms = new Map(
  Object.entries({
    read: 'get r select',
    write: 'put set w update',
    cas: 'compareandset compareandswap',
    delete: 'del',
    'get-and-set': 'getset getandset',
    increment: 'incr inc incrby',
    decrement: 'decr dec decrby',
    acquire: 'lock trylock',
    release: 'unlock',
    abort: 'rollback',
  }).flatMap(([name, others]) => others.split(' ').map((other) => [other, name] as const)),
)

/** The name that the built-in models have for an operation: lower case, `read` for `get`, `write` for `put`. */
export function standardName(f: string): string {
  const lower = f.toLowerCase().replace(/^:/, '')
  return synonyms.get(lower.replace(/[\s_-]/g, '')) ?? lower
}

/** Whether a name stands for an operation on a register or a queue, or for a statement of a transaction. */
export function isKnownOperation(f: string): boolean {
  return /^(?:read|write|cas|delete|get-and-set|append|enqueue|dequeue|txn|begin|commit|abort)$/.test(
    standardName(f),
  )
}

/** `standardName` for every operation of a history. */
export function standardNames(operations: readonly { readonly f: string }[]): Map<string, string> {
  const names = new Map<string, string>()
  // Most histories alternate between two names, and comparing is cheaper than a lookup.
  let last: string | undefined, beforeLast: string | undefined
  for (const { f } of operations) {
    if (f === last || f === beforeLast) continue
    beforeLast = last
    last = f
    if (!names.has(f)) names.set(f, standardName(f))
  }
  return names
}

/** The history in the terms of the built-in models. A user's own model gets the names and results as recorded. */
export function withStandardNames(history: RecordedHistory): {
  history: RecordedHistory
  notes: CatalogueText[]
} {
  let { operations } = history
  const notes: CatalogueText[] = []
  const names = standardNames(operations)
  const renamed = new Map(
    [...names].filter(([f, name]) => name !== f && !(f === 'put' && operations.some(readsSiblings))),
  )
  if (renamed.size > 0) {
    const pairs = [...renamed].slice(0, 10).map(([from, to]) => `${from} → ${to}`)
    notes.push(textFor('history.operationSynonyms', { pairs: pairs.join(', ') }))
    operations = operations.map((op) => ({ ...op, f: renamed.get(op.f) ?? op.f }))
  }
  const used = new Set(names.values())
  for (const f of ['cas', 'remove'].filter((name) => used.has(name) && hasNumericFlags(operations, name))) {
    notes.push(textFor('logFormat.resultsAsBooleans', { f }))
    operations = operations.map((op) =>
      op.f === f && typeof op.output === 'number' ? { ...op, output: op.output === 1 } : op,
    )
  }
  // Where no cas has a result, its outcome says whether it swapped.
  const lacksResults = used.has('cas') && operations.every(({ f, output }) => f !== 'cas' || output === null)
  const isAcknowledged = ({ f, output, outputKnown }: RecordedOperation): boolean =>
    f === 'cas' && (outcomeFromName(output) === 'ok' || (lacksResults && outputKnown))
  if (used.has('cas') && operations.some(isAcknowledged))
    operations = operations.map((op) => (isAcknowledged(op) ? { ...op, output: true } : op))
  return { history: operations === history.operations ? history : { ...history, operations }, notes }
}

function hasNumericFlags(operations: readonly RecordedOperation[], name: string): boolean {
  const numeric = operations.filter(({ f, output }) => f === name && typeof output === 'number')
  return numeric.length > 0 && numeric.every(({ output }) => output === 0 || output === 1)
}

/**
 * Whether the operation returned siblings, as in a Dynamo-style store. A `put` there keeps concurrent values, so it is
 * not a register write.
 */
function readsSiblings({ output }: RecordedOperation): boolean {
  return output !== null && typeof output === 'object' && !Array.isArray(output) && 'values' in output
}

/** Returns the register operation that a word in the name stands for, as in `GetObject`, or null. */
export function operationInName(f: string): string | null {
  const hasWord = (pattern: RegExp): boolean => nameWords(f).some((word) => pattern.test(word))
  if (hasWord(/^(?:and|if)$/)) return null
  if (hasWord(/^(?:del|delete|remove|drop|erase|evict|unset)$/)) return 'delete'
  if (hasWord(/^(?:get|read|fetch|load|lookup)$/)) return 'read'
  return hasWord(/^(?:put|set|write|store|save)$/) ? 'write' : null
}
