/** The worker: its session with the lock service, and one critical section at a time for each lock. */
import { dequeue, shedExpired } from '../../model/algorithms/admission-queue.ts'
import {
  createCriticalSection,
  mayHaveWritten,
  onGranted,
  onValue,
  onWritten,
  type CriticalSection,
} from '../../model/algorithms/critical-section.ts'
import type { Operation } from '../../model/operation.ts'
import { note, persist, send, sendEarly, sendReplyEarly, setTimer } from '../_parts/effects.ts'
import { resourceOf } from './membership.ts'
import type { Grant, LockRequest, MessageOf } from './messages.ts'
import { sessionOf, type Job, type WorkerNode } from './state.ts'

/** An increment that has queued at a worker for this long is rejected (CL-11). */
const queueDeadlineUs = 1_000_000

/** CL-7: a session's number is durable before it is sent. */
export function beginSession(node: WorkerNode): void {
  node.sessionNumber++
  node.isOpen = false
  persist(node, [{ kind: 'put', table: 'worker', key: 'session', value: node.sessionNumber }])
  sendKeepAlive(node)
}

export function onKeepAliveTimer(node: WorkerNode): void {
  setTimer(node, 'keep', keepAliveIntervalUs(node))
  // CL-10. Ticks are counted instead of time, so that a worker does not blame others for its own pause.
  const graceTicks = node.settings.graceUs / keepAliveIntervalUs(node)
  const active = [...node.jobs.values()].flatMap((jobs) => jobs.slice(0, 1))
  if (++node.ticksUnanswered > graceTicks && active.some(({ section }) => section.stage !== 'waiting')) {
    note(node, { kind: 'sessionAbandoned', session: sessionOf(node) })
    return replaceSession(node)
  }
  sendKeepAlive(node)
  for (const job of active) {
    const { stage } = job.section
    if ((stage !== 'reading' && stage !== 'writing') || ++job.ticksUnanswered <= graceTicks) continue
    node.suspectsResource = true
    abandonAndRelease(node, job)
  }
}

function sendKeepAlive(node: WorkerNode): void {
  sendToService(node, { kind: 'keepAlive', session: sessionOf(node), at: node.nowUs })
}

function sendToService(node: WorkerNode, request: LockRequest): void {
  send(node, node.leader, { type: 'Ask', request, from: node.self })
}

export function onKeptAlive(node: WorkerNode, { session, at }: MessageOf<'KeptAlive'>): void {
  if (session !== sessionOf(node)) return
  node.leaseUntilUs = Math.max(node.leaseUntilUs, at + node.settings.leaseUs)
  node.isOpen = true
  node.ticksUnanswered = 0
  for (const lock of node.jobs.keys()) startNextJob(node, lock)
}

/** The session has expired, so the service may have granted its locks to other workers. */
export function onExpired(node: WorkerNode, { session }: MessageOf<'Expired'>): void {
  if (session !== sessionOf(node)) return
  note(node, { kind: 'sessionLost', session })
  replaceSession(node)
}

/** Jobs that have not written yet restart; the outcome of a write in progress is unknown. */
function replaceSession(node: WorkerNode): void {
  node.leaseUntilUs = 0
  for (const [lock, jobs] of node.jobs) {
    const job = jobs[0]
    if (job === undefined) continue
    const { section } = job
    if (section.token > 0 && section.stage !== 'releasing')
      note(node, { kind: 'letGo', lock, token: section.token })
    if (mayHaveWritten(section)) abandon(node, section)
    if (mayHaveWritten(section) || section.stage === 'releasing') jobs.shift()
    else Object.assign(section, { stage: 'waiting', token: 0 })
  }
  beginSession(node)
}

