/** Finds out from a trace how far the faults have acted on each node. */
import { jsonDifference } from '../base/json-difference.ts'
import { type DiskFaultState, diskStopReasons, healthyDisk } from '../disk/disk-fault-state.ts'
import { allFaults } from '../experiment/all-faults.ts'
import { type Experiment, driverCapabilities } from '../experiment/experiment.ts'
import { activated, activeOfKind, currentTargets, keepsDown, nextTurnUs } from '../fault/director.ts'
import type { ActionOf, ActiveFault, FaultContext } from '../fault/kinds/fault-definition.ts'
import { findFaultKind, kindOfFault } from '../fault/kinds/index.ts'
import type { ClockChange } from '../fault/node-clock.ts'
import type { Fault, FaultKind } from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import type { AdminCommand } from '../model/input.ts'
import { initialNodesOf } from '../model/intervention.ts'
import { type RunSegment, type SegmentedRun, driverAt } from '../replay/segment.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { sidesOf } from '../trace/injection.ts'
import { laneOf } from '../trace/lane.ts'
import { type ClusterAtTime, clusterAfter, clusterAtStart, leaderOf } from '../trace/playback.ts'

/** The effects of faults on a node, including those that the trace does not show yet. */
export interface NodeProgress {
  isUp: boolean
  /** It has stopped by itself or refused to start, and nothing has restarted it. */
  isStopped: boolean
  isCrashDue: boolean
  isWipeDue: boolean
  /** Its disk has damage that it has not read yet. */
  isDamaged: boolean
  disk: DiskFaultState
  dueClockChanges: { readonly timeUs: number; readonly change: ClockChange }[]
  dueCommands: AdminCommand[]
}

const ignore = (): void => undefined

/**
 * A live thread takes a moment to follow a fault, and a damaged disk shows only when it is read. This fold runs each
 * fault's own `begin` and `end` on an actuator that notes their orders, and ticks them off as their events appear.
 */
export class FaultProgress {
  readonly active = new Map<string, ActiveFault>()
  cluster: ClusterAtTime
  hasSupervisorGivenUp = false
  readonly #nodes = new Map<NodeId, NodeProgress>()
  readonly #run: SegmentedRun
  /** The scheduled faults that have not begun. Only the events of the first releases lack their fault's settings. */
  readonly #unbegun: Fault[]
  /** Whether the latest event is live. The simulator follows an order at once. */
  #isLive = false

  constructor(experiment: Experiment, segments: readonly RunSegment[]) {
    this.#run = { driver: experiment.driver, segments }
    this.#unbegun = allFaults(experiment)
    this.cluster = clusterAtStart(initialNodesOf(experiment))
  }

