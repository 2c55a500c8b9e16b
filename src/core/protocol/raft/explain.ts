import { operationText } from '../../model/operation-text.ts'
import type { Message } from '../../model/message.ts'
import { unreachable } from '../../base/unreachable.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Configuration } from './membership.ts'
import type { RaftMessage, RaftNote } from './messages.ts'
import { isJoint } from './state.ts'

/** The notation of etcd: `(n2 n3)&&(n1) learners n4`. */
export function configurationText({ voters, outgoing, learners, learnersNext }: Configuration): string {
  const group = (nodes: readonly NodeId[]): string => `(${nodes.join(' ')})`
  return [
    group(voters) + (outgoing.length > 0 ? `&&${group(outgoing)}` : ''),
    ...(learners.length > 0 ? [`learners ${learners.join(' ')}`] : []),
    ...(learnersNext.length > 0 ? [`learnersNext ${learnersNext.join(' ')}`] : []),
  ].join(' ')
}

/** The event feed's sentence for a note; null for the notes that every command produces. */
export function explain(fact: Note, node: NodeId): CatalogueText | null {
  const note = fact as RaftNote
  switch (note.kind) {
    case 'role': {
      const role = note.role.slice('raft.role.'.length)
      return textFor(`raft.note.${role}`, { node, term: note.epoch })
    }
    case 'restored':
      if (note.term === 0) return null
      return textFor('raft.note.restored', { node, term: note.term, count: note.entries.length })
    case 'voted':
      if (note.candidate === node) return null
      return textFor('raft.note.voted', { node, candidate: note.candidate, term: note.term })
    case 'truncated':
      return textFor(`raft.note.${note.damaged ? 'discarded' : 'truncated'}`, { node, from: note.from })
    case 'snapshotTaken':
      return textFor('raft.note.snapshotTaken', { node, index: note.index })
    case 'snapshotInstalled':
      return textFor('raft.note.snapshotInstalled', { node, index: note.index })
    case 'configured': {
      const key = isJoint(note.configuration) ? 'raft.note.configuredJoint' : 'raft.note.configured'
      return textFor(key, { node, configuration: configurationText(note.configuration) })
    }
    case 'changeRefused':
      return textFor('raft.note.changeRefused', { node, reason: `raft.refusal.${note.reason}` })
    case 'transferStarted':
      return textFor('raft.note.transferStarted', { node, to: note.to })
    case 'transferEnded':
      return textFor(`raft.note.${note.done ? 'transferDone' : 'transferAborted'}`, { node, to: note.to })
    case 'quorumLost':
      return textFor('raft.note.quorumLost', { node, term: note.term })
    case 'repairing':
    case 'whole':
    case 'termRaised':
    case 'appended':
    case 'committed':
    case 'applied':
    case 'readServed':
      return null
    default:
      return unreachable(note)
  }
}

export function paraphrase(sent: Message): CatalogueText | null {
  const message = sent as RaftMessage
  const { term } = message
  if (message.type === 'RequestVote') {
    const { lastIndex: index, lastTerm } = message
    return textFor(index === 0 ? 'says.raft.RequestVoteEmpty' : 'says.raft.RequestVote', {
      term,
      index,
      lastTerm,
    })
  }
  if (message.type === 'VoteResponse')
    return textFor(message.granted ? 'says.raft.granted' : 'says.raft.denied', { term })
  if (message.type === 'AppendResponse')
    return message.success
      ? textFor('says.raft.appended', { index: message.match })
      : textFor('says.raft.notAppended', { term })
  if (message.type !== 'Heartbeat' && message.type !== 'AppendEntries') return null
  if (message.type === 'AppendEntries' && message.entries.length === 0 && message.prevIndex > 0)
    return textFor('says.raft.probe', { term, index: message.prevIndex, entryTerm: message.prevTerm })
  if (message.type === 'Heartbeat' || message.entries.length === 0)
    return textFor('says.raft.Heartbeat', { term, commit: message.commit })
  const entries = message.entries.map((entry) => {
    const text = entry.kind === 'command' ? operationText(entry.operation) : entry.kind
    return `${text} (t${entry.term})`
  })
  return textFor('says.raft.AppendEntries', {
    term,
    index: message.prevIndex + 1,
    entries: entries.join(', '),
  })
}
