/** Cuts a recorded run at a moment, and gives the state from which a driver goes on. */
import { workloadOf } from '../experiment/workload-of.ts'
import { jsonDifference } from '../base/json-difference.ts'
import { rowKeyOf } from '../disk/medium.ts'
import type { Continuation } from '../driver/continuation.ts'
import type { RunSnapshot } from '../driver/run-snapshot.ts'
import { allFaults } from '../experiment/all-faults.ts'
import type { Experiment } from '../experiment/experiment.ts'
import type { ActiveFaultData } from '../fault/kinds/fault-definition.ts'
import { applyClockChange } from '../fault/node-clock.ts'
import type { Fault } from '../model/fault.ts'
import { type NodeId, clientIds, nodeIdsOf } from '../model/identity.ts'
import { initialNodesOf } from '../model/intervention.ts'
import { topologyOf } from '../model/settings/sites.ts'
import { type NodeSettings, settingsAfter } from '../protocol/_parts/settings-change.ts'
import { type Protocol, completeConfig } from '../protocol/contract.ts'
import type { ReplayedNode } from '../replay/replayed-node.ts'
import type { Replayer } from '../replay/replayer.ts'
import type { RunSegment } from '../replay/segment.ts'
import type { EventOf, TraceEvent, TraceEventBody } from '../trace/event.ts'
import { laneOf } from '../trace/lane.ts'
import { arrivalsAt } from './arrivals.ts'
import { ClientTracker } from './client-progress.ts'
import { FaultCounts } from './fault-counts.ts'
import { FaultProgress, unreadDamage } from './fault-progress.ts'
import { begunFaults, scheduleProgress } from './schedule-progress.ts'
import { receiverOf, type MoveRow } from '../trace/move-row.ts'
import type { SteeredRun } from './undo.ts'

/** The first frame shows this many of the latest notes, and as many operations. */
const shownCountMax = 250

/** The fold's state as plain data. Faults hold functions, so their few events are kept instead. */
export interface SavedCut {
  readonly events: TraceEvent[]
  readonly wakes: TraceEvent[]
  readonly last: TraceEvent | null
  readonly counts: FaultCounts['saved']
  readonly clients: ClientTracker['saved']
  readonly rowVersions: Map<NodeId, Map<string, number>>
  readonly unsynced: EventOf<'wrote'>[]
  readonly notes: TraceEvent[]
  readonly operations: Map<string, TraceEvent[]>
}

/** A fold over the events before the cut, for what their replay does not keep. */
export class RunCut {
  /** The events of faults, interventions, commands and the nodes' lives and roles. */
  readonly events: TraceEvent[] = []
  readonly #experiment: Experiment
  readonly #faults: FaultProgress
  readonly #counts: FaultCounts
  readonly #clients: ClientTracker
  readonly #rowVersions = new Map<NodeId, Map<string, number>>()
  #unsynced: EventOf<'wrote'>[] = []
  readonly #notes: TraceEvent[] = []
  /** The events of the latest operations, by client and number. */
  readonly #operations = new Map<string, TraceEvent[]>()

  readonly #wakes: TraceEvent[] = []
  #last: TraceEvent | null = null

