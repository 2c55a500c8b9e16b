import type { Json } from '../base/json.ts'
import type { DurableWrite, Row } from '../model/durable.ts'
import type { ClockSetting } from '../model/settings/clock-setting.ts'
import type { InterventionAction } from '../model/intervention.ts'
import type { Note } from '../model/effect.ts'
import type { Address, ClientId, NodeId } from '../model/identity.ts'
import type { AdminCommand } from '../model/input.ts'
import type { Message } from '../model/message.ts'
import type { Operation, Outcome } from '../model/operation.ts'
import type { CatalogueText } from '../text/catalogue-text.ts'
import type { Answer } from '../model/verdict.ts'
import type { FaultEffect } from './fault-effect.ts'
import type { Injection } from './injection.ts'
import type { UnknownReason, ViolationKind } from '../model/results/finding.ts'

/**
 * The reason why a message was not delivered. `cut`: a partition dropped it. `loss`: it was lost at random. `down`: the
 * receiver was down. `stale`: it came from an earlier incarnation of the sender. `hand`: an intervention dropped it.
 */
export type DropReason = 'cut' | 'loss' | 'down' | 'stale' | 'hand'

/** The outcome of a disk's damage, in rows. */
export interface DiskFindings {
  /** The writes that turn the durable data into what the node reads. */
  readonly writes: readonly DurableWrite[]
  /** Damaged rows that were detected and passed to the protocol as damage marks. */
  readonly marked: number
  /** Damaged rows that were detected and restored from the mirror. */
  readonly mended: number
  /** Rows that were corrupt, stale or missing without being detected. */
  readonly unnoticed: number
}

/**
 * An event without its sequence number and time. Every driver emits these, and readers of the trace do not know
 * which. `wrote` is a persist effect passed to the disk; `synced` means that all of the node's writes up to that
 * version are durable. Versions increase by one per `wrote` of a node and continue across restarts. `crashed.lost`
 * lists the versions that were not durable. `completed` ends the `invoked` with the same client and op.
 */
