import type { Json } from '../../base/json.ts'
import type { Operation, Reply, WorkloadId } from '../operation.ts'
import { abbreviateStore } from '../display/node-view.ts'
import { execute, restoreStore, storeFor, storeSnapshot, type Store } from './store.ts'

/**
 * A deterministic state machine for consensus to replicate (Schneider 1990). A machine other than the key-value
 * store receives its commands as `append` and its queries as `read`.
 */
export interface StateMachine<S> {
  readonly create: () => S
  /** Applies one operation in place and returns the reply. It must be deterministic. */
  readonly execute: (state: S, operation: Operation) => Reply
  /** Plain data; `restore` gives an equal state. */
  readonly snapshot: (state: S) => Json
  readonly restore: (snapshot: Json) => S
  /** The state for display. */
  readonly show: (state: S) => { readonly [key: string]: Json }
}

/** The machine that serves a workload, over a bank of that size. */
export type MachineFor<S> = (workload: WorkloadId, accounts?: number) => StateMachine<S>

/** The key-value store that all client workloads use. */
export function storeMachine(workload: WorkloadId, accounts?: number): StateMachine<Store> {
  return {
    create: () => storeFor(workload, accounts),
    execute,
    snapshot: storeSnapshot,
    restore: restoreStore,
    show: (store) => abbreviateStore(store.values),
  }
}
