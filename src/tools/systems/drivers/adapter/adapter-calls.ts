/** The messages between Faultline and the process that runs an adapter: one JSON value per line. */
import type { ProbeResult } from '../../core/experiment/health.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Operation, Reply, WorkloadId } from '../../../../core/model/operation.ts'
import type { SystemNote } from '../../../../core/model/external/system-note.ts'
import type { Config } from '../../../../core/protocol/contract.ts'
import type { DescribedSystem } from '../../../../core/protocol/_external/system-manifest.ts'
import type { CatalogueText } from '../../../../core/text/catalogue-text.ts'

/** Starts each line for Faultline. Other lines are what the adapter printed. */
export const lineMark = '\u001e'

/** An adapter as data, for one choice of settings. */
export interface AdapterDescription extends Omit<DescribedSystem, 'network' | 'canPause'> {
  readonly ports: readonly string[]
  readonly install: string | null
  readonly addressing: 'shared' | 'per-peer'
  readonly hasForm: boolean
  readonly startTimeoutMs: number
}

export type Ports = { readonly [name: string]: number }

export interface ClusterLayout {
  readonly host: string
  readonly config: Config
  readonly workload: WorkloadId
  readonly lockStallMs: number
  readonly nodes: readonly {
    readonly name: NodeId
    readonly folder: string
    readonly listen: Ports
    /** By the index of the peer. */
    readonly dial: readonly Ports[]
  }[]
}

export interface NodeCommand {
  readonly command: readonly string[]
  readonly env?: { readonly [name: string]: string } | undefined
}

export interface Role {
  readonly leads: boolean
  readonly epoch: number
}

/** `user` names the owner of a connection to the node: a client, or a task of Faultline. It is opened on demand. */
export interface AdapterCalls {
  ping(): null
  describe(config: Config): AdapterDescription
  setLayout(layout: ClusterLayout): null
  prepare(node: NodeId): null
  commands(node: NodeId): readonly NodeCommand[]
  connect(node: NodeId, user: string): null
  form(node: NodeId, user: string): null
  role(node: NodeId, user: string): Role | null
  act(node: NodeId, user: string, action: string): null
  perform(node: NodeId, user: string, operation: Operation): Reply
  /** A read outside the history. */
  probe(node: NodeId, user: string, read: Operation): ProbeResult
  /** Abandons the user's call. If it was sent, the connection is replaced, so that a late reply is never misread. */
  cancel(node: NodeId, user: string): null
  /** Closes every connection to the node. */
  disconnect(node: NodeId): null
  /** Ends the `exec` with that id. */
  finishExec(id: number, error: string | null): null
}

export type CallMessage = readonly [id: number, name: keyof AdapterCalls, ...args: unknown[]]

export type AdapterMessage =
  | { readonly kind: 'returned'; readonly id: number; readonly value: unknown }
  /** The adapter's code threw, which it may do while a node is unavailable. */
  | { readonly kind: 'threw'; readonly id: number; readonly error: string }
  /** The adapter is wrong, so repeating the call is pointless. */
  | { readonly kind: 'invalid'; readonly id: number; readonly problem: CatalogueText }
  | { readonly kind: 'exec'; readonly id: number; readonly node: NodeId; readonly command: readonly string[] }
  | { readonly kind: 'note'; readonly note: SystemNote }
