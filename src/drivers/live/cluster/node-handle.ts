import { diskStops, type DiskFaultState } from '../../../core/disk/disk-fault-state.ts'
import type { DiskLayer } from '../../../core/disk/disk-layer.ts'
import type { Harm, RowHarm } from '../../../core/disk/medium.ts'
import type { Row } from '../../../core/model/durable.ts'
import type { Betrayal } from '../../../core/model/fault.ts'
import { resetClock, trueClock, type ClockChange } from '../../../core/fault/node-clock.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { AdminCommand } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/node-view.ts'
import type { InFlight } from '../../../core/driver/moment.ts'
import type { Happening } from '../../../core/trace/event.ts'
import { databaseFile, wipeDatabase } from './data-folder.ts'
import { readSafeVersion } from './database-reader.ts'
import type { SharedState } from './shared-state.ts'
import type { NodeOrder, NodeReport, NodeThreadData } from './thread-message.ts'
import { startThread, type Thread } from './thread.ts'

export interface NodeHandleSetup {
  readonly node: number
  readonly id: NodeId
  readonly dataFolder: string
  readonly disk: DiskLayer
  readonly shared: SharedState
  /** What a life is born with, but for its number and versions. */
  readonly data: Omit<NodeThreadData, 'incarnation' | 'written'>
  readonly emit: (happening: Happening) => void
  /** Opens when the run begins: the first lives wait for each other here. */
  readonly gate: Promise<void>
  /** The thread is ready: connects it and lets it go. */
  readonly join: (thread: Thread<NodeOrder>) => void
  /** The thread is gone: disconnects it, and gives the version of the last write that it told of. */
  readonly leave: () => number
  /** A life ended with this sentence, not by a fault. */
  readonly problem: (sentence: string) => void
  /** It is gone for good, its end written down. */
  readonly stopped: () => void
}

interface Life {
  readonly incarnation: number
  readonly thread: Thread<NodeOrder>
  hasStarted: boolean
  /** It will not serve with what it found on its disk. */
  refusal: { readonly row: Row | null } | null
}

/**
 * One node through all its lives. Orders to die are carried out at once; everything else about lives happens in
 * turn, so that no life begins before the one before it has really ended.
 */
export class NodeHandle {
  readonly id: NodeId
  readonly #setup: NodeHandleSetup
  #life: Life | null = null
  /** Between the order to start and the end of that life; what selectors and faults take for being there. */
  #isWanted = false
  #incarnation = 0
  #written = 0
  #safe = 0
  /** Number of the last order to start or to die: a start that has been overtaken does not happen. */
  #order = 0
  #turn: Promise<void> = Promise.resolve()
  view: NodeView | null = null
  #timers: InFlight['timers'] = []
  /** Resolves when the first life has loaded, or failed to. */
  readonly loaded: Promise<void>
  #setLoaded: () => void = () => undefined

  constructor(setup: NodeHandleSetup) {
    this.#setup = setup
    this.id = setup.id
    this.loaded = new Promise((resolve) => (this.#setLoaded = resolve))
  }

  get isUp(): boolean {
    return this.#setup.shared.isUp(this.#setup.node)
  }

  get isPaused(): boolean {
    return this.isUp && this.#setup.shared.isPaused(this.#setup.node)
  }

  /** Resolves when everything ordered so far is done. */
  get settled(): Promise<void> {
    return this.#turn
  }

  /** Begins a new life, if there is none; it goes when `join` is called for it. */
  start(): void {
    if (this.#isWanted) return
    this.#isWanted = true
    const order = ++this.#order
    this.#inTurn(() => this.#begin(order))
  }

  /** `lost` is told how many writes were not safe, when that is known. `reason`: it stopped by itself. */
  crash(wipe: boolean, lost: (writes: number) => void, reason: string | null = null): void {
    const { shared, node, dataFolder, disk, emit } = this.#setup
    this.#kill()
    shared.forgetPause(node)
    this.#inTurn(async () => {
      lost(await this.#bury(reason))
      disk.losePower()
      if (!wipe) return
      wipeDatabase(dataFolder, this.id)
      disk.beginAnew()
      this.#safe = this.#written
      emit({ kind: 'wiped', node: this.id })
    })
  }

  /** In turn, as all that is done to the disk: a crash before this one still finds it as it was then. */
  ailDisk(change: Partial<DiskFaultState>): void {
    const { shared, node, disk } = this.#setup
    this.#inTurn(async () => {
      disk.ail(change)
      shared.setDisk(node, disk.ailment)
    })
  }

  harmDisk(harm: Harm): void {
    this.#inTurn(async () => this.#setup.disk.harm(harm))
  }

  hideHarm(harm: RowHarm): void {
    const { disk } = this.#setup
    this.#inTurn(async () => (this.#life === null ? disk.harm(harm) : disk.hide(harm)))
  }

