import { assert } from '../../../base/assert.ts'
import type { RegisterOperation } from '../register/register-operation.ts'

/**
 * A run of operations that are contiguous in every valid order. A block holds a value's write and its readers. If a
 * compare-and-set replaced the value, the block continues with the new value and its readers.
 */
export interface Block {
  /**
   * The operations grouped by value: the write (none for the initial value), then its readers, then the compare-and-set
   * to the next value, and so on.
   */
  readonly groups: readonly (readonly RegisterOperation[])[]
  /** The operation that returned first, and the one that was called last. */
  readonly firstReturned: RegisterOperation
  readonly lastCalled: RegisterOperation
  /**
   * The first return time and the last call time. A block must precede another if its `from` is before the other's
   * `to`.
   */
  readonly from: number
  readonly to: number
}

/** Creates a block from its groups. The block of the initial value starts at -Infinity. */
export function blockOf(groups: readonly (readonly RegisterOperation[])[], isInitial: boolean): Block {
  let firstReturned: RegisterOperation | undefined
  let lastCalled: RegisterOperation | undefined
  for (const group of groups) {
    for (const op of group) {
      if (firstReturned === undefined || op.source.return < firstReturned.source.return) firstReturned = op
      if (lastCalled === undefined || op.source.call > lastCalled.source.call) lastCalled = op
    }
  }
  assert(firstReturned !== undefined && lastCalled !== undefined, 'A block of no operations.')
  return {
    groups,
    firstReturned,
    lastCalled,
    from: isInitial ? -Infinity : firstReturned.source.return,
    to: lastCalled.source.call,
  }
}

function mustPrecede(a: Block, b: Block): boolean {
  return a.from < b.to
}

/**
 * Returns a valid order of the blocks, or two blocks that must each precede the other. Gibbons and Korach (1997) proved
 * that checking pairs suffices; the proof only requires that the operations of a block are contiguous.
 */
export function orderBlocks(
  blocks: readonly Block[],
): { readonly clashing: readonly [Block, Block] } | { readonly order: readonly Block[] } {
  const order = [...blocks].sort(
    (a, b) => startOf(a) - startOf(b) || Number(isForward(a)) - Number(isForward(b)) || a.to - b.to,
  )
  // A forward block (`from` < `to`) covers the interval in which its value was certainly current. A backward block can
  // be placed at any instant between `to` and `from`.
  let current: Block | null = null
  for (const block of order) {
    if (current !== null && mustPrecede(current, block) && mustPrecede(block, current))
      return { clashing: [current, block] }
    if (isForward(block)) current = block
  }
  return { order }
}

function isForward(block: Block): boolean {
  return block.from < block.to
}

function startOf(block: Block): number {
  return Math.min(block.from, block.to)
}
