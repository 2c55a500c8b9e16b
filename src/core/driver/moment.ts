import type { PrngPlace } from '../base/prng.ts'
import type { LastingFault } from '../fault/kinds/kind-of-fault.ts'
import type { MessageRule } from '../fault/message-rules.ts'
import type { ClockSetting } from '../model/clock-setting.ts'
import type { DiskImage } from '../model/durable.ts'
import type { Address, ClientId, NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { Operation } from '../model/operation.ts'
import type { GateMoment } from '../node/gate.ts'

/** A node at one instant. What a recorded run is stepped again from (`KeptNode`) has all of it. */
export interface NodeMoment {
  readonly isUp: boolean
  readonly isPaused: boolean
  /** Counts its lives, from 1; 0: it has never been up. */
  readonly incarnation: number
  /** What `memoryOf` gives; null while it is down. */
  readonly memory: unknown
  readonly clock: ClockSetting
  /** What is safe on its disk. */
  readonly disk: DiskImage
  /** What waits for the disk. A message that needs no write was only about to leave. */
  readonly gate: GateMoment
  /** When each timer is due, in microseconds by the node's own clock. */
  readonly timers: ReadonlyMap<string, number>
  /** Where the stream is from which it draws them; null: it has drawn none yet. */
  readonly chance: PrngPlace | null
}

export interface ClientMoment {
  /** Its process number for the operation under way, or for the next one. */
  readonly process: number
  /** How many operations it has asked for so far. */
  readonly asked: number
  /** The last of them, while it waits for the answer. */
  readonly pending: { readonly operation: Operation; readonly sinceUs: number } | null
}

/** A message on its way. */
export interface MessageMoment {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly message: Message
  /** A traitor sent it in that node's name. */
  readonly as?: NodeId
  /** When it arrives; null: it is held until somebody lets it go. Absent: it was on a real wire, which does not say. */
  readonly dueUs?: number | null
}

/** What hands can reach at one instant. Times in microseconds. */
export interface InFlight {
  readonly atUs: number
  /** Earliest first; `dueUs` null: held. */
  readonly messages: readonly MessageMoment[]
  /** `dueUs` by the node's own clock. */
  readonly timers: readonly { readonly node: NodeId; readonly timer: string; readonly dueUs: number }[]
}

/** A whole run at one instant, live or simulated. Shares its data with the run: to be read, or copied. */
export interface Moment {
  /** Microseconds since the run's start. */
  readonly atUs: number
  /** The last event so far, and the highest number of a message. */
  readonly seq: number
  readonly messageCount: number
  readonly nodes: ReadonlyMap<NodeId, NodeMoment>
  readonly clients: ReadonlyMap<ClientId, ClientMoment>
  /** Earliest first, where that is known; a message that comes twice stands here twice. */
  readonly underWay: readonly MessageMoment[]
  /** What is to be done to messages that will be sent. */
  readonly rules: readonly MessageRule[]
  /** Those that last, by the names that the trace gives them. */
  readonly faults: ReadonlyMap<string, LastingFault>
  /** How many have begun so far. */
  readonly faultCount: number
}
