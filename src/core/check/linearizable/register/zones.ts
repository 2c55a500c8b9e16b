import type { IntList } from '../../../base/int-list.ts'
import { RegisterBlocks } from './register-blocks.ts'
import { noValue, type RegisterColumns } from './register-columns.ts'
import { ValueClusters } from './value-clusters.ts'

/**
 * The result of the zone test, a polynomial check for a register in which every observed value was written once.
 * Operations are row indexes of the columns. `reason` is the kind of violation:
 * - `unwritten`: a read returned a value that was never written.
 * - `replaced-twice`: two compare-and-sets replaced the same value.
 * - `cas-cycle`: compare-and-sets form a cycle that no write starts.
 * - `within-block`, `between-blocks`: the required order contradicts real time.
 */
export type ZoneResult =
  | { readonly answer: 'ok'; readonly order: IntList }
  | { readonly answer: 'illegal'; readonly reason: ZoneReason; readonly operations: readonly number[] }

export type ZoneReason = 'unwritten' | 'replaced-twice' | 'cas-cycle' | 'within-block' | 'between-blocks'

/**
 * Checks the operations that took effect and observed or wrote a value. O(n log n), in practice little more than
 * one pass.
 *
 * A block is a set of operations that is contiguous in every order: a value's write and its readers, and, because a
 * compare-and-set directly follows the value that it found, the block of the value that it wrote.
 */
export function checkZones(columns: RegisterColumns): ZoneResult {
  const clusters = new ValueClusters(columns)
  for (let i = 0; i < columns.effectiveRows.length; i++) {
    const row = columns.effectiveRows.items[i]!
    const value = columns.reads[row]!
    if (value === noValue) continue
    if (clusters.writer[value] === noValue && value !== columns.initial) return illegal('unwritten', [row])
    const previousCas = clusters.addReader(row)
    if (previousCas !== noValue) return illegal('replaced-twice', [previousCas, row])
  }
  const blocks = new RegisterBlocks(columns, clusters)
  if (blocks.inversion !== null) return illegal('within-block', clusters.between(...blocks.inversion))
  if (blocks.operationCount < clusters.operationCount) return illegal('cas-cycle', clusters.findCasCycle())
  const result = blocks.findOrder()
  if (result.conflict !== null)
    return illegal(
      'between-blocks',
      result.conflict.flatMap((block) => clusters.between(...blocks.span(block))),
    )
  return { answer: 'ok', order: clusters.order(result.heads) }
}

function illegal(reason: ZoneReason, operations: readonly number[]): ZoneResult {
  return { answer: 'illegal', reason, operations: [...new Set(operations)] }
}
