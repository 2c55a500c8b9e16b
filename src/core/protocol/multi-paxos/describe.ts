import { ballotNumber, ballotText } from '../../model/algorithms/ballot.ts'
import {
  abbreviateStore,
  type LogRow,
  type NodeView,
  type RoleShape,
  type RequestCells,
} from '../../model/display/node-view.ts'
import { requestCells } from '../../model/display/operation-text.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Command } from './messages.ts'
import { isIsolated, type PaxosState } from './state.ts'

const logRowsMax = 50

const shapes: { readonly [role in PaxosState['volatile']['role']['kind']]: RoleShape } = {
  follower: 'follower',
  candidate: 'candidate',
  leader: 'leader',
}

/** A node's state for display. */
export function describe(state: PaxosState): NodeView {
  const { volatile, durable, nodes } = state
  const { role } = volatile
  const ballot = role.kind === 'follower' ? durable.promised : role.ballot
  const last = lastSlotOf(state)
  return {
    role: `multi-paxos.role.${role.kind}`,
    shape: shapes[role.kind],
    leads: role.kind === 'leader',
    epoch: ballotNumber(ballot, nodes),
    epochText: textFor('multi-paxos.ballot', { ballot: ballotText(ballot) }),
    leader: volatile.leader,
    progress: { decided: volatile.executed, length: last },
    facts: facts(state, last),
    log: logRows(state, last),
    trouble: problemOf(state),
    store: abbreviateStore(volatile.store.values),
  }
}

function lastSlotOf({ volatile, durable }: PaxosState): number {
  let last = Math.max(volatile.executed, durable.clearedUpTo)
  for (const slot of durable.slots.keys()) last = Math.max(last, slot)
  for (const slot of volatile.repair?.votes.keys() ?? []) last = Math.max(last, slot)
  return last
}

function facts(state: PaxosState, last: number): NodeView['facts'] {
  const { volatile, durable } = state
  const { role } = volatile
  const fact = (name: string, value: string | number): NodeView['facts'][number] => ({
    label: `multi-paxos.fact.${name}`,
    value: String(value),
  })
  const commonFacts = [
    fact('promised', ballotText(durable.promised)),
    fact('maxRound', durable.maxRound),
    fact('executed', volatile.executed),
    fact('lastSlot', last),
    fact('clearedUpTo', durable.clearedUpTo),
    fact('snapshot', durable.snapshot?.slot ?? 0),
    fact('sessions', volatile.sessions.size),
  ]
  if (role.kind === 'candidate')
    return [...commonFacts, fact('promises', `${role.answers.count} / ${state.quorum}`)]
  if (role.kind !== 'leader') return commonFacts
  return [
    ...commonFacts,
    fact('openSlots', role.nextSlot - 1 - volatile.executed),
    fact('waitingReads', role.reads.length),
  ]
}

function logRows(state: PaxosState, last: number): LogRow[] {
  const { durable, volatile } = state
  const rows: LogRow[] = []
  for (let slot = last; slot > durable.clearedUpTo && rows.length < logRowsMax; slot--) {
    const vote = durable.slots.get(slot)
    const lost = volatile.repair?.votes.get(slot)
    const ballot = (vote ?? lost)?.ballot
    const status = slot <= volatile.executed ? 'applied' : volatile.chosen.has(slot) ? 'decided' : 'tentative'
    rows.push({
      index: slot,
      epoch: ballot === undefined ? '' : ballot === null ? '✓' : ballotText(ballot),
      ...(vote === undefined ? { text: lost === undefined ? '' : '???' } : commandCells(vote.command)),
      status,
    })
  }
  return rows.reverse()
}

function commandCells(command: Command): RequestCells {
  return command === null ? { text: 'no-op' } : requestCells(command.operation, command)
}

function problemOf(state: PaxosState): CatalogueText | null {
  const { role, executed, attempts, repair } = state.volatile
  if (repair !== null) return textFor('trace.repairs')
  if (role.kind === 'leader' && isIsolated(state, role)) {
    return textFor('multi-paxos.trouble.alone', { quorum: state.quorum })
  }
  if (role.kind === 'candidate' && role.answers.count >= state.quorum) {
    return textFor('multi-paxos.trouble.catchingUp', { slot: executed })
  }
  if (role.kind === 'candidate' && attempts > 0) {
    return textFor('multi-paxos.trouble.noPromises', { attempts: attempts + 1, quorum: state.quorum })
  }
  return null
}
