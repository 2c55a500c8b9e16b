import { prng, type Prng } from '../../../core/base/prng.ts'
import { Traitor } from '../../../core/fault/byzantine.ts'
import type { DiskImage } from '../../../core/model/durable.ts'
import { ownTime, timed, trueClock } from '../../../core/fault/node-clock.ts'
import type { Request } from '../../../core/model/envelope.ts'
import { isClient } from '../../../core/model/identity.ts'
import type { AdminCommand, UntimedInput } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/node-view.ts'
import { isRoleNote } from '../../../core/model/note.ts'
import { Gate, type NodeDriver } from '../../../core/node/gate.ts'
import { durableView } from '../../../core/node/durable-view.ts'
import type { NodeContext, Protocol } from '../../../core/protocol/contract.ts'
import type { InFlight } from '../../../core/driver/moment.ts'
import type { Happening } from '../../../core/trace/event.ts'
import type { NodeDisk } from './node-disk.ts'
import { NodeTimers } from './node-timers.ts'
import type { Recorder } from './recorder.ts'
import type { SharedState } from './shared-state.ts'
import type { Arrival, Wires } from './wires.ts'

export interface NodeLoopSetup {
  readonly protocol: Protocol
  readonly context: NodeContext
  /** Number of the node and of its life. */
  readonly node: number
  readonly incarnation: number
  readonly seed: number
  readonly disk: NodeDisk
  readonly shared: SharedState
  readonly recorder: Recorder
  readonly wires: Wires
  /** The disk refuses: the node can promise nothing any more and has stopped. */
  readonly fail: (error: Error) => void
}

/** Turns that may follow each other before other work of the thread (alarms, orders) gets its chance. */
const turnsInARow = 8

/** How long lazy writes wait for others, in milliseconds: under load the next ones come sooner. */
const lazyMs = 5

/**
 * The life of one node. A turn takes everything that has come in, steps all of it, and makes one transaction of all
 * writes: group commit comes by itself under load.
 *
 * Invariant: what a persist comes before leaves only after the commit has returned, has really happened, and this life
 * had not been told to die by then.
 */
export class NodeLoop {
  readonly #setup: NodeLoopSetup
  readonly #timers: NodeTimers
  readonly #chance: Prng
  readonly #state: unknown
  readonly #gate: Gate
  #orders: AdminCommand[] = []
  /** Timers that somebody wants to go off now. */
  #hastened: string[] = []
  /** Somebody waits for one of the writes, or they have waited long enough. */
  #isDue = false
  #lazyAlarm: NodeJS.Timeout | null = null
  /** By the node's own clock. */
  #nowUs = 0
  #clock = trueClock
  /** -1: the node has not looked at it yet. */
  #clockVersion = -1
  #betrayal = ''
  #isAwake = false
  #isStopped = false
  #hasChanged = true
  #inTurnsMs = 0

  /** `image`: what the disk holds. */
  constructor(setup: NodeLoopSetup, image: DiskImage) {
    this.#setup = setup
    this.#timers = new NodeTimers(() => this.wake())
    this.#chance = prng(setup.seed, `timers ${setup.context.self} ${setup.incarnation}`)
    this.#state = setup.protocol.create(setup.context, image)
    this.#gate = new Gate(this.#driver(), { written: setup.recorder.written })
  }

