import { assert } from '../../../base/assert.ts'
import type { Json } from '../../../base/json.ts'
import { textOf } from '../decide/text-segments.ts'
import type { Model, Move, Pruner } from '../model.ts'
import type { TimedOperation } from '../timed-operation.ts'

/**
 * A string with read, write, append and compare-and-set, like one key of Porcupine's key-value store; null is the empty
 * string.
 */
export function appendModel(initial: string): Model<string> {
  return { name: 'append', initial, key: (state) => state, move: moveOf, createPruner: createPruner }
}

function moveOf({ f, input, output, outputKnown, certain, index }: TimedOperation): Move<string> {
  if (f === 'read') {
    const isResultKnown = certain && outputKnown
    const result = textOf(output)
    const fits = (state: string): boolean => !isResultKnown || state === result
    return {
      apply: (state) => (fits(state) ? state : undefined),
      isReadOnly: true,
      effectKey: `read ${isResultKnown} ${result}`,
    }
  }
  if (f === 'cas')
    return casMove(input as readonly [Json, Json], certain && outputKnown ? output : null, certain)
  const text = textOf(input)
  if (f === 'write') return { apply: () => text, isReadOnly: false, effectKey: `write ${text}` }
  assert(f === 'append', `A text knows read, write, append and cas; operation ${index} is ${f}.`)
  return { apply: (state) => state + text, isReadOnly: false, effectKey: `append ${text}` }
}

/** `succeeded` is null if unknown. An indeterminate operation counts only if it took effect. */
function casMove([from, to]: readonly [Json, Json], succeeded: Json, certain: boolean): Move<string> {
  const [old, next] = [textOf(from), textOf(to)]
  const apply = (state: string): string | undefined => {
    if (succeeded === false) return state === old ? undefined : state
    if (state === old) return next
    return certain && succeeded === null ? state : undefined
  }
  return {
    apply,
    isReadOnly: succeeded === false,
    effectKey: JSON.stringify(['cas', old, next, succeeded, certain]),
  }
}

/** The reads of one string that are not yet linearized. */
interface PendingReads {
  count: number
  /** The writes whose value is a prefix of the string, and which can therefore restore it. */
  readonly bases: readonly number[]
}

/**
 * Creates the pruner for a string, which only grows between two writes. A move is a dead end in three cases:
 * - It replaces a value that still has readers, and no remaining write can restore that value.
 * - Its result is not a prefix of the next read, and no remaining write can produce a prefix of that read.
 * - It is an indeterminate update whose result is a prefix of no remaining read. A compare-and-set could observe such a
 * result, so this case applies only to histories without compare-and-sets.
 */
function createPruner(operations: readonly TimedOperation[]): Pruner<string> {
  const indexes = operations.map((_, index) => index)
  const writes = indexes.flatMap((index) => {
    const { f, input } = operations[index]!
    if (f === 'write') return [{ index, text: textOf(input) }]
    return f === 'cas' ? [{ index, text: textOf((input as readonly Json[])[1]!) }] : []
  })
  const reads = indexes.filter((index) => isKnownRead(operations[index]!))
  const pendingReads = new Map<string, PendingReads>()
  for (const index of reads) {
    const text = textOf(operations[index]!.output)
    const existing = pendingReads.get(text)
    if (existing !== undefined) existing.count++
    else
      pendingReads.set(text, {
        count: 1,
        bases: writes.flatMap((write) => (text.startsWith(write.text) ? [write.index] : [])),
      })
  }
  const pending = new PendingSet(reads, (index) => operations[index]!.return)
  const isPlaced = operations.map(() => false)
  const setPlaced = (index: number, placed: boolean): void => {
    isPlaced[index] = placed
    if (!pending.setRemoved(index, placed)) return
    pendingReads.get(textOf(operations[index]!.output))!.count += placed ? -1 : 1
  }
  const hasCas = operations.some((op) => op.f === 'cas')
  const isPrefixOfPendingRead = (text: string): boolean => {
    for (const [result, { count }] of pendingReads) if (count > 0 && result.startsWith(text)) return true
    return false
  }
  const canBeRestored = ({ bases }: PendingReads): boolean => bases.some((base) => !isPlaced[base])
  return {
    onPlaced: (index) => setPlaced(index, true),
    onLifted: (index) => setPlaced(index, false),
    isDeadEnd(state, next, index) {
      if (!hasCas && !operations[index]!.certain && !isPrefixOfPendingRead(next)) return true
      const current = pendingReads.get(state)
      if (current !== undefined && current.count > 0 && next !== state && !canBeRestored(current)) return true
      if (pending.first === undefined) return false
      const text = textOf(operations[pending.first]!.output)
      return !text.startsWith(next) && !canBeRestored(pendingReads.get(text)!)
    },
  }
}

function isKnownRead({ f, certain, outputKnown }: TimedOperation): boolean {
  return f === 'read' && certain && outputKnown
}

/** A set of operation indexes that tracks its earliest remaining member. */
class PendingSet {
  readonly #order: readonly number[]
  readonly #rank: ReadonlyMap<number, number>
  readonly #isRemoved: boolean[]
  #first = 0

  constructor(indexes: readonly number[], time: (index: number) => number) {
    this.#order = [...indexes].sort((a, b) => time(a) - time(b))
    this.#rank = new Map(this.#order.map((index, rank) => [index, rank]))
    this.#isRemoved = this.#order.map(() => false)
  }

  get first(): number | undefined {
    return this.#order[this.#first]
  }

  /** Removes or restores a member. Returns false if the index is not a member. */
  setRemoved(index: number, isRemoved: boolean): boolean {
    const rank = this.#rank.get(index)
    if (rank === undefined) return false
    this.#isRemoved[rank] = isRemoved
    if (!isRemoved) this.#first = Math.min(this.#first, rank)
    while (this.#isRemoved[this.#first] === true) this.#first++
    return true
  }
}
