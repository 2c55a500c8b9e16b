import { storeMachine, type MachineFor } from '../../model/state-machine.ts'
import type { Store } from '../../model/store.ts'
import type { Lie, Protocol } from '../contract.ts'
import { twistedOperation } from '../twisted-operation.ts'
import { raftCard } from './card.ts'
import { describe } from './describe.ts'
import { durability } from './durability.ts'
import { invariants, snapshotsOver } from './invariants.ts'
import { notes, type RaftMessage } from './messages.ts'
import { mutants } from './mutants.ts'
import { create, identifierOf } from './recovery.ts'
import { replicas } from './replicas.ts'
import { hasCommittedInTerm, type Entry, type RaftNode } from './state.ts'
import { step } from './step.ts'

export type { RaftMessage, RaftNode }

export const raft: Protocol<RaftNode, RaftMessage> = {
  ...raftCard,
  mutants,
  notes,
  durability,
  invariants,
  replicas,
  twist,
  identifierOf,
  create: (context, disk) => create(context, disk, storeMachine(context.workload, context.accounts)),
  step,
  describe,
}

/** Raft that replicates another state machine; a node's state of it is `node.store`, and only the machine looks inside. */
export function raftOver<S>(machineFor: MachineFor<S>): typeof raft {
  const machine = machineFor as unknown as MachineFor<Store>
  return {
    ...raft,
    invariants: invariants.map((one) => (one.id === 'R16' ? snapshotsOver(machine) : one)),
    create: (context, disk) => create(context, disk, machine(context.workload, context.accounts)),
  }
}

/** The term that a node leads and in which it has applied its whole log; null: what it knows may be old. */
export function termLed(node: RaftNode): number | null {
  return node.role === 'leader' && hasCommittedInTerm(node) ? node.term : null
}

/** A traitor's messages. Nothing in Raft is signed or voted on twice, so that each of these is believed. */
function twist(message: RaftMessage, lie: Lie): RaftMessage | null {
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
      // A log that nobody can beat: whoever lost committed entries is elected.
      return { ...message, lastIndex: message.lastIndex + 1000, lastTerm: message.lastTerm + 1 }
    case 'PreVoteResponse':
    case 'VoteResponse':
      // One vote for everybody who asks.
      return { ...message, granted: lie === 'corrupt' ? !message.granted : true }
    case 'AppendEntries':
      return lie === 'lie' ? null : { ...message, entries: message.entries.map(twistedEntry) }
    case 'AppendResponse':
      // It holds what it never stored, and the leader counts its copy.
      return message.success
        ? { ...message, match: message.match + 1 }
        : { type: message.type, term: message.term, success: true, match: message.prevIndex }
    case 'ReadIndexResponse':
      return { ...message, index: Math.max(0, message.index - 1) }
    default:
      return null
  }
}

/** The same client's command with another value: two logs with equal terms that differ. */
function twistedEntry(entry: Entry): Entry {
  return entry.kind === 'command' ? { ...entry, operation: twistedOperation(entry.operation) } : entry
}
