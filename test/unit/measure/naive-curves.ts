/**
 * Both curves at one instant, straight from their definitions in docs/metrics.md and the finer rules in the comments of
 * `Service`, `ServedCurve` and each protocol's replicas.ts. They share no code with the folds.
 */
import { distinctOwners, ringOf, ringPositionOf } from '../../../src/core/model/algorithms/hash-ring.ts'
import type { Step } from '../../../src/core/measure/curves/steps.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { historyOf, type HistoryOperation } from '../../../src/core/trace/history.ts'

export function stepAt<S extends Step>(steps: readonly S[], atUs: number): S | undefined {
  return steps.findLast(({ fromUs }) => fromUs <= atUs)
}

/** The members that the rows, notes and operations of any protocol have, as far as they are read here. */
interface Row {
  kind: string
  key: string
  value: unknown
  element?: number
  client: string
  seq: number
  op: number
  txid: string
  participants: string[]
  dot: string | [string, number]
  past: Record<string, number>
  seen: Record<string, number>
  vote?: { value: unknown }
  store?: Record<string, number[]>
}
const asRow = (value: unknown) => value as Row
type Disk = { [table: string]: { [key: string]: Row } | undefined }

/** The node's disk, with the writes that were synced by then or survived a crash. */
function diskAt(events: readonly TraceEvent[], atUs: number): Disk {
  let disk: Disk = {}
  let unsynced: (TraceEvent & { kind: 'wrote' })[] = []
  for (const event of events) {
    if (event.timeUs > atUs) break
    if (event.kind === 'wrote') unsynced.push(event)
    if (event.kind === 'wiped') disk = {}
    if (event.kind !== 'synced' && event.kind !== 'crashed') continue
    const durable = unsynced.filter(({ version }) =>
      event.kind === 'synced' ? version <= event.upTo : !event.lost.includes(version),
    )
    unsynced = event.kind === 'synced' ? unsynced.slice(durable.length) : []
    for (const write of durable.flatMap(({ writes }) => writes)) {
      const rows = (disk[write.table] ??= {})
      if (write.kind === 'put') rows[write.key] = asRow(write.value)
      // A participant keeps the result of a decision when it forgets the record.
      else if (write.table !== 'decisions')
        for (const key of Object.keys(rows))
          if (
            write.kind === 'delete'
              ? key === String(write.key)
              : write.kind === 'deleteFrom'
                ? Number(key) >= write.key
                : Number(key) <= write.key
          )
            Reflect.deleteProperty(rows, key)
    }
  }
  return disk
}

const rowsOf = (disk: Disk, table: string): Row[] => Object.values(disk[table] ?? {})

/** Every object within a value. */
function partsOf(value: unknown): Row[] {
  return typeof value === 'object' && value !== null
    ? [asRow(value), ...Object.values(value).flatMap(partsOf)]
    : []
}

/** The replicas that are behind. A log with snapshots must run the workload `set`, whose elements tell the writes apart. */
export function naiveBehind(protocol: string, nodes: readonly string[], events: readonly TraceEvent[]) {
  const notes: Row[] = events.flatMap((event) => (event.kind === 'noted' ? asRow(event.note) : []))
  const versions = events.flatMap((event) => (event.kind === 'wrote' ? partsOf(event.writes) : []))
  const eventsOf = new Map(
    nodes.map((id) => [id, events.filter((event) => 'node' in event && event.node === id)]),
  )
  const isCommit = protocol.endsWith('phase-commit')
  const members = isCommit || protocol === 'primary-backup' ? nodes.slice(1) : nodes

  function holderOf(write: HistoryOperation): (disk: Disk, node: string, parts: Row[]) => boolean {
    const { key, value, element } = asRow(write.operation)
    const { op } = asRow(events[write.events[0] - 1])
    if (protocol === 'paxos')
      return (disk) =>
        disk['acceptor']?.[key]?.vote?.value === write.value ||
        rowsOf(disk, 'learned').some((row) => row.key === key && row.value === write.value)
    if (protocol === 'publish-subscribe') return (disk) => rowsOf(disk, 'entries').includes(asRow(value))
    if (protocol === 'multi-primary') {
      const update = notes.find(
        (note) => note.kind === 'updated' && note.client === write.client && note.seq === op,
      )
      const [actor, counter] = String(update.dot).split('#')
      return (disk) => disk['copies']?.[key]?.seen[actor] >= Number(counter)
    }
    if (protocol === 'dynamo') {
      const [actor, counter] = versions.find((version) => 'dot' in version && version.value === value).dot
      const replicas = distinctOwners(ringOf(nodes, 8), ringPositionOf(key), 3)
      return (disk, node) =>
        !replicas.includes(node) ||
        Object.values<Row>(disk['versions']?.[key] ?? {}).some(
          (version) => version.value === value || version.past[actor] >= counter,
        )
    }
    return (_disk, _node, parts) =>
      parts.some(
        (part) =>
          (part.client === write.client && part.seq === op && 'operation' in part) ||
          (element !== undefined && part.store?.[key]?.includes(element)),
      )
  }

  const acknowledged = historyOf(events)
    .filter(
      ({ outcome, operation, value }) =>
        outcome === 'ok' && !operation.f.startsWith('read') && (operation.f !== 'cas' || value),
    )
    .map((write) => ({ atUs: write.returnUs!, isOn: isCommit ? () => true : holderOf(write) }))

  return (atUs: number): string[] => {
    const disks = new Map(nodes.map((node) => [node, diskAt(eventsOf.get(node)!, atUs)]))
    const oldUs = atUs - 100_000
    if (isCommit) {
      const isRecorded = (txid: string, event: TraceEvent) =>
        event.kind === 'wrote' &&
        event.writes.some(
          ({ kind, table, key }) =>
            kind === 'put' && key === txid && /commits$|decisions/.test(table) && table !== 'precommits',
        ) &&
        eventsOf
          .get(event.node)!
          .some((sync) => sync.kind === 'synced' && sync.upTo >= event.version && sync.timeUs <= oldUs)
      const due = notes.filter(
        (note) => note.kind === 'began' && events.some((event) => isRecorded(note.txid, event)),
      )
      return members.filter((node) =>
        due.some(
          ({ txid, participants }) => participants.includes(node) && !disks.get(node)!['decisions']?.[txid],
        ),
      )
    }
    return members.filter((node) => {
      const [disk, parts] = [disks.get(node)!, partsOf(disks.get(node))]
      return acknowledged.some((write) => write.atUs <= oldUs && !write.isOn(disk, node, parts))
    })
  }
}
