/**
 * Says what a worker is waiting for, and why the lock service cannot grant a lock. A worker turns each request into a job:
 * it acquires the key's lock from the service, which is a Raft group, reads and writes the resource, and releases the lock.
 * Jobs for one key run one after another.
 */
import type { RequestSubject, Wait, WaitSubject } from '../../model/wait.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import {
  fromNodes,
  fromOwnWait,
  fromTimer,
  isFor,
  majorityAmong,
  redirecting,
  waiting,
} from '../_parts/waits.ts'
import { nextWorkerOf, resourceOf } from './membership.ts'
import {
  dataOf,
  nested,
  workerOf,
  type Job,
  type LockNode,
  type ReplicaNode,
  type WorkerNode,
} from './state.ts'

export function waitOf(node: LockNode, subject: WaitSubject): Wait | null {
  if (subject.kind === 'request') {
    if (node.kind === 'worker') return requestWait(node, subject)
    const to = nextWorkerOf(node)
    return redirecting(textFor('wait.shared.refers', { node: node.self, to }), { to, request: subject })
  }
  if (node.kind === 'replica') return replicaWait(node, subject)
  if (node.kind === 'resource' || subject.kind !== 'key') return null
  const job = node.jobs.get(subject.key)?.[0]
  return job === undefined ? null : jobWait(node, job)
}

function requestWait(worker: WorkerNode, request: RequestSubject): Wait | null {
  const { operation } = request
  if (!('key' in operation)) return null
  const values = { node: worker.self, key: operation.key, resource: resourceOf(worker.nodes) }
  if (worker.reads.has(`${request.client}#${request.seq}`))
    return waiting(textFor('wait.consensus-lock.read', values), fromNodes([values.resource], ['Value']))
  const jobs = worker.jobs.get(operation.key) ?? []
  const job = jobs.find((one) => isFor(request, one))
  // A job that is releasing its lock has nothing more to tell its client.
  if (job === undefined || job.section.stage === 'releasing') return null
  const first = jobs[0]!
  // Whatever keeps the first job from starting keeps those behind it too.
  if (job === first || first.section.stage === 'waiting') return jobWait(worker, first)
  const jobAhead = fromOwnWait({ kind: 'key', key: operation.key })
  return waiting(textFor('wait.consensus-lock.queue', values), [jobAhead], {
    reason: 'contention',
    alsoEndedBy: [fromTimer('retry')],
  })
}

/** The wait of the first job in a lock's queue. */
function jobWait(worker: WorkerNode, { section: { stage, key } }: Job): Wait {
  const resource = resourceOf(worker.nodes)
  const values = { node: worker.self, key, resource }
  const { members, name } = worker.group
  const group: WaitSubject = { kind: 'group', group: name }
  const alsoEndedBy = [fromTimer('retry'), fromTimer('keep'), ...fromNodes(members, ['Expired'], group)]
  const forService = (text: CatalogueText, reply: string, about: WaitSubject = group): Wait =>
    waiting(text, fromNodes(members, [reply], about), { alsoEndedBy, needs: [majorityAmong(members)] })
  const forResource = (text: CatalogueText, ...replies: string[]): Wait =>
    waiting(text, fromNodes([resource], replies), { alsoEndedBy })

  if (stage === 'acquiring')
    return forService(textFor('wait.consensus-lock.lock', values), 'Granted', { kind: 'key', key })
  if (stage === 'reading')
    return forResource(textFor('wait.consensus-lock.resource', values), 'Value', 'Fenced')
  if (stage === 'writing')
    return forResource(textFor('wait.consensus-lock.resource', values), 'Written', 'Fenced')
  if (stage === 'releasing') return forService(textFor('wait.consensus-lock.release', values), 'Released')
  // The job has not started. A worker needs a session first, which opens when the service answers a keep-alive.
  if (!worker.isOpen) return forService(textFor('wait.consensus-lock.session', values), 'KeptAlive')
  // CL-10: the resource has stopped answering, and the worker takes no lock until it answers a read.
  return forResource(textFor('wait.consensus-lock.probe', values), 'Value')
}

/**
 * If the leader knows that another session holds the lock, it waits for that holder. Any other wait is that of its Raft
 * group.
 */
function replicaWait(node: ReplicaNode, subject: WaitSubject): Wait | null {
  if (subject.kind !== 'key' && subject.kind !== 'group') return null
  const group = { kind: 'group', group: node.group.name } as const
  const grant =
    subject.kind === 'key' && node.leads !== null ? dataOf(node).holders.get(subject.key) : undefined
  if (grant === undefined) return nested.waitOf(node.member, group)
  // CL-4: the holder releases the lock with an `Ask`, or a tick ends its session. Either must then be logged (CL-1).
  const holder = workerOf(grant.session)
  const text = textFor('wait.consensus-lock.held', { node: node.self, key: grant.lock, holder })
  return waiting(text, [...fromNodes([holder], ['Ask'], subject), fromOwnWait(group)], {
    reason: 'contention',
    alsoEndedBy: [fromTimer('tick')],
  })
}
