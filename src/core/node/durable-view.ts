import type { Key } from '../model/durable.ts'
import type { LogKind, LogRow, NodeView } from '../model/node-view.ts'
import type { GatedWrite } from './gate.ts'

/** What of a node is safe, and what waits for it. */
export interface DurableState {
  readonly waiting: readonly Pick<GatedWrite, 'writes'>[]
  has(table: string, key: Key): boolean
}

/**
 * What a person may see of a node: what its protocol tells of it, and which rows of its log a crash would take. The disk is
 * asked, not the protocol: one with a planted mistake may take for safe what never went there.
 */
export function durableView(view: NodeView, log: LogKind | null, disk: DurableState): NodeView {
  const { tables, isKeptWhileOpen = false } = log ?? {}
  if (tables === undefined) return view
  const waiting = new Set(
    disk.waiting.flatMap(({ writes }) =>
      writes.flatMap((write) => (write.kind === 'put' && tables.includes(write.table) ? [write.key] : [])),
    ),
  )
  const isSafe = ({ index, status }: LogRow): boolean =>
    (isKeptWhileOpen && status !== 'tentative') ||
    (!waiting.has(index) && tables.some((table) => disk.has(table, index)))
  return { ...view, log: view.log.map((row) => (isSafe(row) ? row : { ...row, isVolatile: true })) }
}
