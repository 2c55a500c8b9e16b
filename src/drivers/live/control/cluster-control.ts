/** The control thread of a live cluster. */
import { requireSqlite } from '#platform/sqlite.ts'
import type { Continuation } from '../../../core/driver/continuation.ts'
import type { DiskQuery, DiskTable } from '../../../core/model/display/disk-table.ts'
import type { DiskActivity } from '../../../core/trace/disk-activity.ts'
import { DiskLayer } from '../../../core/disk/disk-layer.ts'
import { protectionOf } from '../../../core/disk/protection.ts'
import { required } from '../../../core/base/assert.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { clientIds, type NodeId } from '../../../core/model/identity.ts'
import { topologyOf } from '../../../core/model/settings/sites.ts'
import type { Intervention, InterventionAction } from '../../../core/model/intervention.ts'
import type { InFlight } from '../../../core/driver/run-snapshot.ts'
import type { TraceEventBody } from '../../../core/trace/event.ts'
import { AddressBook } from '../cross-thread/address-book.ts'
import { ClusterDisks } from './cluster-disks.ts'
import { databaseFile, prepareFolder } from './data-folder.ts'
import { DatabaseMedium } from './database-medium.ts'
import { DurableRows } from './durable-rows.ts'
import { FileWatch } from './file-watch.ts'
import { InterventionController } from './intervention-controller.ts'
import { allocateRing } from '../cross-thread/event-ring.ts'
import { ThreadMesh } from './thread-mesh.ts'
import { FaultController } from './fault-controller.ts'
import { splitFrame } from './frame-parts.ts'
import { FrameTimer } from './frame-timer.ts'
import type { ClusterData, ClusterReport } from './host-message.ts'
import type { LiveFrame, NodeProblem } from './live-frame.ts'
import { keysOfRun } from '../cross-thread/node-keys.ts'
import { MoveQueue } from './move-queue.ts'
import { NodeHandle } from './node-handle.ts'
import { PaceController } from './pace-controller.ts'
import { RunAlarms } from '../cross-thread/run-alarm.ts'
import type { EventClock, RunClock } from '../cross-thread/run-clock.ts'
import { SettingsController } from './settings-controller.ts'
import { SharedState } from '../cross-thread/shared-state.ts'
import type {
  ClientCommand,
  ClientReport,
  ClientThreadData,
  PausedState,
} from '../cross-thread/thread-message.ts'
import type { SwitchCommand, SwitchReport, ThreadData } from '../cross-thread/thread-message.ts'
import { dropSpares } from '../../../platform/node/spare-threads.ts'
import { prepareWorkers, startThread, type Thread } from '../cross-thread/thread.ts'
import { TraceMerger } from './trace-merger.ts'
import { switchThread } from '../cross-thread/wires.ts'
import { postponementUs } from '../../../core/model/clients/client-contract.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { MoveLog, MoveReport } from '../../../core/trace/move-log.ts'
import { receiverOf, type IdentifiedIntervention } from '../../../core/trace/move-row.ts'
import { hasMeaning, isFaultMove, type ScheduledMove, type ScriptMove } from '../../../core/model/meaning.ts'
import type { RunningCluster } from '../../../core/driver/role-binder.ts'
import { scriptedHealsOf, type DueMove } from '../../../core/driver/script.ts'
import { ScriptController, type Turn } from './script-controller.ts'

/** A slowed run leaves this many ticks between two frames, because frames are most of its CPU time. The page animates in between. */
const slowedStride = { eventful: 2, quiet: 4 }
/** The files are polled once in this many frames. The nodes take turns in having their rows compared. */
const framesPerFilePoll = 5
const nodeRingBytes = 2 ** 21
const clientRingBytes = 2 ** 22

/** The host's calls, synchronous or not. */

