/** View changes: their timers, the view-change and new-view messages, and validation of certificates. */
import type { NodeId } from '../../model/identity.ts'
import { cancelTimer, note, persist, setTimer } from '../_parts/effects.ts'
import {
  matchesDigest,
  isSigned,
  type Certificate,
  type Checkpoint,
  type NewView,
  type PrePrepare,
  type ViewChange,
} from './messages.ts'
import { accept, setRequestTimer, prePrepareWaiting, sendPrepare, tryPrepared } from './normal-case.ts'
import {
  ignoreOtherView,
  isPrimary,
  logWrite,
  multicast,
  signOwn,
  timeoutWithBackoff,
  primaryOf,
  rejectMessage,
  sendersOf,
  viewWrite,
  type PbftOutbox,
  type PbftState,
} from './state.ts'

/** The oldest request was not executed in time, so the replica starts a view change (PBFT-10). */
export function onRequestTimer(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  state.volatile.timed = null
  if (!state.durable.active || state.volatile.waiting.size === 0) return state.say?.('idleTimer')
  state.say?.('timesOut', { view: state.durable.view + 1, primary: primaryOf(state, state.durable.view + 1) })
  startViewChange(state, state.durable.view + 1, 'request', nowUs, outbox)
}

/**
 * A quorum requested the view, but its primary did not start it. Moves to the next view, with a longer timeout
 * (PBFT-13).
 */
export function onNewViewTimer(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  if (durable.active || volatile.awaited !== durable.view) return state.say?.('idleTimer')
  state.say?.('newViewLate', { view: durable.view + 1, primary: primaryOf(state, durable.view + 1) })
  startViewChange(state, durable.view + 1, 'newView', nowUs, outbox)
}

/** Stops accepting the view's messages, and sends a view-change with all prepared certificates (PBFT-10). */
function startViewChange(
  state: PbftState,
  view: number,
  reason: 'request' | 'newView' | 'joined',
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { durable, volatile } = state
  durable.view = view
  durable.active = false
  durable.newView = null
  volatile.failed++
  volatile.ordered.clear()
  volatile.held.clear()
  persist(outbox, [viewWrite(state)])
  note(outbox, { kind: 'viewChangeBegun', view, reason })
  noteRole(state, outbox)
  setRequestTimer(state, outbox)
  const viewChange = createViewChange(state)
  volatile.viewChanges.set(state.self, viewChange)
  multicast(state, outbox, viewChange)
  considerViewChanges(state, nowUs, outbox)
}

/** Builds this replica's view-change message: its stable checkpoint with the proof, and its prepared certificates. */
export function createViewChange(state: PbftState): ViewChange {
  const { view, stable, log } = state.durable
  const prepared = [...log]
    .filter(([seq, entry]) => seq > stable.seq && entry.prepared !== null)
    .sort(([a], [b]) => a - b)
    .map(([, entry]) => entry.prepared!)
  return signOwn<ViewChange>(state, {
    type: 'ViewChange',
    view,
    stable: stable.seq,
    proof: stable.proof,
    prepared,
  })
}

export function onViewChange(state: PbftState, message: ViewChange, nowUs: number, outbox: PbftOutbox): void {
  const { volatile, durable } = state
  if (message.view < durable.view || message.from === state.self) return ignoreOtherView(state, message)
  if ((volatile.viewChanges.get(message.from)?.view ?? -1) >= message.view) return state.say?.('nothingNew')
  if (!isValidViewChange(state, message)) return rejectMessage(state, outbox, message, 'proof')
  volatile.viewChanges.set(message.from, message)
  if (durable.active && message.view === durable.view) state.say?.('nothingNew')
  joinViewChangeIfNeeded(state, nowUs, outbox)
  considerViewChanges(state, nowUs, outbox)
}

/** PBFT-12: if f + 1 replicas request higher views, at least one is correct. Joins the lowest of those views. */
function joinViewChangeIfNeeded(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const higher = [...state.volatile.viewChanges.values()].filter(
    ({ view, from }) => view > state.durable.view && from !== state.self,
  )
  if (higher.length === 0) return
  const needed = state.rules.viewChangesToJoin(state.faults)
  if (higher.length < needed) return state.say?.('tooFewAsk', { nodes: sendersOf(higher), needed })
  const lowest = Math.min(...higher.map(({ view }) => view))
  state.say?.('joins', { nodes: sendersOf(higher), view: lowest })
  startViewChange(state, lowest, 'joined', nowUs, outbox)
}