  /** True: its disk is damaged, and it has stopped to recover from that as from a crash. */
  scrub(): boolean {
    if (!this.isUp || !this.#setup.disk.isHarmed) return false
    this.crash(false, () => undefined, diskStops.scrubbed)
    return true
  }

  pause(): void {
    const { shared, node } = this.#setup
    if (!this.#isWanted) return
    shared.setPaused(node, true)
    this.#life?.thread.post({ kind: 'look' })
  }

  resume(): void {
    this.#setup.shared.setPaused(this.#setup.node, false)
  }

  /** Those that the node had set when it last told. */
  get timers(): InFlight['timers'] {
    return this.isUp ? this.#timers : []
  }

  fire(timer: string): void {
    this.#life?.thread.post({ kind: 'fire', timer })
  }

  administer(command: AdminCommand): void {
    this.#life?.thread.post({ kind: 'administer', command })
  }

  betray(kinds: readonly Betrayal[]): void {
    const { shared, node } = this.#setup
    shared.setBetrayal(node, kinds)
    this.#life?.thread.post({ kind: 'look' })
  }

  /** The machine's clock: it outlives the lives. */
  setClock(nowUs: number, change: ClockChange): void {
    const { shared, node } = this.#setup
    shared.setClock(node, resetClock(shared.clock(node) ?? trueClock, nowUs, change))
    this.#life?.thread.post({ kind: 'look' })
  }

  describe(): void {
    if (this.isUp && !this.isPaused) this.#life?.thread.post({ kind: 'describe' })
  }

  /** The run is over: ends the thread without telling of it. */
  async close(): Promise<void> {
    this.#kill()
    await this.#turn.catch(() => undefined)
    await this.#life?.thread.worker.terminate()
    this.#life = null
  }

  #kill(): void {
    this.#isWanted = false
    this.#order++
    // The flag comes first: a thread that is being terminated may still run for a while, and must post nothing.
    this.#setup.shared.kill(this.#setup.node, this.#incarnation)
    void this.#life?.thread.worker.terminate()
  }

  async #begin(order: number): Promise<void> {
    const { data, join, emit, shared, node, gate, disk } = this.#setup
    if (order === this.#order && disk.isHarmed) await this.#examine()
    if (order !== this.#order) return
    if (disk.ailment.failsReads) return this.#refuse(null)
    const incarnation = ++this.#incarnation
    const thread = startThread<NodeOrder, NodeReport>(
      'node',
      { ...data, incarnation, written: this.#written } satisfies NodeThreadData,
      (report) => this.#onReport(incarnation, report),
      (error) => this.#onError(incarnation, error),
    )
    const life: Life = { incarnation, thread, hasStarted: false, refusal: null }
    this.#life = life
    await Promise.race([thread.ready, thread.exited]).catch(() => undefined)
    this.#setLoaded()
    await gate
    if (order !== this.#order) return
    if (life.refusal !== null) return this.#refuse(life.refusal.row)
    life.hasStarted = true
    this.view = null
    this.#timers = []
    shared.comeUp(node, incarnation)
    emit({ kind: 'started', node: this.id, incarnation })
    join(thread)
  }

  async #examine(): Promise<void> {
    const { disk, data, emit } = this.#setup
    // This thread needs the protocols for nothing else, and starts sooner without them.
    const { threadProtocol } = await import('./thread-protocol.ts')
    const findings = disk.open(await threadProtocol(data.protocol))
    if (findings !== null) emit({ kind: 'damaged', node: this.id, ...findings })
  }

  async #refuse(row: Row | null): Promise<void> {
    this.#kill()
    this.#setup.emit({ kind: 'refused', node: this.id, row })
    await this.#bury(null)
  }

  /** Waits for the thread's end and finds out what was safe by then. Gives the number of writes lost. */
  async #bury(reason: string | null): Promise<number> {
    const { leave, emit, dataFolder } = this.#setup
    const life = this.#life
    if (life === null) return 0
    await life.thread.exited
    this.#life = null
    if (!life.hasStarted) return 0
    this.#written = Math.max(this.#written, leave())
    const safe = Math.max(this.#safe, readSafeVersion(databaseFile(dataFolder, this.id)))
    const lost = Array.from({ length: this.#written - safe }, (_, i) => safe + 1 + i)
    this.#safe = this.#written
    const why = reason === null ? {} : { reason }
    emit({ kind: 'crashed', node: this.id, incarnation: life.incarnation, lost, ...why })
    return lost.length
  }

  #inTurn(act: () => Promise<void>): void {
    this.#turn = this.#turn.then(act)
    this.#turn.catch(() => undefined)
  }

  #onReport(incarnation: number, report: NodeReport): void {
    if (this.#life?.incarnation !== incarnation || !this.#isWanted) return
    switch (report.kind) {
      case 'view':
        this.view = report.view
        this.#timers = report.timers
        return
      case 'refused':
        this.#life.refusal = report
        return
      case 'failed':
        this.#giveUp(report.sentence, report.reason)
        // The fault ended while this report was on its way, and found no node to start.
        if (report.isInjected && this.#setup.shared.diskError(this.#setup.node) === null) this.start()
        return
      case 'ready':
        return
    }
  }

  #onError(incarnation: number, error: Error): void {
    if (this.#life?.incarnation !== incarnation || !this.#isWanted) return
    this.#giveUp(`${this.id} stopped because of an internal error: ${error.message}`, error.message)
  }

  #giveUp(sentence: string, reason: string): void {
    this.#setup.problem(sentence)
    this.crash(false, () => this.#setup.stopped(), reason)
  }
}
