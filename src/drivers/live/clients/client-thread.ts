/** The main loop of the thread that runs the clients. */
import { unreachable } from '../../../core/base/unreachable.ts'
import { AddressBook } from '../cross-thread/address-book.ts'
import { Recorder } from '../cross-thread/recorder.ts'
import { runClock } from '../cross-thread/run-clock.ts'
import { SharedState } from '../cross-thread/shared-state.ts'
import type { ClientCommand, ClientReport, ClientThreadData, Wire } from '../cross-thread/thread-message.ts'
import { Wires } from '../cross-thread/wires.ts'
import { ClientController } from './client-controller.ts'

/** Waits for the start signal, then follows the control thread's commands. */
export class ClientThread {
  readonly #data: ClientThreadData
  readonly #report: (message: ClientReport) => void
  #controller: ClientController | null = null
  #wires: Wires | null = null

  constructor(data: ClientThreadData, report: (message: ClientReport) => void) {
    this.#data = data
    this.#report = report
  }

  onCommand(command: ClientCommand): void {
    switch (command.kind) {
      case 'start':
        return this.#open(command.startNs, command.wires)
      case 'connect':
        return this.#wires?.connect(command.wire)
      case 'refresh':
        return this.#controller?.wake()
      case 'begin':
        return this.#controller?.begin()
      case 'continue':
        return this.#controller?.continueFrom(command)
      case 'reset':
        return this.#controller?.reset(command.node)
      case 'act':
        return this.#controller?.act(command.intervention, command.move)
      case 'configure':
        return this.#controller?.configure(command.contract, command.nodes)
      case 'finish':
        return this.#controller?.finish(command.postponedUs)
      default:
        return unreachable(command)
    }
  }

  #open(startNs: bigint, channels: readonly Wire[]): void {
    const { nodes, clients, ring, recording, workload, contract, readsEveryKey, seed, placement } = this.#data
    const addressBook = new AddressBook(nodes, clients)
    const shared = new SharedState(this.#data.shared)
    const { halt } = shared
    const recorder = new Recorder(ring, runClock(startNs, halt), recording)
    const wires = new Wires({
      thread: addressBook.clientThread,
      incarnation: 1,
      lastId: this.#data.lastId,
      addressBook,
      shared,
      recorder,
      isKilled: () => false,
      wake: () => this.#controller?.wake(),
    })
    for (const wire of channels) wires.connect(wire)
    const onFinished = (): void => this.#report({ kind: 'finished' })
    this.#wires = wires
    this.#controller = new ClientController({
      addressBook,
      nodes: this.#data.initialNodes,
      workload,
      contract,
      readsEveryKey,
      seed,
      placement,
      recorder,
      wires,
      halt,
      onFinished,
      onHeld: () => this.#report({ kind: 'held' }),
    })
  }
}
