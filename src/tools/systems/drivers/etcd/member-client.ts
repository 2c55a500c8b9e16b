/** Connects a node of the run to an etcd member: passes on the clients' requests, and reports the member's role and term. */
import { setTimeout as delay } from 'node:timers/promises'
import type { Input } from '../../../../core/model/input.ts'
import type { NodeView } from '../../../../core/model/display/node-view.ts'
import type { RoleNote } from '../../../../core/model/note.ts'
import { isReadOnly } from '../../../../core/model/operation.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import type { PushEffects } from '../external-system.ts'
import { objectOf, type Gateway, type JsonObject } from './gateway.ts'
import { perform, type KeySpace } from './operations.ts'

/** The resolution of leader changes in the trace. */
const statusIntervalMs = 50

/** The fields of a member's status that the State tab shows. */
const shownFields = ['raftTerm', 'raftIndex', 'raftAppliedIndex', 'version']

/** The member id of each term's leader, as first reported by any member of the cluster. */
export type Leaders = Map<number, string>

export class MemberClient {
  readonly gateway: Gateway
  readonly #keys: KeySpace
  readonly #push: PushEffects
  readonly #writes = new Set<Promise<void>>()
  readonly #leaders: Leaders
  #status: JsonObject | null = null
  #isClosed = false

  constructor(gateway: Gateway, keys: KeySpace, push: PushEffects, leaders: Leaders = new Map()) {
    this.#leaders = leaders
    this.gateway = gateway
    this.#keys = keys
    this.#push = push
  }

  input(input: Input): void {
    if (input.kind !== 'requested') return
    const { client, seq, operation } = input
    const call = perform(this.gateway, this.#keys, operation).then((reply) => {
      this.#writes.delete(call)
      this.#push([{ kind: 'reply', client, seq, reply }])
    })
    if (!isReadOnly(operation)) this.#writes.add(call)
  }

  /**
   * Polls the member's status until `close`, and records each change of role or term. Stops early if permission is
   * denied.
   */
  async watch(onLeaderKnown?: () => void): Promise<'closed' | 'refused'> {
    while (!this.#isClosed) {
      const result = await this.gateway.call('maintenance/status', {})
      if (result.kind === 'response') {
        this.#onStatus(result.body)
        if (hasLeader(result.body)) onLeaderKnown?.()
      } else if (result.message === 'etcdserver: permission denied') return 'refused'
      await delay(statusIntervalMs)
    }
    return 'closed'
  }

  /** Whether this member last named `other` as its leader. */
  follows(other: MemberClient): boolean {
    const status = this.#status ?? {}
    return hasLeader(status) && status['leader'] === objectOf(other.#status?.['header'])['member_id']
  }

  view(): Partial<NodeView> {
    const status = this.#status
    if (status === null) return {}
    const facts = shownFields.flatMap((name) => {
      const value = status[name]
      return typeof value === 'string' ? [{ label: `etcd.fact.${name}`, value }] : []
    })
    return {
      epochText: textFor('etcd.epoch', { number: roleOf(status).epoch }),
      facts: [...facts, { label: 'etcd.fact.endpoint', value: this.gateway.endpoint }],
    }
  }

  /** Resolves when every write in flight has been answered or has timed out. */
  async settleWrites(): Promise<void> {
    await Promise.all(this.#writes)
  }

  close(): void {
    this.#isClosed = true
    this.gateway.close()
  }

  #onStatus(status: JsonObject): void {
    const { leader } = status
    if (hasLeader(status) && typeof leader === 'string') {
      // etcd updates `leader` at once, but `raftTerm` only when it applies an entry of the new term.
      const term = roleOf(status).epoch
      if ((this.#leaders.get(term) ?? leader) !== leader) return
      this.#leaders.set(term, leader)
    }
    const before = this.#status === null ? null : roleOf(this.#status)
    const note = roleOf(status)
    this.#status = status
    if (note.role !== before?.role || note.epoch !== before.epoch) this.#push([{ kind: 'note', note }])
  }
}

/** Member ids have 64 bits, so the gateway sends them as text. */
function hasLeader({ leader }: JsonObject): boolean {
  return leader !== undefined && leader !== '0'
}

/** The status does not distinguish a candidate from a follower without a leader. */
function roleOf(status: JsonObject): RoleNote {
  const leads = hasLeader(status) && status['leader'] === objectOf(status['header'])['member_id']
  const role = leads ? 'leader' : hasLeader(status) ? 'follower' : 'waiting'
  const term = Number(status['raftTerm'])
  return { kind: 'role', role: `etcd.role.${role}`, leads, epoch: Number.isSafeInteger(term) ? term : 0 }
}
