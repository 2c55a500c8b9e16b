/** Follows the nodes' disks through a trace, to tell what each write replaced. */
import type { Json } from '../base/json.ts'
import { applyWrite, type DiskImage, type DurableWrite, type Key, type Row } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { TraceEvent } from './event.ts'

/** Undefined: the row does not exist. */
export interface RowChange extends Row {
  readonly version: number
  readonly before: Json | undefined
  readonly after: Json | undefined
}

export class DiskChanges {
  /** The contents include the writes in `unsynced`. */
  readonly #disks = new Map<NodeId, { contents: DiskImage; unsynced: RowChange[] }>()

  /** A table of a node's disk, with the writes that are not durable yet. */
  rowsOf(node: NodeId, table: string): [Key, Json][] {
    return [...(this.#disks.get(node)?.contents.get(table) ?? [])]
  }

  /** Returns the rows that a `wrote` event changes; none for any other event. */
  observe(event: TraceEvent & { readonly node: NodeId }): RowChange[] {
    const disk = this.#disks.getOrInsertComputed(event.node, () => ({ contents: new Map(), unsynced: [] }))
    const { contents, unsynced } = disk
    if (event.kind === 'wrote') {
      const changes = event.writes.flatMap((write) => apply(contents, write, event.version))
      disk.unsynced = [...unsynced, ...changes]
      return changes
    }
    if (event.kind === 'synced') disk.unsynced = unsynced.filter(({ version }) => version > event.upTo)
    else if (event.kind === 'wiped') contents.clear()
    else if (event.kind === 'damaged') for (const write of event.writes) applyWrite(contents, write)
    else if (event.kind === 'crashed') {
      for (const change of unsynced.toReversed()) setRow(contents, change, change.before)
      for (const change of unsynced)
        if (!event.lost.includes(change.version)) setRow(contents, change, change.after)
      disk.unsynced = []
    }
    return []
  }
}

function apply(contents: DiskImage, write: DurableWrite, version: number): RowChange[] {
  const { table } = write
  const rows = contents.get(table)
  const bound = Number(write.key)
  const isDeleted = (key: Key): boolean =>
    write.kind === 'deleteFrom' ? Number(key) >= bound : Number(key) <= bound
  const keys =
    write.kind === 'put' || write.kind === 'delete'
      ? [write.key]
      : [...(rows?.keys() ?? [])].filter(isDeleted)
  const after = write.kind === 'put' ? write.value : undefined
  const changes = keys.map((key) => ({ table, key, version, before: rows?.get(key), after }))
  applyWrite(contents, write)
  return changes
}

function setRow(contents: DiskImage, { table, key }: Row, value: Json | undefined): void {
  applyWrite(
    contents,
    value === undefined ? { kind: 'delete', table, key } : { kind: 'put', table, key, value },
  )
}
