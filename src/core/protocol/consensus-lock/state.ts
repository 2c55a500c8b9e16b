import { required } from '../../base/assert.ts'
import type { QueuedRequest } from '../../model/algorithms/admission-queue.ts'
import type { Effect } from '../../model/effect.ts'
import type { FencedRegister } from '../../model/algorithms/fenced-register.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { CriticalSection } from '../../model/algorithms/critical-section.ts'
import type { Config } from '../contract.ts'
import { Nested, type Group, type GroupReply, type Member } from '../_parts/nested.ts'
import { raft, type RaftNode } from '../raft/machine.ts'
import type { AppliedNote, Grant, LockMessage, LockNote, LockRequest, SessionId } from './messages.ts'
import type { Rules } from './mutants.ts'

export const nested = new Nested('Raft', raft)

/** The configuration as the protocol uses it. */
export interface Settings {
  /** The session timeout, in log time. */
  readonly sessionMs: number
  readonly tickMs: number
  readonly retryUs: number
  readonly spreadsClients?: true
  readonly watchesLease: boolean
  /**
   * The time for which a worker may rely on its session after sending a keep-alive that was acknowledged, by its own
   * clock.
   */
  readonly leaseUs: number
  /** How long a worker keeps a lock without an answer (CL-10): long enough for the service to elect a leader. */
  readonly graceUs: number
}

export function settingsOf(config: Config): Settings {
  const setting = (name: string): number => required(config[name], `Setting ${name} is missing.`) as number
  return {
    sessionMs: setting('sessionMs'),
    tickMs: setting('tickMs'),
    retryUs: Math.round(setting('retryMs') * 1000),
    ...(config['spreadsClients'] === true && { spreadsClients: true }),
    watchesLease: config['watchesLease'] === true,
    leaseUs: Math.floor((setting('sessionMs') * 1000 * 100) / (100 + setting('driftPercent'))),
    graceUs: (setting('sessionMs') + 4 * setting('electionTimeoutMs')) * 1000,
  }
}

/**
 * The commands of the lock service's log. Only a leader that expires sessions by its own clock (an injected bug)
 * proposes `expire`.
 */
export type LockCommand =
  | LockRequest
  | { readonly kind: 'tick'; readonly by: string; readonly ms: number }
  | { readonly kind: 'expire'; readonly session: SessionId }

/** The outcomes of a command that workers must be notified of. */
export interface LockResult {
  readonly grants: readonly Grant[]
  readonly expired: readonly SessionId[]
}

/** A worker's session in the replicated state. */
export interface Session {
  /** The log time of the last keep-alive. */
  keptMs: number
  /** The last request that was granted and released, by lock, so that a duplicate is ignored. */
  readonly done: Map<string, number>
}

/** The lock service's state machine. */
export interface LockData {
  /** The log's time: the sum of the leaders' ticks. */
  clockMs: number
  lastToken: number
  /** The leader and term of the last tick. */
  ticker: string
  readonly sessions: Map<SessionId, Session>
  /** The highest number of an ended session, by worker. */
  readonly ended: Map<NodeId, number>
  readonly holders: Map<string, Grant>
  readonly queues: Map<string, { readonly session: SessionId; readonly request: number }[]>
  /** The outcomes applied since the node last collected them. Not part of the replicated state. */
  facts: AppliedNote[]
}

interface BaseNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly settings: Settings
  readonly rules: Rules
  readonly group: Group
  nowUs: number
  effects: Effect<LockMessage, LockNote>[]
}

export interface ResourceNode extends BaseNode {
  readonly kind: 'resource'
  readonly register: FencedRegister
  redirects: number
}

export interface ReplicaNode extends BaseNode {
  readonly kind: 'replica'
  readonly member: Member<RaftNode>
  /** The term in which this node leads, once it has applied its whole log; otherwise null. */
  leads: number | null
  proposalCount: number
  readonly proposals: Map<number, LockCommand>
  /** The replies of the embedded Raft that this step has not handled yet. */
  readonly answers: GroupReply[]
  /** The time at which this leader last heard from each session. It is lost with the leadership. */
  readonly heardUs: Map<SessionId, number>
  redirects: number
}

/** A client's increment at a worker. */
export interface Job extends QueuedRequest {
  /** The job's critical section. */
  readonly section: CriticalSection
  /** The number of its acquire request. */
  request: number
  /** Keep-alive intervals for which its read or write has been unanswered. */
  ticksUnanswered: number
}

export interface WorkerNode extends BaseNode {
  readonly kind: 'worker'
  /** The session number, which increases with every restart and every expired session. */
  sessionNumber: number
  /** The service has answered a keep-alive of this session. */
  isOpen: boolean
  leaseUntilUs: number
  /** Keep-alive intervals since the service last answered a keep-alive. */
  ticksUnanswered: number
  /** The worker released a lock because the resource did not answer, and has not heard from the resource since. */
  suspectsResource: boolean
  requestCount: number
  /** The member that is believed to lead the service. */
  leader: NodeId
  /** The queued jobs by lock. The first is in progress. */
  readonly jobs: Map<string, Job[]>
  /** Pending client reads of the resource, by request id. */
  readonly reads: Map<string, { readonly client: ClientId; readonly seq: number }>
  /** The sequence number of each client's last request. */
  readonly seen: Map<ClientId, number>
}

export type LockNode = ResourceNode | ReplicaNode | WorkerNode

export function dataOf(node: ReplicaNode): LockData {
  return node.member.state.store as unknown as LockData
}

export function sessionOf(node: WorkerNode): SessionId {
  return `${node.self}/${node.sessionNumber}`
}

export function workerOf(session: SessionId): NodeId {
  return session.slice(0, session.indexOf('/'))
}

export function sessionNumberOf(session: SessionId): number {
  return Number(session.slice(session.indexOf('/') + 1))
}
