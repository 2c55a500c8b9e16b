/** A server's transition into a new view, as primary or backup. */
import type { ClientId, NodeId } from '../../model/identity.ts'
import { cancelTimer, note, persist, send, sendReplyEarly, setTimer } from '../_parts/effects.ts'
import { collectIfNeeded, completeCollecting } from './recovery.ts'
import { viewServiceOf } from './membership.ts'
import type { View } from './messages.ts'
import { sendReadyReplies, becomeInitialised, onHeartbeatTimer, onRequested } from './replication.ts'
import { lengthOf, positionOf, viewOf, type Progress, type Server, type ServerRole } from './state.ts'

/** Handles the view service's view. A repeated view matters only to a primary that has just started. */
export function onView(node: Server, view: View | null): void {
  const wasUnanswered = isUnanswered(node)
  node.volatile.unansweredPings = 0
  if (wasUnanswered) ping(node)
  const currentView = node.durable.view
  if (view === null || (currentView !== null && view.number < currentView.number))
    return node.say?.('lateMessage')
  if (view.number !== currentView?.number) return enterView(node, view)
  node.say?.('viewKnown', { view: view.number })
  if (view.primary === node.self && node.volatile.standing === 'idle') startLeading(node, view, null)
}

/** Leaves the old view permanently, so its records are rejected from now on (PB-5). */
export function enterView(node: Server, view: View): void {
  const { durable } = node
  const before = durable.view
  durable.view = view
  // A primary that also led the previous view need not collect logs again.
  durable.isEstablished &&= before?.primary === node.self && view.primary === node.self
  persist(node, [
    { kind: 'put', table: 'node', key: 'view', value: view as never },
    { kind: 'put', table: 'node', key: 'established', value: durable.isEstablished },
  ])
  note(node, { kind: 'entered', view })
  node.say?.('viewEntered', {
    view: view.number,
    primary: view.primary,
    isPrimary: view.primary === node.self,
    isBackup: view.backups.includes(node.self),
  })
  if (view.primary !== node.self) abandonPromotion(node)
  node.volatile.wishUntilUs = 0
  if (view.primary === node.self) return startLeading(node, view, before)
  becomeBackupOrIdle(node, view.backups.includes(node.self) ? 'backup' : 'idle')
}

/** Becomes a backup or an idle server, and redirects waiting clients to the primary. */
export function becomeBackupOrIdle(node: Server, role: 'backup' | 'idle'): void {
  const { volatile } = node
  const { pending, waiting } = volatile
  volatile.progress = new Map()
  volatile.pending = []
  volatile.waiting = []
  volatile.isDegraded = false
  volatile.outageSinceUs = null
  cancelTimer(node, 'beat')
  becomeRole(node, role)
  // A pending write may still take effect: its client retries and the session deduplicates it (PB-12). A read had
  // no effect.
  for (const { client, seq, round } of pending) if (round !== null) redirect(node, client, seq)
  for (const { client, seq } of waiting) redirect(node, client, seq)
}

/**
 * This node is the view's primary. It serves at once if it is established, otherwise once its log has all acknowledged
 * writes.
 */
function startLeading(node: Server, view: View, before: View | null): void {
  const { durable, volatile } = node
  if (view.number > 1 && durable.initialised === 0) {
    // Only the first primary starts empty. This one has lost its data and would serve an empty store (PB-2).
    if (!volatile.hasLostState) note(node, { kind: 'stateLost', number: view.number })
    volatile.hasLostState = true
    node.say?.('stateLost')
    return
  }
  // PB-18: a damaged primary waits for its repair. If it has not taken over yet it still collects, because a more
  // advanced log repairs it.
  if (node.repair !== null && durable.isEstablished) return
  const previousProgress: Map<NodeId, Progress> =
    volatile.standing === 'primary' && before !== null ? volatile.progress : new Map<NodeId, Progress>()
  const progressOf = (backup: NodeId): Progress => previousProgress.get(backup) ?? newProgress()
  volatile.progress = new Map(
    view.backups.map((backup) => [backup, { ...progressOf(backup), isConfirmed: false }]),
  )
  volatile.floor = lengthOf(durable.log)
  // The old view's records must reach the new view's members before any reply reveals them (PB-3).
  volatile.commit = 0
  volatile.collected = new Set()
  if (durable.isEstablished) return becomePrimary(node)
  if (volatile.outageSinceUs === null && view.predecessor !== null)
    volatile.outageSinceUs = node.nowUs - view.predecessor.silentUs
  if (volatile.standing !== 'collecting') becomeRole(node, 'collecting')
  setTimer(node, 'beat', node.settings.heartbeatUs)
  collectIfNeeded(node)
  completeCollecting(node)
}

