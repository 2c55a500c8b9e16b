import type { Prng } from '../../base/prng.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Fault, FaultAction, FaultKind, LinkTarget, Target } from '../../model/fault.ts'
import type { AdminCommand } from '../../model/input.ts'
import type { FaultEffect } from '../../trace/fault-effect.ts'
import type { Actuator } from '../actuator.ts'
import type { BetrayalCounts } from '../byzantine.ts'
import type { NetworkRule } from '../network.ts'
import type { Cut } from '../partition.ts'

export type ActionOf<K extends FaultKind> = Extract<FaultAction, { readonly kind: K }>

/** What people are told of it, in one language; `{targets}` and `{text}` say whom it strikes. */
export interface FaultWords {
  readonly name: string
  readonly about: string
  readonly begins: string
  readonly ends: string
  /** As a clause of a run's headline, of `{nodes}` and their `{count}`. */
  readonly had: string
  /** Words that only this kind needs, by their whole keys: `fault.field.stepMs`, the names of its choices. */
  readonly more?: Readonly<Record<string, string>>
}

/** What a fault has to do with. Orders are requests of an operator. */
export type FaultGroup = 'node' | 'network' | 'disk' | 'clock' | 'order'

/** A setting of a fault besides whom it strikes: what files are held against, and what forms show. */
export type FaultField = {
  readonly name: string
  /** What it is when a file leaves it out; null: nothing. Absent: a file must say it. */
  readonly otherwise?: number | null
  /** It counts only where the choice before it is that one. */
  readonly onlyFor?: string
  /** No form offers it. */
  readonly isForFiles?: true
} & (
  | {
      readonly kind: 'number'
      /** `share`: from 0 to 1, for people in percent. */
      readonly unit: 'ms' | '%' | 'kB/s' | 'share'
      readonly min: number
      readonly max: number
      /** What a form begins with. */
      readonly usual: number
    }
  /** `words`: where its choices have their names, and below `.about` what they mean. */
  | {
      readonly kind: 'choice'
      readonly choices: readonly string[]
      readonly usual: string
      readonly words: string
    }
  /** One of the protocol's tables; forms begin with none of them. */
  | { readonly kind: 'table'; readonly usual: '' }
)

export const probability: FaultField = {
  kind: 'number',
  name: 'probability',
  unit: 'share',
  min: 0,
  max: 1,
  usual: 0.3,
}

/** A time of up to a minute. */
export function milliseconds(name: string, usual: number, otherwise?: number | null): FaultField {
  const unsaid = otherwise === undefined ? {} : { otherwise }
  return { kind: 'number', name, unit: 'ms', min: 0, max: 60_000, usual, ...unsaid }
}

/** A fault that lasts, as plain data. */
export interface LastingFault<A extends FaultAction = Fault> {
  readonly fault: A
  readonly sinceUs: number
  /** The nodes that its selector stood for, and how a partition parts them all. */
  readonly targets: readonly NodeId[]
  readonly sides: Cut['sides']
}

/** The same with what it has done so far. */
export interface ActiveFault<A extends FaultAction = Fault> extends LastingFault<A> {
  readonly hasRule: boolean
  /** When a supervisor restarted a target, the fault notwithstanding. */
  readonly returnedUs: Map<NodeId, number>
  readonly betrayedBefore: BetrayalCounts
  /** Where it strikes by turns: how often it has struck a node or let one go. */
  turnCount: number
  writesLost: number
  commandsGiven: number
}

/** Whose links a fault of the network hits. */
export interface Reach {
  readonly targets: readonly NodeId[]
  readonly nodes: readonly NodeId[]
  /** Where each client lives. */
  readonly homes: ReadonlyMap<ClientId, NodeId>
  readonly prng: Prng
}

