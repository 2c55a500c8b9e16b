/** The control thread's handle on one node, across its incarnations. */
import { redactPaths } from '#platform/private-paths.ts'
import { diskStopReasons, type DiskFaultState } from '../../../core/disk/disk-fault-state.ts'
import type { DiskLayer } from '../../../core/disk/disk-layer.ts'
import { rowKeyOf, type DiskDamage, type RowDamage } from '../../../core/disk/medium.ts'
import type { Continuation } from '../../../core/driver/continuation.ts'
import type { Row, TableSpec } from '../../../core/model/durable.ts'
import type { ByzantineBehaviour } from '../../../core/model/fault.ts'
import { applyClockChange, accurateClock, type ClockChange } from '../../../core/fault/node-clock.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { AdminCommand } from '../../../core/model/input.ts'
import type { NodeActivity } from '../../../core/model/display/node-activity.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import type { NodeSettings } from '../../../core/protocol/_parts/settings-change.ts'
import type { InFlight, NodeSnapshot } from '../../../core/driver/run-snapshot.ts'
import type { TraceEventBody } from '../../../core/trace/event.ts'
import { databaseFile, wipeDatabase } from './data-folder.ts'
import { readDurableVersion } from './database-reader.ts'
import { isLockError, lockedSentence } from '../node/disk-failure.ts'
import type { FileWatch, RowCheck } from './file-watch.ts'
import type { LockState } from './outside-faults.ts'
import type { SharedState } from '../cross-thread/shared-state.ts'
import type { NodeCommand, NodeReport, NodeThreadData } from '../cross-thread/thread-message.ts'
import { startThread, type Thread } from '../cross-thread/thread.ts'
import { checksumOf, NodeDisk } from '../node/node-disk.ts'
import type { MoveReport } from '../../../core/trace/move-log.ts'
import type { IdentifiedMove } from '../../../core/trace/move-row.ts'

export interface NodeHandleSetup {
  readonly node: number
  readonly id: NodeId
  readonly dataFolder: string
  readonly disk: DiskLayer
  /** Null if no other program is expected to touch the node's file. */
  readonly watch: FileWatch | null
  readonly onLock: (state: LockState) => void
  readonly shared: SharedState
  /** The initial data of every incarnation, without its number and write version. */
  readonly data: Omit<NodeThreadData, 'incarnation' | 'written'>
  readonly emit: (event: TraceEventBody) => void
  readonly reportMove: (report: MoveReport) => void
  /** Resolves when the run starts. The first incarnations wait for each other here. */
  readonly gate: Promise<void>
  /** Connects and starts a thread that is ready. */
  readonly join: (thread: Thread<NodeCommand>, incarnation: number) => void
  /** Disconnects a thread that has exited, and returns the version of its last recorded write. */
  readonly leave: () => number
  /** Reports that an incarnation ended with an error, not by a fault. */
  readonly onProblem: (sentence: string) => void
  /** Called after the node has stopped and its crash has been recorded. */
  readonly onStopped: () => void
  /** Called when the node has held the run: at the key moment with that id, or (null) for a step. */
  readonly onHeld: (moments: readonly string[]) => void
}

interface Incarnation {
  readonly incarnation: number
  readonly thread: Thread<NodeCommand>
  hasStarted: boolean
  /** The moves that it has been sent. */
  readonly moves: IdentifiedMove[]
  /** Set if the node refuses to start because of the contents of its disk. */
  startFailure: { readonly row: Row | null } | null
}

/**
 * A kill takes effect immediately. All other lifecycle operations are queued, so that no incarnation starts before
 * the previous one has exited.
 */
