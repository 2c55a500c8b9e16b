/** The thread of one incarnation of a live node. */
import { required } from '../../../core/base/assert.ts'
import { unreachable } from '../../../core/base/unreachable.ts'
import { firstUnrepairableRow } from '../../../core/model/damage.ts'
import type { DiskImage } from '../../../core/model/durable.ts'
import type { NodeSettings } from '../../../core/protocol/_parts/settings-change.ts'
import type { Protocol } from '../../../core/protocol/contract.ts'
import { AddressBook } from '../cross-thread/address-book.ts'
import { diskFailure, isLockError } from './disk-failure.ts'
import { isCorruptionError, NodeDisk } from './node-disk.ts'
import { keyAuthenticator } from '../cross-thread/node-keys.ts'
import { NodeLoop } from './node-loop.ts'
import { watchProcessor } from './processor-wait.ts'
import { Recorder } from '../cross-thread/recorder.ts'
import { runClock } from '../cross-thread/run-clock.ts'
import { SharedState } from '../cross-thread/shared-state.ts'
import type { NodeCommand, NodeReport, NodeThreadData, Wire } from '../cross-thread/thread-message.ts'
import { Wires } from '../cross-thread/wires.ts'
import { standInAuthenticator } from '../../../core/simulator/stand-in-authenticator.ts'

/** Opens the disk, waits for the start signal, then follows the control thread's commands. */
export class NodeThread {
  readonly #data: NodeThreadData
  readonly #protocol: Protocol
  readonly #report: (message: NodeReport) => void
  readonly #takeCommands: (() => void) | undefined
  /** Null if the node refuses to start with this disk, or has already started. */
  #opened: { readonly disk: NodeDisk; readonly image: DiskImage } | null = null
  /** Settings that have arrived before the start, in place of the run's initial ones. */
  #settings: NodeSettings | null = null
  #loop: NodeLoop | null = null
  #wires: Wires | null = null

  constructor(
    data: NodeThreadData,
    protocol: Protocol,
    report: (message: NodeReport) => void,
    takeCommands?: () => void,
  ) {
    this.#data = data
    this.#takeCommands = takeCommands
    this.#protocol = protocol
    this.#report = report
    try {
      const disk = new NodeDisk(data.file, protocol.tables, data.pagesMax)
      // A node that goes on running does not read its disk.
      const image = data.from === undefined ? disk.load() : new Map()
      const row = data.from === undefined ? firstUnrepairableRow(image) : null
      if (row === null) this.#opened = { disk, image }
      else report({ kind: 'refused', row })
    } catch (error) {
      if (isLockError(error)) report({ kind: 'refused', row: null, isLocked: true })
      else if (isCorruptionError(error)) report({ kind: 'refused', row: null })
      else throw error
    }
  }

  onCommand(command: NodeCommand): void {
    switch (command.kind) {
      case 'start':
        return this.#begin(command.startNs, command.wires)
      case 'connect':
        return this.#wires?.connect(command.wire)
      case 'administer':
        return this.#loop?.administer(command.command, command.move)
      case 'fire':
        return this.#loop?.fireEarly(command.timer, command.move)
      case 'configure':
        this.#settings = command.settings
        return this.#loop?.configure(command.settings)
      case 'refresh':
        return this.#loop?.refresh()
      case 'describe':
        return this.#reportView()
      default:
        return unreachable(command)
    }
  }

  #reportView(): void {
    const view = this.#loop?.view() ?? null
    if (view !== null)
      this.#report({ kind: 'view', view, timers: this.#loop!.timers, ...this.#loop!.activity(view) })
  }

  #begin(startNs: bigint, channels: readonly Wire[]): void {
    const {
      node,
      incarnation,
      nodes,
      clients,
      ring,
      recording,
      written,
      config,
      workload,
      accounts,
      mutant,
      seed,
      keys,
    } = this.#data
    const addressBook = new AddressBook(nodes, clients)
    const shared = new SharedState(this.#data.shared)
    const clock = runClock(startNs, shared.halt)
    const recorder = new Recorder(ring, clock, recording, written)
    const wires = new Wires({
      thread: node,
      lastId: this.#data.lastId,
      incarnation,
      addressBook,
      shared,
      recorder,
      isKilled: () => shared.isKilled(node, incarnation),
      wake: () => this.#loop?.wake(),
    })
    for (const wire of channels) wires.connect(wire)
    const self = addressBook.nodeOf(node)
    const authenticator = keys === null ? standInAuthenticator(self, seed) : keyAuthenticator(keys)
    const context = {
      self,
      nodes: this.#data.initialNodes,
      config,
      workload,
      accounts,
      mutant,
      authenticator,
      ...this.#settings,
    }
    const fail = (error: Error): void =>
      this.#report({ kind: 'failed', ...diskFailure(self, error), isInjected: 'isInjected' in error })
    const { disk, image } = required(this.#opened, `${self} has opened its disk.`)
    this.#opened = null
    const protocol = this.#protocol
    this.#wires = wires
    const setup = { protocol, context, node, incarnation, seed, disk, shared, recorder, wires, fail }
    const onHeld = (moments: readonly string[]): void => this.#report({ kind: 'held', moments })
    const { from } = this.#data
    const onLock = (state: 'waiting' | 'free'): void => this.#report({ kind: 'lock', state })
    const loop = new NodeLoop(
      { ...setup, beforePause: () => this.#reportView(), onHeld, onLock, takeCommands: this.#takeCommands },
      image,
      from,
    )
    this.#loop = loop
    if (from === undefined) loop.start(this.#settings !== null)
    else loop.wake()
    watchProcessor(
      { clock, halt: shared.halt },
      () => loop.busyUs,
      (waitedUs) => loop.reportStarvation(waitedUs),
    )
  }
}
