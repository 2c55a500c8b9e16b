/** The event loop of one incarnation of a live node. */
import { prng, prngFrom, type Prng } from '../../../core/base/prng.ts'
import { ByzantineNode } from '../../../core/fault/byzantine.ts'
import { emptyDisk, type DiskImage, type DurableWrite } from '../../../core/model/durable.ts'
import type { Note } from '../../../core/model/effect.ts'
import { monotonicTime, withTimestamps, accurateClock } from '../../../core/fault/node-clock.ts'
import type { Request } from '../../../core/model/envelope.ts'
import { isClient } from '../../../core/model/identity.ts'
import type { AdminCommand, UntimedInput } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import { isRoleNote } from '../../../core/model/note.ts'
import { isReadOnly } from '../../../core/model/operation.ts'
import { Gate, type NodeDriver } from '../../../core/node/gate.ts'
import { durableView } from '../../../core/node/durable-view.ts'
import {
  reconfigured,
  timersToStart,
  type NodeSettings,
} from '../../../core/protocol/_parts/settings-change.ts'
import type { NodeContext, Protocol, RoleDeclaration } from '../../../core/protocol/contract.ts'
import { withFace } from '../../../core/protocol/_parts/face.ts'
import { isReachedBy, keyMomentsOf, type KeyMoment } from '../../../core/protocol/_parts/key-moment.ts'
import { isBackupNow } from '../../../core/protocol/_parts/roles.ts'
import { activityOf, restoreWatch } from '../../../core/protocol/_parts/watched.ts'
import type { InFlight, NodeSnapshot } from '../../../core/driver/run-snapshot.ts'
import type { TraceEventBody } from '../../../core/trace/event.ts'
import { isLockError } from './disk-failure.ts'
import { lockWait, type NodeDisk } from './node-disk.ts'
import { NodeTimers } from './node-timers.ts'
import type { Recorder } from '../cross-thread/recorder.ts'
import type { DelayKind, SharedState } from '../cross-thread/shared-state.ts'
import type { Arrival, Wires } from '../cross-thread/wires.ts'
import { restoreMemory } from '../../../core/protocol/_parts/memory.ts'
import { timerProblem } from '../../../core/model/intervention.ts'
import { applied } from '../../../core/trace/move-log.ts'
import type { IdentifiedMove } from '../../../core/trace/move-row.ts'

export interface NodeLoopSetup {
  readonly protocol: Protocol
  readonly context: NodeContext
  /** The node's number and its incarnation. */
  readonly node: number
  readonly incarnation: number
  readonly seed: number
  readonly disk: NodeDisk
  readonly shared: SharedState
  readonly recorder: Recorder
  readonly wires: Wires
  /** Called when a commit failed and the node has stopped. */
  readonly fail: (error: Error) => void
  /** Called when a commit begins to wait for another program's lock, and when it has got the lock. */
  readonly onLock?: (state: 'waiting' | 'free') => void
  /** Called before a pause blocks the thread, which then answers no request for its view. */
  readonly beforePause: () => void
  /** Executes the control thread's waiting commands, which a blocked thread has not received. */
  readonly takeCommands?: (() => void) | undefined
  /** Called when the node has held the run: at the key moments with these ids, or (none) for a step. */
  readonly onHeld?: (moments: readonly string[]) => void
}

/** Consecutive turns before the loop yields to the thread's timers and commands. */
const consecutiveTurnsMax = 8

/** How long lazy writes wait to be batched, in milliseconds of run time. Under load another commit comes sooner. */
const lazyMs = 5

/** A change of membership notes no role, so a busy node also checks at this interval whether it is a backup. */
const backupCheckUs = 100_000

/**
 * Each turn steps all pending inputs and commits all resulting writes in one transaction, which gives group commit
 * under load. Invariant: a message that follows a persist is sent only after the commit has really completed, and
 * only if this incarnation had not been killed by then.
 */
