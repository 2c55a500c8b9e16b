import type { Json } from '../base/json.ts'
import { damageOf } from '../model/damage.ts'
import { applyWrite, emptyDisk, row, type DiskImage, type Key, type Row } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { TraceEvent } from './event.ts'
import { onDurableWrites } from './durable-writes.ts'

/** The identifier of a damaged row, from the checksum ledger, and the event that found the damage. */
export type UnrepairedRow = { readonly identifier: Json; readonly event: number }

/**
 * Tracks each node's damaged rows that no durable write has replaced yet. It has no overhead in a run without damage.
 */
export class UnrepairedRows {
  readonly #damagedRows = new Map<NodeId, DiskImage>()
  readonly #onWriteEvent = onDurableWrites((node, write) => {
    const damagedRows = this.#damagedRows.get(node)!
    if (write.kind === 'put') damagedRows.get(write.table)?.delete(write.key)
    else applyWrite(damagedRows, write)
  })

  observe(event: TraceEvent): void {
    if (event.kind === 'wiped') this.#damagedRows.delete(event.node)
    if (this.#damagedRows.size > 0 && 'node' in event && this.#damagedRows.has(event.node))
      this.#onWriteEvent(event)
    if (event.kind !== 'damaged') return
    const damagedRows = this.#damagedRows.getOrInsertComputed(event.node, () => emptyDisk({}))
    for (const write of event.writes) {
      if (write.kind !== 'put') continue
      const damage = damageOf(write.value)
      if (damage !== null)
        applyWrite(damagedRows, { ...write, value: { identifier: damage.identifier, event: event.seq } })
    }
  }

  at(node: NodeId, table: string, key: Key): UnrepairedRow | null {
    const damagedRows = this.#damagedRows.get(node)
    return damagedRows === undefined ? null : (row(damagedRows, table, key) as UnrepairedRow | null)
  }

  /** The node's first unrepaired row; null if its disk is intact. */
  first(node: NodeId): (Row & UnrepairedRow) | null {
    for (const [table, rows] of this.#damagedRows.get(node) ?? [])
      for (const [key, mark] of rows) return { table, key, ...(mark as UnrepairedRow) }
    return null
  }
}
