import type { NodeId } from '../../model/identity.ts'
import { note, send, sendEarly, sendReplyEarly } from '../_parts/effects.ts'
import { configurationOf, quorumValue } from './membership.ts'
import type { MessageOf } from './messages.ts'
import { broadcastHeartbeat, redirect } from './replication.ts'
import { hasCommittedInTerm, type Leadership, type PendingRead, type RaftNode, type Reader } from './state.ts'

type ClientReader = Reader & { readonly kind: 'client' }

/** Handles a client's read without a log entry (dissertation, section 6.4). */
export function onRead(node: RaftNode, reader: ClientReader): void {
  if (node.rules.readsLocally) return replyToRead(node, reader, node.applied, 'nobody asked')
  if (node.leadership !== null) return registerRead(node, node.leadership, reader)
  if (!node.settings.followerReads || node.leader === null) return redirect(node, reader.client, reader.seq)
  const id = node.rules.readId(reader.client, reader.seq, ++node.readCount)
  // A client has one outstanding operation, so it has abandoned any earlier read.
  node.followerReads = node.followerReads.filter((pending) => pending.reader.client !== reader.client)
  node.followerReads.push({ id, reader, index: null })
  node.say?.('readForwarded', { leader: node.leader })
  send(node, node.leader, { type: 'ReadIndex', term: node.term, id })
}

/** Handles a follower's ReadIndex request on behalf of its client. */
export function onReadIndex(node: RaftNode, from: NodeId, { id }: MessageOf<'ReadIndex'>): void {
  if (node.leadership === null) return node.say?.('notLeading')
  registerRead(node, node.leadership, { kind: 'follower', node: from, id })
}

export function onReadIndexResponse(node: RaftNode, { id, index }: MessageOf<'ReadIndexResponse'>): void {
  const read = node.followerReads.find((pending) => pending.id === id)
  if (read === undefined) return node.say?.('outdatedAnswer')
  node.say?.('readIndexReceived', { index })
  read.index = index
  releaseFollowerReads(node)
}

/**
 * ReadIndex: the leader records its commit index, confirms its leadership, and replies once it has applied that
 * index. Reads that arrive during a heartbeat round share the next one, so the number of rounds does not grow with
 * load.
 */
function registerRead(node: RaftNode, leadership: Leadership, reader: Reader): void {
  const ready = node.rules.mayRead(hasCommittedInTerm(node))
  if (ready && hasLease(node, leadership)) return serveRead(node, reader, node.commit, 'lease')
  node.say?.('readWaits', { ready, term: node.term })
  const index = ready ? node.commit : null
  leadership.reads.push({ reader, round: leadership.round + 1, index })
  if (leadership.confirmedRound === leadership.round) broadcastHeartbeat(node)
}

/** Counts heartbeat responses. A round that a quorum answered proves leadership at the time it was sent. */
export function confirmRounds(node: RaftNode): void {
  const { leadership, rules } = node
  if (leadership === null) return
  const answered = quorumValue(configurationOf(node), rules.quorumSize, (member) =>
    member === node.self ? leadership.round : (leadership.progress.get(member)?.ackedRound ?? 0),
  )
  if (answered <= leadership.confirmedRound) return
  leadership.confirmedRound = answered
  const sentUs = leadership.roundsSent.findLast((pending) => pending.round <= answered)?.sentUs ?? 0
  leadership.roundsSent = leadership.roundsSent.filter((pending) => pending.round > answered)
  leadership.leaseUntilUs = Math.max(leadership.leaseUntilUs, sentUs + node.settings.leaseUs)
  releaseReads(node)
  // Reads that arrived after the round was sent need another round.
  if (leadership.reads.some((read) => read.round > leadership.round)) broadcastHeartbeat(node)
}

/** Serves the pending reads whose heartbeat round is confirmed. */
export function releaseReads(node: RaftNode): void {
  const { leadership } = node
  if (leadership === null || leadership.reads.length === 0) return
  const ready = hasCommittedInTerm(node)
  const waiting: PendingRead[] = []
  for (const read of leadership.reads) {
    if (ready) read.index ??= node.commit
    if (read.index !== null && read.round <= leadership.confirmedRound) {
      serveRead(node, read.reader, read.index, 'readIndex')
    } else waiting.push(read)
  }
  leadership.reads = waiting
}

/** Answers the reads for which a follower has caught up. */
export function releaseFollowerReads(node: RaftNode): void {
  if (node.followerReads.length === 0) return
  const isReady = (index: number | null): boolean => index !== null && index <= node.applied
  for (const { reader, index } of node.followerReads)
    if (isReady(index)) replyToRead(node, reader, index!, 'readIndex')
  node.followerReads = node.followerReads.filter((read) => !isReady(read.index))
}

/** Rejects pending reads after a leader change. They had no effect, so clients may retry. */
export function redirectPendingReads(node: RaftNode): void {
  const readers = [...(node.leadership?.reads ?? []), ...node.followerReads].map((read) => read.reader)
  node.followerReads = []
  for (const reader of readers) if (reader.kind === 'client') redirect(node, reader.client, reader.seq)
}

/** Whether the lease holds: a quorum will not vote for another node before it expires. */
function hasLease(node: RaftNode, leadership: Leadership): boolean {
  if (node.settings.read !== 'lease') return false
  return !leadership.leaseVoid && node.nowUs < leadership.leaseUntilUs
}

function serveRead(node: RaftNode, reader: Reader, index: number, by: 'readIndex' | 'lease'): void {
  if (reader.kind === 'client') return replyToRead(node, reader, index, by)
  node.say?.('readServed', { index, by })
  sendEarly(node, reader.node, { type: 'ReadIndexResponse', term: node.term, id: reader.id, index })
}

function replyToRead(
  node: RaftNode,
  { client, seq, operation }: ClientReader,
  index: number,
  by: 'readIndex' | 'lease' | 'nobody asked',
): void {
  node.say?.('readServed', { index, by })
  note(node, { kind: 'readServed', client, seq, index, by })
  sendReplyEarly(node, client, seq, node.machine.execute(node.store, operation))
}
