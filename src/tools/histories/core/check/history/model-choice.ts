import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import type { HistoryModel } from '../../../../../core/check/history/history-check.ts'
import { historyModels } from './history-models.ts'
import { hasTooDeepValue } from '../../../../../core/check/history/check-history.ts'

/** Returns the ids of the models that support every operation of the history, in display order. */
export function fittingModels(history: RecordedHistory): string[] {
  const { operations } = history
  let fitting = historyModels
  for (const op of operations) {
    if (hasTooDeepValue(op)) return []
    if (fitting.some((model) => model.validateOperation(op) !== null))
      fitting = fitting.filter((model) => model.validateOperation(op) === null)
  }
  return fitting.map(({ id }) => id)
}

const registerOperations = new Set(['read', 'write', 'cas', 'delete', 'get-and-set'])

/**
 * Returns a history's default model: the one that the file names, else the only one that fits, else null. A history of
 * only reads, writes and cas fits several equivalent models; the choice then depends on whether it has keys and cas.
 */
export function defaultModelOf(history: RecordedHistory, fitting: readonly string[]): string | null {
  const { model, operations } = history
  if (model !== null && fitting.includes(model)) return model
  if (model === 'cas-register' && fitting.includes('register')) return 'register'
  if (fitting.length === 1) return fitting[0]!
  // Only `counter` uses what an update returned.
  if (
    fitting.includes('counter') &&
    operations.some(({ f, output }) => f !== 'read' && typeof output === 'number')
  )
    return 'counter'
  // Both decide strict serializability; Elle's method explains more, but needs distinct values.
  if (fitting.includes('rw-register') && fitting.includes('multi-register'))
    return hasRepeatedWrites(operations) ? 'multi-register' : 'rw-register'
  // `set-full` leaves removed elements out.
  if (fitting.includes('set') && removesAll(operations)) return 'set'
  const hasOnlyRegisterOperations =
    fitting.includes('register') || operations.every(({ f }) => registerOperations.has(f))
  if (!hasOnlyRegisterOperations) return null
  // A register read never takes a list of steps, so such a history is meant as `long-fork`.
  if (fitting.includes('long-fork')) return 'long-fork'
  if (fitting.includes('kv') && operations.some(({ key }) => key !== null)) return 'kv'
  const byCas = operations.some(({ f }) => f === 'cas') ? ['cas-register', 'register'] : ['register']
  return byCas.find((id) => fitting.includes(id)) ?? null
}

function removesAll(operations: RecordedHistory['operations']): boolean {
  const elementOf = ({ key, input }: RecordedOperation): string => JSON.stringify([key, input])
  const removed = new Set(operations.filter(({ f }) => f === 'remove').map(elementOf))
  return removed.size > 0 && operations.every((op) => op.f !== 'add' || removed.has(elementOf(op)))
}

function hasRepeatedWrites(operations: RecordedHistory['operations']): boolean {
  const writes = operations.flatMap(({ input }) =>
    (input as readonly (readonly Json[])[]).flatMap(([verb, ...rest]) =>
      verb === 'w' || verb === 'write' ? [JSON.stringify(rest)] : [],
    ),
  )
  return new Set(writes).size < writes.length
}

export function findModel(id: string): HistoryModel | null {
  const name = id.toLowerCase()
  return historyModels.find((model) => model.id === (workloadNames.get(name) ?? name)) ?? null
}

/** Maelstrom's names for its workloads. */
const workloadNames = new Map([
  ['g-counter', 'pn-counter'],
  ['g-set', 'set-full'],
  ['lin-kv', 'kv'],
  ['txn-list-append', 'list-append'],
  ['txn-rw-register', 'rw-register'],
])

/** Returns the model that rejects the fewest operations, in order to explain a history that fits none. */
export function closestModel({ operations }: RecordedHistory): HistoryModel | null {
  const invalidCounts = historyModels.map((model) => {
    return operations.reduce((count, op) => count + (model.validateOperation(op) === null ? 0 : 1), 0)
  })
  const least = Math.min(...invalidCounts)
  const closest = historyModels.filter((_, index) => invalidCounts[index] === least)
  if (least < operations.length) return closest[0]!
  // Even a transaction that fits no model shows which kind of steps it has.
  const steps = operations[0]?.f === 'txn' ? JSON.stringify(operations[0].input) : null
  return steps === null ? null : findModel(steps.includes('["append",') ? 'list-append' : 'rw-register')
}
