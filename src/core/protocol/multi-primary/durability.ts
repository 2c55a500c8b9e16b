import { row, type DiskImage } from '../../model/durable.ts'
import { countOf, descends, type VersionVector } from '../../model/algorithms/version-vector.ts'
import type { DurabilityRule } from '../../trace/durability-rule.ts'
import type { MultiPrimaryMessage } from './messages.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

type MessageOf<T extends MultiPrimaryMessage['type']> = MultiPrimaryMessage & { readonly type: T }

/**
 * The state that must be durable before each message is sent. A client reply does not show whether it acknowledges
 * an update, so C3 checks those.
 */
export const durability: readonly DurabilityRule[] = [
  {
    message: 'Update',
    rule: 'MMP-1',
    missing(message, disk) {
      const { actor, counter } = (message as MessageOf<'Update'>).update
      return countOf(deliveredOnDisk(disk), actor) >= counter
        ? null
        : textFor('durable-state.update', { a: counter, b: actor })
    },
  },
  {
    message: 'Digest',
    rule: 'MMP-4',
    missing: (message, disk) => updatesMissing(disk, (message as MessageOf<'Digest'>).vector),
  },
  {
    message: 'State',
    rule: 'MMP-4',
    missing(message, disk) {
      const { vector, base } = message as MessageOf<'State'>
      const newUpdates = Object.entries(vector).filter(([actor, count]) => count > countOf(base, actor))
      return updatesMissing(disk, Object.fromEntries(newUpdates))
    },
  },
]

function deliveredOnDisk(disk: DiskImage): VersionVector {
  return (row(disk, 'vector', 'delivered') ?? {}) as VersionVector
}

function updatesMissing(disk: DiskImage, vector: VersionVector): CatalogueText | null {
  return descends(deliveredOnDisk(disk), vector)
    ? null
    : textFor('durable-state.updates', { a: JSON.stringify(vector) })
}