  of(id: NodeId): NodeProgress {
    return this.#nodes.getOrInsertComputed(id, () => ({
      isUp: false,
      isStopped: false,
      isCrashDue: false,
      isWipeDue: false,
      isDamaged: false,
      disk: healthyDisk,
      dueClockChanges: [],
      dueCommands: [],
    }))
  }

  /** Advances the faults that take their targets in turn, which no event records. */
  advanceTo(nowUs: number): void {
    for (const active of this.active.values()) {
      while (nextTurnUs(active) < nowUs) active.turnCount++
      if (kindOfFault(active.fault.kind).turns === undefined) continue
      for (const [id, node] of this.#nodes)
        node.isCrashDue ||= this.#isLive && node.isUp && keepsDown(active, id)
    }
  }

  /** Whether the node is between a crash and a start that has been ordered already. */
  isRestarting(id: NodeId): boolean {
    const { isUp, isCrashDue, isStopped } = this.of(id)
    return (
      (!isUp || isCrashDue) &&
      !isStopped &&
      ![...this.active.values()].some((active) => keepsDown(active, id))
    )
  }

  activeOn<K extends FaultKind>(kind: K, node: NodeId): readonly ActionOf<K>[] {
    return activeOfKind(this.active.values(), kind, node)
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    this.#isLive = driverCapabilities[driverAt(this.#run, event)].hasNodeThreads
    if (kind === 'sent' || kind === 'delivered') return
    if (kind === 'injected') this.#onInjected(event)
    else if (kind === 'healed') this.#onHealed(event)
    else if ('node' in event) this.#onNodeEvent(event, this.of(event.node))
    else if (kind === 'intervened' && event.deed.kind === 'addNode' && event.isVain !== true)
      for (const leader of this.#leader())
        this.of(leader).dueCommands.push({ kind: 'addMember', node: event.deed.node })
    if (laneOf(event, () => false) === 'story') this.cluster = clusterAfter(this.cluster, [event])
  }

  #onInjected(event: EventOf<'injected'>): void {
    const { targets, timeUs, outside } = event
    const index = this.#unbegun.findIndex(({ kind }) => kind === event.faultKind)
    const [planned] = index === -1 ? [] : this.#unbegun.splice(index, 1)
    // The experiment of a run in progress lacks its manual faults.
    const fault = 'action' in event ? { ...event.action, atMs: timeUs / 1000, untilMs: null } : planned
    if (fault === undefined) return
    const kind = kindOfFault(fault.kind)
    if (outside !== undefined && kind.damage !== undefined) {
      for (const target of targets) this.of(target).isDamaged = true
      return
    }
    const context = this.#contextAt(timeUs)
    const active = activated(
      { fault, sinceUs: timeUs, targets, sides: 'sides' in event ? event.sides : sidesOf(event) },
      false,
      context.actuator,
    )
    this.active.set(event.fault, active)
    for (const target of currentTargets(active)) {
      kind.begin?.(active, target, context)
      kind.applyActive?.(target, context)
    }
  }

  #onHealed({ fault: id, timeUs }: EventOf<'healed'>): void {
    const active = this.active.get(id)
    if (active === undefined) return
    this.active.delete(id)
    const kind = kindOfFault(active.fault.kind)
    const context = this.#contextAt(timeUs)
    for (const target of active.targets) {
      // In the simulator, the events of a fault's end precede `healed`.
      if (this.#isLive) kind.end?.(active.fault, target, context)
      kind.applyActive?.(target, context)
    }
  }

  #onNodeEvent(event: TraceEvent & { readonly node: NodeId }, node: NodeProgress): void {
    if (event.kind === 'started') Object.assign(node, { isUp: true, isStopped: false, isDamaged: false })
    else if (event.kind === 'crashed') {
      Object.assign(node, {
        isUp: false,
        isCrashDue: false,
        isStopped: staysDown(event, node.disk),
        dueCommands: [],
      })
      node.isDamaged ||= node.disk.isLying
    } else if (event.kind === 'refused') {
      node.isStopped = true
      node.isDamaged &&= node.disk.failsReads
    } else if (event.kind === 'wiped') node.isWipeDue = node.isDamaged = false
    else if (event.kind === 'damaged') node.isDamaged = false
    else if (event.kind === 'woke') node.dueClockChanges = []
    else if (event.kind === 'administered')
      node.dueCommands = node.dueCommands.filter((command) => jsonDifference(command, event.command) !== null)
    else if (event.kind === 'supervised' && event.decision === 'give-up') this.hasSupervisorGivenUp = true
    else if (event.kind === 'supervised') {
      node.isStopped = false
      for (const active of this.active.values())
        if (keepsDown(active, event.node)) active.restartedUs.set(event.node, event.timeUs)
    }
  }

  #leader(): NodeId[] {
    const leader = leaderOf(this.cluster)
    return leader === null ? [] : [leader.node]
  }

  #contextAt(timeUs: number): FaultContext {
    const damage = (id: NodeId): void => void (this.of(id).isDamaged = true)
    return {
      isUp: (id) => this.of(id).isUp,
      leader: () => this.#leader(),
      activeFaults: (kind, id) => this.activeOn(kind, id),
      randomUnit: () => 0,
      reportCrash: ignore,
      release: (id) => void (this.of(id).isStopped = false),
      actuator: {
        crash: (id, wipe) => {
          const node = this.of(id)
          node.isCrashDue = node.isUp
          node.isWipeDue ||= wipe
        },
        setDiskFaults: (id, change) => {
          const node = this.of(id)
          if (node.disk.isBackedUp && change.isBackedUp === false && (this.#isLive || !node.isUp)) damage(id)
          node.disk = { ...node.disk, ...change }
        },
        setClock: (id, change) => void this.of(id).dueClockChanges.push({ timeUs, change }),
        administer: (id, command) => void this.of(id).dueCommands.push(command),
        damageDisk: damage,
        addLatentDamage: damage,
        cluster: () => [],
        byzantineCounts: () => ({ altered: 0, forged: 0, replayed: 0 }),
        // The effects of these follow from the active faults alone.
        restart: ignore,
        pause: ignore,
        resume: ignore,
        makeByzantine: ignore,
        slow: ignore,
        scheduleTurn: ignore,
        addRule: ignore,
        removeRule: ignore,
      },
    }
  }
}

function staysDown({ reason }: EventOf<'crashed'>, disk: DiskFaultState): boolean {
  if (reason === diskStopReasons.full || reason === diskStopReasons.failed)
    return disk.isFull || disk.failsWrites
  return reason !== undefined && reason !== diskStopReasons.scrubbed
}

/**
 * The damage that the nodes will find on their disks, beyond what the trace has shown so far. A node that is restarting finds what
 * the `later` events say, unless another fault hits it first. Any other damage is `hidden`.
 */
export function unreadDamage(
  progress: FaultProgress,
  later: readonly TraceEvent[],
): { found: EventOf<'damaged'>[]; hidden: NodeId[] } {
  const found: EventOf<'damaged'>[] = []
  const hidden: NodeId[] = []
  for (const { node } of progress.cluster.nodes) {
    const { isDamaged, isWipeDue, disk } = progress.of(node)
    if (disk.isLying || disk.isBackedUp) hidden.push(node)
    else if (isDamaged && !isWipeDue) {
      const next = later.find((event) =>
        event.kind === 'injected'
          ? event.targets.includes(node) && findFaultKind(event.faultKind)?.group === 'disk'
          : (event.kind === 'damaged' || event.kind === 'started') && event.node === node,
      )
      if (!progress.isRestarting(node) || next === undefined || next.kind === 'injected') hidden.push(node)
      else if (next.kind === 'damaged') found.push(next)
    }
  }
  return { found, hidden }
}