/** With a quorum of view-changes the new primary begins the view, and the others await it. */
function considerViewChanges(state: PbftState, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile, settings } = state
  if (durable.active) return
  // A replica in a later view has left this one too.
  const viewChanges = [...volatile.viewChanges.values()].filter(({ view }) => view >= durable.view)
  if (viewChanges.length < state.quorum)
    return state.say?.('viewChangesMissing', {
      view: durable.view,
      nodes: sendersOf(viewChanges),
      needed: state.quorum,
    })
  const forCurrentView = viewChanges.filter(({ view }) => view === durable.view)
  if (forCurrentView.length >= state.quorum && isPrimary(state))
    return beginView(state, forCurrentView, nowUs, outbox)
  state.say?.('awaitsNewView', { view: durable.view })
  if (volatile.awaited === durable.view) return
  volatile.awaited = durable.view
  // Correct replicas send continually, however slow the network is, so a silent primary gets no longer timeout.
  const heardUs = volatile.heardUs.get(primaryOf(state, durable.view)) ?? -Infinity
  const isSilent = nowUs - heardUs > 3 * settings.statusUs
  const us = isSilent ? settings.viewChangeUs : timeoutWithBackoff(state, settings.viewChangeUs)
  setTimer(outbox, 'newView', us, Math.round(us * 1.1))
}

/**
 * Starts the view as its primary: selects a quorum of view-change messages and computes the pre-prepares from them
 * (PBFT-11).
 */
function beginView(state: PbftState, all: readonly ViewChange[], nowUs: number, outbox: PbftOutbox): void {
  const { view } = state.durable
  const viewChanges = [...all].sort((a, b) => (a.from < b.from ? -1 : 1)).slice(0, state.quorum)
  const prePrepares = state.rules
    .choose(viewChanges)
    .map((choice) => signOwn<PrePrepare>(state, { type: 'PrePrepare', view, ...choice }))
  const message = signOwn<NewView>(state, { type: 'NewView', view, viewChanges, prePrepares })
  state.say?.('beginsView', { view, nodes: sendersOf(viewChanges), orders: prePrepares })
  enterView(state, message, nowUs, outbox)
  multicast(state, outbox, message)
  prePrepareWaiting(state, nowUs, outbox)
}

export function onNewView(state: PbftState, message: NewView, nowUs: number, outbox: PbftOutbox): void {
  const { durable } = state
  if (message.view < durable.view) return ignoreOtherView(state, message)
  if (message.view === durable.view && durable.active) return state.say?.('nothingNew')
  if (message.from !== primaryOf(state, message.view) || message.from === state.self)
    return rejectMessage(state, outbox, message, 'sender')
  if (!hasValidViewChanges(state, message)) return rejectMessage(state, outbox, message, 'proof')
  if (!hasValidPrePrepares(state, message)) return rejectMessage(state, outbox, message, 'orders')
  state.say?.('entersView', { view: message.view, primary: message.from, orders: message.prePrepares })
  enterView(state, message, nowUs, outbox)
}

/** PBFT-11: whether the new-view holds valid view-change messages for this view from a quorum of different replicas. */
function hasValidViewChanges(state: PbftState, { view, viewChanges }: NewView): boolean {
  if (!state.rules.checksNewView) return true
  if (!areDistinct(viewChanges, state.quorum, state.quorum)) return false
  return viewChanges.every((item) => {
    if (item.view !== view) return false
    return isSigned(item, state.authenticator) && isValidViewChange(state, item)
  })
}

/**
 * PBFT-11: every backup recomputes the pre-prepares from the view-change messages and compares them with the new-view.
 */
function hasValidPrePrepares(state: PbftState, { view, from, viewChanges, prePrepares }: NewView): boolean {
  const areWellFormed = prePrepares.every(
    (item) =>
      item.view === view &&
      item.from === from &&
      matchesDigest(item.digest, item.request) &&
      isSigned(item, state.authenticator),
  )
  if (!state.rules.checksNewView) return areWellFormed
  const choices = state.rules.choose(viewChanges)
  if (!areWellFormed || choices.length !== prePrepares.length) return false
  return choices.every(
    ({ seq, digest }, i) => prePrepares[i]!.seq === seq && prePrepares[i]!.digest === digest,
  )
}

