import type { Json } from '../../base/json.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Operation, TransactionStep, WorkloadId } from '../../model/operation.ts'
import type { EventOf } from '../../trace/event.ts'
import { CollectionHistory } from './collection-history.ts'
import { CounterHistory } from './counter-history.ts'
import type { Access, Call, KeyHistory, Loss, Observation, ReplicaEvidence } from './key-history.ts'
import { RegisterHistory } from './register-history.ts'

/** The data type of each workload's keys; null where a read does not identify the writes that it reflects. */
export const dataTypes: { readonly [W in WorkloadId]: (() => KeyHistory) | null } = {
  register: () => new RegisterHistory(),
  kv: () => new RegisterHistory(),
  'rw-register': () => new RegisterHistory(),
  counter: () => new CounterHistory(),
  // As in Jepsen's set-full.
  set: () => new CollectionHistory('last'),
  lock: () => new CollectionHistory('every'),
  'list-append': () => new CollectionHistory('every'),
  'or-set': () => new CollectionHistory('every'),
  siblings: () => new CollectionHistory('every'),
  // A published entry must reach every subscriber.
  log: () => new CollectionHistory('any'),
  bank: null,
  decree: null,
  members: null,
  broadcast: null,
  custom: null,
  echo: null,
  'unique-ids': null,
  kafka: null,
}

/** The replicas of a real system may still lag at the final reads, so the last of them does not decide alone. */
export const systemDataTypes: typeof dataTypes = { ...dataTypes, set: () => new CollectionHistory('every') }

interface KeyState {
  /** Null after an operation of another data type (sent manually); the key is ignored from then on. */
  history: KeyHistory | null
  /** The last operation of each client on the key, if it was a successful read. */
  readonly lastReads: Map<ClientId, Observation>
}

/** One key access of an operation. `step` is its index in a transaction, else null. */
interface Part {
  readonly access: Access
  readonly step: number | null
  /** Each append of a transaction has its own, so that it counts as a write. */
  readonly call: Call
}

/** Finds stale reads and lost writes in the clients' history, key by key. */
export class ClientAnomalies {
  readonly #create: () => KeyHistory
  readonly #keys = new Map<string, KeyState>()
  readonly #open = new Map<string, readonly Part[]>()

  constructor(create: () => KeyHistory) {
    this.#create = create
  }

  invoked({ client, op, operation, seq, timeUs }: EventOf<'invoked'>): void {
    const call: Call = { client, op, operation, seq, callUs: timeUs, returnUs: Infinity, hasFailed: false }
    const parts = partsOf(operation, call)
    this.#open.set(`${client}/${op}`, parts)
    for (const part of parts) {
      const { access } = part
      const state = this.#keys.getOrInsertComputed(access.key, () => ({
        history: this.#create(),
        lastReads: new Map(),
      }))
      state.lastReads.delete(client)
      if (state.history?.invoke(access, part.call) === false) state.history = null
    }
  }

  /** Returns the stalest observation of the operation, or null if it read nothing. */
  completed({ client, op, outcome, value, timeUs }: EventOf<'completed'>): Observation | null {
    const id = `${client}/${op}`
    const parts = this.#open.get(id)
    this.#open.delete(id)
    if (parts === undefined || outcome === 'info') return null
    const f = parts[0]?.access.f
    for (const { call } of parts) {
      call.hasFailed = outcome === 'fail' || ((f === 'cas' || f === 'remove') && value !== true)
      if (!call.hasFailed) call.returnUs = timeUs
    }
    let stalest: Observation | null = null
    for (const { access, step, call } of parts) {
      const { history, lastReads } = this.#keys.get(access.key)!
      const result: Json | undefined =
        step === null ? value : (value as readonly TransactionStep[] | null)?.[step]?.[2]
      const observation = result === undefined ? null : (history?.complete(access, call, result) ?? null)
      if (observation === null) continue
      lastReads.set(client, observation)
      if ((observation.staleSinceUs ?? Infinity) <= (stalest?.staleSinceUs ?? Infinity)) stalest = observation
    }
    return stalest
  }

  /** The losses of the keys for which there is evidence either way. Final reads are invoked at `workUntilUs` or later. */
  losses(workUntilUs: number, replicas: ReplicaEvidence): Loss[] {
    const losses: Loss[] = []
    for (const { history, lastReads } of this.#keys.values()) {
      if (history === null) continue
      const finalReads = [...lastReads.values()]
        .filter(({ read }) => read.callUs >= workUntilUs)
        .sort((a, b) => a.read.seq - b.read.seq)
      const loss = history.loss(finalReads, replicas)
      if (finalReads.length > 0 || loss.calls.length > 0) losses.push(loss)
    }
    return losses
  }
}

/**
 * Splits an operation into key accesses. For a transaction, omits reads of its own writes and writes that it
 * overwrites.
 */
function partsOf(operation: Operation, call: Call): Part[] {
  if (operation.f !== 'txn') return 'key' in operation ? [{ access: operation, step: null, call }] : []
  const parts: Part[] = []
  for (const [step, [f, key, value]] of operation.steps.entries()) {
    const isInternal = operation.steps.some(
      (other, index) => other[0] === 'w' && other[1] === key && (f === 'r' ? index < step : index > step),
    )
    if (isInternal) continue
    const access: Access = f === 'r' ? { f: 'read', key } : { f: f === 'w' ? 'write' : f, key, value }
    parts.push({ step, access, call: f === 'append' ? { ...call } : call })
  }
  return parts
}
