import type { Json } from '../base/json.ts'
import { damageOf } from '../model/damage.ts'
import type { DurableWrite, Key } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { TraceEvent } from './event.ts'
import { onDurableWrites } from './durable-writes.ts'

/**
 * A fold that reports every change to the durable rows of one table, which must not be truncated by range.
 * A row is undefined before it is written and after it is deleted, wiped or marked as damaged.
 */
export function durableRows(
  table: string,
  onChange: (node: NodeId, key: Key, row: Json | undefined, before: Json | undefined) => void,
): (event: TraceEvent) => void {
  const disks = new Map<NodeId, Map<Key, Json | undefined>>()
  const apply = (node: NodeId, write: DurableWrite): void => {
    if (write.table !== table) return
    const rows = disks.getOrInsertComputed(node, () => new Map<Key, Json | undefined>())
    const row = write.kind === 'put' && damageOf(write.value) === null ? write.value : undefined
    onChange(node, write.key, row, rows.get(write.key))
    rows.set(write.key, row)
  }
  const onWriteEvent = onDurableWrites(apply)
  return (event) => {
    if (event.kind === 'damaged') for (const write of event.writes) apply(event.node, write)
    else if (event.kind !== 'wiped') onWriteEvent(event)
    else
      for (const key of disks.get(event.node)?.keys() ?? []) apply(event.node, { kind: 'delete', table, key })
  }
}