/** Starts the other threads, injects faults, merges their events into one trace and sends it to the host in frames. */
export class ClusterControl {
  readonly #data: ClusterData
  readonly #report: (report: ClusterReport) => void
  readonly #addressBook: AddressBook
  readonly #shared: SharedState
  readonly #mesh = new ThreadMesh()
  readonly #frames = new FrameTimer((isResting) => this.#onTick(isResting))
  readonly #merger: TraceMerger
  readonly #clock: RunClock
  readonly #realUs = (): number => Number(process.hrtime.bigint() - this.#startNs) / 1000
  /** The timers of everything scheduled for the workload phase. */
  readonly #alarms: RunAlarms
  /** The end of the current phase. */
  readonly #endAlarm: RunAlarms
  readonly #moves = new MoveQueue({ tick: () => this.#pace.tick(), step: () => this.step() })
  readonly #pace: PaceController
  readonly #faults: FaultController
  readonly #interventions: InterventionController
  readonly #settings: SettingsController
  readonly #scripts: ScriptController
  readonly #disks: ClusterDisks
  readonly #keys: ReturnType<typeof keysOfRun>
  readonly #handles: NodeHandle[]
  readonly #switch: Thread<SwitchCommand>
  readonly #clients: Thread<ClientCommand>
  #startNs = 0n
  #openGate: () => void = () => undefined
  #problems: NodeProblem[] = []
  #ticksSinceFrame = 0
  /** The events that a slowed run holds for its next frame. */
  #unsent: string[] = []
  /** The nodes were asked for their views when the last frame was sent, so only the next one can have them. */
  #awaitsViews = false
  /** The previous frame as JSON, if the run was paused and it had no events. */
  #pausedFrame: string | null = null
  #tickCount = 0
  /** The number of key moments whose moves are being made. */
  #heldCount = 0
  #phase: LiveFrame['phase'] = 'running'
  #finishedUs: number | undefined
  /** The time at which the workload began, less the one at which it was to. */
  #lagUs = 0
  #ending: Promise<void> | null = null