export class NodeHandle {
  readonly id: NodeId
  readonly #setup: NodeHandleSetup
  #current: Incarnation | null = null
  /** True from the start command until that incarnation ends. Selectors and faults treat the node as up. */
  #shouldBeUp = false
  #incarnation = 0
  #written = 0
  #durableVersion = 0
  /** The number of the latest start or kill command. A superseded start is skipped. */
  #commandSequence = 0
  #queue: Promise<void> = Promise.resolve()
  #queuedCount = 0
  /** Null while the node has the run's initial settings. */
  #settings: NodeSettings | null = null
  view: NodeView | null = null
  activity: NodeActivity | undefined
  #timers: InFlight['timers'] = []
  /** Resolves when the first incarnation has loaded or failed to load. */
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

  /** Its first thread is still loading. */
  get isUnstarted(): boolean {
    return this.#shouldBeUp && this.#setup.shared.incarnation(this.#setup.node) === 0
  }

  get isPaused(): boolean {
    return this.isUp && this.#setup.shared.isPaused(this.#setup.node)
  }

  /** Resolves when all commands so far have completed. */
  get settled(): Promise<void> {
    return this.#queue
  }

  /** Starts a new incarnation unless one exists. It begins to run when `join` is called for it. */
  start(from?: NodeSnapshot): void {
    if (this.#shouldBeUp) return
    this.#shouldBeUp = true
    const sequence = ++this.#commandSequence
    this.#enqueue(() => this.#begin(sequence, from))
  }

  /** Fills the node's file with its durable rows. If the node was running, the same incarnation goes on. */
  continueFrom({ nodes, rowVersions }: Continuation, tables: TableSpec): void {
    const { shared, node, dataFolder, watch } = this.#setup
    const from = nodes.get(this.id)!
    this.#incarnation = from.incarnation
    this.#written = from.gate.written
    this.#durableVersion = from.gate.written - from.gate.writes.length
    const rows = [...from.disk].flatMap(([table, values]) =>
      [...values].map(([key, value]) => {
        const text = JSON.stringify(value)
        const version = rowVersions.get(this.id)?.get(rowKeyOf({ table, key })) ?? 0
        return { table, key, text, sum: checksumOf({ table, key }, text), version }
      }),
    )
    const file = new NodeDisk(databaseFile(dataFolder, this.id), tables, this.#setup.data.pagesMax)
    try {
      file.store(rows)
      file.commit([], this.#durableVersion)
    } finally {
      file.close()
    }
    watch?.onRewritten(rows)
    shared.setClock(node, from.clock)
    shared.setPaused(node, from.isPaused)
    if (from.isUp) this.start(from)
    else this.#setLoaded()
  }

  /** `lost` receives the number of writes that were not durable. `reason` is set if the node stopped by itself. */
  crash(wipe: boolean, lost: (writes: number) => void, reason: string | null = null): void {
    const { shared, node, dataFolder, disk, emit } = this.#setup
    this.#kill()
    shared.clearPause(node)
    this.#enqueue(async () => {
      lost(await this.#reap(reason))
      disk.losePower()
      if (!wipe) return
      wipeDatabase(dataFolder, this.id)
      disk.reset()
      this.#setup.watch?.onRewritten()
      this.#durableVersion = this.#written
      emit({ kind: 'wiped', node: this.id })
    })
  }

  /**
   * Changes the disk's faults. The change is queued like all disk operations, so that a crash requested earlier still
   * sees the old state.
   */
  setDiskFaults(change: Partial<DiskFaultState>): void {
    const { shared, node, disk } = this.#setup
    this.#enqueue(async () => {
      disk.setFaults(change)
      shared.setDisk(node, disk.faultState)
    })
  }

  damageDisk(damage: DiskDamage): void {
    this.#enqueue(async () => this.#setup.disk.applyDamage(damage))
  }