export function onRequested(node: WorkerNode, client: string, seq: number, operation: Operation): void {
  if (operation.f === 'read') {
    const id = `${client}#${seq}`
    // A client has one operation outstanding, so it has abandoned its earlier reads.
    for (const [old, read] of node.reads) if (read.client === client && read.seq < seq) node.reads.delete(old)
    node.reads.set(id, { client, seq })
    return sendEarly(node, resourceOf(node.nodes), { type: 'Read', id, key: operation.key, token: 0 })
  }
  if (operation.f !== 'increment')
    return sendReplyEarly(node, client, seq, { kind: 'rejected', reason: `no counter can ${operation.f}` })
  if ((node.seen.get(client) ?? 0) >= seq) return
  node.seen.set(client, seq)
  const { key, by } = operation
  const jobs: Job[] = node.jobs.get(key) ?? []
  const section = createCriticalSection(client, seq, key, by)
  jobs.push({ client, seq, sinceUs: node.nowUs, section, request: 0, ticksUnanswered: 0 })
  node.jobs.set(key, jobs)
  startNextJob(node, key)
}

/** Starts the lock's next job by requesting the lock, provided that a session is open. */
function startNextJob(node: WorkerNode, lock: string): void {
  const jobs = node.jobs.get(lock)
  if (jobs?.[0]?.section.stage !== 'waiting' || !node.isOpen || node.suspectsResource) return
  const job = dequeue(jobs, node.nowUs, queueDeadlineUs)!
  jobs.unshift(job)
  job.ticksUnanswered = 0
  job.request = ++node.requestCount
  job.section.stage = 'acquiring'
  sendStageRequest(node, job)
}

/** Sends or resends the request of the current stage. */
function sendStageRequest(node: WorkerNode, { section, request }: Job): void {
  const { key, token, stage, value, client, seq } = section
  section.askedUs = node.nowUs
  const session = sessionOf(node)
  const resource = resourceOf(node.nodes)
  if (stage === 'acquiring') sendToService(node, { kind: 'acquire', session, lock: key, request })
  if (stage === 'releasing') sendToService(node, { kind: 'release', session, lock: key, token })
  if (stage !== 'reading' && stage !== 'writing') return
  const untilUs = node.leaseUntilUs
  note(node, { kind: 'used', lock: key, token, nowUs: node.nowUs, untilUs })
  if (stage === 'reading') sendEarly(node, resource, { type: 'Read', id: `${client}#${seq}`, key, token })
  else sendEarly(node, resource, { type: 'Write', key, token, value })
}

/** CL-8: a worker that watches its lease stops using a lock once the lease has expired by its own clock. */
function mayUseLock(node: WorkerNode): boolean {
  return !node.settings.watchesLease || !node.rules.stopsInTime || node.nowUs < node.leaseUntilUs
}

export function onGrant(node: WorkerNode, grant: Grant): void {
  if (grant.session !== sessionOf(node)) return
  const job = node.jobs.get(grant.lock)?.[0]
  if (job?.request !== grant.request || !onGranted(job.section, grant.token)) return
  note(node, { kind: 'holds', lock: grant.lock, token: grant.token, untilUs: node.leaseUntilUs })
  if (mayUseLock(node)) sendStageRequest(node, job)
  else abandonAndRelease(node, job)
}

export function onResourceValue(node: WorkerNode, message: MessageOf<'Value'>): void {
  const { id, key, token, value } = message
  if (node.suspectsResource) {
    node.suspectsResource = false
    for (const lock of node.jobs.keys()) startNextJob(node, lock)
  }
  if (token === 0) {
    const reader = node.reads.get(id)
    node.reads.delete(id)
    if (reader !== undefined) sendReplyEarly(node, reader.client, reader.seq, { kind: 'done', value })
    return
  }
  const job = node.jobs.get(key)?.[0]
  if (job === undefined || job.section.stage !== 'reading' || job.section.token !== token) return
  if (!mayUseLock(node)) return abandonAndRelease(node, job)
  onValue(job.section, token, value)
  job.ticksUnanswered = 0
  sendStageRequest(node, job)
}

export function onResourceWritten(node: WorkerNode, { key, token }: MessageOf<'Written'>): void {
  const job = node.jobs.get(key)?.[0]
  if (job === undefined || !onWritten(job.section, token)) return
  sendReplyEarly(node, job.section.client, job.section.seq, { kind: 'done', value: null })
  releaseLock(node, job)
}

