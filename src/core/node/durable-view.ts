/** Marks the log rows of a node's view that a crash would lose. */
import type { Key } from '../model/durable.ts'
import type { LogKind, LogRow, NodeView } from '../model/display/node-view.ts'
import type { GatedWrite } from './gate.ts'

/** A node's durable data and pending writes. */
export interface DurableState {
  readonly waiting: readonly Pick<GatedWrite, 'writes'>[]
  has(table: string, key: Key): boolean
}

/**
 * Marks the rows that are not durable yet. Durability is read from the disk, because a protocol with an injected bug
 * may report it wrongly.
 */
export function durableView(view: NodeView, log: LogKind | null, disk: DurableState): NodeView {
  const { tables, isKeptWhileOpen = false } = log ?? {}
  if (tables === undefined) return view
  const waiting = new Set(
    disk.waiting.flatMap(({ writes }) =>
      writes.flatMap((write) => (write.kind === 'put' && tables.includes(write.table) ? [write.key] : [])),
    ),
  )
  const isDurable = ({ index, status }: LogRow): boolean =>
    (isKeptWhileOpen && status !== 'tentative') ||
    (!waiting.has(index) && tables.some((table) => disk.has(table, index)))
  return { ...view, log: view.log.map((row) => (isDurable(row) ? row : { ...row, isVolatile: true })) }
}