function newProgress(): Progress {
  return {
    stage: 'transfer',
    match: 0,
    matchedUs: 0,
    gapResent: null,
    next: 1,
    isConfirmed: false,
    round: 0,
    sinceUs: null,
  }
}

/** Starts serving: brings the backups up to date, acknowledges the view, and handles the deferred requests. */
export function becomePrimary(node: Server): void {
  const { volatile, durable } = node
  const { number } = viewOf(node)
  if (!durable.isEstablished) {
    durable.isEstablished = true
    persist(node, [{ kind: 'put', table: 'node', key: 'established', value: true }])
    note(node, { kind: 'tookOver', number, position: positionOf(durable.log) })
  }
  volatile.floor = lengthOf(durable.log)
  becomeRole(node, 'primary')
  node.say?.('serves', { view: number, length: volatile.floor })
  setTimer(node, 'beat', node.settings.heartbeatUs)
  onHeartbeatTimer(node)
  acknowledgeView(node)
  sendReadyReplies(node)
  const { waiting } = volatile
  volatile.waiting = []
  for (const { client, seq, operation } of waiting) onRequested(node, client, seq, operation)
}

function becomeRole(node: Server, role: ServerRole): void {
  node.volatile.standing = role
  const epoch = viewOf(node).number
  note(node, {
    kind: 'role',
    role: `primary-backup.role.${role}`,
    leads: role === 'primary',
    epoch,
  })
}

/** PB-8: reports to the view service that every backup has the primary's initial state for this view. */
export function acknowledgeView(node: Server): void {
  const { volatile, durable, rules } = node
  const { number } = viewOf(node)
  if (durable.initialised >= number) return
  const isComplete = [...volatile.progress.values()].every(
    ({ isConfirmed, match }) => isConfirmed && match >= volatile.floor,
  )
  if (rules.waitsForTransfers && !isComplete) return
  becomeInitialised(node, number)
  note(node, { kind: 'acknowledged', number })
  node.say?.('viewReady', { view: number, backups: volatile.progress.keys() })
  ping(node)
}

export function ping(node: Server): void {
  const { durable, volatile, nodes, nowUs } = node
  const wantsPromotion = nowUs < volatile.wishUntilUs
  if (!wantsPromotion) abandonPromotion(node)
  const position = positionOf(durable.log)
  send(node, viewServiceOf(nodes), {
    type: 'Ping',
    view: durable.initialised,
    position,
    wantsPromotion,
    ...(node.repair === null ? {} : { damagedIn: durable.view?.number ?? 0 }),
    ...(isUnanswered(node) ? { isUnanswered: true } : {}),
  })
}

function isUnanswered({ volatile, settings }: Server): boolean {
  return volatile.unansweredPings * settings.pingUs > 2 * settings.checkUs
}

/** An operator requests this node's promotion. The view service decides (PB-10). */
export function onPromote(node: Server): void {
  node.volatile.wishUntilUs = node.nowUs + 4 * node.settings.checkUs
  note(node, { kind: 'promotionAsked' })
  ping(node)
}

/** Reports a pending promotion as refused: it has expired, or the next view has another primary. */
function abandonPromotion(node: Server): void {
  if (node.volatile.wishUntilUs === 0) return
  node.volatile.wishUntilUs = 0
  const reason = node.durable.view?.primary === node.self ? 'noChange' : 'notPromoted'
  note(node, { kind: 'changeRefused', node: node.self, reason })
}

export function redirect(node: Server, client: ClientId, seq: number): void {
  const primary: NodeId | null = node.durable.view?.primary ?? null
  const to = primary === node.self ? null : primary
  node.say?.('redirected', { primary: to })
  const reply = { kind: 'redirected', reason: 'not the primary', to } as const
  sendReplyEarly(node, client, seq, reply)
}
