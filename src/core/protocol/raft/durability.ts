import { readRedundantRow } from '../../model/damage.ts'
import { applyWrite, emptyDisk, row, type DiskImage } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import { durabilityRule, type DurabilityRule } from '../../trace/durability-rule.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { onDurableWrites } from '../../trace/durable-writes.ts'
import type { MessageOf, RaftMessage, RaftNote } from './messages.ts'
import type { SnapshotRow } from './recovery.ts'
import type { Entry } from './state.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'

/**
 * The state that must be durable before each message is sent (figure 2 of the paper, dissertation sections 3.8,
 * 10.2.1). PreVote and its response change no state and have no rule. A reply to a client depends on a quorum, not
 * on the sender's disk.
 */
export const durability: readonly DurabilityRule[] = [
  durabilityRule(
    'RequestVote',
    'RAFT-3',
    (message: MessageOf<'RequestVote'>, disk, sender) =>
      termMissing(disk, message.term) ?? voteMissing(disk, message.term, sender),
  ),
  durabilityRule(
    'VoteResponse',
    'RAFT-3',
    (message: MessageOf<'VoteResponse'>, disk, _sender, to) =>
      termMissing(disk, message.term) ?? (message.granted ? voteMissing(disk, message.term, to) : null),
  ),
  durabilityRule('AppendEntries', 'RAFT-2', ownTermMissing),
  durabilityRule('Heartbeat', 'RAFT-2', ownTermMissing),
  durabilityRule('InstallSnapshot', 'RAFT-2', ownTermMissing),
  durabilityRule('HeartbeatResponse', 'RAFT-2', ownTermMissing),
  durabilityRule(
    'AppendResponse',
    'RAFT-11',
    (message: MessageOf<'AppendResponse'>, disk) =>
      termMissing(disk, message.term) ??
      (message.success ? logMissing(disk, message.term, message.match) : null),
  ),
  durabilityRule(
    'InstallResponse',
    'RAFT-13',
    (message: MessageOf<'InstallResponse'>, disk) =>
      termMissing(disk, message.term) ?? logMissing(disk, message.term, message.match),
  ),
]

function ownTermMissing(
  message: Extract<RaftMessage, { term: number }>,
  disk: DiskImage,
): CatalogueText | null {
  return termMissing(disk, message.term)
}

interface HardState {
  readonly term: number
  readonly votedFor: NodeId | null
}

function hardStateOf(disk: DiskImage): HardState {
  return (readRedundantRow(disk, 'hardState', 'current') as HardState | null) ?? { term: 0, votedFor: null }
}

function termMissing(disk: DiskImage, term: number): CatalogueText | null {
  const durable = hardStateOf(disk).term
  return durable >= term ? null : textFor('durable-state.term', { a: term, b: durable })
}

/** A later durable term means that the vote was persisted and then superseded. */
function voteMissing(disk: DiskImage, term: number, candidate: string): CatalogueText | null {
  const durable = hardStateOf(disk)
  if (durable.term > term || (durable.term === term && durable.votedFor === candidate)) return null
  return durable.votedFor === null
    ? textFor('durable-state.noVote', { a: candidate, b: term, c: durable.term })
    : textFor('durable-state.vote', { a: candidate, b: term, c: durable.votedFor, d: durable.term })
}

/**
 * The entries and the snapshot together must reach `match`. Only the last entry is checked, because it implies the
 * earlier entries. Once a later term is on disk, that term's leader may have replaced the acknowledged entries.
 */
function logMissing(disk: DiskImage, term: number, match: number): CatalogueText | null {
  if (hardStateOf(disk).term > term) return null
  const snapshot = row(disk, 'snapshot', 'last') as unknown as SnapshotRow | null
  if (match <= (snapshot?.index ?? 0) || disk.get('log')?.has(match) === true) return null
  return textFor('durable-state.log', { a: match })
}

/** The data that each disk has reported as durable, from the trace. Later damage does not change it. */
export class DurableDisks {
  readonly #disks = new Map<NodeId, DiskImage>()
  readonly #seeWrites = onDurableWrites((node, write) => applyWrite(this.diskOf(node), write))

  observe(event: TraceEvent): void {
    this.#seeWrites(event)
    if (event.kind === 'wiped') this.#disks.delete(event.node)
  }

  diskOf(node: NodeId): DiskImage {
    return this.#disks.getOrInsertComputed(node, () => emptyDisk({}))
  }

  hasEntry(node: NodeId, index: number, term: number): boolean {
    const disk = this.diskOf(node)
    const snapshot = row(disk, 'snapshot', 'last') as unknown as SnapshotRow | null
    const entry = row(disk, 'log', index) as unknown as Entry | null
    return index <= (snapshot?.index ?? 0) || entry?.term === term
  }

  /** The durable state that a restarted node has lost: entries from an index on, or its vote in a term. */
  findLostState(
    node: NodeId,
    restored: RaftNote & { kind: 'restored' },
  ): { index: number } | { term: number } | null {
    const disk = this.diskOf(node)
    const index = restored.base.index + restored.entries.length + 1
    const { term, votedFor } = hardStateOf(disk)
    if (logMissing(disk, term, index) === null) return { index }
    return votedFor !== null && (restored.term !== term || restored.votedFor !== votedFor) ? { term } : null
  }
}