/** What a fault may do to a cluster, and what it must know of the others that last. */
export interface Scene {
  readonly actuator: Actuator
  readonly isUp: (node: NodeId) => boolean
  /** Who leads; nobody, or one. */
  readonly leader: () => readonly NodeId[]
  /** What all faults of that kind that last want of the node. */
  readonly lasting: <K extends FaultKind>(kind: K, node: NodeId) => readonly ActionOf<K>[]
  /** The old life of a node is known to be over. */
  readonly died: (node: NodeId) => void
  /** From 0 to 1, by the run's seed. */
  readonly luck: () => number
  /** Starts a node, unless another fault keeps it down or a supervisor has it in hand. */
  readonly release: (node: NodeId) => void
}

/** What a storm draws its faults from. */
export interface StormLuck {
  readonly chance: Prng
  /** From 0.05 to 0.4. It is drawn for every fault, so that known seeds keep their storms. */
  readonly probability: number
  readonly node: () => Target
  readonly links: () => LinkTarget
  readonly traitors: readonly Target[]
}

/** What a fault takes from nodes that go on. What is absent it leaves them. */
export interface Strain {
  /** Of the messages, from 0 to 1. */
  readonly lostShare?: number
  /** What a step may have to wait; infinite: nobody can say beforehand. */
  readonly lateMs?: number
}

/** One kind of fault, whole: what it is called, how it strikes, how it ends and what it reports. */
export interface KindOfFault<K extends FaultKind = FaultKind> {
  readonly words: { readonly en: FaultWords; readonly 'zh-CN': FaultWords }
  /** Where forms offer it. */
  readonly group: FaultGroup
  /** `target`, `links`, or the two sides of a partition. */
  readonly strikes: 'nodes' | 'links' | 'sides'
  /** Its nodes serve nobody while it lasts, or perhaps never again. Absent: they go on. */
  readonly absence?: 'while it lasts' | 'for good'
  /** No other fault's end starts its nodes while it lasts. */
  readonly keepsDown?: true
  /** It is beyond every fault model that this kind is beyond. */
  readonly akinTo?: FaultKind
  /** What a node must understand to take this order. */
  readonly command?: AdminCommand['kind']
  /** It changes what a disk had called safe: the weakest checks that notice it, and whether a node's second disk stays whole. */
  readonly damage?: { readonly noticedBy: 'checksums' | 'ledger'; readonly sparesMirror: boolean }
  /** Absent: it has no settings. */
  readonly fields?: readonly FaultField[]
  /** For the fault budget; absent: none. */
  strain?(fault: ActionOf<K>): Strain
  /** The kind by which fault models go, where its settings make it as harmless as another one. */
  countsAs?(fault: ActionOf<K>): FaultKind
  /** A random one, without its times. */
  draw(luck: StormLuck): Omit<ActionOf<K>, 'kind'>
  /** What the network does while it lasts; null: nothing. */
  network?(
    fault: ActionOf<K>,
    reach: Reach,
  ): { readonly rule: NetworkRule; readonly sides?: Cut['sides'] } | null
  /** It strikes its nodes one after the other: each for so long, with a gap before the next. Absent: all at once, to its end. */
  turns?(fault: ActionOf<K>): { readonly forMs: number; readonly gapMs: number }
  /** Strikes a node. */
  begin?(active: ActiveFault<ActionOf<K>>, node: NodeId, scene: Scene): void
  /** Lets go of a node. Others that last may hold it still. */
  end?(fault: ActionOf<K>, node: NodeId, scene: Scene): void
  /** Makes a node do what all of this kind that last come to: when one begins or ends, and when a run goes on from a moment. */
  uphold?(node: NodeId, scene: Scene): void
  /** What it did, besides what the network counted. */
  effect?(active: ActiveFault<ActionOf<K>>, nowUs: number, actuator: Actuator): Partial<FaultEffect>
  /** The same with what chance decided about it, which must not be drawn again. */
  asDrawn?(lasting: LastingFault<ActionOf<K>>): ActionOf<K>
}