  constructor(data: ClusterData, report: (report: ClusterReport) => void) {
    this.#data = data
    this.#report = report
    this.#disks = new ClusterDisks(data)
    this.#addressBook = new AddressBook(data.nodesMax, data.workload.clients)
    this.#shared = SharedState.allocate(this.#addressBook)
    const { halt } = this.#shared
    const clock: EventClock = { nowUs: () => halt.runTime(this.#realUs), nextTicket: () => halt.nextTicket() }
    this.#clock = clock
    this.#merger = new TraceMerger(clock, data.continuation?.seq, data.continuation?.moveRows)
    const gate = new Promise<void>((resolve) => (this.#openGate = resolve))
    prepareFolder(data.dataFolder, this.#addressBook.nodes)
    this.#keys = keysOfRun(this.#addressBook.nodes, data.seed)
    this.#handles = Array.from({ length: data.nodes }, (_, node) => this.#createNodeHandle(node, gate))
    this.#switch = this.#startSwitch()
    this.#clients = this.#startClients()
    this.#alarms = new RunAlarms({ clock, halt })
    const emit = (event: TraceEventBody, report?: MoveReport): void => this.#record(event, report)
    const identify: MoveLog['identify'] = (move) => this.#merger.moves.identify(move)
    const postToSwitch = (command: SwitchCommand): void => this.#switch.post(command)
    this.#endAlarm = new RunAlarms({ clock, halt })
    this.#pace = new PaceController({
      clock,
      halt,
      moments: data.moments,
      realUs: this.#realUs,
      speed: data.speed ?? 1,
      pauseAtUs: data.pauseAtUs,
      emit,
      onRateChanged: () => {
        this.#alarms.arm()
        this.#endAlarm.arm()
        this.#mesh.refresh()
      },
      onResumed: () => {
        this.#alarms.arm()
        this.#endAlarm.arm()
        postToSwitch({ kind: 'resume' })
        this.#clients.post({ kind: 'refresh' })
      },
    })
    const postToClients = (command: ClientCommand): void => this.#clients.post(command)
    this.#settings = new SettingsController({
      data,
      handles: this.#handles,
      isRunning: () => this.#phase === 'running',
      addNode: (addition) => {
        const handle = this.#createNodeHandle(this.#handles.length, gate)
        this.#handles.push(handle)
        this.#faults.join(addition)
        void this.#faults.admit(handle)
      },
      emit,
      postToClients,
    })
    this.#interventions = new InterventionController({
      join: (ask) => this.#faults.join(ask),
      settings: this.#settings,
      handles: this.#handles,
      alarms: this.#alarms,
      identify,
      emit,
      reportMove: (report) => this.#merger.reportMove(report),
      postToSwitch,
      postToClients,
    })
    this.#faults = new FaultController({
      handles: this.#handles,
      shared: this.#shared,
      addressBook: this.#addressBook,
      clock,
      alarms: this.#alarms,
      seed: data.seed,
      placement: { sites: data.sites, latencies: data.latencies },
      replicas: data.replicas,
      supervisor: data.supervisor ?? null,
      protection: protectionOf(data),
      processingUs: data.processingUs ?? 0,
      tick: () => this.#pace.tick(),
      emit: (event, move) => emit(event, move && { move: identify(move), result: { kind: 'applied' } }),
      postToSwitch,
    })
    this.#scripts = new ScriptController({
      data,
      clock,
      halt,
      alarms: this.#alarms,
      cluster: () => this.#runningCluster(),
      pausedAt: () => this.#pace.pausedAt,
      isRunning: () => this.#phase === 'running',
      make: (take, turn) => this.#makeScripted(take, turn),
    })
    while (this.#handles.length < (data.continuation?.cluster.nodes.length ?? 0))
      this.#handles.push(this.#createNodeHandle(this.#handles.length, gate))
  }

  /** Resolves when every node is up and the clients have started. */
  async open(): Promise<void> {
    const { continuation: from } = this.#data
    const { faults, deeds = [], protocol } = this.#data
    if (faults.some(hasMeaning) || deeds.some(hasMeaning) || scriptedHealsOf(from).length > 0)
      await this.#scripts.load()
    // While the nodes start, so that the user's first move need not wait.
    else if (protocol.isWatched === true) void this.#scripts.load()
    await (from === undefined ? this.#begin() : this.#continueFrom(from))
    void dropSpares()
    this.#prepareRestarts()
    this.#lagUs = this.#clock.nowUs() - (from?.atUs ?? 0)
    this.#armEnd()
    this.#frames.start()
  }

  /** Ends the workload on time. A move that waits changes that time. */
  #armEnd(): void {
    this.#endAlarm.cancelAll()
    const endUs = this.#scripts.progress?.endUs ?? this.#data.durationUs
    this.#endAlarm.at(endUs + this.#lagUs, () => void this.#finishWorkload())
  }

  /** Makes the frames of a resting cluster follow at once. */
  wake(): void {
    this.#frames.wake()
  }

  #onTick(isResting: boolean): boolean {
    const isRepeated = this.#sendFrame()
    this.#pace.onFrame(this.#merger.isQuiescent)
    if (this.#phase === 'running') this.#pollFiles(isResting)
    return isRepeated
  }

  /** Each node that is down has a thread waiting, which knows neither its file nor its name. */
  #prepareRestarts(): void {
    const { id, custom, module, isWatched } = this.#data.protocol
    if (isWatched !== true || this.#phase !== 'running') return
    const nodes = this.#handles.filter(({ isUp }) => !isUp).length
    prepareWorkers('node', nodes, { protocol: custom === undefined && module === null ? id : null, nodes })
  }

  async #begin(): Promise<void> {
    for (const handle of this.#handles) handle.start()
    await this.#joinThreads()
    this.#mesh.startThread(switchThread, this.#startNs)
    const deeds = await this.#interventions.applyFirstRules(fixedOf(this.#data.deeds ?? []))
    this.#startClock()
    this.#clients.post({ kind: 'begin' })
    this.#faults.schedule(fixedOf(this.#data.faults))
    this.#interventions.schedule(deeds)
    this.#scripts.schedule([...this.#data.faults, ...(this.#data.deeds ?? [])])
  }

  async #continueFrom(from: Continuation): Promise<void> {
    const { atUs, applied, clients, messagesInFlight, rules, dueFaults, dueInterventions } = from
    this.#shared.halt.beginAt(atUs)
    const configureClients = await this.#settings.continueFrom(applied)
    for (const handle of this.#handles) handle.continueFrom(from, this.#data.tables)
    await this.#joinThreads()
    from.cluster.nodes.forEach(({ up, role }, node) => {
      if (up && role !== null) this.#shared.setRole(node, role.leads, role.epoch)
    })
    for (const intervention of applied) this.#faults.join(intervention)
    await this.#faults.continueFrom(from)
    this.#startClock()
    this.#switch.post({ kind: 'continue', messagesInFlight, rules })
    if (configureClients !== null) this.#clients.post(configureClients)
    this.#clients.post({ kind: 'continue', clients, applied })
    this.#faults.schedule(fixedOf(dueFaults))
    this.#scripts.schedule([...dueFaults, ...dueInterventions])
    await this.#interventions.continueFrom({ ...from, dueInterventions: fixedOf(dueInterventions) })
  }

  /** Who leads is known at once. The views are those of the last frame, or of the pause. */
  #runningCluster(): RunningCluster {
    const claims = this.#handles.flatMap(({ id, isUp }, node) =>
      isUp && this.#shared.leads(node) ? { id, epoch: this.#shared.epoch(node) } : [],
    )
    const { workload, sites, latencies } = this.#data
    const { homes } = topologyOf(this.#settings.current.nodes, clientIds(workload.clients), {
      sites,
      latencies,
    })
    return {
      ...this.#settings.current,
      ...(workload.targeting !== 'home' && { homes }),
      leader: claims.sort((a, b) => b.epoch - a.epoch)[0]?.id ?? null,
      viewOf: (node) => this.#handles.find(({ id, isUp }) => id === node && isUp)?.view ?? null,
      faults: this.#faults.activeById,
    }
  }

  async #onHeld(node: NodeId, moments: readonly string[]): Promise<void> {
    if (!this.#pace.onHeld(moments.length === 0 ? null : { node, moments })) return
    this.#heldCount++
    await this.#scripts.onReached(node, moments)
    this.#heldCount--
    this.#endInterruption()
  }

  #endInterruption(): void {
    if (this.#heldCount === 0) this.#pace.endInterruption()
  }

  async #joinThreads(): Promise<void> {
    // The first look at the files would otherwise load SQLite on the run's clock.
    if (this.#data.isFolderShown === true) requireSqlite()
    await Promise.all([
      this.#switch.ready,
      this.#clients.ready,
      ...this.#handles.map((handle) => handle.loaded),
    ])
    this.#startNs = process.hrtime.bigint()
    this.#mesh.join(switchThread, this.#switch)
    this.#mesh.join(this.#addressBook.clientThread, this.#clients)
    this.#openGate()
    await Promise.all(this.#handles.map((handle) => handle.settled))
  }

  #startClock(): void {
    if (this.#ending !== null) throw new UserError(textFor('run.cluster.stoppedDuringStartup'))
    this.#mesh.start(this.#startNs)
    this.#pace.start(this.#data.continuation?.speed)
  }

  inject(fault: Fault): Promise<string> {
    const inject = (): string => {
      if (this.#phase !== 'running') throw new UserError(textFor('run.cluster.ending'))
      const [atMs, { untilMs }] = [Math.floor(this.#clock.nowUs()) / 1000, fault]
      if (untilMs !== null && untilMs <= atMs)
        throw new UserError(
          problemAt(
            'fault.untilMs',
            textFor('experiment.endNotAfterStart', { endSeconds: untilMs / 1000, startSeconds: atMs / 1000 }),
          ),
        )
      return this.#faults.inject(fault, 'user', (injected) => this.#scripts.originOf(fault, injected))
    }
    return this.#moves.make(inject, { prepare: () => this.#scripts.load() })
  }

  heal(id: string): Promise<void> {
    const heal = (): Promise<void> => this.#faults.heal(id, 'user').then(() => this.#faults.counted())
    return this.#moves.make(heal, { prepare: () => this.#faults.settled(id) })
  }

  act(intervention: InterventionAction, pausedState: PausedState | null): Promise<Intervention> {
    const forbidsStep = 'message' in intervention
    return this.#moves.make(() => this.#act(intervention, pausedState), {
      forbidsStep,
      prepare: () => this.#scripts.load(),
    })
  }

  async #act(intervention: InterventionAction, pausedState: PausedState | null): Promise<Intervention> {
    if (this.#phase !== 'running') throw new UserError(textFor('run.workloadEnded'))
    const atMs = Math.floor(this.#clock.nowUs()) / 1000
    const action = { ...intervention, atMs }
    const move = this.#merger.moves.identify({
      kind: 'intervention',
      action,
      isManual: true,
      ...this.#scripts.originOf(action),
    })
    this.#merger.expectResult(move.id)
    const result = await this.#interventions.act(move, pausedState)
    if (result.kind === 'refused')
      throw new UserError(textFor('run.interventionHadNoEffect', { reason: result.reason }))
    this.#onPosted(move)
    return { ...result.intervention, atMs }
  }

  play(moves: readonly ScriptMove[], pausedState: PausedState | null): Promise<void> {
    if (this.#phase !== 'running') throw new UserError(textFor('run.workloadEnded'))
    return this.#scripts.play(moves, pausedState)
  }

  /** A step would end the hold at a key moment. The run stays held until the nodes that are hit have settled. */
  async #makeScripted(take: () => readonly DueMove[], { isHeld, next, pausedState }: Turn): Promise<void> {
    const ids: string[] = []
    const make = async (): Promise<void> => {
      const { progress } = this.#scripts
      const moves = take()
      if (this.#scripts.progress?.endUs !== progress?.endUs) this.#armEnd()
      for (const { move, cause, originOf, onInjected } of moves) {
        if (move.kind === 'heal')
          await this.#faults.heal(move.fault, cause).then(() => this.#faults.counted())
        else if (isFaultMove(move)) ids.push(this.#faults.inject(move, cause, originOf, onInjected))
        else {
          const row = {
            kind: 'intervention',
            action: move,
            isManual: cause === 'user',
            ...originOf(),
          } as const
          const identified = this.#merger.moves.identify(row)
          this.#merger.expectResult(identified.id)
          await this.#interventions.actWhenDue(identified, pausedState)
          this.#onPosted(identified)
        }
      }
    }
    await this.#moves.make(make, { forbidsStep: isHeld || next?.kind === 'handle' })
    if (isHeld) await Promise.all(ids.map((id) => this.#faults.settled(id)))
  }

  #onPosted(move: IdentifiedIntervention): void {
    const receiver = receiverOf(move)
    const node = this.#handles.find(({ id }) => id === receiver) ?? null
    const canRecord = (): boolean =>
      this.#phase === 'running' && (node === null || (node.isUp && !node.isPaused))
    this.#moves.onPosted({
      isAwaited: () => canRecord() && this.#merger.lacksResult(),
      needsTurn: node !== null,
    })
  }

  async inFlight(pausedState: PausedState | null): Promise<InFlight> {
    const messages = await this.#interventions.inFlight(pausedState)
    const timers = this.#handles.flatMap((handle) => handle.timers)
    return { atUs: Math.floor(this.#clock.nowUs()), messages, timers }
  }

  /** Restarts a node that stopped because of an error rather than an injected crash. */
  restart(node: NodeId): void {
    if (this.#phase !== 'ended') this.#faults.restart(this.#handle(node).id)
  }

  /** Ends the workload early. The user waits for the result, so the rest runs in real time. */
  finish(): Promise<void> {
    if (this.#phase !== 'ended') this.#pace.hurry()
    return this.#finishWorkload({ isEarly: true })
  }

  /** Heals all faults, runs the clients' final reads and ends the run. */
  async #finishWorkload({ isEarly = false } = {}): Promise<void> {
    if (this.#phase !== 'running') return
    this.#phase = 'finishing'
    // The clock stands until the end has been fixed, however long a busy computer takes to look at the files.
    if (isEarly) this.#pace.pause()
    this.#pace.pauseWhen(null)
    this.#scripts.end()
    this.#pace.pauseAt(null)
    for (const handle of this.#handles) handle.pollFile('always')
    // Every move is before the end, and the final healing is not.
    this.#pace.tick()
    if (isEarly) this.#finishedUs = Math.floor(this.#clock.nowUs())
    this.#endAlarm.cancelAll()
    this.#alarms.cancelAll()
    this.resume()
    await this.#faults.healAll()
    this.#switch.post({ kind: 'releaseHeld' })
    const inFlight = await this.#interventions.inFlight(null)
    if (this.#ending !== null) return
    const lastDueUs = inFlight.reduce((last, { dueUs }) => Math.max(last, dueUs ?? 0), 0)
    const postponedUs = postponementUs(this.#data.contract, lastDueUs - this.#clock.nowUs())
    this.#endAfter(postponedUs + this.#data.settleUs, () => this.#end())
    this.#clients.post({ kind: 'finish', postponedUs })
  }

  /** Stops the clock in all threads at once. */
  pause(): void {
    if (this.#phase !== 'ended') this.#pace.pause()
  }

  resume(): void {
    this.#pace.resume()
  }

  /** False if the run is not paused. */
  async step(): Promise<boolean> {
    const { isPaused, isStepping } = this.#shared.halt
    if (this.#phase === 'ended' || !(isPaused || isStepping)) return false
    await this.#pace.step()
    return true
  }

  pauseWhen(moment: string | null): void {
    if (this.#phase === 'running') this.#pace.pauseWhen(moment)
  }

  async pauseAt(atUs: number | null): Promise<void> {
    if (this.#phase === 'running') this.#pace.pauseAt(atUs)
    if (atUs !== null) await Promise.all(this.#handles.map((handle) => handle.settled))
  }

  setSpeed(speed: number): void {
    if (this.#phase !== 'ended') this.#pace.setSpeed(speed)
  }

  async disks(query: DiskQuery, activity: DiskActivity): Promise<DiskTable> {
    // When the run ends, the screen keeps the nodes' last states.
    const views = () =>
      this.#handles.map(({ id, isUp, view }) => ({
        node: id,
        view: isUp || this.#phase === 'ended' ? view : null,
      }))
    const table = await this.#disks.read(views, query, activity)
    const labels = views().map(({ view }) => {
      if (view === null) return null
      const { facts: _facts, log: _log, store: _store, ...label } = view
      return label
    })
    return { ...table, moment: { atUs: Math.floor(this.#clock.nowUs()), labels } }
  }

  /** Ends the run immediately, leaving no thread and no open file. */
  async stop(): Promise<void> {
    await this.#end()
  }

  #endAfter(us: number, end: () => Promise<unknown>): void {
    this.#endAlarm.at(this.#clock.nowUs() + us, () => void end())
  }

  /** Stops all other threads and sends the remaining events. */
  #end(): Promise<void> {
    this.#ending ??= this.#close()
    return this.#ending
  }

  async #close(): Promise<void> {
    this.#phase = 'ended'
    this.#endAlarm.cancelAll()
    this.#pace.close()
    this.#frames.stop()
    this.#alarms.cancelAll()
    this.#openGate()
    await this.#clients.worker.terminate()
    await Promise.all([dropSpares(), ...this.#handles.map((handle) => handle.close())])
    await this.#switch.worker.terminate()
    this.#interventions.onSwitchExited()
    this.#sendFrame()
    this.#report({ kind: 'ended' })
  }

  #pollFiles(isResting: boolean): void {
    if (!isResting && ++this.#tickCount % framesPerFilePoll !== 0) return
    const turn = (this.#tickCount / framesPerFilePoll) % this.#handles.length
    this.#handles.forEach((handle, node) =>
      handle.pollFile(isResting || node === turn ? 'ifModified' : 'never'),
    )
  }

  /** Returns whether the frame only repeats the previous one of a pause. */
  #sendFrame(): boolean {
    const { speed, isPaused, stoppedUs } = this.#shared.halt
    const events = this.#merger.take(this.#phase === 'ended', isPaused, stoppedUs)
    const moveRows = this.#merger.moves.take()
    const isHalted = this.#merger.isQuiescent && !this.#pace.isInterrupted
    const isRoutine = moveRows.length + this.#problems.length === 0 && this.#phase === 'running'
    const isSlowed = isRoutine && speed < 1 && !isPaused
    // Without an event, a node's view can have changed only if its steps are not recorded.
    const mayHaveChanged = events.length > 0 || !isSlowed || this.#data.recording !== 'full'
    // A paused node cannot answer, so requests would pile up.
    if (this.#phase !== 'ended' && !isHalted && mayHaveChanged)
      for (const handle of this.#handles) handle.describe()
    this.#unsent = this.#unsent.concat(events)
    const stride = this.#unsent.length > 0 || this.#awaitsViews ? slowedStride.eventful : slowedStride.quiet
    if (isSlowed && ++this.#ticksSinceFrame < stride) return false
    this.#ticksSinceFrame = 0
    this.#awaitsViews = mayHaveChanged
    const isQuiet = isRoutine && this.#unsent.length === 0
    const frame: Omit<LiveFrame, 'events'> = {
      nowUs: Math.floor(this.#clock.nowUs()),
      phase: this.#phase,
      finishedUs: this.#finishedUs,
      isHalted,
      isStepping: this.#shared.halt.isStepping,
      pace: { ...this.#pace.state, awaitedMoment: this.#scripts.awaitedMoment },
      script: this.#scripts.progress,
      played: this.#scripts.playedProgress,
      nodes: this.#handles.map(({ id, isUp, isPaused: paused, view, activity, isUnstarted }, index) => ({
        node: id,
        up: isUp,
        paused,
        ...(isUnstarted && index >= this.#data.nodes && { isUnstarted }),
        view: isUp ? view : null,
        ...(isUp && activity !== undefined && { activity }),
      })),
      moveRows,
      tracedUs: this.#merger.completeUs,
      takenAtMs: Date.now(),
      activeFaults: this.#faults.active,
      problems: this.#problems,
    }
    this.#problems = []
    for (const part of splitFrame(frame, this.#unsent.splice(0))) this.#report(part)
    const previous = this.#pausedFrame
    this.#pausedFrame = isQuiet && isHalted ? JSON.stringify({ ...frame, takenAtMs: 0 }) : null
    return previous !== null && previous === this.#pausedFrame
  }

  #record(event: TraceEventBody, report?: MoveReport): void {
    this.#merger.record(event, report)
    this.wake()
  }

  #handle(node: NodeId): NodeHandle {
    const handle = this.#handles.find((candidate) => candidate.id === node)
    if (handle === undefined)
      throw new UserError(textFor('run.cluster.unknownNode', { node, last: `n${this.#handles.length}` }))
    return handle
  }

  #createNodeHandle(node: number, gate: Promise<void>): NodeHandle {
    const {
      dataFolder,
      diskPagesMax,
      protocol,
      config,
      workload,
      mutant,
      tables,
      recording,
      isFolderShown = false,
      continuation: from,
    } = this.#data
    const id = this.#addressBook.nodeOf(node)
    const common = this.#threadData(nodeRingBytes)
    const durable = isFolderShown && recording === 'full' ? new DurableRows() : null
    durable?.continueFrom(from?.nodes.get(id)?.gate.writes ?? [])
    const source = this.#merger.addSource(common.ring, (lines) => durable?.observe(lines))
    const file = databaseFile(dataFolder, id)
    const disk = new DiskLayer(new DatabaseMedium(dataFolder, id, tables), protectionOf(this.#data), id)
    const watch = isFolderShown
      ? new FileWatch({
          file,
          tables,
          disk,
          durable,
          pull: () => this.#merger.pullSource(source),
          onDeleted: () => void this.#faults.onFileDeleted(id),
          onEdited: (damage) => this.#faults.outside.onEdited(id, damage),
        })
      : null
    const nodeSetup = {
      node,
      file,
      pagesMax: diskPagesMax ?? null,
      protocol,
      config,
      workload: workload.kind,
      accounts: workload.accounts,
      mutant,
      keys: from?.hasStandInKeys === true ? null : required(this.#keys.get(id), `${id} has keys.`),
    }
    return new NodeHandle({
      node,
      id,
      dataFolder,
      disk,
      watch,
      onLock: (state) => this.#faults.outside.onLock(id, state),
      gate,
      shared: this.#shared,
      data: { ...common, ...nodeSetup },
      emit: (event) => this.#record(event),
      reportMove: (report) => this.#merger.reportMove(report),
      join: (thread, incarnation) => {
        this.#merger.openSource(source)
        this.#mesh.join(node, thread, incarnation)
        this.wake()
      },
      leave: () => {
        this.#mesh.leave(node)
        // It may have held the run, and have been killed before it said so.
        this.#endInterruption()
        this.#prepareRestarts()
        this.#clients.post({ kind: 'reset', node: id })
        return this.#merger.closeSource(source)
      },
      onProblem: (sentence) => this.#problems.push({ node: id, sentence }),
      onStopped: () => this.#faults.onNodeStopped(id),
      onHeld: (moments) => void this.#onHeld(id, moments),
    })
  }

  #startSwitch(): Thread<SwitchCommand> {
    const data = this.#threadData(nodeRingBytes)
    this.#merger.openSource(this.#merger.addSource(data.ring))
    return startThread<SwitchCommand, SwitchReport>(
      'switch',
      data,
      (report) => {
        if (report.kind === 'counted') this.#faults.onRuleCounts(report.id, report.counts)
        else if (report.kind !== 'ready') this.#interventions.onSwitchResponse(report)
      },
      fatal,
    )
  }

  #startClients(): Thread<ClientCommand> {
    const { workload, contract, readsEveryKey } = this.#data
    const data: ClientThreadData = { ...this.#threadData(clientRingBytes), workload, contract, readsEveryKey }
    this.#merger.openSource(this.#merger.addSource(data.ring))
    return startThread<ClientCommand, ClientReport>(
      'clients',
      data,
      (report) => {
        if (report.kind === 'finished') void this.#end()
        else if (report.kind === 'held') this.#pace.onHeld(null)
      },
      fatal,
    )
  }

  #threadData(ringBytes: number): ThreadData {
    const { nodes, nodesMax, workload, recording, seed, sites, latencies } = this.#data
    const placement = { sites, latencies }
    const ring = allocateRing(ringBytes)
    return {
      nodes: nodesMax,
      lastId: this.#data.continuation?.messageCount,
      initialNodes: this.#addressBook.nodes.slice(0, nodes),
      clients: workload.clients,
      shared: this.#shared.buffers,
      ring,
      recording,
      seed,
      placement,
      hasFifoLinks: this.#data.protocol.custom?.code.manifest.links === 'fifo',
    }
  }
}

/** The moves that have their nodes and their time. */
function fixedOf<M extends ScheduledMove>(moves: readonly M[]): M[] {
  return moves.filter((move) => !hasMeaning(move))
}

/** Rethrows an uncaught error of a cluster thread, which ends the cluster and is reported to the host. */
function fatal(error: Error): void {
  throw error
}
