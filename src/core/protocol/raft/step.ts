import type { Effect } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { AdminCommand, Input } from '../../model/input.ts'
import { unreachable } from '../../base/unreachable.ts'
import {
  checkTerm,
  onElectionTimer,
  onOwnVoteDurable,
  onPreVote,
  onPreVoteResponse,
  onQuorumTimer,
  onRequestVote,
  onTimeoutNow,
  onTransferCommand,
  onTransferTimer,
  onVoteResponse,
} from './election.ts'
import { onMembershipCommand } from './membership.ts'
import type { RaftMessage } from './messages.ts'
import {
  onAppendEntries,
  onAppendResponse,
  onHeartbeat,
  onHeartbeatResponse,
  onHeartbeatTimer,
  onOwnAppendDurable,
  onRequested,
} from './replication.ts'
import { onReadIndex, onReadIndexResponse } from './read.ts'
import {
  onInstallResponse,
  onInstallSnapshot,
  onRepairRequest,
  onRepairResponse,
  onRepairTimer,
  onSnapshotCommand,
  onStarted,
} from './recovery.ts'
import type { RaftNode } from './state.ts'

/** The tag of a write: this node's vote, or its entries up to an index, in a term. */
type DoneTag = { readonly vote: number } | { readonly append: number; readonly term: number }

/** Dispatches an input to its handler and returns the resulting effects. */
export function step(node: RaftNode, input: Input<RaftMessage>): Effect<RaftMessage>[] {
  node.nowUs = input.nowUs
  node.effects = []
  switch (input.kind) {
    case 'started':
      onStarted(node)
      break
    case 'received':
      onMessage(node, input.from, input.message)
      break
    case 'fired':
      onTimer(node, input.timer)
      break
    case 'requested':
      onRequested(node, input)
      break
    case 'persisted':
      onPersisted(node, input.done as unknown as DoneTag)
      break
    case 'administered':
      onAdminCommand(node, input.command)
      break
    default:
      return unreachable(input)
  }
  return node.effects
}

function onMessage(node: RaftNode, from: NodeId, message: RaftMessage): void {
  // Vote requests check terms themselves, because some must not change ours.
  if (message.type === 'PreVote') return onPreVote(node, from, message)
  if (message.type === 'RequestVote') return onRequestVote(node, from, message)
  // Repair messages bypass the term check, because an entry does not depend on its holder's term.
  if (message.type === 'RepairRequest') return onRepairRequest(node, from, message)
  if (message.type === 'RepairResponse') return onRepairResponse(node, from, message)
  if (!checkTerm(node, from, message)) return
  switch (message.type) {
    case 'PreVoteResponse':
      return onPreVoteResponse(node, from, message)
    case 'VoteResponse':
      return onVoteResponse(node, from, message)
    case 'AppendEntries':
      return onAppendEntries(node, from, message)
    case 'AppendResponse':
      return onAppendResponse(node, from, message)
    case 'Heartbeat':
      return onHeartbeat(node, from, message)
    case 'HeartbeatResponse':
      return onHeartbeatResponse(node, from, message)
    case 'InstallSnapshot':
      return onInstallSnapshot(node, from, message)
    case 'InstallResponse':
      return onInstallResponse(node, from, message)
    case 'TimeoutNow':
      return onTimeoutNow(node)
    case 'TransferRequest':
      return onTransferCommand(node, message.to)
    case 'ReadIndex':
      return onReadIndex(node, from, message)
    case 'ReadIndexResponse':
      return onReadIndexResponse(node, message)
    default:
      return unreachable(message)
  }
}

function onTimer(node: RaftNode, timer: string): void {
  if (timer === 'election') onElectionTimer(node)
  else if (timer === 'heartbeat') onHeartbeatTimer(node)
  else if (timer === 'quorum') onQuorumTimer(node)
  else if (timer === 'repair') onRepairTimer(node)
  else onTransferTimer(node)
}

function onPersisted(node: RaftNode, done: DoneTag): void {
  if ('vote' in done) onOwnVoteDurable(node, done.vote)
  else onOwnAppendDurable(node, done.append, done.term)
}

function onAdminCommand(node: RaftNode, command: AdminCommand): void {
  switch (command.kind) {
    case 'transferLeadership':
      return onTransferCommand(node, command.to)
    case 'addMember':
    case 'addLearner':
    case 'removeMember':
      return onMembershipCommand(node, command)
    case 'snapshot':
      return onSnapshotCommand(node)
    case 'promote':
    case 'action':
      // Not supported: leadership changes only by transfer or election.
      return
    default:
      return unreachable(command)
  }
}
