/** Maps addresses, threads and links to small integers. */
import { required } from '../../../core/base/assert.ts'
import {
  clientIds,
  nodeIds,
  isOwnClient,
  type Address,
  type ClientId,
  type NodeId,
} from '../../../core/model/identity.ts'

/**
 * Address numbers list the nodes first, then the workload's clients, then one for all own clients. Thread numbers list
 * one thread per node, then one for all clients.
 */
export class AddressBook {
  readonly nodes: readonly NodeId[]
  readonly clients: readonly ClientId[]
  readonly #numbers: ReadonlyMap<Address, number>

  constructor(nodeCount: number, clientCount: number) {
    this.nodes = nodeIds(nodeCount)
    this.clients = clientIds(clientCount)
    this.#numbers = new Map([...this.nodes, ...this.clients].map((address, number) => [address, number]))
  }

  get threadCount(): number {
    return this.nodes.length + 1
  }

  get clientThread(): number {
    return this.nodes.length
  }

  /** Undefined for an unknown address. */
  numberOf(address: Address): number | undefined {
    return this.#numbers.get(address) ?? (isOwnClient(address) ? this.#numbers.size : undefined)
  }

  threadOf(address: Address): number | undefined {
    const number = this.numberOf(address)
    return number === undefined ? undefined : Math.min(number, this.clientThread)
  }

  nodeOf(thread: number): NodeId {
    return required(
      this.nodes[thread],
      `Thread ${thread} is not a node; there are ${this.nodes.length} nodes.`,
    )
  }

  /** The index of a directed link. */
  linkOf(from: Address, to: Address): number {
    const count = this.#numbers.size + 1
    return this.#number(from) * count + this.#number(to)
  }

  get linkCount(): number {
    return (this.#numbers.size + 1) ** 2
  }

  #number(address: Address): number {
    return required(this.numberOf(address), `There is no address ${address}.`)
  }
}
