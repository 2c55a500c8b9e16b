import type { Json } from '../../base/json.ts'
import { unreachable } from '../../base/unreachable.ts'
import type { DiskImage, DurableWrite } from '../../model/durable.ts'
import type { Effect, Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Input } from '../../model/input.ts'
import type { Message } from '../../model/message.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { Wait, WaitSource, WaitSubject } from '../../model/wait.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { DurabilityRule } from '../../trace/durability-rule.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { ClusterContext, Invariant } from '../../trace/invariant.ts'
import {
  completeConfig,
  type ProtocolInfo,
  type Config,
  type NodeContext,
  type Protocol,
  type DisabledInvariants,
} from '../contract.ts'

/**
 * Embeds one protocol in another's step: groups of nodes each run the inner protocol among themselves. This file
 * only translates. An inner message is wrapped in an outer one with its group's name. Timers, tables and
 * `persisted` tags carry that name too, so a node may be in several groups. Notes are wrapped, and an inner reply
 * goes to the outer step instead of a client. The inner protocol's invariants and durability rules are checked for
 * each group separately.
 */
export interface Group {
  /** Unique in the cluster, without a dot. */
  readonly name: string
  /** The nodes that run the inner protocol, in order. */
  readonly members: readonly NodeId[]
}

/** A wrapped inner message, such as `Raft.AppendEntries` of the group `s1`. */
export interface GroupMessage<P extends string, M extends Message> extends Message {
  readonly type: `${P}.${M['type']}`
  readonly group: string
  readonly message: M
}

/** A wrapped note of an inner node. */
export interface GroupNote extends Note {
  readonly kind: 'group'
  readonly group: string
  readonly note: Note
}

/** An inner node's reply to a command or query from the outer step. */
export interface GroupReply {
  readonly client: string
  readonly seq: number
  readonly reply: Reply
}

/** The tag of an inner write; the outer protocol's own tags have no `group`. */
export interface GroupDone {
  readonly group: string
  readonly done: Json
}

/** A node's state in one group. */
export interface Member<S> {
  readonly group: Group
  readonly state: S
}

/** The adapter between an outer protocol and its inner one. */
export class Nested<P extends string, S, M extends Message> {
  /** The prefix of inner message types. */
  readonly prefix: P
  readonly inner: Protocol<S, M>

  constructor(prefix: P, inner: Protocol<S, M>) {
    this.prefix = prefix
    this.inner = inner
  }

  /** Creates a node's state in a group. `protocol` is the inner protocol with the group's own state machine. */
  create(
    group: Group,
    protocol: Pick<Protocol<S, M>, 'create'>,
    { context, config, disk }: { context: NodeContext; config: Config; disk: DiskImage },
  ): Member<S> {
    const inner = { ...context, nodes: group.members, config, mutant: null }
    return { group, state: protocol.create(inner, diskOf(disk, group.name)) }
  }

  /** Steps a member. Its effects go to `out`, and its replies are returned. */
  step(
    member: Member<S>,
    input: Input<M>,
    out: { push(effect: Effect<GroupMessage<P, M>, GroupNote>): unknown },
  ): GroupReply[] {
    const replies: GroupReply[] = []
    const { name } = member.group
    for (const effect of this.inner.step(member.state, input)) {
      switch (effect.kind) {
        case 'persist': {
          const writes = effect.writes.map((write) => ({ ...write, table: `${name}.${write.table}` }))
          const { done } = effect
          out.push(
            done === undefined
              ? { kind: 'persist', writes }
              : { kind: 'persist', writes, done: { group: name, done } },
          )
          break
        }
        case 'send':
          out.push({ ...effect, message: this.wrap(name, effect.message) })
          break
        case 'reply':
          replies.push({ client: effect.client, seq: effect.seq, reply: effect.reply })
          break
        case 'setTimer':
        case 'cancelTimer':
          out.push({ ...effect, timer: `${name}.${effect.timer}` })
          break
        case 'note':
          out.push({ kind: 'note', note: { kind: 'group', group: name, note: effect.note } })
          break
        default:
          return unreachable(effect)
      }
    }
    return replies
  }

  /** A member's wait, with the outer protocol's names for messages and timers. The inner rules are not its own. */
  waitOf({ group, state }: Member<S>, subject: WaitSubject): Wait | null {
    const wait = this.inner.waitOf?.(state, subject) ?? null
    if (wait === null) return null
    const outer = (source: WaitSource): WaitSource => {
      if (source.kind === 'timer') return { ...source, timer: `${group.name}.${source.timer}` }
      if (source.kind !== 'node') return source
      return { ...source, messages: source.messages.map((type) => `${this.prefix}.${type}`) }
    }
    return {
      ...wait,
      text: textFor('wait.shared.inGroup', { wait: wait.text, group: group.name }),
      rule: null,
      sources: wait.sources.map(outer),
      alsoEndedBy: wait.alsoEndedBy.map(outer),
    }
  }

  wrap(group: string, message: M): GroupMessage<P, M> {
    return { type: `${this.prefix}.${message.type as M['type']}`, group, message }
  }

  /** True for a message of the inner protocol. */
  isInner(message: Message): message is GroupMessage<P, M> {
    return message.type.startsWith(`${this.prefix}.`)
  }

  /** The inner durability rules, checked against the sender's rows of the message's group. */
  durability(rule: (inner: string) => string): DurabilityRule[] {
    return this.inner.durability.map((innerRule) => ({
      message: `${this.prefix}.${innerRule.message}`,
      rule: rule(innerRule.rule),
      missing: (message, disk, sender, to) => {
        const { group, message: inner } = message as GroupMessage<P, M>
        return innerRule.missing(inner, diskOf(disk, group), sender, to)
      },
    }))
  }
}