/** The resource has seen a newer token. Nothing was written, unless an earlier transmission of the write arrived. */
export function onFenced(node: WorkerNode, { key, token }: MessageOf<'Fenced'>): void {
  const job = node.jobs.get(key)?.[0]
  if (job === undefined || job.section.token !== token) return
  if (job.section.stage === 'reading' || job.section.stage === 'writing') abandonAndRelease(node, job)
}

/** Abandons a job that can no longer use its lock, and releases the lock. */
function abandonAndRelease(node: WorkerNode, job: Job): void {
  abandon(node, job.section)
  job.section.stage = 'releasing'
  releaseLock(node, job)
}

function releaseLock(node: WorkerNode, job: Job): void {
  note(node, { kind: 'letGo', lock: job.section.key, token: job.section.token })
  sendStageRequest(node, job)
}

function abandon(node: WorkerNode, section: CriticalSection): void {
  const { client, seq, key } = section
  note(node, { kind: 'abandoned', client, seq, key })
  const reason = 'the lock was lost'
  sendReplyEarly(
    node,
    client,
    seq,
    mayHaveWritten(section) ? { kind: 'unknown', reason } : { kind: 'rejected', reason },
  )
}

export function onReleased(node: WorkerNode, { lock, token }: MessageOf<'Released'>): void {
  const jobs = node.jobs.get(lock)
  const section = jobs?.[0]?.section
  if (jobs === undefined || section?.stage !== 'releasing' || section.token !== token) return
  jobs.shift()
  startNextJob(node, lock)
}

/** The last keep-alive was not answered, or the session is not known to the service yet. */
function isKeepAliveOverdue(node: WorkerNode): boolean {
  const answeredUs = node.leaseUntilUs - node.settings.leaseUs
  return !node.isOpen || node.nowUs - answeredUs > keepAliveIntervalUs(node) + node.settings.retryUs
}

function keepAliveIntervalUs({ settings }: WorkerNode): number {
  return Math.round((settings.sessionMs * 1000) / 4)
}

/** Resends unanswered requests. Those for the lock service go to its next member. */
export function onRetryTimer(node: WorkerNode): void {
  setTimer(node, 'retry', node.settings.retryUs)
  shedQueued(node)
  if (node.suspectsResource) probeResource(node)
  const overdue = [...node.jobs.values()].flatMap((jobs) => {
    const job = jobs[0]
    const isLate = job !== undefined && node.nowUs - job.section.askedUs >= node.settings.retryUs
    return isLate && job.section.stage !== 'waiting' ? [job] : []
  })
  const { members } = node.group
  const isServiceSilent = overdue.some(
    ({ section: { stage } }) => stage === 'acquiring' || stage === 'releasing',
  )
  if (isServiceSilent || isKeepAliveOverdue(node))
    node.leader = members[(members.indexOf(node.leader) + 1) % members.length]!
  if (isKeepAliveOverdue(node)) sendKeepAlive(node)
  for (const job of overdue) {
    const { stage } = job.section
    if ((stage === 'reading' || stage === 'writing') && !mayUseLock(node)) abandonAndRelease(node, job)
    else sendStageRequest(node, job)
  }
}

/** CL-11: a queued increment has had no effect, so its rejection is definite. */
function shedQueued(node: WorkerNode): void {
  for (const jobs of node.jobs.values()) {
    const queued = jobs.splice(jobs[0]?.section.stage === 'waiting' ? 0 : 1)
    for (const { client, seq } of shedExpired(queued, node.nowUs, queueDeadlineUs))
      sendReplyEarly(node, client, seq, { kind: 'rejected', reason: 'overloaded' })
    jobs.push(...queued)
  }
}

/** A read without a token shows whether the resource is reachable, and blocks no other worker. */
function probeResource(node: WorkerNode): void {
  const [key] = node.jobs.keys()
  sendEarly(node, resourceOf(node.nodes), { type: 'Read', id: 'probe', key: key!, token: 0 })
}