  start(): void {
    this.#turn(() => {
      this.#lookUp()
      this.#step({ kind: 'started' })
    })
    this.wake()
  }

  /** There is something to do: a turn will come. */
  wake(): void {
    if (this.#isAwake || this.#isStopped) return
    this.#isAwake = true
    setImmediate(() => this.#run())
  }

  administer(command: AdminCommand): void {
    this.#orders.push(command)
    this.wake()
  }

  /** Lets a timer go off now, if it is still set. */
  hasten(timer: string): void {
    this.#hastened.push(timer)
    this.wake()
  }

  get timers(): InFlight['timers'] {
    const { self: node } = this.#setup.context
    return [...this.#timers.all].map(([timer, dueUs]) => ({ node, timer, dueUs }))
  }

  /** The node for people; null when nothing has happened since the last time. */
  view(): NodeView | null {
    if (!this.#hasChanged || this.#isStopped) return null
    this.#hasChanged = false
    const { protocol, disk } = this.#setup
    return durableView(protocol.describe(this.#state), protocol.log, {
      waiting: this.#gate.writes,
      has: (table, key) => disk.has(table, key),
    })
  }

  /** How long its turns have taken so far, with everything that the thread waited for in them. */
  get inTurnsUs(): number {
    return this.#inTurnsMs * 1000
  }

  /** The machine gave the node no processor for that long. */
  starved(waitedUs: number): void {
    this.#tell({ kind: 'starved', node: this.#setup.context.self, waitedUs })
  }

  #run(): void {
    const fromMs = performance.now()
    this.#isAwake = false
    let turns = 0
    do this.#turn(() => this.#takeInputs())
    while (this.#isDue && ++turns < turnsInARow && !this.#isStopped)
    if (this.#isDue) this.wake()
    this.#inTurnsMs += performance.now() - fromMs
  }

  #turn(act: () => void): void {
    const { recorder, shared, node } = this.#setup
    if (this.#isStopped) return
    shared.halt.wait()
    if (shared.isPaused(node)) this.#sleep()
    recorder.begin()
    act()
    this.#flush()
    if (this.#isDue) {
      if (!this.#commit()) return this.#stop()
      // What is safe now is told at once, and leaves together with what waited for it.
      for (const { done } of this.#gate.open(this.#gate.written))
        if (done !== undefined) this.#step({ kind: 'persisted', done })
      this.#flush()
    } else if (this.#gate.writes.length > 0) this.#commitLater()
    recorder.end()
    this.#timers.arm(this.#nowUs, this.#clock.rate)
  }

  /** The thread really blocks; whatever comes in waits in the ports. */
  #sleep(): void {
    const { shared, node, context } = this.#setup
    this.#tell({ kind: 'paused', node: context.self })
    shared.waitWhilePaused(node)
    this.#tell({ kind: 'resumed', node: context.self })
  }

  /** Records something between turns. */
  #tell(happening: Happening): void {
    const { recorder } = this.#setup
    recorder.begin()
    recorder.stamp()
    recorder.record(happening)
    recorder.end()
  }

  /** Takes the time, by the node's own clock, and learns whether it is a traitor. */
  #lookUp(): void {
    const { recorder, shared, node, context } = this.#setup
    const realUs = Math.floor(recorder.stamp())
    const version = shared.clockVersion(node)
    if (version !== this.#clockVersion) {
      const clock = shared.clock(node)
      if (clock !== null) [this.#clock, this.#clockVersion] = [clock, version]
      recorder.record({ kind: 'woke', node: context.self, clock: this.#clock })
    }
    this.#nowUs = Math.max(this.#nowUs, ownTime(this.#clock, realUs))
    const kinds = shared.betrayal(node)
    if (kinds.join() === this.#betrayal) return
    this.#betrayal = kinds.join()
    this.#gate.traitor ??= this.#newTraitor()
    this.#gate.traitor.behave(kinds)
  }

  #newTraitor(): Traitor {
    const { protocol, context, seed, shared, node, incarnation } = this.#setup
    const { self, nodes, authenticator } = context
    return new Traitor({
      self,
      nodes,
      authenticator,
      twist: protocol.twist?.bind(protocol) ?? null,
      chance: prng(seed, incarnation === 1 ? `traitor ${self}` : `traitor ${self} ${incarnation}`),
      counts: shared.betrayed(node),
    })
  }

  #takeInputs(): void {
    const { recorder, wires, context } = this.#setup
    const arrivals = wires.collect()
    // The time is taken after the mail: nothing in it was sent later.
    this.#lookUp()
    for (const arrival of arrivals) this.#onArrival(arrival)
    const orders = this.#orders
    this.#orders = []
    for (const command of orders) {
      recorder.record({ kind: 'administered', node: context.self, command })
      this.#step({ kind: 'administered', command })
    }
    for (const timer of this.#hastened.splice(0)) this.#fireAhead(timer)
    // Timers come last: news that lay in the mail (a heartbeat) may still cancel one that is overdue.
    for (
      let timer = this.#timers.takeDue(this.#nowUs);
      timer !== null;
      timer = this.#timers.takeDue(this.#nowUs)
    ) {
      recorder.record({ kind: 'fired', node: context.self, timer })
      this.#step({ kind: 'fired', timer })
    }
  }

  #fireAhead(timer: string): void {
    const { recorder, context } = this.#setup
    const intervention = { kind: 'fire', node: context.self, timer } as const
    const isSet = this.#timers.all.has(timer)
    recorder.record({ kind: 'intervened', deed: intervention, ...(isSet ? {} : { isVain: true }) })
    if (isSet) this.#timers.set(timer, 0)
  }

  #onArrival(arrival: Arrival): void {
    const { recorder, shared, node } = this.#setup
    // Each message has a time of its own then.
    if (shared.waitFor(node, 'stepUs')) this.#lookUp()
    const { id, from, to, message, fate, as } = arrival
    if (fate !== 'delivered') {
      recorder.dropped(id, from, to, 'stale')
      return
    }
    recorder.delivered(arrival)
    if (isClient(from)) {
      const { seq, operation } = message as Request
      this.#step({ kind: 'requested', client: from, seq, operation })
    } else this.#step({ kind: 'received', from: as ?? from, message })
  }

  #step(input: UntimedInput): void {
    this.#hasChanged = true
    this.#gate.overhear(input)
    this.#gate.carryOut(this.#setup.protocol.step(this.#state, timed(input, this.#clock, this.#nowUs)))
  }

  #driver(): NodeDriver {
    const { recorder, shared, wires, node, context } = this.#setup
    const { self } = context
    return {
      persist: (write, isLazy) => {
        recorder.wrote(self, write)
        if (!isLazy) this.#isDue = true
      },
      send: (to, message, as) => wires.send(self, to, message, as),
      setTimer: ({ timer, fromUs, toUs }) =>
        this.#timers.set(timer, this.#nowUs + this.#chance.integer(fromUs, toUs)),
      cancelTimer: (timer) => this.#timers.cancel(timer),
      note: (note) => {
        if (isRoleNote(note)) shared.claim(node, note.leads, note.epoch)
        recorder.record({ kind: 'noted', node: self, note })
      },
    }
  }

  #flush(): void {
    const { recorder, wires } = this.#setup
    if (!wires.hasMail) return
    recorder.stamp()
    wires.flush()
  }

  #commitLater(): void {
    this.#lazyAlarm ??= setTimeout(() => {
      this.#isDue = true
      this.wake()
    }, lazyMs)
  }

  /** One transaction for all writes so far. False: this life is over. */
  #commit(): boolean {
    const { disk, recorder, shared, node, incarnation, context } = this.#setup
    this.#isDue = false
    if (this.#lazyAlarm !== null) clearTimeout(this.#lazyAlarm)
    this.#lazyAlarm = null
    recorder.publish()
    try {
      const code = shared.diskError(node)
      if (code !== null)
        throw Object.assign(new Error('the disk rejected the write'), { code, isInjected: true })
      if (!disk.commit(this.#gate.writes, this.#gate.written)) return false
      shared.waitFor(node, 'syncDelayUs')
    } catch (error) {
      this.#setup.fail(error as Error)
      return false
    }
    if (shared.isKilled(node, incarnation)) return false
    // The node hears of it at this very moment, so that the trace says when it did.
    this.#lookUp()
    recorder.record({ kind: 'synced', node: context.self, upTo: this.#gate.written })
    return true
  }

  #stop(): void {
    this.#isStopped = true
    this.#timers.stop()
    this.#setup.recorder.end()
  }
}
