/** The lock service: its replicated state machine, then the leader's handling of requests from workers. */
import { commandOperation } from '../_parts/nested.ts'
import { sendEarly } from '../_parts/effects.ts'
import { lockGroupName } from './membership.ts'
import type { Grant, LockRequest, SessionId } from './messages.ts'
import type { Rules } from './mutants.ts'
import {
  dataOf,
  nested,
  sessionNumberOf,
  workerOf,
  type LockCommand,
  type LockData,
  type LockResult,
  type ReplicaNode,
} from './state.ts'

/** Applies a committed command to the state machine (CL-1 to CL-4, CL-6). */
export function apply(data: LockData, command: LockCommand, rules: Rules, sessionMs: number): LockResult {
  const grants: Grant[] = []
  const expired: SessionId[] = []
  switch (command.kind) {
    case 'tick':
      tick(data, command, rules)
      if (rules.expires && rules.expiresByLog)
        for (const [session, { keptMs }] of [...data.sessions])
          if (data.clockMs - keptMs >= sessionMs) endSession(data, session, null, grants, expired)
      data.facts.push({ kind: 'ticked', clockMs: data.clockMs, oldestMs: oldestKeepAliveMs(data) })
      break
    case 'expire':
      endSession(data, command.session, null, grants, expired)
      break
    case 'keepAlive':
      if (isEnded(data, command.session)) expired.push(command.session)
      else keepAlive(data, command.session, grants, expired)
      break
    case 'acquire':
      if (data.sessions.has(command.session)) acquire(data, command, grants)
      else expired.push(command.session)
      break
    case 'release':
      release(data, command, rules, grants)
  }
  return { grants, expired }
}

function tick(data: LockData, { by, ms }: LockCommand & { kind: 'tick' }, rules: Rules): void {
  data.clockMs += ms
  if (by === data.ticker) return
  data.ticker = by
  data.lastToken = rules.firstToken(data.lastToken) - 1
}

function oldestKeepAliveMs({ sessions, clockMs }: LockData): number {
  return Math.min(clockMs, ...[...sessions.values()].map(({ keptMs }) => keptMs))
}

function isEnded(data: LockData, session: SessionId): boolean {
  return sessionNumberOf(session) <= (data.ended.get(workerOf(session)) ?? 0)
}

/** CL-9: a worker's new session ends its earlier sessions. */
function keepAlive(data: LockData, session: SessionId, grants: Grant[], expired: SessionId[]): void {
  const existing = data.sessions.get(session)
  if (existing !== undefined) {
    existing.keptMs = data.clockMs
    return
  }
  const worker = workerOf(session)
  for (const old of [...data.sessions.keys()])
    if (workerOf(old) === worker) endSession(data, old, session, grants, expired)
  // From now on, messages of earlier sessions are stale, whether or not those sessions were known here.
  data.ended.set(worker, sessionNumberOf(session) - 1)
  data.sessions.set(session, { keptMs: data.clockMs, done: new Map() })
}

/** CL-2: a repeated request for a held lock is granted again; a late one for a released lock is ignored. */
function acquire(
  data: LockData,
  { session, lock, request }: LockRequest & { kind: 'acquire' },
  grants: Grant[],
): void {
  if (request <= (data.sessions.get(session)?.done.get(lock) ?? 0)) return
  const holder = data.holders.get(lock)
  if (holder?.session === session) {
    if (holder.request === request) grants.push(holder)
    return
  }
  const queue = data.queues.get(lock) ?? []
  if (!queue.some((waiter) => waiter.session === session && waiter.request === request))
    queue.push({ session, request })
  data.queues.set(lock, queue)
  grantNext(data, lock, grants)
}

function grantNext(data: LockData, lock: string, grants: Grant[]): void {
  if (data.holders.has(lock)) return
  const next = data.queues.get(lock)?.shift()
  if (next === undefined) return
  const grant: Grant = { lock, ...next, token: ++data.lastToken }
  data.holders.set(lock, grant)
  data.facts.push({ kind: 'granted', ...grant })
  grants.push(grant)
}

/** CL-4: only the holder can release a lock, and only with its own token. */
function release(
  data: LockData,
  { session, lock, token }: LockRequest & { kind: 'release' },
  rules: Rules,
  grants: Grant[],
): void {
  const holder = data.holders.get(lock)
  if (holder === undefined) return
  if (rules.checksOwner && (holder.session !== session || holder.token !== token)) return
  data.sessions.get(holder.session)?.done.set(lock, holder.request)
  data.holders.delete(lock)
  data.facts.push({ kind: 'released', by: session, lock, holder: holder.session, token: holder.token })
  grantNext(data, lock, grants)
}

/** CL-3: an ended session releases its locks and leaves all queues. */
function endSession(
  data: LockData,
  session: SessionId,
  successor: SessionId | null,
  grants: Grant[],
  expired: SessionId[],
): void {
  const existing = data.sessions.get(session)
  if (existing === undefined) return
  data.sessions.delete(session)
  const worker = workerOf(session)
  data.ended.set(worker, Math.max(data.ended.get(worker) ?? 0, sessionNumberOf(session)))
  data.facts.push({ kind: 'expired', session, clockMs: data.clockMs, keptMs: existing.keptMs, successor })
  expired.push(session)
  for (const [lock, queue] of data.queues) {
    data.queues.set(
      lock,
      queue.filter((waiter) => waiter.session !== session),
    )
  }
  for (const [lock, holder] of [...data.holders]) {
    if (holder.session !== session) continue
    data.holders.delete(lock)
    grantNext(data, lock, grants)
  }
}

// The leader.

/** Proposes a command. Its result arrives once it is committed, if this node still leads. */
export function propose(node: ReplicaNode, command: LockCommand): void {
  const seq = ++node.proposalCount
  node.proposals.set(seq, command)
  const operation = commandOperation(lockGroupName, command)
  const client = `${node.self}@${node.leads}`
  node.answers.push(
    ...nested.step(
      node.member,
      { kind: 'requested', nowUs: node.nowUs, client, seq, operation },
      node.effects,
    ),
  )
}

/** CL-1: a worker's request is committed to the log before any reply. */
export function onAsk(node: ReplicaNode, request: LockRequest): void {
  if (request.kind === 'keepAlive') node.heardUs.set(request.session, node.nowUs)
  if (node.rules.grantsBeforeCommitted && request.kind === 'acquire') grantBeforeCommit(node, request)
  propose(node, request)
}

/** The injected bug that violates CL-1: sends the predicted grant before it is committed. */
function grantBeforeCommit(
  node: ReplicaNode,
  { lock, session, request }: LockRequest & { kind: 'acquire' },
): void {
  const data = dataOf(node)
  if (data.holders.has(lock)) return
  sendGrant(node, { lock, session, request, token: data.lastToken + 1 })
}

function sendGrant(node: ReplicaNode, grant: Grant): void {
  sendEarly(node, workerOf(grant.session), { type: 'Granted', grant, by: node.self })
}

/** Notifies the affected workers of a committed command. */
export function onResult(node: ReplicaNode, command: LockCommand, { grants, expired }: LockResult): void {
  const by = node.self
  for (const session of expired) sendEarly(node, workerOf(session), { type: 'Expired', session, by })
  if (command.kind === 'keepAlive' && !expired.includes(command.session)) {
    const { session, at } = command
    sendEarly(node, workerOf(session), { type: 'KeptAlive', session, at, by })
  }
  if (command.kind === 'release') {
    const { session, lock, token } = command
    sendEarly(node, workerOf(session), { type: 'Released', lock, token, by })
  }
  for (const grant of grants) sendGrant(node, grant)
}