export class NodeLoop {
  readonly #setup: NodeLoopSetup
  readonly #timers: NodeTimers
  readonly #random: Prng
  #state: unknown
  /** Settings that the next turn applies. */
  #newSettings: NodeSettings | null = null
  /** Holds back each output until the writes before it are durable. */
  readonly #gate: Gate
  /** The roles in which this node can be a backup. */
  readonly #backupRoles: readonly RoleDeclaration[]
  #backupCheckDueUs = 0
  #adminCommands: { readonly command: AdminCommand; readonly move: IdentifiedMove | undefined }[] = []
  /** Timers that an intervention fires early. */
  #timersToFire: { readonly timer: string; readonly move: IdentifiedMove }[] = []
  /** A commit is due: an output waits for a write, or the lazy delay has passed. */
  #isCommitDue = false
  /** The key moments that this turn has reached, of those that hold the run. */
  readonly #reached = new Set<KeyMoment>()
  #lazyTimer: NodeJS.Timeout | null = null
  /** The node's local time. */
  #nowUs = 0
  #clock = accurateClock
  /** -1 until the node first reads its clock. */
  #clockVersion = -1
  #behaviours = ''
  #isTurnScheduled = false
  #isStopped = false
  /** The node was paused in the run that it continues. */
  #isPauseRecorded = false
  #hasChanged = false
  #busyMs = 0

  /** `image` is the disk's content. With `from`, the loop continues an incarnation of another run. */
  constructor(setup: NodeLoopSetup, image: DiskImage, from?: NodeSnapshot) {
    this.#setup = setup
    this.#timers = new NodeTimers(() => this.wake())
    this.#random = prng(setup.seed, `timers ${setup.context.self} ${setup.incarnation}`)
    this.#state = setup.protocol.create(setup.context, from ? emptyDisk(setup.protocol.tables) : image)
    this.#backupRoles = (setup.protocol.roles?.(setup.context) ?? []).filter(
      ({ isBackup, nodes }) => isBackup === true && nodes.includes(setup.context.self),
    )
    this.#gate = new Gate(this.#driver(), from?.gate ?? { written: setup.recorder.written })
    if (from === undefined) return
    if (from.randomState !== null) this.#random = prngFrom(from.randomState)
    this.#state = restoreMemory(from.memory, this.#state)
    restoreWatch(this.#state, from.watch)
    this.#isPauseRecorded = from.isPaused
    for (const [timer, dueUs] of from.timers) this.#timers.set(timer, dueUs)
    // The first turn sends the messages that had not left yet, and commits the writes that waited.
    this.#gate.open(0)
    this.#isCommitDue = from.gate.writes.length > 0
    this.#clock = from.clock
    this.#hasChanged = true
    this.#publishBackupState()
  }

