/**
 * Says what a worker with a request is waiting for, and why the lock store cannot grant a lock. A worker runs one job at a
 * time, its `turn`, and queues the others. A job acquires the lock, reads the resource, works, and writes. A worker's
 * `looks` are plain reads, which need no lock.
 */
import type { RequestSubject, Wait, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { fromNodes, fromOwnWait, fromTimer, isFor, redirecting, waiting } from '../_parts/waits.ts'
import { isHeld } from './lock-store.ts'
import { workerFor } from './membership.ts'
import type { ActiveJob, LeaseLockNode, Store, Worker } from './state.ts'

export function waitOf(node: LeaseLockNode, subject: WaitSubject): Wait | null {
  if (subject.kind === 'request') {
    if (node.role === 'worker') return requestWait(node, subject)
    const to = workerFor(subject.client, node.layout)
    return redirecting(textFor('wait.shared.refers', { node: node.self, to }), { to, request: subject })
  }
  if (subject.kind !== 'key' || node.role === 'resource') return null
  if (node.role === 'store') return leaseWait(node, subject.key)
  return node.turn?.job.key === subject.key ? jobWait(node, node.turn) : null
}

function requestWait(worker: Worker, request: RequestSubject): Wait | null {
  const { self: node, turn, layout } = worker
  const read = [...worker.looks.values()].find(({ client, op }) => isFor(request, { client, seq: op }))
  const alsoEndedBy = [fromTimer('poll')]
  if (read !== undefined) {
    const text = textFor('wait.lease-lock.read', { node, key: read.key, resource: layout.resource })
    return waiting(text, fromNodes([layout.resource], ['Value']), { alsoEndedBy })
  }
  if (turn === null) return null
  if (isFor(request, turn.job)) return jobWait(worker, turn)
  if (!worker.jobs.some((job) => isFor(request, job))) return null
  const jobAhead = fromOwnWait({ kind: 'key', key: turn.job.key })
  return waiting(textFor('wait.lease-lock.queue', { node }), [jobAhead], {
    reason: 'contention',
    alsoEndedBy,
  })
}

function jobWait(
  { self: node, store, layout: { resource } }: Worker,
  { phase, job: { key } }: ActiveJob,
): Wait {
  // A repeated read may still be fenced off while the worker works.
  const fencing = { alsoEndedBy: fromNodes([resource], ['Fenced']) }
  if (phase === 'working')
    return waiting(textFor('wait.lease-lock.work', { node, key }), [fromTimer('work')], fencing)
  if (phase === 'acquiring') {
    const sources = fromNodes([store], ['Granted'], { kind: 'key', key })
    const text = textFor('wait.lease-lock.lock', { node, key, store })
    return waiting(text, sources, { rule: 'one-holder', alsoEndedBy: [fromTimer('poll')] })
  }
  const sources = fromNodes([resource], [phase === 'reading' ? 'Value' : 'Stored'])
  const text = textFor('wait.lease-lock.resource', { node, key, resource })
  return waiting(text, sources, fencing)
}

/** LL-1: a lock is not granted while its lease runs. The store judges that by the time of its last input. */
function leaseWait(store: Store, key: string): Wait | null {
  const lease = store.leases.get(key)
  if (lease === undefined || lease.owner === null || !isHeld(store, lease)) return null
  // A lease's owner is the worker's name, followed by a dot and a suffix.
  const holder = lease.owner.slice(0, lease.owner.indexOf('.'))
  const values = { node: store.self, key, holder }
  const release = fromNodes([holder], ['Release', 'Withdraw'], { kind: 'key', key })
  if (lease.untilUs === null || !store.rules.expires)
    return waiting(textFor('wait.lease-lock.heldForever', values), release, {
      rule: 'expiry',
      reason: 'contention',
    })
  // Only a store that queues the blocked workers acts when a lease expires. Otherwise they poll.
  const alsoEndedBy = store.settings.queues ? [fromTimer(`lease ${key}`)] : []
  return waiting(textFor('wait.lease-lock.held', values), release, {
    rule: 'one-holder',
    reason: 'contention',
    timeoutAt: store.self,
    alsoEndedBy,
  })
}
