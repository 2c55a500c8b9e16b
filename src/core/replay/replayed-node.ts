/** Deterministic replay of one node of a recorded run. */
import { required } from '../base/assert.ts'
import { jsonDifference } from '../base/json-difference.ts'
import type { Json } from '../base/json.ts'
import { prng, prngFrom, type Prng, type PrngState } from '../base/prng.ts'
import { type DriverKind, driverCapabilities } from '../experiment/experiment.ts'
import { monotonicTime, withTimestamps, accurateClock } from '../fault/node-clock.ts'
import type { ClockSetting } from '../model/settings/clock-setting.ts'
import { applyWrite, emptyDisk, type DiskImage, type DurableWrite, type Key } from '../model/durable.ts'
import type { Note } from '../model/effect.ts'
import type { Address, NodeId } from '../model/identity.ts'
import type { UntimedInput } from '../model/input.ts'
import type { Message } from '../model/message.ts'
import type { NodeView } from '../model/display/node-view.ts'
import { isRoleNote } from '../model/note.ts'
import type { Wait, WaitSubject } from '../model/wait.ts'
import { Gate, type GateSnapshot, type NodeDriver } from '../node/gate.ts'
import { withFace } from '../protocol/_parts/face.ts'
import {
  reconfigured,
  timersToStart,
  withNode,
  type NodeSettings,
} from '../protocol/_parts/settings-change.ts'
import { durableView } from '../node/durable-view.ts'
import type { Config, NodeContext, Protocol } from '../protocol/contract.ts'
import { memoryOf, restoreMemory } from '../protocol/_parts/memory.ts'
import { activityOf, restoreWatch, savedWatchOf, type SavedWatch } from '../protocol/_parts/watched.ts'
import type { NodeSnapshot } from '../driver/run-snapshot.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import type { Mismatch } from './difference.ts'

/** The position of an event in a run. */
type TracePosition = Pick<TraceEvent, 'seq' | 'timeUs'>

/**
 * The `seq` of an output's direct causes. They are the step's input, the write whose completion that input reported,
 * the sync that a message waited for, and the preceding note or write of the same step.
 */
export type Causes = readonly number[]

/** The trace position of a note or write; 0 until it appears in the trace. */
interface PendingNote {
  seq: number
}

/** The origin of a step's output. */
interface Origin {
  /** All causes except the preceding note or write. */
  readonly causes: Causes
  readonly after: PendingNote | null
}

interface StepOutput<T> extends Origin {
  readonly what: T
}

/** An event that the trace must contain next for this node. */
type ExpectedEvent =
  | { readonly kind: 'wrote'; readonly version: number; readonly writes: readonly DurableWrite[] }
  | { readonly kind: 'noted'; readonly note: Note }

/**
 * The replay's bookkeeping for a node, as plain data. Excludes the protocol state and the `Gate`, which holds back
 * messages until the writes they depend on are durable.
 */
interface ReplayState {
  isUp: boolean
  isPaused: boolean
  /** Whether the node is Byzantine, and so sends other messages than its steps produce. */
  isByzantine: boolean
  /**
   * Whether the node's steps failed to reproduce the trace. A diverged node has no protocol state and no timers, and is
   * updated from the trace alone.
   */
  hasDiverged: boolean
  /** The last role that the trace records for this incarnation. */
  notedRole: string | null
  incarnation: number
  /** The settings and injected bug in effect, which interventions can change. */
  config: Config
  mutant: string | null
  /** The cluster's nodes, to which interventions can add. */
  nodes: readonly NodeId[]
  /** The node's local time at its last input. */
  nowUs: number
  clock: ClockSetting
  /** The node's durable data. */
  disk: DiskImage
  /** The last recorded write, and the recorded writes that are not durable yet, by version. */
  recordedVersion: number
  unsynced: Map<number, Pick<EventOf<'wrote'>, 'seq' | 'writes'>>
  /** Each timer's deadline, in local time. */
  timers: Map<string, number>
  expectedEvents: (StepOutput<ExpectedEvent> & { readonly position: PendingNote })[]
  /** Released messages that have not yet appeared in the trace, by receiver. */
  outbox: Map<Address, StepOutput<Message>[]>
  /** The causes of the node's last input, or of a later recorded event of the node. */
  causes: Causes
  /** The error that the last step threw. The trace must then show the node stopping. */
  stepError: string | null
}