  constructor(experiment: Experiment, segments: readonly RunSegment[], saved?: SavedCut) {
    const workload = workloadOf(experiment)
    this.#experiment = experiment
    this.#faults = new FaultProgress(experiment, segments)
    this.#counts = new FaultCounts(
      topologyOf(nodeIdsOf(experiment), clientIds(workload.clients), experiment),
      saved?.counts,
    )
    this.#clients = new ClientTracker(workload, saved?.clients)
    if (saved === undefined) return
    this.events = saved.events
    this.#wakes = saved.wakes
    this.#last = saved.last
    this.#rowVersions = saved.rowVersions
    this.#unsynced = saved.unsynced
    this.#notes = saved.notes
    this.#operations = saved.operations
    const earlier = new Set([saved.events, saved.wakes, saved.last ?? []].flat())
    for (const event of [...earlier].sort((a, b) => a.seq - b.seq)) this.#faults.observe(event)
  }

  get saved(): SavedCut {
    return {
      events: this.events,
      wakes: this.#wakes,
      last: this.#last,
      counts: this.#counts.saved,
      clients: this.#clients.saved,
      rowVersions: this.#rowVersions,
      unsynced: this.#unsynced,
      notes: this.#notes,
      operations: this.#operations,
    }
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    this.#last = event
    if (kind === 'woke') this.#wakes.push(event)
    this.#faults.observe(event)
    this.#counts.observe(event)
    this.#clients.observe(event)
    if (kind === 'wrote') this.#unsynced.push(event)
    if (kind === 'synced' || kind === 'crashed') this.#onDurable(event)
    if (kind === 'invoked' || kind === 'completed') this.#onOperation(event)
    else if (kind === 'administered' || laneOf(event, () => false) === 'story') this.events.push(event)
    else if (kind === 'noted' && this.#notes.push(event) > shownCountMax) this.#notes.shift()
  }

  /**
   * Completes what was under way at the cut, such as the crash of a node whose fault has been injected. Returns the
   * events of that, which the replayer has then seen. `later` are the major events after the cut.
   */
  complete(replayer: Replayer, atUs: number, later: readonly TraceEvent[]): TraceEvent[] {
    const completions: TraceEvent[] = []
    const emit = (body: TraceEventBody): void => {
      const event = { ...body, seq: replayer.seq + 1, timeUs: atUs }
      completions.push(event)
      // A `CuttingReplayer` passes it on to this fold, unless it has diverged.
      replayer.observe(event)
      if (this.#last !== event) this.observe(event)
    }
    this.#faults.advanceTo(atUs)
    const { found } = unreadDamage(this.#faults, later)
    const settings = this.#settings(replayer.protocol)
    for (const node of settings.nodes) this.#completeNode(node, replayer.nodes.get(node)!, settings, emit)
    found.forEach(emit)
    return completions
  }

  /** The state after `complete`, for a run of `experiment`. The rows end at the cut, and `later` are all events after it. */
  continuation(
    replayer: Replayer,
    atUs: number,
    { experiment, moveRows }: SteeredRun,
    later: Iterable<TraceEvent>,
  ): Omit<Continuation, 'hasStandInKeys'> {
    const { snapshot, saved, diskActivity } = replayer
    const { cluster, hasSupervisorGivenUp } = this.#faults
    const nodes = cluster.nodes.map(({ node }) => node)
    const faults = allFaults(experiment)
    const progress = scheduleProgress(faults, experiment.deeds ?? [], moveRows, this.events)
    const dueCommands = nodes.flatMap((node) =>
      this.#faults.of(node).dueCommands.map((command) => ({ node, command })),
    )
    const messagesInFlight = arrivalsAt(atUs, saved, this.#experiment, later)
    const sent = messagesInFlight.map(({ dueUs: _, ...inFlight }): TraceEvent => {
      const { seq, sentUs } = saved.inFlight.get(inFlight.id)!
      return { kind: 'sent', ...inFlight, seq, timeUs: sentUs }
    })
    return {
      ...snapshot,
      ...progress,
      atUs,
      moveRows: moveRows.map((row) => rowAtCut(row, snapshot, atUs)),
      dueCommands,
      clients: new Map(
        [...snapshot.clients].map(([id, client]) => [id, { ...client, progress: this.#clients.of(id) }]),
      ),
      messagesInFlight,
      faults: this.#activeAmong(begunFaults(faults, moveRows), atUs),
      speed: this.events.findLast((event) => event.kind === 'paced')?.speed ?? 1,
      cluster,
      stopped: nodes.filter((node) => this.#faults.of(node).isStopped),
      hasSupervisorGivenUp,
      rowVersions: this.#rowVersions,
      diskActivity,
      shownEvents: [this.events, this.#notes, ...this.#operations.values(), sent]
        .flat()
        .sort((a, b) => a.seq - b.seq),
    }
  }

  #completeNode(
    node: NodeId,
    replayed: ReplayedNode,
    settings: NodeSettings,
    emit: (event: TraceEventBody) => void,
  ): void {
    const state = replayed.replayState
    const { isCrashDue, isWipeDue, dueClockChanges } = this.#faults.of(node)
    const { config, mutant, nodes, incarnation } = state
    if (jsonDifference({ config, mutant, nodes }, settings) !== null)
      emit({ kind: 'configured', node, ...settings })
    const clock = dueClockChanges.reduce(
      (before, { timeUs, change }) => applyClockChange(before, timeUs, change),
      state.clock,
    )
    // A live node takes its first step when it first reads its clock.
    if (dueClockChanges.length > 0 || (state.isUp && replayed.memory === null))
      emit({ kind: 'woke', node, clock })
    for (const { what } of [...state.expectedEvents]) emit({ ...what, node })
    if (isCrashDue || state.stepError !== null)
      emit({
        kind: 'crashed',
        node,
        incarnation,
        lost: [...state.unsynced.keys()],
        ...(state.stepError !== null && { reason: state.stepError }),
      })
    if (isWipeDue) emit({ kind: 'wiped', node })
    const isPaused = state.isUp && this.#faults.activeOn('pause', node).length > 0
    if (isPaused !== state.isPaused) emit({ kind: isPaused ? 'paused' : 'resumed', node })
  }

  #settings(protocol: Protocol): NodeSettings {
    const { config, mutant } = this.#experiment
    let settings: NodeSettings = {
      config: completeConfig(protocol.configFields, config),
      mutant,
      nodes: initialNodesOf(this.#experiment),
    }
    for (const event of this.events)
      if (event.kind === 'intervened' && event.isVain !== true)
        settings = settingsAfter(protocol, settings, event.deed)
    return settings
  }

  /** The active faults, which end as `faults` say. */
  #activeAmong(faults: ReadonlyMap<string, Fault>, atUs: number): Map<string, ActiveFaultData> {
    const active = new Map<string, ActiveFaultData>()
    for (const [id, fault] of faults) {
      const tracked = this.#faults.active.get(id)
      if (tracked === undefined) continue
      const { sinceUs, targets, sides, restartedUs, commandsGiven } = tracked
      const earlierCounts = new Map(this.#counts.of(id)).set('commandsGiven', commandsGiven)
      if (this.#counts.isUncounted(id)) earlierCounts.set('uncountedUs', atUs - sinceUs)
      active.set(id, { fault, sinceUs, targets, sides, restartedUs, earlierCounts })
    }
    return active
  }

  #onDurable(event: EventOf<'synced' | 'crashed'>): void {
    const versions = this.#rowVersions.getOrInsertComputed(event.node, () => new Map<string, number>())
    const isSettled = ({ node, version }: EventOf<'wrote'>): boolean =>
      node === event.node && (event.kind === 'crashed' || version <= event.upTo)
    for (const { version, writes } of this.#unsynced.filter(isSettled))
      if (event.kind === 'synced' || !event.lost.includes(version))
        for (const write of writes) versions.set(rowKeyOf(write), version)
    this.#unsynced = this.#unsynced.filter((wrote) => !isSettled(wrote))
  }

  #onOperation(event: EventOf<'invoked' | 'completed'>): void {
    const key = `${event.client} ${event.op}`
    this.#operations.set(key, [...(this.#operations.get(key) ?? []), event])
    for (const [oldest, events] of this.#operations) {
      if (this.#operations.size <= shownCountMax) return
      if (events.length > 1) this.#operations.delete(oldest)
    }
  }
}

/** A crash that the cut has completed loses the moves that waited for its node. */
function rowAtCut(row: MoveRow, { nodes, seq }: RunSnapshot, timeUs: number): MoveRow {
  const { outcome } = row
  const receiver = receiverOf(row)
  if (outcome.kind === 'pending' && receiver !== null && nodes.get(receiver)?.isUp !== true)
    return { ...row, outcome: { kind: 'lost', seq, timeUs, hasEvent: false } }
  // An inferred row has only a bound for its position.
  return outcome.kind === 'lost' && row.seq > seq ? { ...row, seq, outcome: { ...outcome, seq } } : row
}
