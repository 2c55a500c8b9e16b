/** The messages between the control thread and the other threads. */
import type { MessagePort } from 'node:worker_threads'
import type { DetectorSettings } from '../../../core/detect/settings.ts'
import type { Continuation } from '../../../core/driver/continuation.ts'
import type { RuleCounts, NetworkRule } from '../../../core/fault/network.ts'
import type { ClientContract } from '../../../core/model/clients/client-contract.ts'
import type { Row } from '../../../core/model/durable.ts'
import type { NodeId, ClientId } from '../../../core/model/identity.ts'
import type { InterventionAction, InterventionResult } from '../../../core/model/intervention.ts'
import type { AdminCommand } from '../../../core/model/input.ts'
import type { NodeActivity } from '../../../core/model/display/node-activity.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import type { WorkloadId } from '../../../core/model/operation.ts'
import type { NodeSettings } from '../../../core/protocol/_parts/settings-change.ts'
import type { Config } from '../../../core/protocol/contract.ts'
import type { MessageSnapshot, InFlight, NodeSnapshot } from '../../../core/driver/run-snapshot.ts'
import type { Recording } from '../../../core/trace/recording.ts'
import type { WorkloadSettings } from '../../../core/workload/workload.ts'
import type { NodeKeys } from './node-keys.ts'
import type { SharedBuffers } from './shared-state.ts'
import type { ProtocolCode } from '../../../core/code/manifest.ts'
import type { Placement } from '../../../core/model/settings/sites.ts'
import type { IdentifiedIntervention, IdentifiedMove } from '../../../core/trace/move-row.ts'

/** The initial data of every thread. */
export interface ThreadData {
  /** The number of node addresses, which leaves room for the nodes that may be added. */
  readonly nodes: number
  readonly initialNodes: readonly NodeId[]
  readonly clients: number
  readonly shared: SharedBuffers
  readonly ring: SharedArrayBuffer
  readonly recording: Recording
  readonly seed: number
  readonly placement: Placement
  readonly hasFifoLinks: boolean
  /** The highest message id of the run that is continued. */
  readonly lastId?: number | undefined
}

export interface NodeThreadData extends ThreadData {
  readonly node: number
  readonly incarnation: number
  /** The version of the last write of earlier incarnations. */
  readonly written: number
  readonly file: string
  readonly pagesMax: number | null
  readonly protocol: ProtocolReference
  readonly config: Config
  readonly workload: WorkloadId
  readonly accounts: number | undefined
  readonly mutant: string | null
  /** Null after a simulated prefix, whose signatures must still verify. */
  readonly keys: NodeKeys | null
  /** Set if the thread continues an incarnation of another run. */
  readonly from?: NodeSnapshot | undefined
}

export interface ClientThreadData extends ThreadData {
  readonly workload: WorkloadSettings
  readonly contract: ClientContract
  /** See `RunSetup.readsEveryKey`. */
  readonly readsEveryKey?: boolean | undefined
}

/** A protocol cannot be posted, so a thread loads it by id, from a module or from source. */
export interface ProtocolReference {
  readonly id: string
  /** The URL of a module that exports `protocol`; null for a built-in protocol. */
  readonly module: string | null
  /** A user's protocol, with the seed of its `ctx.random()`. It runs in the sandbox. */
  readonly custom?: { readonly code: ProtocolCode; readonly seed: number }
  /** The failure detector to run alongside it, or null. */
  readonly detector: DetectorSettings | null
  /** The nodes report their timers and reasons, for the screen. */
  readonly isWatched?: boolean
}

export interface Wire {
  readonly thread: number
  /** That of the node at its other end. The switch and the clients have none. */
  readonly incarnation?: number | undefined
  readonly port: MessagePort
}

/** Commands for any thread. */
export type ThreadCommand =
  | { readonly kind: 'start'; readonly startNs: bigint; readonly wires: readonly Wire[] }
  | { readonly kind: 'connect'; readonly wire: Wire }
  /** Check the shared state, which may require a pause or have another speed. */
  | { readonly kind: 'refresh' }

