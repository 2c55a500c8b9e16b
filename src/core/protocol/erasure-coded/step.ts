import { unreachable } from '../../base/unreachable.ts'
import type { Effect } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import { send, sendEarly } from '../_parts/effects.ts'
import { onRequested, onResponse, onRetryTimer, onTimeout } from './coordinator.ts'
import type { ErasureMessage } from './messages.ts'
import { onStarted } from './recovery.ts'
import { endRepair, onFetch, onFetched, onInventory, onScan, onScanTimer } from './repair.ts'
import type { ErasureNode } from './state.ts'
import { adoptLabel, serve } from './storage.ts'

export function step(node: ErasureNode, input: Input<ErasureMessage>): Effect<ErasureMessage>[] {
  node.effects = []
  node.nowUs = input.nowUs
  switch (input.kind) {
    case 'started':
      onStarted(node)
      break
    case 'requested':
      onRequested(node, input.client, input.seq, input.operation)
      break
    case 'received':
      onReceived(node, input.from, input.message)
      break
    case 'fired':
      onFired(node, input.timer)
      break
    case 'persisted':
    case 'administered':
      break
    default:
      return unreachable(input)
  }
  return node.effects
}

function onReceived(node: ErasureNode, from: NodeId, message: ErasureMessage): void {
  // Any message shows that its sender is up.
  node.awaitedSinceUs.delete(from)
  switch (message.type) {
    case 'Query':
    case 'PreWrite':
    case 'Finalize':
    case 'Get': {
      const response = serve(node, message)
      if (response === null) return
      return node.rules.waitsForDisk ? send(node, from, response) : sendEarly(node, from, response)
    }
    case 'Queried':
    case 'PreWritten':
    case 'Finalized':
    case 'Got':
      return onResponse(node, from, message)
    case 'Settle':
      return adoptLabel(node, message.key, { finalized: message.tag, isSettled: true })
    case 'Scan':
      return onScan(node, from, message)
    case 'Inventory':
      return onInventory(node, from, message)
    case 'Fetch':
      return onFetch(node, from, message)
    case 'Fetched':
      return onFetched(node, from, message)
    default:
      return unreachable(message)
  }
}

function onFired(node: ErasureNode, timer: string): void {
  const subject = timer.slice(timer.indexOf(' ') + 1)
  if (timer === 'scan') onScanTimer(node)
  else if (timer.startsWith('retry ')) onRetryTimer(node, subject)
  else if (timer.startsWith('timeout ')) onTimeout(node, subject)
  else if (timer.startsWith('repair ')) endRepair(node, subject)
}
