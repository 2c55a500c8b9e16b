import type { Json } from '../../../base/json.ts'
import type { Model, Move, Pruner } from '../model.ts'
import { registerOperation, type RegisterOperation } from '../register/register-operation.ts'
import { ValueIds } from '../value-ids.ts'

/** A single value with read, write and compare-and-set. The state is the value's interned id. */
export function registerModel(initial: Json): Model<number> {
  const ids = new ValueIds()
  const first = ids.id(initial)
  return {
    name: 'register',
    initial: first,
    key: (state) => state,
    move: (operation) => moveOf(registerOperation(operation, ids)),
    createPruner: (operations) => new RegisterPruner(operations.map((op) => registerOperation(op, ids))),
  }
}

function moveOf({ reads, differs, writes, conditional }: RegisterOperation): Move<number> {
  const effectKey = `${reads} ${differs} ${writes} ${conditional}`
  if (conditional)
    return { apply: (state) => (state === reads ? writes! : state), isReadOnly: false, effectKey: effectKey }
  if (writes === null) {
    const fits = (state: number): boolean => (reads === null || state === reads) && state !== differs
    return { apply: (state) => (fits(state) ? state : undefined), isReadOnly: true, effectKey: effectKey }
  }
  return {
    apply: (state) => (reads === null || state === reads ? writes : undefined),
    isReadOnly: false,
    effectKey: effectKey,
  }
}

/**
 * Counts each value's remaining readers and writers. A move is a dead end if it replaces a value that still has readers
 * but no remaining writer. An indeterminate write that no remaining operation observes is also a dead end.
 */
class RegisterPruner implements Pruner<number> {
  readonly #operations: readonly RegisterOperation[]
  readonly #readers: number[] = []
  readonly #certainReaders: number[] = []
  readonly #writers: number[] = []
  readonly #mismatchReaders: number[] = []

  constructor(operations: readonly RegisterOperation[]) {
    this.#operations = operations
    for (let index = 0; index < operations.length; index++) this.#count(index, 1)
  }

  onPlaced(operation: number): void {
    this.#count(operation, -1)
  }

  onLifted(operation: number): void {
    this.#count(operation, 1)
  }

  isDeadEnd(state: number, next: number, operation: number): boolean {
    const { source, reads, conditional } = this.#operations[operation]!
    if (state !== next) {
      const ownReads = source.certain && !conditional && reads === state ? 1 : 0
      if ((this.#certainReaders[state] ?? 0) > ownReads && (this.#writers[state] ?? 0) === 0) return true
    }
    if (source.certain) return false
    return (this.#readers[next] ?? 0) === 0 && (this.#mismatchReaders[state] ?? 0) === 0
  }

  #count(index: number, change: 1 | -1): void {
    const { source, reads, differs, writes, conditional } = this.#operations[index]!
    if (reads !== null) {
      add(this.#readers, reads, change)
      if (source.certain && !conditional) add(this.#certainReaders, reads, change)
      // A compare-and-set with an unknown result may also have failed, so it counts as a mismatch reader too.
      if (conditional) add(this.#mismatchReaders, reads, change)
    }
    if (differs !== null) add(this.#mismatchReaders, differs, change)
    if (writes !== null) add(this.#writers, writes, change)
  }
}

function add(counts: number[], value: number, change: number): void {
  counts[value] = (counts[value] ?? 0) + change
}