export type NodeCommand =
  | ThreadCommand
  /** A fault's command has no `move`. */
  | {
      readonly kind: 'administer'
      readonly command: AdminCommand
      readonly move?: IdentifiedMove | undefined
    }
  /** Fire a pending timer now. */
  | { readonly kind: 'fire'; readonly timer: string; readonly move: IdentifiedMove }
  | { readonly kind: 'configure'; readonly settings: NodeSettings }
  | { readonly kind: 'describe' }

export type NodeReport =
  | { readonly kind: 'ready' }
  | {
      readonly kind: 'view'
      readonly view: NodeView
      readonly timers: InFlight['timers']
      readonly activity?: NodeActivity
    }
  | {
      readonly kind: 'failed'
      readonly sentence: string
      readonly reason: string
      readonly isInjected: boolean
    }
  /** The node has held the run: at the key moments with these ids, or (none) for a step. */
  | { readonly kind: 'held'; readonly moments: readonly string[] }
  /** A commit waits for another program's lock, or no longer does. */
  | { readonly kind: 'lock'; readonly state: 'waiting' | 'free' }
  /** The node cannot read that row and does not start. `isLocked`: another program keeps it out of its file. */
  | { readonly kind: 'refused'; readonly row: Row | null; readonly isLocked?: true }

export type MessageIntervention = InterventionAction & { readonly kind: 'handle' | 'intercept' }

export type ClientIntervention = InterventionAction & { readonly kind: 'ask' | 'traffic' }

/** The messages in flight according to the trace of a paused run, and the time of the pause. */
export interface PausedState {
  readonly atUs: number
  readonly messages: readonly MessageSnapshot[]
}

export type SwitchCommand =
  | ThreadCommand
  | { readonly kind: 'addRule'; readonly id: string; readonly rule: NetworkRule }
  | { readonly kind: 'setLinks'; readonly id: string; readonly links: NetworkRule['links'] }
  | { readonly kind: 'place'; readonly client: ClientId; readonly home: NodeId }
  | { readonly kind: 'removeRule'; readonly id: string }
  | ({ readonly kind: 'continue' } & Pick<Continuation, 'messagesInFlight' | 'rules'>)
  /** The response to `act` or `list` carries the same number. */
  | {
      readonly kind: 'act'
      readonly number: number
      readonly intervention: MessageIntervention
      readonly move: IdentifiedIntervention
      readonly pausedState: PausedState | null
    }
  | { readonly kind: 'list'; readonly number: number; readonly pausedState: PausedState | null }
  /** The run resumes after a pause. */
  | { readonly kind: 'resume' }
  /** The workload phase has ended, and with it all interventions on messages. */
  | { readonly kind: 'releaseHeld' }

export type SwitchReport =
  | { readonly kind: 'ready' }
  | { readonly kind: 'counted'; readonly id: string; readonly counts: RuleCounts }
  | {
      readonly kind: 'acted'
      readonly number: number
      readonly result: InterventionResult<MessageIntervention>
    }
  | { readonly kind: 'listed'; readonly number: number; readonly messages: readonly MessageSnapshot[] }

export type ClientCommand =
  | ThreadCommand
  | { readonly kind: 'begin' }
  | ({ readonly kind: 'continue' } & Pick<Continuation, 'clients' | 'applied'>)
  | { readonly kind: 'reset'; readonly node: NodeId }
  | { readonly kind: 'act'; readonly intervention: ClientIntervention; readonly move: IdentifiedMove }
  /** The protocol's settings or the cluster's nodes have changed. */
  | { readonly kind: 'configure'; readonly contract: ClientContract; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'finish'; readonly postponedUs: number }

export type ClientReport =
  | { readonly kind: 'ready' }
  | { readonly kind: 'finished' }
  /** A client has held the run for a step. */
  | { readonly kind: 'held' }
