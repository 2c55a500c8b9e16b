/** Normal-case operation: request, pre-prepare, prepare, commit and execution. */
import type { NodeId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import { applyOnce } from '../../model/algorithms/session.ts'
import type { Reply } from '../../model/operation.ts'
import { cancelTimer, note, persist, send, sendReply, setTimer } from '../_parts/effects.ts'
import {
  digestOf,
  matchesDigest,
  type Certificate,
  type ClientRequest,
  type Commit,
  type DoneTag,
  type Forward,
  type RequestOrNull,
  type PbftMessage,
  type PrePrepare,
  type Prepare,
} from './messages.ts'
import { checkpointWhenDue } from './recovery.ts'
import {
  entryAt,
  ignoreOtherView,
  inWindow,
  isPrimary,
  logWrite,
  multicast,
  signOwn,
  timeoutWithBackoff,
  primaryOf,
  rejectMessage,
  sendersOf,
  type PbftOutbox,
  type Entry,
  type PbftState,
} from './state.ts'

/**
 * Handles a request that came directly from a client, which authenticates it. A retry is answered from the session
 * (PBFT-7).
 */
export function onRequest(
  state: PbftState,
  input: Input<PbftMessage> & { kind: 'requested' },
  outbox: PbftOutbox,
): void {
  const { client, seq, operation, nowUs } = input
  const last = state.volatile.sessions.get(client)
  if (last !== undefined && last.seq >= seq) {
    state.say?.('executedBefore', { client, isRepeated: last.seq === seq })
    const staleReply: Reply = { kind: 'rejected', reason: 'session has moved on' }
    return sendReply(outbox, client, seq, last.seq === seq ? last.reply : staleReply)
  }
  const request = { client, seq, operation }
  state.say?.('learnsRequest', { client, request })
  vouch(state, state.self, request, nowUs, outbox)
  if (isPrimary(state) || !state.durable.active) return
  const to = primaryOf(state, state.durable.view)
  state.say?.('forwards', { primary: to })
  send(outbox, to, signOwn<Forward>(state, { type: 'Forward', request }))
}

/** Handles a client's request that a backup forwarded. */
export function onForward(state: PbftState, forward: Forward, nowUs: number, outbox: PbftOutbox): void {
  const { request } = forward
  const { client, seq } = request
  if ((state.volatile.sessions.get(client)?.seq ?? 0) < seq) state.say?.('learnsRequest', { client, request })
  else state.say?.('executedBefore', { client, isRepeated: false })
  vouch(state, forward.from, request, nowUs, outbox)
}

/** A node vouches for a client's request. Once it is authentic, it is queued for execution (PBFT-3). */
function vouch(
  state: PbftState,
  from: NodeId,
  request: ClientRequest,
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { volatile } = state
  const digest = digestOf(request)
  const last = volatile.sessions.get(request.client)
  if (last !== undefined && last.seq >= request.seq) return
  addVoucher(state, from, digest, request)
  if (!isAuthentic(state, digest, request)) return
  const old = volatile.waiting.get(request.client)
  if (old === undefined || old.request.seq < request.seq) {
    volatile.waiting.delete(request.client)
    volatile.waiting.set(request.client, { request, digest })
    setRequestTimer(state, outbox)
  }
  acceptPending(state, nowUs, outbox)
  prePrepareWaiting(state, nowUs, outbox)
}

function addVoucher(state: PbftState, from: NodeId, digest: string, request: ClientRequest | null): void {
  const { vouchers } = state.volatile
  const existing = vouchers.get(digest)
  const nodes = existing?.nodes ?? new Set<NodeId>()
  nodes.add(from)
  vouchers.set(digest, { request: existing?.request ?? request, nodes })
}

/**
 * PBFT-3: a request is authentic if it came from the client itself, or from f + 1 replicas, which include a correct
 * replica. With the `signed` setting, a single replica suffices, as if the client had signed the request.
 */
function isAuthentic(state: PbftState, digest: string, request: RequestOrNull): boolean {
  if (request === null) return true
  const nodes = state.volatile.vouchers.get(digest)?.nodes
  if (nodes === undefined) return false
  const needed = state.settings.requests === 'signed' ? 1 : state.faults + 1
  return nodes.has(state.self) || nodes.size >= needed
}

/** The primary assigns sequence numbers to the waiting requests, as far as the window allows (PBFT-4). */
export function prePrepareWaiting(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  if (!durable.active || !isPrimary(state)) return
  for (const { request, digest } of volatile.waiting.values()) {
    if (!volatile.ordered.has(digest) && !prePrepareNext(state, request, nowUs, outbox)) return
  }
}

/** Pre-prepares a request at the next sequence number. Returns false if the window is full. */
export function prePrepareNext(
  state: PbftState,
  request: RequestOrNull,
  nowUs: number,
  outbox: PbftOutbox,
): boolean {
  const seq = state.volatile.lastOrdered + 1
  if (!inWindow(state, seq)) {
    state.say?.('windowFull', { seq })
    return false
  }
  state.say?.('orders', { request, seq })
  state.volatile.lastOrdered = seq
  const { view } = state.durable
  const digest = digestOf(request)
  const prePrepare = signOwn<PrePrepare>(state, { type: 'PrePrepare', view, seq, digest, request })
  accept(state, prePrepare, false, nowUs, outbox)
  multicast(state, outbox, prePrepare)
  tryPrepared(state, seq, nowUs, outbox)
  return true
}

/**
 * PBFT-4: accepts a pre-prepare that comes from this view's primary, has a matching digest, lies within the window, is
 * the first for its sequence number, and carries an authentic request.
 */
export function onPrePrepare(state: PbftState, message: PrePrepare, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  if (message.view !== durable.view || !durable.active) return ignoreOtherView(state, message)
  if (message.from !== primaryOf(state, message.view) || message.from === state.self)
    return rejectMessage(state, outbox, message, 'sender')
  if (!matchesDigest(message.digest, message.request)) return rejectMessage(state, outbox, message, 'digest')
  if (message.seq <= durable.stable.seq) return state.say?.('nothingNew')
  if (!inWindow(state, message.seq)) return rejectMessage(state, outbox, message, 'window')
  const before = durable.log.get(message.seq)?.accepted ?? volatile.held.get(message.seq)
  if (before?.view === message.view) {
    if (before.digest !== message.digest) rejectMessage(state, outbox, message, 'conflict')
    else state.say?.('nothingNew')
    if (durable.log.get(message.seq)?.accepted?.view === message.view) return
  }
  const { request, digest } = message
  if (request !== null) addVoucher(state, message.from, digest, request)
  if (before === undefined || before.digest === digest) volatile.held.set(message.seq, message)
  acceptPending(state, nowUs, outbox)
  if (volatile.held.has(message.seq)) state.say?.('unvouched')
}

/** Accepts the held pre-prepares whose request has become authentic. */
function acceptPending(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  for (const [seq, message] of volatile.held) {
    const { digest, request } = message
    if (message.view === durable.view && durable.active && !isAuthentic(state, digest, request)) continue
    volatile.held.delete(seq)
    if (message.view !== durable.view || !durable.active || seq <= durable.stable.seq) continue
    state.say?.('accepts', { primary: message.from, request, seq })
    accept(state, message, false, nowUs, outbox)
    sendPrepare(state, message, nowUs, outbox)
    if (request !== null) vouch(state, message.from, request, nowUs, outbox)
  }
}

/** Adds a pre-prepare to the log. It is durable before any message depends on it (PBFT-16). */
export function accept(
  state: PbftState,
  message: PrePrepare,
  inNewView: boolean,
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { view, seq, from, request } = message
  const entry = entryAt(state, seq, nowUs)
  entry.accepted = message
  entry.sinceUs = nowUs
  state.volatile.ordered.set(message.digest, seq)
  persist(outbox, logWrite(state, seq, entry))
  note(outbox, { kind: 'accepted', view, seq, from, request, inNewView })
}

export function sendPrepare(state: PbftState, accepted: PrePrepare, nowUs: number, outbox: PbftOutbox): void {
  const { view, seq, digest } = accepted
  const entry = entryAt(state, seq, nowUs)
  const prepare = signOwn<Prepare>(state, { type: 'Prepare', view, seq, digest })
  recordVote(state, entry.prepares, prepare)
  multicast(state, outbox, prepare)
  tryPrepared(state, seq, nowUs, outbox)
}

export function onPrepare(state: PbftState, message: Prepare, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  if (message.view < durable.view) return ignoreOtherView(state, message)
  if (message.seq <= durable.stable.seq) return state.say?.('nothingNew')
  if (message.from === primaryOf(state, message.view)) return rejectMessage(state, outbox, message, 'sender')
  if (!inWindow(state, message.seq)) return rejectMessage(state, outbox, message, 'window')
  const entry = entryAt(state, message.seq, nowUs)
  if (contradicts(entry.prepares, message)) rejectMessage(state, outbox, message, 'conflict')
  if (!recordVote(state, entry.prepares, message)) return state.say?.('nothingNew')
  explainVote(state, entry, message)
  // The paper's second way to authenticate a request: enough other replicas prepared it.
  if (volatile.held.has(message.seq)) {
    addVoucher(state, message.from, message.digest, null)
    acceptPending(state, nowUs, outbox)
  }
  tryPrepared(state, message.seq, nowUs, outbox)
}

export function onCommit(state: PbftState, message: Commit, nowUs: number, outbox: PbftOutbox): void {
  const { durable } = state
  if (message.view < durable.view) return ignoreOtherView(state, message)
  if (message.seq <= durable.stable.seq) return state.say?.('nothingNew')
  if (!inWindow(state, message.seq)) return rejectMessage(state, outbox, message, 'window')
  const entry = entryAt(state, message.seq, nowUs)
  if (contradicts(entry.commits, message)) rejectMessage(state, outbox, message, 'conflict')
  if (!recordVote(state, entry.commits, message)) return state.say?.('nothingNew')
  explainVote(state, entry, message)
  tryCommitted(state, message.seq, nowUs, outbox)
}

type Vote = Prepare | Commit

/** Says why a new vote brings no quorum closer. If it does, `tryPrepared` or `tryCommitted` reports the count. */
function explainVote({ say, durable, rules }: PbftState, entry: Entry, vote: Vote): void {
  if (say === undefined) return
  const { accepted, prepared, committed } = entry
  const { from, view, seq } = vote
  const isPrepared = prepared?.prePrepare.view === view
  if (!durable.active || view !== durable.view || accepted?.view !== view) say('voteEarly', { seq, view })
  else if (!rules.matches(vote, view, accepted.digest))
    say('voteDiffers', { from, seq, request: accepted.request })
  else if (vote.type === 'Prepare' ? isPrepared : committed) say('voteExtra', { seq })
  else if (vote.type === 'Commit' && !isPrepared) say('commitEarly', { seq })
}

/** Whether the same sender voted differently for this view and sequence number, which proves it Byzantine. */
function contradicts(votes: readonly Vote[], vote: Vote): boolean {
  return votes.some(
    ({ from, view, digest }) => from === vote.from && view === vote.view && digest !== vote.digest,
  )
}

/** A vote of a higher view replaces the sender's last one. */
function recordVote<V extends Vote>(state: PbftState, votes: V[], vote: V): boolean {
  if (!state.rules.isNewVote(votes, vote)) return false
  const old = votes.findIndex((other) => other.from === vote.from && other.view < vote.view)
  if (old >= 0) votes.splice(old, 1)
  votes.push(vote)
  return true
}

/** PBFT-5: the pre-prepare and quorum − 1 prepares of backups that match it. */
export function tryPrepared(state: PbftState, seq: number, nowUs: number, outbox: PbftOutbox): void {
  const entry = state.durable.log.get(seq)
  const accepted = entry?.accepted ?? null
  if (entry === undefined || accepted === null || !state.durable.active) return
  const { view, digest } = accepted
  if (view !== state.durable.view || entry.prepared?.prePrepare.view === view) return
  const needed = state.rules.prepares(state.quorum)
  const prepares = entry.prepares.filter((vote) => state.rules.matches(vote, view, digest))
  const isPrepared = prepares.length >= needed
  state.say?.(isPrepared ? 'prepared' : 'preparesMissing', {
    request: accepted.request,
    seq,
    nodes: sendersOf(prepares),
    needed,
  })
  if (!isPrepared) return
  const certificate: Certificate = { prePrepare: accepted, prepares: prepares.slice(0, needed) }
  entry.prepared = certificate
  entry.sinceUs = nowUs
  const done: DoneTag = { kind: 'prepared', view, seq, digest }
  persist(outbox, logWrite(state, seq, entry), { ...done })
  note(outbox, { kind: 'prepared', view, seq, digest })
  multicast(state, outbox, signOwn<Commit>(state, { type: 'Commit', view, seq, digest }))
}

/** The certificate is durable, so this replica's own commit now counts. */
export function onPersisted(state: PbftState, done: DoneTag, nowUs: number, outbox: PbftOutbox): void {
  const { view, seq, digest } = done
  const entry = state.durable.log.get(seq)
  if (entry === undefined || state.durable.view !== view || !state.durable.active) return
  recordVote(state, entry.commits, signOwn<Commit>(state, { type: 'Commit', view, seq, digest }))
  tryCommitted(state, seq, nowUs, outbox)
}

/** PBFT-6: commits a prepared request once a quorum has sent matching commits. */
function tryCommitted(state: PbftState, seq: number, nowUs: number, outbox: PbftOutbox): void {
  const entry = state.durable.log.get(seq)
  const certified = entry?.prepared?.prePrepare
  if (entry === undefined || certified === undefined || entry.committed) return
  const { view, digest } = certified
  if (view !== state.durable.view || !state.durable.active) return
  const commits = entry.commits.filter((vote) => state.rules.matches(vote, view, digest))
  const needed = state.rules.commits(state.quorum)
  const isCommitted = commits.length >= needed
  state.say?.(isCommitted ? 'committed' : 'commitsMissing', { seq, nodes: sendersOf(commits), needed })
  if (!isCommitted) return
  if (seq > state.volatile.executed + 1)
    state.say?.('awaitsEarlier', { seq, next: state.volatile.executed + 1 })
  entry.committed = true
  entry.sinceUs = nowUs
  note(outbox, { kind: 'committed', view, seq, digest })
  executeCommitted(state, nowUs, outbox)
}

/** PBFT-7: executes requests in sequence order, without gaps. Every replica replies to the client (PBFT-8). */
export function executeCommitted(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  while (!volatile.isAstray) {
    const seq = volatile.executed + 1
    const entry = durable.log.get(seq)
    if (entry === undefined || !entry.committed) return
    execute(state, seq, entry, outbox)
    checkpointWhenDue(state, seq, outbox)
    prePrepareWaiting(state, nowUs, outbox)
  }
}

function execute(state: PbftState, seq: number, entry: Entry, outbox: PbftOutbox): void {
  const { volatile } = state
  const { request, digest } = entry.prepared!.prePrepare
  volatile.executed = seq
  const last = request === null ? undefined : volatile.sessions.get(request.client)
  const fresh = request !== null && (last === undefined || last.seq < request.seq)
  note(outbox, { kind: 'executed', seq, digest, request, fresh })
  if (request === null || !fresh) return state.say?.('skips', { seq, isNull: request === null })
  state.say?.('executes', { seq, request, client: request.client })
  const reply = applyOnce(volatile.store, volatile.sessions, request.client, request.seq, request.operation)
  sendReply(outbox, request.client, request.seq, reply)
  volatile.failed = 0
  forgetExecuted(state, outbox)
}

/** Drops the executed requests. The timer continues for the oldest of the rest (PBFT-10). */
export function forgetExecuted(state: PbftState, outbox: PbftOutbox): void {
  const { waiting, sessions, vouchers } = state.volatile
  for (const [client, { request }] of waiting) {
    if ((sessions.get(client)?.seq ?? 0) >= request.seq) waiting.delete(client)
  }
  for (const [digest, { request }] of vouchers) {
    if (request !== null && (sessions.get(request.client)?.seq ?? 0) >= request.seq) vouchers.delete(digest)
  }
  setRequestTimer(state, outbox)
}

/**
 * Sets the timeout for the oldest known request, after which the replica starts a view change. The primary sets this
 * timer too. The backups may already have executed requests that the primary lacks, and would then never start a view
 * change.
 */
export function setRequestTimer(state: PbftState, outbox: PbftOutbox): void {
  const { volatile, durable, settings } = state
  const [oldest] = durable.active ? volatile.waiting.values() : []
  // Only execution restarts the timer. A client that gives up and sends its next request is not progress.
  const { timed, sessions } = volatile
  const isTimed = timed !== null && (sessions.get(timed.client)?.seq ?? 0) < timed.seq
  if (oldest !== undefined && isTimed) return
  if (oldest === undefined) {
    if (volatile.timed !== null) cancelTimer(outbox, 'request')
    volatile.timed = null
    return
  }
  const us = timeoutWithBackoff(state, settings.requestUs)
  volatile.timed = oldest.request
  setTimer(outbox, 'request', us, Math.round(us * 1.1))
}