export type TraceEventBody =
  /** In a live run, `tookUs` is the time on the wall clock until the node had read its database, with any wait for its thread. */
  | {
      readonly kind: 'started'
      readonly node: NodeId
      readonly incarnation: number
      readonly tookUs?: number
    }
  | {
      readonly kind: 'crashed'
      readonly node: NodeId
      readonly incarnation: number
      readonly lost: readonly number[]
      /**
       * The reason why the node stopped by itself, such as an exception caused by a Byzantine message. Omitted if a
       * fault stopped the node.
       */
      readonly reason?: string
    }
  | { readonly kind: 'wiped'; readonly node: NodeId }
  /** A starting node has read its disk, and the contents differ from what was written. */
  | ({ readonly kind: 'damaged'; readonly node: NodeId } & DiskFindings)
  /** A node refuses to start, because of a row that it cannot repair or (null) a disk that cannot be read at all. */
  | { readonly kind: 'refused'; readonly node: NodeId; readonly row: Row | null }
  /** The supervisor restarts a node, `waitedUs` after it learned of the crash. The node's `started` event follows. */
  | {
      readonly kind: 'supervised'
      readonly node: NodeId
      readonly decision: 'restart'
      readonly waitedUs: number
    }
  /** The supervisor has seen `deaths` crashes within its period, and restarts no more nodes. */
  | {
      readonly kind: 'supervised'
      readonly node: NodeId
      readonly decision: 'give-up'
      readonly deaths: number
    }
  /**
   * The machine was busy: the node was runnable and waited `waitedUs` for a processor. No fault causes this. In a run
   * of processes, `node` may be `Faultline`, which relays their messages.
   */
  | { readonly kind: 'starved'; readonly node: NodeId; readonly waitedUs: number }
  /** A live run's clock has this speed from now on. All times in the trace are on that clock. */
  | { readonly kind: 'paced'; readonly speed: number }
  | { readonly kind: 'paused'; readonly node: NodeId }
  | { readonly kind: 'resumed'; readonly node: NodeId }
  | {
      readonly kind: 'sent'
      readonly id: number
      readonly from: Address
      readonly to: Address
      readonly message: Message
      /** The node that a Byzantine sender impersonated, which the receiver takes for the sender. */
      readonly as?: NodeId
    }
  | {
      readonly kind: 'delivered'
      readonly id: number
      readonly from: Address
      readonly to: Address
      /**
       * The delivered content, if `sent` does not determine it: the message was duplicated (each copy has this and
       * `as`) or modified in flight.
       */
      readonly message?: Message
      readonly as?: NodeId
      /** The `more` flag of the input that this request became. */
      readonly more?: true
    }
  | {
      readonly kind: 'dropped'
      readonly id: number
      readonly from: Address
      readonly to: Address
      readonly reason: DropReason
    }
  | { readonly kind: 'fired'; readonly node: NodeId; readonly timer: string }
  /** An operator command reached the node, manually or from the fault schedule. */
  | { readonly kind: 'administered'; readonly node: NodeId; readonly command: AdminCommand }
  /**
   * The node's clock setting, recorded at its first clock reading after a start or a change. Without such an event, the
   * clock shows the run's time.
   */
  | {
      readonly kind: 'woke'
      readonly node: NodeId
      readonly clock: ClockSetting
    }
  /**
   * A live node has these settings from now on. Each thread takes those of an intervention between two of its own
   * steps, and records them again when it restarts.
   */
  | {
      readonly kind: 'configured'
      readonly node: NodeId
      readonly config: { readonly [name: string]: number | boolean | string }
      readonly mutant: string | null
      /** The cluster's nodes, including the added ones. */
      readonly nodes: readonly NodeId[]
    }
  /** A manual or scheduled intervention (`deed`). `isVain` is set if it had no target and no effect. */
  | { readonly kind: 'intervened'; readonly deed: InterventionAction; readonly isVain?: true }
  | {
      readonly kind: 'wrote'
      readonly node: NodeId
      readonly version: number
      readonly writes: readonly DurableWrite[]
    }
  /** In a live run, `tookUs` is the duration of SQLite's commit on the wall clock, without any injected delay. */
  | { readonly kind: 'synced'; readonly node: NodeId; readonly upTo: number; readonly tookUs?: number }
  | { readonly kind: 'noted'; readonly node: NodeId; readonly note: Note }
  | {
      readonly kind: 'invoked'
      readonly client: ClientId
      /** Jepsen's process: a client gets a new number after an operation of unknown outcome. */
      readonly process: number
      /** The client's number for this operation, from 1; retries keep it. */
      readonly op: number
      readonly operation: Operation
    }
  | {
      readonly kind: 'completed'
      readonly client: ClientId
      readonly process: number
      readonly op: number
      readonly outcome: Outcome
      /** The result when `ok`, else null. */
      readonly value: Json
      /** The reason for a `fail` or `info` outcome, else null. */
      readonly reason: string | null
    }
  /** The result of the simulator's liveness monitor, reached at `atUs`. The last event of a run that has one. */
  | {
      readonly kind: 'monitored'
      readonly answer: Answer
      /** The kind of violation, or the reason for `unknown`. Releases up to 0.3.0 did not record it. */
      readonly finding?: ViolationKind | UnknownReason
      readonly sentence: CatalogueText
      readonly atUs: number
      /** The time at which the prolonged workload ended and the final reads began. */
      readonly workloadEndUs: number
    }
  | ({ readonly kind: 'injected'; readonly fault: string; readonly faultKind: string } & Injection)
  | {
      readonly kind: 'healed'
      readonly fault: string
      readonly faultKind: string
      readonly effect: FaultEffect
    }

/**
 * An event with its position in the trace: `seq` counts from 1 without gaps, and `timeUs`, the time since the run's
 * start, never decreases.
 */
export type TraceEvent = TraceEventBody & { readonly seq: number; readonly timeUs: number }

export type EventKind = TraceEvent['kind']
export type EventOf<K extends EventKind> = TraceEvent & { readonly kind: K }