/** A snapshot of a node, from which the replay can resume. */
export interface SavedNode extends Readonly<ReplayState> {
  readonly gate: GateSnapshot<Origin>
  /** The protocol state, or null if there is none. */
  readonly memory: unknown
  /** The position of the node's PRNG stream. */
  readonly randomState: PrngState | null
  /** The lengths of its timers. Its reasons are left out, since they depend on the time that the replay was for. */
  readonly spansUs?: SavedWatch['spansUs'] | undefined
}

export interface ReplayedNodeSetup {
  readonly protocol: Protocol
  readonly context: NodeContext
  readonly seed: number
  /** The driver that has recorded the current event. */
  readonly driver: () => DriverKind
}

/**
 * Feeds a node its inputs from the trace, and verifies that its outputs are the next recorded events. Methods that
 * return a `Mismatch` return the first one, or null.
 */
export class ReplayedNode {
  readonly #setup: ReplayedNodeSetup
  readonly #replayState: ReplayState
  readonly #gate: Gate<Origin>
  #state: unknown = null
  #random: Prng | null = null

  constructor(setup: ReplayedNodeSetup, saved: SavedNode | null = null) {
    this.#setup = setup
    if (saved === null) {
      this.#replayState = initialReplayState(setup)
      this.#gate = new Gate(this.#driver())
      return
    }
    const { memory, randomState: random, gate, spansUs, ...replayState } = saved
    this.#replayState = { ...replayState }
    this.#gate = new Gate(this.#driver(), gate)
    this.#random = random === null ? null : prngFrom(random)
    if (memory !== null)
      this.#state = restoreMemory(memory, this.#createState(emptyDisk(setup.protocol.tables)))
    restoreWatch(this.#state, spansUs && { spansUs, reasons: new Map(), requests: [] })
  }

  get replayState(): Readonly<ReplayState> {
    return this.#replayState
  }

  /** The messages that wait for the node's writes. */
  get gatedMessages(): GateSnapshot<Origin>['messages'] {
    return this.#gate.snapshot.messages
  }

  /** The protocol state; null while the node is down. */
  get memory(): unknown {
    return this.#state === null ? null : memoryOf(this.#state)
  }

  /** The state to save. It is not a copy: serialize it before the node's next step. */
  get saved(): SavedNode {
    return {
      ...this.#replayState,
      gate: this.#gate.snapshot,
      memory: this.memory,
      spansUs: savedWatchOf(this.#state).watch?.spansUs,
      randomState: this.#random?.state() ?? null,
    }
  }

  /** The node's state in the form that the drivers use. */
  get snapshot(): NodeSnapshot {
    const { outbox, gate, ...saved } = this.saved
    const released = [...outbox].flatMap(([to, messages]) =>
      messages.map(({ what: message }) => ({ needs: 0, to, message, as: null })),
    )
    const messages = [...released, ...gate.messages].map((pending) => ({ ...pending, origin: undefined }))
    return { ...saved, ...savedWatchOf(this.#state), gate: { ...gate, messages } }
  }

  /** The node as of its last step or as a screen shows it at `atUs`: with its face, and perhaps an expired lease. */
  view(atUs?: number): NodeView | null {
    if (this.#state === null) return null
    const { protocol } = this.#setup
    const nowUs = atUs === undefined ? undefined : monotonicTime(this.#replayState.clock, atUs)
    const view = durableView(protocol.describe(this.#state, nowUs), protocol.log, {
      waiting: this.#gate.writes,
      has: (table, key) => this.#replayState.disk.get(table)?.has(key) ?? false,
    })
    return atUs === undefined ? view : withFace(protocol, this.#state, view, nowUs)
  }

  /** Null while the node is down or has diverged, and if its protocol states no waits. */
  waitOf(subject: WaitSubject): Wait | null {
    return this.#state === null ? null : (this.#setup.protocol.waitOf?.(this.#state, subject) ?? null)
  }

  activity(view: NodeView | null): ReturnType<typeof activityOf> {
    return activityOf({ ...this.#replayState, state: this.#state }, view)
  }

  /**
   * Returns the node's role, or null while it is down. A diverged node has its last recorded role, or else the role
   * with which such a node starts.
   */
  role(): string | null {
    const { hasDiverged, isUp, notedRole, disk } = this.#replayState
    if (!hasDiverged || !isUp) return this.view()?.role ?? null
    if (notedRole !== null) return notedRole
    try {
      return this.#setup.protocol.describe(this.#createState(diskInReadOrder(disk, this.#setup.driver())))
        .role
    } catch {
      // This build cannot read the rows that the recording build wrote.
      return null
    }
  }

  /** Stops stepping this node and drops everything that the trace does not record. */
  diverge(): void {
    const { recordedVersion, unsynced, notedRole } = this.#replayState
    this.#state = null
    this.#gate.close(recordedVersion)
    Object.assign(this.#replayState, { ...downState(), unsynced, notedRole, hasDiverged: true })
  }

  start(incarnation: number, position: TracePosition): void {
    Object.assign(this.#replayState, { isUp: true, incarnation, nowUs: 0 })
    // A live node takes its first step later than its start event, and records that time separately.
    if (!driverCapabilities[this.#setup.driver()].hasNodeThreads) this.#begin(position)
  }

  wake(clock: ClockSetting, position: TracePosition): void {
    this.#replayState.clock = clock
    if (
      driverCapabilities[this.#setup.driver()].hasNodeThreads &&
      this.#replayState.isUp &&
      this.#state === null
    )
      this.#begin(position)
  }

  pause(isPaused: boolean): void {
    this.#replayState.isPaused = isPaused
  }

  /** Changes the settings, the injected bug or the cluster's nodes. */
  configure(change: Partial<NodeSettings>, timeUs: number): void {
    const { config, mutant = this.#replayState.mutant, nodes = this.#replayState.nodes } = change
    Object.assign(this.#replayState, { config: { ...this.#replayState.config, ...config }, mutant, nodes })
    if (this.#state === null) return
    const { protocol } = this.#setup
    const { timers, clock } = this.#replayState
    const states = { before: this.#state, after: reconfigured(protocol, this.#context, this.#state) }
    this.#state = states.after
    for (const [timer, dueUs] of timersToStart(protocol, states, timers, monotonicTime(clock, timeUs)))
      timers.set(timer, dueUs)
  }

  /** Tells the node that the cluster now ends with `added`. `all` are the run's nodes, including later ones. */
  addPeer(added: NodeId, all: readonly NodeId[], timeUs: number): void {
    const before = { ...this.#context, nodes: all.slice(0, all.indexOf(added)) }
    this.configure(withNode(this.#setup.protocol, before, added), timeUs)
  }

  /** Makes a timer due early, for an intervention. */
  expireTimer(timer: string): void {
    if (this.#replayState.timers.has(timer)) this.#replayState.timers.set(timer, 0)
  }

  makeByzantine(): void {
    this.#replayState.isByzantine = true
  }

  crash(lost: readonly number[]): void {
    const { disk, recordedVersion, unsynced } = this.#replayState
    const lostVersions = new Set(lost)
    for (const [version, { writes }] of unsynced)
      if (!lostVersions.has(version)) for (const write of writes) applyWrite(disk, write)
    this.#state = null
    // Unrecorded writes never happened: the next incarnation continues from the last recorded version.
    this.#gate.close(recordedVersion)
    Object.assign(this.#replayState, { isUp: false, isPaused: false, ...downState() })
  }

  wipe(): void {
    this.#replayState.disk = emptyDisk(this.#setup.protocol.tables)
  }

  /** Applies a disk fault. */
  damage(changes: readonly DurableWrite[]): void {
    for (const change of changes) applyWrite(this.#replayState.disk, change)
  }

  /** Steps the node with an input. */
  applyInput(input: UntimedInput, position: TracePosition): Mismatch | null {
    const mismatch = this.#findUnrecordedOutput()
    if (mismatch !== null) return mismatch
    this.#advanceTo(position)
    if (this.#replayState.hasDiverged) return null
    if (this.#state === null) return { reason: 'down' }
    if (input.kind === 'fired' && !this.#takeDue(input.timer)) return { reason: 'timer', what: input.timer }
    this.#step(input)
    return null
  }

  /** Marks writes up to `upTo` as durable, releases the messages that waited for them, and notifies the node. */
  sync(upTo: number, position: TracePosition): Mismatch | null {
    const mismatch = this.#findUnrecordedOutput()
    if (mismatch !== null) return mismatch
    const { disk, unsynced, hasDiverged } = this.#replayState
    this.#advanceTo(position)
    if (hasDiverged) {
      this.#syncRecorded(upTo)
      return null
    }
    for (const { version, writes, done } of this.#gate.open(upTo)) {
      for (const write of writes) applyWrite(disk, write)
      const seq = unsynced.get(version)?.seq ?? 0
      unsynced.delete(version)
      if (done === undefined) continue
      this.#replayState.causes = [position.seq, seq]
      this.#step({ kind: 'persisted', done })
    }
    return null
  }

  wrote({ version, writes, seq }: EventOf<'wrote'>): Mismatch | null {
    this.#replayState.recordedVersion = version
    this.#replayState.unsynced.set(version, { seq, writes })
    return this.#matchNote({ kind: 'wrote', version, writes }, seq)
  }

  noted({ note, seq }: EventOf<'noted'>): Mismatch | null {
    if (isRoleNote(note)) this.#replayState.notedRole = note.role
    return this.#matchNote({ kind: 'noted', note }, seq)
  }

  /**
   * Verifies a recorded message against the node's output. For a Byzantine node only the causes are tracked, because it
   * alters its messages and sends extra messages (`as` is the impersonated node). Extra messages are attributed to the
   * node's preceding step.
   */
  sent({ to, message, as }: EventOf<'sent'>): Mismatch | null {
    const output = as === undefined ? this.#replayState.outbox.get(to)?.shift() : undefined
    if (!this.#replayState.isByzantine) return this.#compare(message, output)
    if (output !== undefined) this.#replayState.causes = causesOf(output)
    return null
  }

  #syncRecorded(upTo: number): void {
    const { disk, unsynced, causes } = this.#replayState
    const synced = [...unsynced].filter(([version]) => version <= upTo)
    for (const [version, { writes }] of synced) {
      for (const write of writes) applyWrite(disk, write)
      unsynced.delete(version)
    }
    this.#replayState.causes = [...causes, ...synced.map(([, { seq }]) => seq)]
  }

  #matchNote(recorded: ExpectedEvent, seq: number): Mismatch | null {
    const output = this.#replayState.expectedEvents.shift()
    if (output !== undefined) output.position.seq = seq
    return this.#compare(recorded, output)
  }

  #compare(recorded: unknown, output: StepOutput<unknown> | undefined): Mismatch | null {
    if (this.#replayState.hasDiverged) return null
    if (output === undefined) return { reason: 'surplus' }
    const found = jsonDifference(output.what, recorded)
    if (found !== null) return { reason: 'other', ...found }
    this.#replayState.causes = causesOf(output)
    return null
  }

  /** Returns a mismatch if an output of the last steps is missing from the trace. */
  #findUnrecordedOutput(): Mismatch | null {
    const { stepError, expectedEvents } = this.#replayState
    if (stepError !== null) return { reason: 'tripped', what: stepError }
    const expected = expectedEvents[0]?.what
    if (expected === undefined) return null
    return {
      reason: 'missing',
      what: expected.kind === 'noted' ? `noted ${expected.note.kind}` : `wrote ${expected.version}`,
    }
  }

  get #context(): NodeContext {
    const { config, mutant, nodes } = this.#replayState
    return { ...this.#setup.context, config, mutant, nodes }
  }

  #createState(disk: DiskImage): unknown {
    return this.#setup.protocol.create(this.#context, disk)
  }

  #begin(position: TracePosition): void {
    const { seed, context } = this.#setup
    const driver = this.#setup.driver()
    const { incarnation, disk } = this.#replayState
    if (driverCapabilities[driver].hasNodeThreads)
      this.#random = prng(seed, `timers ${context.self} ${incarnation}`)
    else this.#random ??= prng(seed, `timers ${context.self}`)
    this.#advanceTo(position)
    if (this.#replayState.hasDiverged) return
    try {
      this.#state = this.#createState(diskInReadOrder(disk, driver))
    } catch (failure) {
      this.#replayState.stepError = String(failure)
    }
    this.#step({ kind: 'started', incarnation })
  }

  #advanceTo({ seq, timeUs }: TracePosition): void {
    this.#replayState.nowUs = Math.max(
      this.#replayState.nowUs,
      monotonicTime(this.#replayState.clock, timeUs),
    )
    this.#replayState.causes = [seq]
  }

  /** Removes a timer. Returns false if it was not set or not due. */
  #takeDue(timer: string): boolean {
    const { timers, nowUs } = this.#replayState
    const dueUs = timers.get(timer) ?? Infinity
    timers.delete(timer)
    // With clock drift, the driver and the replay may round differently.
    return dueUs <= nowUs + 1
  }

  #step(input: UntimedInput): void {
    if (this.#replayState.stepError !== null) return
    try {
      this.#gate.execute(
        this.#setup.protocol.step(
          this.#state,
          withTimestamps(input, this.#replayState.clock, this.#replayState.nowUs),
        ),
      )
    } catch (failure) {
      this.#replayState.stepError = failure instanceof Error ? failure.message : String(failure)
    }
  }

  #driver(): NodeDriver<Origin> {
    const replayState = this.#replayState
    return {
      persist: ({ version, writes }) => this.#expect({ kind: 'wrote', version, writes }),
      origin: () => this.#origin,
      send: (to, what, _as, { causes, after }) => {
        // A message that waited for a sync also has the sync as a cause.
        const all = causes === replayState.causes ? causes : [...causes, ...replayState.causes]
        this.#enqueueOutgoing(to, { what, causes: all, after })
      },
      setTimer: ({ timer, fromUs, toUs }) => {
        const random = required(
          this.#random,
          `${this.#setup.context.self} has a stream of chance once it steps.`,
        )
        replayState.timers.set(timer, replayState.nowUs + random.integer(fromUs, toUs))
      },
      cancelTimer: (timer) => void replayState.timers.delete(timer),
      note: (note) => this.#expect({ kind: 'noted', note }),
    }
  }

  #expect(what: ExpectedEvent): void {
    this.#replayState.expectedEvents.push({ what, ...this.#origin, position: { seq: 0 } })
  }

  get #origin(): Origin {
    const { causes, expectedEvents } = this.#replayState
    const last = expectedEvents.at(-1)
    // One sync can trigger several steps, each with its own causes.
    return { causes, after: last?.causes === causes ? last.position : null }
  }

  #enqueueOutgoing(to: Address, message: StepOutput<Message>): void {
    const { outbox } = this.#replayState
    outbox.getOrInsert(to, []).push(message)
  }
}

function causesOf({ causes, after }: StepOutput<unknown>): Causes {
  return after === null || after.seq === 0 ? causes : [...causes, after.seq]
}

function initialReplayState({
  protocol,
  context: { config, mutant, nodes },
}: ReplayedNodeSetup): ReplayState {
  return {
    config,
    mutant,
    nodes,
    isUp: false,
    isPaused: false,
    isByzantine: false,
    hasDiverged: false,
    incarnation: 0,
    nowUs: 0,
    clock: accurateClock,
    disk: emptyDisk(protocol.tables),
    recordedVersion: 0,
    causes: [],
    ...downState(),
  }
}

/** The bookkeeping of a node that is down. */
function downState(): Pick<
  ReplayState,
  'unsynced' | 'notedRole' | 'timers' | 'expectedEvents' | 'outbox' | 'stepError'
> {
  return {
    unsynced: new Map(),
    notedRole: null,
    timers: new Map(),
    expectedEvents: [],
    outbox: new Map(),
    stepError: null,
  }
}

/** The disk in the order in which that driver reads it at restart: SQLite by key, the simulator by write order. */
function diskInReadOrder(disk: DiskImage, driver: DriverKind): DiskImage {
  const inOrder = (rows: ReadonlyMap<Key, Json>): [Key, Json][] =>
    driverCapabilities[driver].hasNodeThreads ? [...rows].sort(([a], [b]) => (a < b ? -1 : 1)) : [...rows]
  return new Map([...disk].map(([table, rows]) => [table, new Map(inOrder(rows))]))
}