  /**
   * A node also starts while the run is paused. `isReconfigured`: the settings of its context are not those with which the
   * run began.
   */
  start(isReconfigured = false): void {
    if (this.#setup.shared.isPaused(this.#setup.node)) this.#blockWhilePaused()
    this.#turn(() => {
      this.#setup.recorder.stamp()
      if (isReconfigured) this.#recordSettings(this.#setup.context)
      this.#refreshSharedState()
      this.#step({ kind: 'started', incarnation: this.#setup.incarnation })
    })
    this.wake()
  }

  /** Schedules a turn. */
  wake(): void {
    if (this.#isTurnScheduled || this.#isStopped) return
    this.#isTurnScheduled = true
    setImmediate(() => this.#run())
  }

  /** Reads the shared state again. The speed may have risen, so lazy writes wait no longer. */
  refresh(): void {
    if (this.#lazyTimer !== null) this.#isCommitDue = true
    this.wake()
  }

  configure(settings: NodeSettings): void {
    this.#newSettings = settings
    this.wake()
  }

  administer(command: AdminCommand, move?: IdentifiedMove): void {
    this.#adminCommands.push({ command, move })
    this.wake()
  }

  /** Fires a timer now, if it is still set. */
  fireEarly(timer: string, move: IdentifiedMove): void {
    this.#timersToFire.push({ timer, move })
    this.wake()
  }

  get timers(): InFlight['timers'] {
    const { self: node } = this.#setup.context
    return [...this.#timers.all].map(([timer, dueUs]) => ({ node, timer, dueUs }))
  }

  /** The node's state for display; null if unchanged since the last call. */
  view(): NodeView | null {
    if (!this.#hasChanged || this.#isStopped) return null
    this.#hasChanged = false
    const { protocol, disk } = this.#setup
    const view = durableView(protocol.describe(this.#state), protocol.log, {
      waiting: this.#gate.writes,
      has: (table, key) => disk.has(table, key),
    })
    return withFace(protocol, this.#state, view)
  }

  activity(view: NodeView): ReturnType<typeof activityOf> {
    return activityOf({ state: this.#state, timers: this.#timers.all, clock: this.#clock }, view)
  }

  /** The total duration of the loop's turns, including all waits within them. */
  get busyUs(): number {
    return this.#busyMs * 1000
  }

  /** Reports that the thread waited this long for a processor. */
  reportStarvation(waitedUs: number): void {
    this.#emit({ kind: 'starved', node: this.#setup.context.self, waitedUs })
  }

  #run(): void {
    const fromMs = performance.now()
    this.#isTurnScheduled = false
    if (this.#setup.shared.halt.isPaused && this.#setup.wires.hasMessages && !this.#isStopped)
      this.#sendWaiting()
    let turns = 0
    do this.#inputTurn()
    while (this.#isCommitDue && ++turns < consecutiveTurnsMax && !this.#isStopped)
    if (this.#isCommitDue) this.wake()
    this.#busyMs += performance.now() - fromMs
  }

  /** A node that continues from a key moment sends its waiting messages in the first step, as it would have there. */
  #sendWaiting(): void {
    const { shared, node, beforePause, takeCommands } = this.#setup
    beforePause()
    shared.halt.waitForRelease()
    if (shared.isPaused(node) || this.#isPauseRecorded) return
    takeCommands?.()
    this.#turn(() => this.#refreshSharedState())
  }

  #inputTurn(): void {
    if (this.#isStopped) return
    const isStep = this.#awaitTurn()
    // The pause of another run may have ended before the first turn.
    if (this.#isPauseRecorded) this.#blockWhilePaused()
    this.#turn(() => {
      // Report the step only when busy, or it could end before this turn.
      if (isStep) this.#setup.onHeld?.([])
      this.#takeInputs()
    })
  }

  #turn(work: () => void): void {
    const { recorder } = this.#setup
    recorder.begin()
    work()
    if (this.#reached.size === 0) this.#flush()
    if (this.#isCommitDue && !this.#sync()) return this.#stop()
    if (this.#reached.size > 0 && !this.#holdRun()) return this.#stop()
    this.#flush()
    if (!this.#isCommitDue && this.#gate.writes.length > 0) this.#commitLater()
    recorder.end()
    if (this.#nowUs >= this.#backupCheckDueUs) this.#publishBackupState()
    this.#timers.arm(this.#nowUs, this.#clock.rate * this.#runRate)
  }

  /** Blocks the thread while the run or the node is paused. True if the turn is that of a step. */
  #awaitTurn(): boolean {
    const { shared, node, beforePause } = this.#setup
    do {
      if (shared.halt.awaitTurn(this.#hasInput, beforePause)) return true
      if (!shared.isPaused(node)) return false
      this.#blockWhilePaused()
    } while (shared.halt.isPaused || shared.halt.isStepping)
    return false
  }

  readonly #hasInput = (): boolean => {
    const { recorder, shared, wires, node } = this.#setup
    if (shared.isPaused(node)) return false
    const nowUs = monotonicTime(this.#clock, Math.floor(recorder.stamp()))
    const commandCount = this.#adminCommands.length + this.#timersToFire.length
    return wires.hasArrivals() || commandCount > 0 || this.#timers.nextDueUs <= nowUs
  }

  /** Commits, reports the durable writes, and releases the messages that waited. False if this incarnation has ended. */
  #sync(): boolean {
    if (!this.#commit()) return false
    for (const { done } of this.#gate.open(this.#gate.written))
      if (done !== undefined) this.#step({ kind: 'persisted', done })
    return true
  }

  #watchFor(outputs: readonly (Note | DurableWrite)[]): void {
    const bits = this.#setup.shared.halt.holdingMoments
    if (bits === 0) return
    keyMomentsOf(this.#setup.protocol).forEach((moment, index) => {
      if (bits & (1 << index) && outputs.some((output) => isReachedBy(moment, output)))
        this.#reached.add(moment)
    })
  }

  /** Pauses the run with the node's writes durable and its messages unsent. False if this incarnation has ended. */
  #holdRun(): boolean {
    const { recorder, shared, node, incarnation, beforePause, onHeld } = this.#setup
    while (this.#gate.writes.length > 0) if (!this.#sync()) return false
    const moments = [...this.#reached].map(({ id }) => id)
    this.#reached.clear()
    // The workload may have ended during a slow sync.
    if (shared.halt.holdingMoments === 0) return true
    // A move may kill this thread as soon as the run is held.
    recorder.publish()
    shared.halt.hold()
    beforePause()
    onHeld?.(moments)
    recorder.end()
    shared.halt.waitForRelease()
    if (shared.isKilled(node, incarnation)) return false
    if (shared.isPaused(node)) this.#blockWhilePaused()
    // A receiver that has restarted during the pause has a new channel.
    this.#setup.takeCommands?.()
    recorder.begin()
    return true
  }

  get #runRate(): number {
    return this.#setup.shared.halt.rateAt(this.#setup.recorder.nowUs)
  }

  /** False if there is no delay. Otherwise the time must be read again before the next event. */
  #waitInjectedDelay(kind: DelayKind): boolean {
    const { recorder, shared, node, beforePause } = this.#setup
    if (shared.injectedDelayUs(node, kind) === 0) return false
    // The thread counts as idle meanwhile, so that it does not hold back the other threads' events.
    recorder.end()
    shared.waitInjectedDelay(node, kind, { nowUs: () => recorder.stamp() }, beforePause)
    recorder.begin()
    return true
  }

  /** Tells the fault director whether the selector `backup` may choose this node. */
  #publishBackupState(): void {
    const { protocol, context, shared, node } = this.#setup
    const roles = this.#backupRoles
    // A view is expensive to build, and a fixed role needs none.
    const isFixed = roles.every(({ holders }) => holders === 'all')
    shared.setBackup(
      node,
      isFixed ? roles.length > 0 : isBackupNow(roles, context.self, protocol.describe(this.#state)),
    )
    this.#backupCheckDueUs = isFixed ? Infinity : this.#nowUs + backupCheckUs
  }

  /** Blocks the thread. Incoming messages queue in the ports. */
  #blockWhilePaused(): void {
    const { shared, node, context } = this.#setup
    this.#setup.beforePause()
    if (!this.#isPauseRecorded) this.#emit({ kind: 'paused', node: context.self })
    this.#isPauseRecorded = false
    shared.waitWhilePaused(node)
    this.#emit({ kind: 'resumed', node: context.self })
  }

  /** Records an event between turns. */
  #emit(event: TraceEventBody): void {
    const { recorder } = this.#setup
    recorder.begin()
    recorder.stamp()
    recorder.record(event)
    recorder.end()
  }

  /** Reads the node's local time and its Byzantine behaviour. */
  #refreshSharedState(): void {
    const { recorder, shared, node, context } = this.#setup
    const realUs = Math.floor(recorder.stamp())
    const version = shared.clockVersion(node)
    if (version !== this.#clockVersion) {
      const clock = shared.clock(node)
      if (clock !== null) [this.#clock, this.#clockVersion] = [clock, version]
      recorder.record({ kind: 'woke', node: context.self, clock: this.#clock })
    }
    this.#nowUs = Math.max(this.#nowUs, monotonicTime(this.#clock, realUs))
    const kinds = shared.behaviours(node)
    if (kinds.join() === this.#behaviours) return
    this.#behaviours = kinds.join()
    this.#gate.byzantine ??= this.#newByzantineNode()
    this.#gate.byzantine.setBehaviours(kinds)
  }

  #newByzantineNode(): ByzantineNode {
    const { protocol, context, seed, shared, node, incarnation } = this.#setup
    const { self, nodes, authenticator } = context
    return new ByzantineNode({
      self,
      nodes,
      authenticator,
      falsify: protocol.falsify?.bind(protocol) ?? null,
      random: prng(seed, incarnation === 1 ? `traitor ${self}` : `traitor ${self} ${incarnation}`),
      counts: shared.byzantineCounts(node),
    })
  }

  #takeInputs(): void {
    const { recorder, wires, context } = this.#setup
    const arrivals = wires.collect()
    // A command that was given before one of these messages was sent must take effect first.
    this.#setup.takeCommands?.()
    // Read the time after collecting the messages, so that none was sent later.
    this.#refreshSharedState()
    if (this.#newSettings !== null) this.#applySettings(this.#newSettings)
    for (let i = 0; i < arrivals.length; i++) this.#onArrival(arrivals[i]!, arrivals[i + 1])
    const commands = this.#adminCommands
    this.#adminCommands = []
    for (const { command, move } of commands) {
      recorder.record(
        { kind: 'administered', node: context.self, command },
        move && { move, result: applied },
      )
      this.#step({ kind: 'administered', command })
    }
    for (const { timer, move } of this.#timersToFire.splice(0)) this.#fireTimerEarly(timer, move)
    // Timers come last, because a received heartbeat may still cancel an overdue one.
    for (
      let timer = this.#timers.takeDue(this.#nowUs);
      timer !== null;
      timer = this.#timers.takeDue(this.#nowUs)
    ) {
      recorder.record({ kind: 'fired', node: context.self, timer })
      this.#step({ kind: 'fired', timer })
    }
  }

  #applySettings(settings: NodeSettings): void {
    const { protocol, context } = this.#setup
    this.#newSettings = null
    this.#hasChanged = true
    this.#recordSettings(settings)
    const states = {
      before: this.#state,
      after: reconfigured(protocol, { ...context, ...settings }, this.#state),
    }
    this.#state = states.after
    for (const [timer, dueUs] of timersToStart(protocol, states, this.#timers.all, this.#nowUs))
      this.#timers.set(timer, dueUs)
  }

  #recordSettings({ config, mutant, nodes }: NodeSettings): void {
    this.#setup.recorder.record({ kind: 'configured', node: this.#setup.context.self, config, mutant, nodes })
  }

  #fireTimerEarly(timer: string, move: IdentifiedMove): void {
    const { recorder, context } = this.#setup
    const intervention = { kind: 'fire', node: context.self, timer } as const
    const event = { kind: 'intervened', deed: intervention } as const
    const reason = timerProblem(intervention, [...this.#timers.all.keys()])
    if (reason !== null)
      return recorder.record({ ...event, isVain: true }, { move, result: { kind: 'no-effect', reason } })
    recorder.record(event, { move, result: applied })
    this.#timers.set(timer, 0)
  }

  #onArrival(arrival: Arrival, next: Arrival | undefined): void {
    const { recorder } = this.#setup
    // On a slow processor each message gets its own timestamp.
    if (this.#waitInjectedDelay('stepUs')) this.#refreshSharedState()
    const { id, from, to, message, outcome, as } = arrival
    if (outcome !== 'delivered') {
      recorder.dropped(id, from, to, 'stale')
      return
    }
    const more = isClient(from) && next !== undefined && isUpdateRequest(next)
    recorder.delivered(arrival, more)
    if (isClient(from)) {
      const { seq, operation } = message as Request
      this.#step(
        more
          ? { kind: 'requested', client: from, seq, operation, more }
          : { kind: 'requested', client: from, seq, operation },
      )
    } else this.#step({ kind: 'received', from: as ?? from, message })
  }

  #step(input: UntimedInput): void {
    this.#hasChanged = true
    this.#gate.observeInput(input)
    this.#gate.execute(
      this.#setup.protocol.step(this.#state, withTimestamps(input, this.#clock, this.#nowUs)),
    )
  }

  #driver(): NodeDriver {
    const { recorder, shared, wires, node, context } = this.#setup
    const { self } = context
    return {
      persist: (write, isLazy) => {
        recorder.wrote(self, write)
        this.#watchFor(write.writes)
        if (!isLazy) this.#isCommitDue = true
      },
      send: (to, message, as) => wires.send(self, to, message, as),
      setTimer: ({ timer, fromUs, toUs }) =>
        this.#timers.set(timer, this.#nowUs + this.#random.integer(fromUs, toUs)),
      cancelTimer: (timer) => this.#timers.cancel(timer),
      note: (note) => {
        if (isRoleNote(note)) {
          shared.setRole(node, note.leads, note.epoch)
          this.#backupCheckDueUs = 0
        }
        recorder.record({ kind: 'noted', node: self, note })
        this.#watchFor([note])
      },
    }
  }

  #flush(): void {
    const { recorder, shared, wires, onHeld } = this.#setup
    if (!wires.hasMessages) return
    if (shared.halt.holdStep()) onHeld?.([])
    recorder.stamp()
    wires.flush()
  }

  #commitLater(): void {
    this.#lazyTimer ??= setTimeout(() => {
      this.#isCommitDue = true
      this.wake()
    }, lazyMs / this.#runRate)
  }

  /** Commits all pending writes in one transaction. False if this incarnation has ended. */
  #commit(): boolean {
    const { recorder, shared, node, incarnation, context } = this.#setup
    this.#isCommitDue = false
    if (this.#lazyTimer !== null) clearTimeout(this.#lazyTimer)
    this.#lazyTimer = null
    recorder.publish()
    let tookUs: number
    try {
      const code = shared.diskError(node)
      if (code !== null)
        throw Object.assign(new Error('the disk rejected the write'), { code, isInjected: true })
      const fromMs = performance.now()
      if (!this.#commitWhenUnlocked()) return false
      tookUs = Math.round(1000 * (performance.now() - fromMs))
      this.#waitInjectedDelay('syncDelayUs')
    } catch (error) {
      this.#setup.fail(error as Error)
      return false
    }
    if (shared.isKilled(node, incarnation)) return false
    // Read the time again, so that the trace shows when the node learned of the commit.
    this.#refreshSharedState()
    recorder.record({ kind: 'synced', node: context.self, upTo: this.#gate.written, tookUs })
    return true
  }

  #commitWhenUnlocked(): boolean {
    const { disk, recorder, onLock } = this.#setup
    for (let attempt = 1; ; attempt++)
      try {
        if (!disk.commit(this.#gate.writes, this.#gate.written)) return false
        if (attempt === 1) return true
        recorder.begin()
        onLock?.('free')
        return true
      } catch (error) {
        if (!isLockError(error) || attempt === lockWait.attempts) throw error
        if (attempt > 1) continue
        // The thread counts as idle meanwhile, so that it does not hold back the other threads' events.
        recorder.end()
        onLock?.('waiting')
      }
  }

  #stop(): void {
    this.#isStopped = true
    this.#timers.stop()
    this.#setup.recorder.end()
  }
}

/** A message that repeats its content in the trace may be corrupt, so it is not inspected. */
function isUpdateRequest({ from, outcome, repeatsContent, message }: Arrival): boolean {
  return (
    isClient(from) &&
    outcome === 'delivered' &&
    repeatsContent !== true &&
    !isReadOnly((message as Request).operation)
  )
}
