/** Converts the state of a replayed run to JSON for display. */
import type { Json } from '../base/json.ts'
import { monotonicTime, realSpan } from '../fault/node-clock.ts'
import type { DiskImage } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { LogRow } from '../model/display/node-view.ts'
import type { SentMessage } from '../trace/messages-in-flight.ts'
import { divergenceOf, type Divergence } from './divergence.ts'
import type { Replayer } from './replayer.ts'
import type { ReplayedNode } from './replayed-node.ts'
import { savedStateToJson } from '../code/state-json.ts'
import type { CodeNodeSnapshot } from '../protocol/_user-code/code-machine.ts'

/** A node's state at one point in a run. */
export interface DisplayNode {
  readonly node: NodeId
  readonly up: boolean
  readonly paused: boolean
  /** The translation key of the role. Null while the node is down, like `state`. */
  readonly role: string | null
  /** The protocol state, with maps as objects and sets as arrays. */
  readonly state: Json
  /** The tail of the log, oldest first; empty if the protocol has none. */
  readonly log: readonly LogRow[]
  /** The durable data: table → key → value. */
  readonly tables: { readonly [table: string]: { readonly [key: string]: Json } }
}

/** The state of a whole run at one point in time. */
export interface DisplaySnapshot {
  readonly atUs: number
  readonly nodes: readonly DisplayNode[]
  /** The messages in flight, oldest first. */
  readonly underWay: readonly SentMessage[]
  /** Pending timers with their deadlines in run time, earliest first. */
  readonly timers: readonly { readonly node: NodeId; readonly timer: string; readonly dueUs: number }[]
  /** The nodes that diverged from the trace. They have no `state`, `log` or timers. */
  readonly divergence?: Divergence
}

/** The state after the events that the replayer has consumed, none of which is later than `atUs`. */
export function toDisplaySnapshot(replayer: Replayer, atUs: number): DisplaySnapshot {
  const { nodes, inFlight } = replayer
  return {
    atUs,
    ...divergenceOf(replayer),
    nodes: [...nodes].map(([node, replayed]) => toDisplayNode(node, replayed)),
    underWay: inFlight,
    timers: [...nodes]
      .flatMap(([node, replayed]) => timersOf(node, replayed, atUs))
      .sort((a, b) => a.dueUs - b.dueUs),
  }
}

function toDisplayNode(node: NodeId, replayed: ReplayedNode): DisplayNode {
  const view = replayed.view()
  const { isUp: up, isPaused: paused, disk } = replayed.replayState
  return {
    node,
    up,
    paused,
    role: view?.role ?? replayed.role(),
    state: stateToJson(replayed.memory),
    log: view?.log ?? [],
    tables: tablesToJson(disk),
  }
}

function tablesToJson(disk: DiskImage): DisplayNode['tables'] {
  return Object.fromEntries([...disk].map(([table, rows]) => [table, Object.fromEntries(rows)]))
}

function timersOf(
  node: NodeId,
  { replayState }: ReplayedNode,
  atUs: number,
): DisplaySnapshot['timers'][number][] {
  const localUs = monotonicTime(replayState.clock, atUs)
  return [...replayState.timers].map(([timer, dueUs]) => ({
    node,
    timer,
    dueUs: atUs + realSpan(replayState.clock, dueUs - localUs),
  }))
}

/** Converts protocol state to JSON: maps become objects, sets become arrays, and functions are omitted. */
function stateToJson(value: unknown): Json {
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json
  if ('isReported' in value && 'saved' in value) return codeStateToJson(value as CodeNodeSnapshot)
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([key, item]) => [String(key), stateToJson(item)]))
  if (Array.isArray(value) || value instanceof Set || ArrayBuffer.isView(value))
    return [...(value as Iterable<unknown>)].map(stateToJson)
  const members = Object.entries(value).filter(
    ([, member]) => member !== undefined && typeof member !== 'function',
  )
  return Object.fromEntries(members.map(([name, member]) => [name, stateToJson(member)]))
}

function codeStateToJson({ saved, failure }: CodeNodeSnapshot): Json {
  return saved === null ? (failure?.message ?? null) : savedStateToJson(saved.state)
}
