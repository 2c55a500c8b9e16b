import { unreachable } from '../../base/unreachable.ts'
import type { Effect } from '../../model/effect.ts'
import type { Input } from '../../model/input.ts'
import { note, sendReplyEarly, setTimer } from '../_parts/effects.ts'
import { onPromote, onView, ping } from './view-change.ts'
import { onCheck, onPing } from './membership.ts'
import type { PrimaryBackupMessage } from './messages.ts'
import { onHeartbeatTimer, onReplicate, onReplicated, onRequested } from './replication.ts'
import {
  collectIfNeeded,
  fetchState,
  onCollect,
  onCollected,
  onFetch,
  onFetched,
  onServerStarted,
  onServiceStarted,
  onTransfer,
} from './recovery.ts'
import type { PrimaryBackupState, Server, ViewService } from './state.ts'

type PrimaryBackupInput = Input<PrimaryBackupMessage>

/** Dispatches an input to its handler. */
export function step(state: PrimaryBackupState, input: PrimaryBackupInput): Effect<PrimaryBackupMessage>[] {
  state.effects = []
  state.nowUs = input.nowUs
  if (state.role === 'view-service') stepViewService(state, input)
  else stepServer(state, input)
  return state.effects
}

function stepViewService(service: ViewService, input: PrimaryBackupInput): void {
  switch (input.kind) {
    case 'started':
      return onServiceStarted(service)
    case 'received':
      if (input.message.type === 'Ping') onPing(service, input.from, input.message)
      return
    case 'fired':
      setTimer(service, 'check', service.settings.checkUs)
      return onCheck(service)
    case 'requested': {
      const { client, seq } = input
      const to = service.view?.primary ?? null
      const reply = { kind: 'redirected', reason: 'the view service keeps no data', to } as const
      service.say?.('redirected', { primary: to })
      sendReplyEarly(service, client, seq, reply)
      return
    }
    case 'administered':
      if (input.command.kind === 'promote')
        note(service, { kind: 'changeRefused', node: service.self, reason: 'viewService' })
      return
    case 'persisted':
      // The view service requests no write notifications.
      return
    default:
      return unreachable(input)
  }
}

function stepServer(node: Server, input: PrimaryBackupInput): void {
  switch (input.kind) {
    case 'started':
      return onServerStarted(node)
    case 'received':
      return onReceived(node, input.from, input.message)
    case 'fired':
      return onFired(node, input.timer)
    case 'requested':
      return onRequested(node, input.client, input.seq, input.operation)
    case 'administered':
      if (input.command.kind === 'promote') onPromote(node)
      return
    case 'persisted':
      return
    default:
      return unreachable(input)
  }
}

function onFired(node: Server, timer: string): void {
  if (timer === 'ping') {
    setTimer(node, 'ping', node.settings.pingUs)
    node.volatile.unansweredPings++
    node.say?.('pings')
    return ping(node)
  }
  if (timer === 'fetch') return fetchState(node)
  const { standing } = node.volatile
  setTimer(node, 'beat', node.settings.heartbeatUs)
  if (standing === 'collecting') return collectIfNeeded(node)
  if (standing !== 'primary') return
  node.say?.('beats', { backups: node.volatile.progress.keys() })
  onHeartbeatTimer(node)
}

function onReceived(node: Server, from: string, message: PrimaryBackupMessage): void {
  switch (message.type) {
    case 'View':
      return onView(node, message.view)
    case 'Replicate':
      return onReplicate(node, from, message)
    case 'Replicated':
      return onReplicated(node, from, message)
    case 'Transfer':
      return onTransfer(node, from, message)
    case 'Collect':
      return onCollect(node, from, message)
    case 'Collected':
      return onCollected(node, from, message)
    case 'Fetch':
      return onFetch(node, from, message)
    case 'Fetched':
      return onFetched(node, message)
    case 'Ping':
      // Only the view service receives pings.
      return
    default:
      return unreachable(message)
  }
}