/** Enters the view and accepts its pre-prepares. Earlier pre-prepares that the new-view omits become void. */
function enterView(state: PbftState, message: NewView, nowUs: number, outbox: PbftOutbox): void {
  const { durable, volatile } = state
  const { view, viewChanges, prePrepares } = message
  durable.view = view
  durable.active = true
  durable.newView = message
  volatile.ordered.clear()
  volatile.held.clear()
  volatile.timed = null
  persist(outbox, [viewWrite(state)])
  cancelTimer(outbox, 'newView')
  cancelTimer(outbox, 'request')
  for (const [node, { view: peerView }] of volatile.viewChanges)
    if (peerView <= view) volatile.viewChanges.delete(node)
  const fromSeq = Math.max(0, ...viewChanges.map(({ stable }) => stable))
  const toSeq = Math.max(fromSeq, ...prePrepares.map(({ seq }) => seq))
  volatile.lastOrdered = Math.max(toSeq, durable.stable.seq)
  note(outbox, { kind: 'viewEntered', view, fromSeq, toSeq })
  noteRole(state, outbox)
  acceptPrePrepares(state, prePrepares, nowUs, outbox)
  setRequestTimer(state, outbox)
}

function acceptPrePrepares(
  state: PbftState,
  prePrepares: readonly PrePrepare[],
  nowUs: number,
  outbox: PbftOutbox,
): void {
  const { durable } = state
  for (const [seq, entry] of durable.log) {
    if (entry.accepted === null) continue
    entry.accepted = null
    persist(outbox, logWrite(state, seq, entry))
  }
  for (const prePrepare of prePrepares) {
    if (prePrepare.seq <= durable.stable.seq) continue
    accept(state, prePrepare, true, nowUs, outbox)
    if (isPrimary(state)) tryPrepared(state, prePrepare.seq, nowUs, outbox)
    else sendPrepare(state, prePrepare, nowUs, outbox)
  }
}

export function noteRole(state: PbftState, outbox: PbftOutbox): void {
  const { active, view } = state.durable
  const leads = active && isPrimary(state)
  const role = `pbft.role.${leads ? 'primary' : active ? 'backup' : 'changing'}`
  note(outbox, { kind: 'role', role, leads, epoch: view })
}

type VerifierContext = Pick<PbftState, 'nodes' | 'quorum' | 'authenticator'>

/**
 * PBFT-10: the proof must certify the stable checkpoint. Each prepared certificate must be valid, from an earlier view
 * and above that checkpoint.
 */
function isValidViewChange(
  verifier: VerifierContext,
  { view, stable, proof, prepared }: ViewChange,
): boolean {
  if (stable > 0 && (proof[0]?.seq !== stable || !isStableProof(verifier, proof))) return false
  const seqs = prepared.map(({ prePrepare }) => prePrepare.seq)
  if (new Set(seqs).size !== seqs.length) return false
  return prepared.every((certificate) => {
    const { prePrepare } = certificate
    if (prePrepare.view >= view || prePrepare.seq <= stable) return false
    return isValidCertificate(verifier, certificate)
  })
}

/** PBFT-9: a quorum of different replicas signed the same digest. */
export function isStableProof(verifier: VerifierContext, proof: readonly Checkpoint[]): boolean {
  const [first] = proof
  if (first === undefined || !areDistinct(proof, verifier.quorum, verifier.nodes.length)) return false
  return proof.every(
    (item) =>
      item.seq === first.seq && item.digest === first.digest && isSigned(item, verifier.authenticator),
  )
}

/** Whether the view's primary signed the pre-prepare, and the attached request matches its digest. */
export function isValidPrePrepare(verifier: VerifierContext, prePrepare: PrePrepare): boolean {
  const { view, digest, request, from } = prePrepare
  return (
    from === primaryOf(verifier, view) &&
    matchesDigest(digest, request) &&
    isSigned(prePrepare, verifier.authenticator)
  )
}

/** Verifies another replica's prepared certificate (PBFT-5). */
export function isValidCertificate(
  verifier: VerifierContext,
  { prePrepare, prepares }: Certificate,
): boolean {
  const { view, seq, digest, from: primary } = prePrepare
  if (!isValidPrePrepare(verifier, prePrepare)) return false
  if (!areDistinct(prepares, verifier.quorum - 1, verifier.nodes.length)) return false
  return prepares.every((item) => {
    if (item.from === primary || item.view !== view || item.seq !== seq || item.digest !== digest)
      return false
    return isSigned(item, verifier.authenticator)
  })
}

function areDistinct(signed: readonly { readonly from: NodeId }[], min: number, max: number): boolean {
  const senders = new Set(signed.map(({ from }) => from))
  return senders.size === signed.length && signed.length >= min && signed.length <= max
}
