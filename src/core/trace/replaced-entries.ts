/** Finds the discarded log entries of a protocol that overwrites them without a note. */
import type { Json } from '../base/json.ts'
import { damageOf } from '../model/damage.ts'
import { applyWrite, type DiskImage } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import { onDurableWrites } from './durable-writes.ts'
import type { EventOf, TraceEvent } from './event.ts'

export interface OverwrittenLog {
  readonly table: string
  sameCommand(before: Json, after: Json): boolean
}

/** At the event `seq`, other commands took the place of `count` entries on the node's disk. `index` is the lowest. */
export interface Discard {
  readonly seq: number
  readonly timeUs: number
  readonly node: NodeId
  readonly index: number
  readonly count: number
  /** The term of the entry at `index`, in a log that has terms. */
  readonly epoch?: number
}

export type DiscardNote = { readonly kind: 'discarded' } & Omit<Discard, 'seq' | 'timeUs' | 'node'>

export type DiscardFold = (event: TraceEvent) => Discard | null

/** A fold that returns each event's discard. `initial` are the disks before the first event, and are not changed. */
export function replacedEntries(
  log: OverwrittenLog,
  initial: readonly (readonly [NodeId, DiskImage])[] = [],
): DiscardFold {
  const { table } = log
  const disks = new Map<NodeId, DiskImage>(
    initial.map(([node, disk]) => [node, new Map([[table, new Map(disk.get(table))]])]),
  )
  const replaced = new Set<number>()
  const onWriteEvent = onDurableWrites((node, write) => {
    if (write.table !== table) return
    const disk = disks.getOrInsertComputed(node, () => new Map())
    const before = disk.get(table)?.get(write.key)
    const overwrites = write.kind === 'put' && before !== undefined && damageOf(before) === null
    if (overwrites && !log.sameCommand(before, write.value)) replaced.add(write.key as number)
    applyWrite(disk, write)
  })
  return (event) => {
    if (event.kind === 'wiped') disks.delete(event.node)
    if (event.kind === 'damaged')
      for (const write of event.writes) disks.get(event.node)?.get(write.table)?.delete(write.key)
    onWriteEvent(event)
    if (replaced.size === 0 || !('node' in event)) return null
    const index = [...replaced].reduce((a, b) => Math.min(a, b))
    const discard = { seq: event.seq, timeUs: event.timeUs, node: event.node, index, count: replaced.size }
    replaced.clear()
    return discard
  }
}

/** The discard in the form in which other protocols record theirs. It is for display, and never enters a trace. */
export function discardEvent({ seq, timeUs, node, ...entries }: Discard): EventOf<'noted'> {
  const note: DiscardNote = { kind: 'discarded', ...entries }
  return { kind: 'noted', seq, timeUs, node, note }
}
