import {
  covers,
  dotText,
  hasSeen,
  siblingsText,
  withValues,
  type Siblings,
} from '../../model/algorithms/dotted-versions.ts'
import { distinctOwners, ringPositionOf, ringOf } from '../../model/algorithms/hash-ring.ts'
import type { Key } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import { durableRows } from '../../trace/durable-rows.ts'
import type { ReplicaListener, ReplicaModel } from '../../trace/replica-model.ts'
import { PerDisk, type StoredWrites, type WriteListener } from '../../trace/stored-writes.ts'
import type { ReplicaSetup } from '../contract.ts'
import { requestId } from './coordinator.ts'
import { parseHintKey } from './durability.ts'
import { followWrite } from './followed-write.ts'
import type { DynamoNote } from './messages.ts'

/** The replicas of a key are its preference list; their state is the durable siblings. Hints do not count. */
export function replicas(setup: ReplicaSetup, listener: ReplicaListener): ReplicaModel {
  return {
    observe: durableRows('versions', (node, key, row) => {
      const siblings = (row ?? []) as unknown as Siblings
      listener.versionChanged(node, String(key), siblings.length === 0 ? null : siblingsText(siblings))
    }),
    replicasOf: preferenceLists(setup),
  }
}

/**
 * A node needs only the writes to its own keys, and is not counted while only other keys have been written. It holds a
 * write if it has that version, or one that supersedes it.
 */
export function storedWrites(setup: ReplicaSetup, listener: WriteListener): StoredWrites {
  const replicasOf = preferenceLists(setup)
  const disks = new PerDisk(() => new Map<Key, Siblings>())
  /** By request, the writes that have their quorum, until the client learns of it. */
  const complete = new Map<string, DynamoNote & { kind: 'stored' }>()
  /** By request, the versions of the acknowledged writes. */
  const acknowledged = new Map<string, DynamoNote & { kind: 'stored' }>()
  const hints = new PerDisk(() => new Map<Key, Siblings>())
  const dots = new Set<string>()
  const owners = new Set<NodeId>()
  const copiesOn = (node: NodeId, key: string): Siblings[] => [
    disks.of(node).get(key) ?? [],
    ...[...hints.of(node)].flatMap(([name, siblings]) =>
      parseHintKey(String(name)).key === key ? [siblings] : [],
    ),
  ]
  return {
    members: () => setup.nodes.filter((node) => owners.size === 0 || owners.has(node)),
    observe(event) {
      if (event.kind !== 'noted') return
      const note = event.note as DynamoNote
      if (note.kind !== 'stored') return
      complete.set(note.id, note)
      // A coordinator whose disk was wiped uses its dots again, and they then identify no write.
      const name = `${dotText(note.dot)} ${note.key}`
      if (dots.has(name)) listener.undetermined()
      dots.add(name)
    },
    stored(node, write) {
      if (write.table !== 'versions' && write.table !== 'hints') return
      const siblings = write.kind === 'put' ? withValues(write.value as unknown as Siblings) : []
      if (write.table === 'hints') return void hints.of(node).set(write.key, siblings)
      const disk = disks.of(node)
      if (!covers(siblings, disk.get(write.key) ?? [])) listener.lost(node)
      disk.set(write.key, siblings)
    },
    wiped(node) {
      disks.delete(node)
      hints.delete(node)
    },
    acknowledged({ client, seq }) {
      const write = complete.get(`${client}/${seq}/w`)
      if (write === undefined) return listener.undetermined()
      complete.delete(write.id)
      acknowledged.set(write.id, write)
      const { key, dot } = write
      const ownersBefore = owners.size
      for (const node of replicasOf(key)) owners.add(node)
      if (owners.size > ownersBefore) listener.membersChanged()
      listener.expect(
        (node) => !replicasOf(key).includes(node) || hasSeen(disks.of(node).get(key) ?? [], dot),
      )
    },
    // One replica or hint is enough, because the others merge its versions.
    retentionOf({ client, seq }, { survives }) {
      const write = acknowledged.get(`${client}/${seq}/w`)
      if (write === undefined) return null
      const copies = setup.nodes.filter(survives).flatMap((node) => copiesOn(node, write.key))
      return copies.some((siblings) => hasSeen(siblings, write.dot)) ? 'kept' : 'gone'
    },
    follow: (write) => followWrite(write, copiesOn),
    readQuorum(note, { client, seq }) {
      const noted = note as DynamoNote
      return noted.kind === 'read' && noted.id === requestId(client, seq) ? noted.by : null
    },
  }
}

function preferenceLists({ nodes, config }: ReplicaSetup): (key: string) => readonly NodeId[] {
  const ring = ringOf(nodes, Number(config['virtualNodes']))
  const lists = new Map<string, readonly NodeId[]>()
  return (key) => {
    return lists.getOrInsertComputed(key, () =>
      distinctOwners(ring, ringPositionOf(key), Number(config['N'])),
    )
  }
}
