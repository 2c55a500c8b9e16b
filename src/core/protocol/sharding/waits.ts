/**
 * Says what a node is waiting for before it serves a key, or hands it over to the next owner. A server's `now` is its
 * current placement of keys, and null until the controller has sent one. The controller numbers its placements, which are
 * also called configurations. `awaitedBy` gives the previous owners whose keys a server still lacks in its current one.
 */
import type { NodeId } from '../../model/identity.ts'
import type { RequestSubject, Wait, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { fromNodes, redirecting, refusing, waiting } from '../_parts/waits.ts'
import { awaitedBy } from './recovery.ts'
import { isServing, previousOwnerOf } from './requests.ts'
import { controllerOf, lookUp, numberOf, type Server, type ShardingState } from './state.ts'

export function waitOf(node: ShardingState, subject: WaitSubject): Wait | null {
  if (subject.kind === 'key') return node.role === 'server' ? handoverWait(node, subject.key) : null
  if (subject.kind !== 'request' || !('key' in subject.operation)) return null
  const { key } = subject.operation
  if (node.role === 'server') return serverWait(node, subject, key)
  const owner = node.placement === null ? null : lookUp(node, node.placement, key)
  return referral(node, subject, key, owner)
}

function serverWait(node: Server, request: RequestSubject, key: string): Wait | null {
  if (isServing(node, key)) return null
  const configuration = fromNodes([controllerOf(node.nodes)], ['Configured'])
  if (node.now === null)
    return refusing(textFor('wait.sharding.unconfigured', { node: node.self }), configuration, {
      reason: 'recovery',
    })
  const owner = lookUp(node, node.now, key)
  if (owner !== node.self) {
    // The next configuration may give the node the key, but is ignored until the current one's handovers have arrived. With
    // the bug `old-owner-keeps-serving`, such a handover can itself make the node serve a request that it holds.
    const senders = awaitedBy(node)
    const alsoEndedBy = senders.length > 0 ? fromNodes(senders, ['Handover']) : configuration
    return { ...referral(node, request, key, owner), alsoEndedBy }
  }
  // SHARD-6: the node owns the key, but has not received it. It has a previous owner, or it would be served already.
  const from = previousOwnerOf(node, key)!
  const text = textFor('wait.sharding.handover', { node: node.self, key, from })
  return waiting(text, fromNodes([from], ['Handover'], { kind: 'key', key }), {
    rule: 'await-keys',
    reason: 'recovery',
  })
}

/** SHARD-5: an owner hands a key over when it enters the next configuration, after all keys of the current one. */
function handoverWait(node: Server, key: string): Wait | null {
  if (node.now === null || lookUp(node, node.now, key) !== node.self) return null
  const values = { node: node.self, number: numberOf(node) }
  const senders = awaitedBy(node)
  if (senders.length > 0)
    return waiting(textFor('wait.sharding.migration', values), fromNodes(senders, ['Handover']), {
      reason: 'recovery',
    })
  const sources = fromNodes([controllerOf(node.nodes)], ['Configured'])
  return waiting(textFor('wait.sharding.nextConfiguration', values), sources, {
    rule: 'let-go',
    reason: 'recovery',
  })
}

/** Redirects the request to the key's owner `to`, or refuses it if the key has none. */
function referral({ self }: ShardingState, request: RequestSubject, key: string, to: NodeId | null): Wait {
  if (to === null)
    return refusing(textFor('wait.sharding.ownerless', { node: self, key }), [], {
      rule: 'wrap-around',
      reason: 'operator',
    })
  return redirecting(
    textFor('wait.sharding.refers', { node: self, key, to }),
    { to, request },
    { rule: 'clockwise' },
  )
}
