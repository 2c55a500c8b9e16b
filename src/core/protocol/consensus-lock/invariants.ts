import type { Violation } from '../../model/verdict.ts'
import type { EventOf } from '../../trace/event.ts'
import type { Invariant } from '../../trace/invariant.ts'
import { raftConfig, innerInvariants } from '../_parts/nested.ts'
import { traceRules, type EventCheck } from '../_parts/trace-rules.ts'
import { completeConfig } from '../contract.ts'
import { raft, raftOver } from '../raft/machine.ts'
import { lockGroupOf } from './membership.ts'
import type { LockMessage, LockNote } from './messages.ts'
import { rulesOf } from './mutants.ts'
import { lockMachine } from './recovery.ts'
import { nested } from './state.ts'

const { invariant, violation } = traceRules('consensus-lock', 'broken')

/**
 * The lock invariants, and Raft's invariants for the lock service. CL-n are the rules in README.md.
 * L2: only the holder releases a lock. L3: tokens are unique and fence off stale holders. L4: silent sessions expire.
 * L5: a worker that watches its lease stops in time. CL-Expiry: no session expires early.
 * L1 (no two workers believe that they hold the same lock) is only measured. No lease can guarantee L1, and L3 makes a
 * violation harmless.
 */
export const invariants: readonly Invariant[] = [
  invariant('L2', 'CL-4', () =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'released' || note.by === note.holder) return null
      return violation('L2', { node, by: note.by, lock: note.lock, holder: note.holder }, [seq])
    }),
  ),
  invariant('L3', 'CL-5 CL-6', fencing),
  invariant('L4', 'CL-3', ({ config }) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'ticked') return null
      const silentMs = note.clockMs - note.oldestMs
      return silentMs < Number(config['sessionMs']) ? null : violation('L4', { node, silentMs }, [seq])
    }),
  ),
  invariant('L5', 'CL-8', ({ config }) =>
    onNote((note, { node, seq }) => {
      if (config['watchesLease'] !== true || note.kind !== 'used' || note.nowUs < note.untilUs) return null
      const lateMs = Math.round((note.nowUs - note.untilUs) / 1000)
      return violation('L5', { node, lock: note.lock, token: note.token, lateMs }, [seq])
    }),
  ),
  invariant('CL-Expiry', 'CL-3', ({ config }) =>
    onNote((note, { node, seq }) => {
      if (note.kind !== 'expired' || note.successor !== null) return null
      const silentMs = note.clockMs - note.keptMs
      if (silentMs >= Number(config['sessionMs'])) return null
      return violation('CL-Expiry', { node, session: note.session, silentMs }, [seq])
    }),
  ),
  invariant('CL-Log', 'CL-1', replicatedGrants),
  ...innerInvariants(
    {
      nested,
      groups: ({ nodes, config }) => [lockGroupOf(nodes, config)],
      protocolOf: (_group, { config }) =>
        raftOver(() => lockMachine(rulesOf(null), Number(config['sessionMs']))),
      configOf: ({ config }) => raftConfig(completeConfig(raft.configFields, {}), config),
    },
    (rule) => `CL-1 ${rule}`,
  ).map((raftInvariant) => ({ ...raftInvariant, title: `consensus-lock.invariant.${raftInvariant.id}` })),
]

function onNote(observe: (note: LockNote, event: EventOf<'noted'>) => Violation | null): EventCheck {
  return (event) => (event.kind === 'noted' ? observe(event.note as LockNote, event) : null)
}

/** L3: no token is issued twice, and the resource accepts no token below one that it has already accepted. */
function fencing(): EventCheck {
  const grantsByToken = new Map<number, { text: string; seq: number }>()
  const highest = new Map<string, { token: number; seq: number }>()
  return (event) => {
    if (event.kind === 'noted') {
      const note = event.note as LockNote
      if (note.kind !== 'granted') return null
      const text = `${note.lock} ${note.session} ${note.request}`
      const first = grantsByToken.getOrInsertComputed(note.token, () => ({ text, seq: event.seq }))
      if (first.text === text) return null
      const values = { node: event.node, token: note.token, lock: note.lock, session: note.session }
      return violation('L3.token', values, [first.seq, event.seq])
    }
    if (event.kind !== 'sent') return null
    const message = event.message as LockMessage
    if (message.type !== 'Written' && !(message.type === 'Value' && message.token > 0)) return null
    const { key, token } = message
    const before = highest.get(key)
    if (before === undefined || token >= before.token) highest.set(key, { token, seq: event.seq })
    if (before === undefined || token >= before.token) return null
    return violation('L3.resource', { node: event.from, key, token, highest: before.token }, [
      before.seq,
      event.seq,
    ])
  }
}

/** CL-Log: a grant is sent to a worker only after some replica has applied it. */
function replicatedGrants(): EventCheck {
  const granted = new Set<string>()
  return (event) => {
    if (event.kind === 'noted') {
      const note = event.note as LockNote
      if (note.kind === 'granted') granted.add(`${note.lock} ${note.session} ${note.request} ${note.token}`)
    }
    if (event.kind !== 'sent') return null
    const message = event.message as LockMessage
    if (message.type !== 'Granted') return null
    const { lock, session, request, token } = message.grant
    if (granted.has(`${lock} ${session} ${request} ${token}`)) return null
    return violation('CL-Log', { node: event.from, lock, session, token }, [event.seq])
  }
}