/** The information that an outer protocol supplies so that inner invariants can be checked on its groups. */
export interface InnerView<P extends string, S, M extends Message> {
  readonly nested: Nested<P, S, M>
  groups(context: ClusterContext): readonly Group[]
  /** The inner protocol as that group runs it: its state machine may be the group's own. */
  protocolOf(group: Group, context: ClusterContext): Pick<Protocol<S, M>, 'invariants'>
  configOf(context: ClusterContext): Config
}

/** The inner protocol's invariants over the outer trace. Each runs one fold per group. */
export function innerInvariants<P extends string, S, M extends Message>(
  view: InnerView<P, S, M>,
  rule: (inner: string) => string,
): Invariant[] {
  return view.nested.inner.invariants.map((innerInvariant, index) => ({
    ...innerInvariant,
    rule: rule(innerInvariant.rule),
    begin(context) {
      const trace = groupTraceOf(context, () => view.groups(context))
      const folds = trace.groups.map((group) => {
        const inner = trace.contextOf(group, () => view.configOf(context))
        return view.protocolOf(group, context).invariants[index]!.begin(inner)
      })
      return {
        observe(event) {
          for (const { index: at, event: seen } of trace.observe(event)) {
            const violation = folds[at]!.observe(seen)
            if (violation !== null) return violation
          }
          return null
        },
        end: () => folds.map((fold) => fold.end()).find((found) => found !== null) ?? null,
      }
    },
  }))
}

/** All invariants of a run see the same event in turn, so its translation is cached until the next. */
interface GroupTrace {
  readonly groups: readonly Group[]
  /** The group as a cluster of its own, the same for all invariants. */
  contextOf(group: Group, configOf: () => Config): ClusterContext
  /** The groups that an event concerns, by index, each with the event translated to that group's trace. */
  observe(event: TraceEvent): readonly { readonly index: number; readonly event: TraceEvent }[]
}

const groupTraces = new WeakMap<ClusterContext, GroupTrace>()

function groupTraceOf(context: ClusterContext, groupsOf: () => readonly Group[]): GroupTrace {
  const cached = groupTraces.get(context)
  if (cached !== undefined) return cached
  const groups = groupsOf()
  let last: TraceEvent | null = null
  let translated: { index: number; event: TraceEvent }[] = []
  const contexts = new Map<Group, ClusterContext>()
  const trace: GroupTrace = {
    groups,
    contextOf(group, configOf) {
      return contexts.getOrInsertComputed(group, () => ({
        ...context,
        nodes: group.members,
        config: configOf(),
      }))
    },
    observe(event) {
      if (event === last) return translated
      last = event
      translated = groups.flatMap((group, index) => {
        const inner = innerEvent(event, group)
        return inner === null ? [] : [{ index, event: inner }]
      })
      return translated
    },
  }
  groupTraces.set(context, trace)
  return trace
}

/** Translates an event to the group's own trace; null if it does not concern the group. */
export function innerEvent(event: TraceEvent, { name, members }: Group): TraceEvent | null {
  switch (event.kind) {
    case 'sent': {
      const { group, message } = event.message as Partial<GroupMessage<string, Message>>
      return group === name && message !== undefined && event.message.type.includes('.')
        ? { ...event, message }
        : null
    }
    case 'noted': {
      const note = event.note as GroupNote
      return note.kind === 'group' && note.group === name ? { ...event, note: note.note } : null
    }
    case 'fired':
      return event.timer.startsWith(`${name}.`)
        ? { ...event, timer: event.timer.slice(name.length + 1) }
        : null
    case 'wrote':
      return members.includes(event.node) ? { ...event, writes: innerWrites(event, name) } : null
    case 'invoked':
    case 'completed':
    case 'delivered':
    case 'dropped':
    case 'injected':
    case 'healed':
      // The inner protocol's clients are part of the outer step, and its invariants read sends, not deliveries.
      return null
    default:
      return 'node' in event && members.includes(event.node) ? event : null
  }
}

function innerWrites({ writes }: EventOf<'wrote'>, group: string): DurableWrite[] {
  const prefix = `${group}.`
  return writes
    .filter(({ table }) => table.startsWith(prefix))
    .map((write) => ({ ...write, table: write.table.slice(prefix.length) }))
}

/** A group's rows, with the inner protocol's names for its tables. */
function diskOf(disk: DiskImage, group: string): DiskImage {
  const prefix = `${group}.`
  return new Map(
    [...disk].flatMap(([table, rows]): [string, Map<number | string, Json>][] =>
      table.startsWith(prefix) ? [[table.slice(prefix.length), rows]] : [],
    ),
  )
}

/**
 * Encode a command or a query for a group's state machine as an `Operation`, the only form that the inner protocol
 * carries.
 */
export const commandOperation = (group: string, command: Json): Operation => ({
  f: 'append',
  key: group,
  value: command,
})
export const queryOperation = (group: string): Operation => ({ f: 'read', key: group })

/** The settings of an embedded Raft: its defaults, with those that the outer protocol offers. */
export function raftConfig(defaults: Config, config: { readonly [name: string]: unknown }): Config {
  return {
    ...defaults,
    heartbeatMs: Number(config['heartbeatMs']),
    electionTimeoutMs: Number(config['electionTimeoutMs']),
    snapshotEvery: Number(config['snapshotEvery']),
  }
}

/** The invariants of the groups' Raft that do not apply under the outer protocol's settings. */
export function innerDisabledInvariants(raft: ProtocolInfo, outer: Config): DisabledInvariants {
  const config = raftConfig(completeConfig(raft.configFields, {}), outer)
  return raft.disabledInvariants?.({ config, workload: 'kv', interventions: [] }) ?? {}
}