  addLatentDamage(damage: RowDamage): void {
    const { disk } = this.#setup
    this.#enqueue(async () =>
      this.#current === null ? disk.applyDamage(damage) : disk.addLatentDamage(damage),
    )
  }

  /** Looks for changes that another program has made to the file, unless this handle is working on it. */
  pollFile(rows: RowCheck): void {
    if (this.#queuedCount === 0) this.#setup.watch?.poll(rows)
  }

  /** True if the disk is damaged and the node has stopped in order to run crash recovery. */
  scrub(): boolean {
    if (!this.isUp || !this.#setup.disk.isDamaged) return false
    this.crash(false, () => undefined, diskStopReasons.scrubbed)
    return true
  }

  pause(): void {
    const { shared, node } = this.#setup
    if (!this.#shouldBeUp) return
    shared.setPaused(node, true)
    this.#current?.thread.post({ kind: 'refresh' })
  }

  resume(): void {
    this.#setup.shared.setPaused(this.#setup.node, false)
  }

  /** The timers in the node's latest report. */
  get timers(): InFlight['timers'] {
    return this.isUp ? this.#timers : []
  }

  fire(timer: string, move: IdentifiedMove): void {
    this.#current?.moves.push(move)
    this.#current?.thread.post({ kind: 'fire', timer, move })
  }

  administer(command: AdminCommand, move?: IdentifiedMove): void {
    if (move !== undefined) this.#current?.moves.push(move)
    this.#current?.thread.post({ kind: 'administer', command, move })
  }

  /** Changes the settings of this and all later incarnations. */
  configure(settings: NodeSettings): void {
    this.#settings = settings
    this.#current?.thread.post({ kind: 'configure', settings })
  }

  makeByzantine(kinds: readonly ByzantineBehaviour[]): void {
    const { shared, node } = this.#setup
    shared.setBehaviours(node, kinds)
    this.#current?.thread.post({ kind: 'refresh' })
  }

  /** Changes the machine's clock, which persists across incarnations. */
  setClock(nowUs: number, change: ClockChange): void {
    const { shared, node } = this.#setup
    shared.setClock(node, applyClockChange(shared.clock(node) ?? accurateClock, nowUs, change))
    this.#current?.thread.post({ kind: 'refresh' })
  }

  describe(): void {
    if (this.isUp && !this.isPaused) this.#current?.thread.post({ kind: 'describe' })
  }

  /** Ends the thread at the end of the run, without recording an event. */
  async close(): Promise<void> {
    this.#kill()
    await this.#queue.catch(() => undefined)
    await this.#current?.thread.worker.terminate()
    this.#current = null
  }

  #kill(): void {
    this.#shouldBeUp = false
    this.#commandSequence++
    // Set the flag first: a thread that is being terminated may run for a while, and must not post anything.
    this.#setup.shared.kill(this.#setup.node, this.#incarnation)
    void this.#current?.thread.worker.terminate()
  }

  async #begin(sequence: number, from?: NodeSnapshot): Promise<void> {
    const { data, join, emit, shared, node, gate, disk, watch, onLock } = this.#setup
    // A deletion is recorded as a wipe, which supersedes this start.
    if (sequence === this.#commandSequence && from === undefined) watch?.beforeStart()
    if (sequence === this.#commandSequence && disk.isDamaged) await this.#checkDisk()
    if (sequence !== this.#commandSequence) return
    if (disk.faultState.failsReads) return this.#refuseToStart(null)
    const incarnation = from?.incarnation ?? ++this.#incarnation
    const fromMs = performance.now()
    const thread = startThread<NodeCommand, NodeReport>(
      'node',
      { ...data, incarnation, written: this.#written, from } satisfies NodeThreadData,
      (report) => this.#onReport(incarnation, report),
      (error) => this.#onError(incarnation, error),
    )
    const current: Incarnation = { incarnation, thread, hasStarted: false, moves: [], startFailure: null }
    this.#current = current
    if (this.#settings !== null) this.configure(this.#settings)
    await Promise.race([thread.ready, thread.exited]).catch(() => undefined)
    const tookUs = Math.round(1000 * (performance.now() - fromMs))
    this.#setLoaded()
    await gate
    if (sequence === this.#commandSequence && watch?.onLoaded(from !== undefined) === false) {
      await thread.worker.terminate()
      await this.#reap(null)
      return this.#begin(sequence, from)
    }
    if (sequence !== this.#commandSequence) return
    if (current.startFailure !== null) return this.#refuseToStart(current.startFailure.row)
    current.hasStarted = true
    onLock('free')
    this.view = null
    this.activity = undefined
    this.#timers = Array.from(from?.timers ?? [], ([timer, dueUs]) => ({ node: this.id, timer, dueUs }))
    shared.markUp(node, incarnation)
    if (from === undefined) emit({ kind: 'started', node: this.id, incarnation, tookUs })
    join(thread, incarnation)
  }

  async #checkDisk(): Promise<void> {
    const { disk, data, emit, watch } = this.#setup
    // Imported lazily: this thread needs the protocols for nothing else and starts faster without them.
    const { threadProtocol } = await import('../cross-thread/thread-protocol.ts')
    const findings = disk.open(await threadProtocol(data.protocol))
    if (!disk.isChanged) watch?.onRewritten()
    if (findings !== null) emit({ kind: 'damaged', node: this.id, ...findings })
  }

  async #refuseToStart(row: Row | null): Promise<void> {
    this.#kill()
    this.#setup.emit({ kind: 'refused', node: this.id, row })
    await this.#reap(null)
  }

  /** Waits for the thread to exit and reads which writes were durable. Returns the number of lost writes. */
  async #reap(reason: string | null): Promise<number> {
    const { leave, emit, dataFolder, watch, onLock } = this.#setup
    const current = this.#current
    if (current === null) return 0
    await current.thread.exited
    this.#current = null
    if (!current.hasStarted) return 0
    this.#written = Math.max(this.#written, leave())
    const stored = Math.max(this.#durableVersion, readDurableVersion(databaseFile(dataFolder, this.id)))
    const durableVersion = watch?.onCrashed(stored, this.#written) ?? stored
    const lost = Array.from({ length: this.#written - durableVersion }, (_, i) => durableVersion + 1 + i)
    this.#durableVersion = this.#written
    const reasonField = reason === null ? {} : { reason }
    emit({ kind: 'crashed', node: this.id, incarnation: current.incarnation, lost, ...reasonField })
    // The thread's own reports precede these, so a move that it has taken keeps its result.
    for (const move of current.moves) this.#setup.reportMove({ move, result: { kind: 'lost' } })
    if (reason !== diskStopReasons.locked) onLock('free')
    return lost.length
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queuedCount++
    this.#queue = this.#queue
      .then(work)
      .finally(() => this.#queuedCount--)
      .catch((error: Error) => {
        // A fault that cannot reach a locked file is left out, and the run goes on.
        if (!isLockError(error)) throw error
        this.#setup.onProblem(lockedSentence(this.id))
      })
    this.#queue.catch(() => undefined)
  }

  #onReport(incarnation: number, report: NodeReport): void {
    if (this.#current?.incarnation !== incarnation || !this.#shouldBeUp) return
    switch (report.kind) {
      case 'view':
        this.view = report.view
        this.activity = report.activity
        this.#timers = report.timers
        return
      case 'held':
        return this.#setup.onHeld(report.moments)
      case 'refused':
        this.#current.startFailure = report
        if (report.isLocked !== true) return
        this.#setup.onLock('stopped')
        return this.#setup.onProblem(lockedSentence(this.id))
      case 'lock':
        return this.#setup.onLock(report.state)
      case 'failed':
        if (report.reason === diskStopReasons.locked) this.#setup.onLock('stopped')
        this.#failStop(report.sentence, report.reason)
        // The fault ended while this report was in flight, and found no node to restart.
        if (report.isInjected && this.#setup.shared.diskError(this.#setup.node) === null) this.start()
        return
      case 'ready':
        return
    }
  }

  #onError(incarnation: number, error: Error): void {
    if (this.#current?.incarnation !== incarnation || !this.#shouldBeUp) return
    this.#failStop(`${this.id} stopped because of an internal error: ${error.message}`, error.message)
  }

  #failStop(sentence: string, reason: string): void {
    this.#setup.onProblem(sentence)
    this.crash(false, () => this.#setup.onStopped(), redactPaths(reason))
  }
}
