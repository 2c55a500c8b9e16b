import type { Prng } from '../base/prng.ts'
import {
  type OutsideChange,
  isPermanent,
  type Fault,
  type FaultAction,
  type FaultKind,
} from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import { Supervision, type RestartPlan } from '../recovery/supervision.ts'
import type { SupervisorSettings } from '../recovery/supervisor.ts'
import type { TraceEventBody } from '../trace/event.ts'
import { noEffect, type FaultEffect } from '../trace/fault-effect.ts'
import type { Actuator } from './actuator.ts'
import { byzantineCountsOf } from './byzantine.ts'
import { kindOfFault } from './kinds/index.ts'
import type { ActionOf, ActiveFault, ActiveFaultData, FaultContext } from './kinds/fault-definition.ts'
import type { NetworkRule, RuleCounts } from './network.ts'
import { isSelector, resolveTarget, withReplicas, type NodeStatus } from './selector.ts'
import { withNewcomers, type Topology } from '../model/settings/sites.ts'
import { chooseSides, type Link, type Sides } from './partition.ts'
import { scopeOf } from './scope.ts'
import type { InterventionAction } from '../model/intervention.ts'
import type { Injection } from '../trace/injection.ts'
import type { MoveCause, MoveContent, MoveOrigin } from '../trace/move-row.ts'

/** The supervisor's setup. The driver passes each restart plan to `restartPlanned` when it is due. */
export interface SupervisorSetup {
  readonly settings: SupervisorSettings
  readonly nodes: readonly NodeId[]
  readonly nowUs: () => number
  readonly after: (delayUs: number, plan: RestartPlan) => void
}

/** `move` is set if the event records one. */
export type EmitFaultEvent = (event: TraceEventBody, move?: MoveContent) => void

/** Completes a fault's row. It is called when the fault has its nodes, and no effect yet. */
export type OriginOf = (injected: Injection & { readonly fault: string }) => MoveOrigin

/** The end of the workload heals all faults, which is no move. */
type HealCause = MoveCause | 'end'

/** Injects and heals faults, and records the effect of each. The behaviour of a fault is defined by its kind. */
export class FaultDirector {
  readonly #active = new Map<string, ActiveFault>()
  readonly #actuator: Actuator
  readonly #prng: Prng
  #topology: Topology
  readonly #emit: EmitFaultEvent
  readonly #supervision: Supervision | null
  readonly #replicas: readonly NodeId[] | undefined
  #count = 0

  constructor(
    actuator: Actuator,
    prng: Prng,
    topology: Topology,
    emit: EmitFaultEvent,
    supervisor: SupervisorSetup | null = null,
    replicas?: readonly NodeId[],
  ) {
    this.#replicas = replicas
    this.#actuator = actuator
    this.#prng = prng
    this.#topology = topology
    this.#emit = emit
    this.#supervision = supervisor === null ? null : this.#supervise(supervisor)
  }

  /** The active faults by id. */
  get active(): ReadonlyMap<string, ActiveFaultData> {
    return this.#active
  }

  /** Injects a fault now and returns its id. A fault without a target does nothing and is later flagged as inert. */
  inject(
    fault: Fault,
    nowUs: number,
    cause: MoveCause | OutsideChange = 'schedule',
    originOf?: OriginOf,
  ): string {
    const outside = cause === 'schedule' || cause === 'user' ? undefined : cause
    const id = this.nextId()
    const cluster = this.#actuator.cluster()
    const selectable = withReplicas(cluster, this.#replicas)
    const selector =
      'target' in fault && fault.target !== undefined ? fault.target : 'links' in fault ? fault.links : null
    const pinned = selector !== null && isSelector(selector) ? fault.pinned : undefined
    const targets =
      pinned?.filter((node) => this.#topology.nodes.includes(node)) ??
      (selector === null ? [] : resolveTarget(selector, selectable, this.#prng, this.#topology.sites))
    const { rule, sides } = this.#networkOf(fault, targets, selectable)
    const active = this.#activate(id, { fault, sinceUs: nowUs, targets, sides }, rule)
    // The events give the fault's start and end, which may differ from the schedule if it is healed manually.
    const { atMs: _, untilMs: __, ...action } = fault
    this.#emit(
      {
        kind: 'injected',
        fault: id,
        faultKind: fault.kind,
        targets,
        action,
        sides,
        ...(outside && { outside }),
      },
      {
        kind: 'fault',
        fault: id,
        action: fault,
        isManual: cause !== 'schedule',
        ...originOf?.({ fault: id, targets, action, sides }),
      },
    )
    if (rule !== null) this.#actuator.addRule(id, rule)
    const kind = kindOfFault(fault.kind)
    const context = this.#createContext(cluster)
    for (const target of currentTargets(active)) {
      kind.begin?.(active, target, context)
      kind.applyActive?.(target, context)
    }
    this.#scheduleTurn(id, active)
    return id
  }

  /** Takes the id of the next fault. */
  nextId(): string {
    return `f${++this.#count}`
  }

  /** Advances a fault that affects its targets in turn: releases the current node or moves to the next. */
  turn(id: string): void {
    const active = this.#active.get(id)
    if (active === undefined) return
    const kind = kindOfFault(active.fault.kind)
    const context = this.#createContext(this.#actuator.cluster())
    const before = currentTargets(active)
    active.turnCount++
    for (const node of before) kind.end?.(active.fault, node, context)
    for (const node of currentTargets(active)) kind.begin?.(active, node, context)
    this.#scheduleTurn(id, active)
  }

  #scheduleTurn(id: string, active: ActiveFault): void {
    const atUs = nextTurnUs(active)
    if (atUs < Infinity) this.#actuator.scheduleTurn(id, atUs)
  }

  /** The number of faults injected so far, from which their ids are derived. */
  get count(): number {
    return this.#count
  }

  /**
   * Resumes the active faults of another run. Their effects on nodes have already happened; network rules and
   * Byzantine behaviours continue.
   */
  continueFrom(activeFaults: ReadonlyMap<string, ActiveFaultData>, count: number, nowUs: number): void {
    this.#count = count
    const cluster = this.#actuator.cluster()
    for (const [id, saved] of activeFaults) {
      const fault = { ...saved.fault, ...kindOfFault(saved.fault.kind).withChoicesFixed?.(saved) }
      // The sides were chosen without the nodes that have been added since.
      const placed = cluster.filter(({ node }) => saved.sides.flat().includes(node))
      const { rule, sides } = this.#networkOf(fault, saved.targets, placed.length > 0 ? placed : cluster)
      const active = this.#activate(id, placed.length > 0 ? saved : { ...saved, sides }, rule)
      while (nextTurnUs(active) < nowUs) active.turnCount++
      this.#scheduleTurn(id, active)
      if (rule !== null) this.#actuator.addRule(id, rule)
    }
    for (const { fault, targets } of activeFaults.values())
      for (const target of targets)
        kindOfFault(fault.kind).applyActive?.(target, this.#createContext(cluster))
  }

  /**
   * Takes over the nodes that are down in another run. Those that nothing keeps down were about to start. The supervisor
   * treats the others as if they crashed now.
   */
  continueDownNodes(
    down: readonly NodeId[],
    stopped: readonly NodeId[],
    hasSupervisorGivenUp: boolean,
  ): void {
    if (hasSupervisorGivenUp) this.#supervision?.end()
    for (const node of down)
      if (this.isKeptDown(node) || stopped.includes(node)) this.onNodeStopped(node)
      else this.#restart(node)
  }

  #activate(id: string, activeFaults: ActiveFaultData, rule: NetworkRule | null): ActiveFault {
    const active = activated(activeFaults, rule !== null, this.#actuator)
    this.#active.set(id, active)
    return active
  }

  /** False if the fault is not active. */
  heal(id: string, nowUs: number, cause: HealCause = 'schedule'): boolean {
    const active = this.#active.get(id)
    if (active === undefined) return false
    this.#active.delete(id)
    const { fault } = active
    const kind = kindOfFault(fault.kind)
    const context = this.#createContext(this.#actuator.cluster())
    for (const target of currentTargets(active)) {
      kind.end?.(fault, target, context)
      kind.applyActive?.(target, context)
    }
    const report = (networkEffect: Partial<FaultEffect>): void => {
      const { writesLost, commandsGiven } = active
      const nodeEffect = { writesLost, commandsGiven, ...kind.effect?.(active, nowUs, this.#actuator) }
      const isUncounted = this.#actuator.hasOwnConnections === true && kind.targetType === 'links'
      const duration = isUncounted && { linkFaultUs: nowUs - active.sinceUs }
      const effect = { ...noEffect, ...nodeEffect, ...networkEffect, ...duration }
      for (const [name, count] of active.earlierCounts ?? []) effect[name] = (effect[name] ?? 0) + count
      const move = {
        kind: 'heal',
        fault: id,
        plannedUntilMs: fault.untilMs,
        isManual: cause === 'user',
      } as const
      this.#emit(
        { kind: 'healed', fault: id, faultKind: fault.kind, effect },
        cause === 'end' ? undefined : move,
      )
    }
    if (active.hasRule) this.#actuator.removeRule(id, (counts) => report(effectOf(counts)))
    else report({})
    return true
  }

  /** Heals all faults but permanent ones, and stops the supervisor. Nodes that it would have restarted later start now. */
  healAll(nowUs: number): void {
    const waiting = this.#supervision?.end() ?? []
    for (const [id, { fault }] of [...this.#active]) if (!isPermanent(fault)) this.heal(id, nowUs, 'end')
    for (const node of waiting) this.#actuator.restart(node)
  }

  /** Takes in the node or the own client that an intervention creates. Returns the active faults' links, which now include its own. */
  join(intervention: InterventionAction): ReadonlyMap<string, readonly Link[]> {
    const added = intervention.kind === 'addNode' ? intervention : null
    const nodes = [...this.#topology.nodes, ...(added === null ? [] : [added.node])]
    this.#topology = withNewcomers({ ...this.#topology, nodes }, [intervention])
    const takesSide = added === null || added.beside !== undefined
    const ruled = [...this.#active].filter(
      ([, { hasRule, fault }]) => hasRule && (takesSide || fault.kind !== 'partition'),
    )
    return new Map(
      ruled.map(([id, { fault, targets, sides }]) => [
        id,
        scopeOf({ kind: fault.kind, action: fault, targets, sides }, this.#topology).links,
      ]),
    )
  }

  /** Asks the leader, if there is one, to make the node a member. */
  admit(node: NodeId): void {
    for (const leader of resolveTarget('leader', this.#actuator.cluster(), this.#prng))
      this.#actuator.administer(leader, { kind: 'addMember', node })
  }

  /** Reports that a node stopped by itself. */
  onNodeStopped(node: NodeId): void {
    this.#supervision?.onCrashed(node)
  }

  /** Restarts a node manually. */
  restart(node: NodeId): void {
    this.#supervision?.started(node)
    this.#restart(node)
  }

  /** Executes a restart that the supervisor planned. */
  restartPlanned(plan: RestartPlan): void {
    this.#supervision?.execute(plan)
  }

  #supervise({ settings, nodes, nowUs, after }: SupervisorSetup): Supervision {
    return new Supervision(settings, nodes, {
      nowUs,
      after,
      stop: (node) => this.#actuator.crash(node, false, () => undefined),
      start: (node) => {
        for (const active of this.#active.values())
          if (keepsDown(active, node)) active.restartedUs.set(node, nowUs())
        this.#restart(node)
      },
      onRestart: (node, waitedUs) => this.#emit({ kind: 'supervised', node, decision: 'restart', waitedUs }),
      onGiveUp: (node, deaths) => this.#emit({ kind: 'supervised', node, decision: 'give-up', deaths }),
    })
  }

  /** A node that restarts during a pause fault starts paused. */
  #restart(node: NodeId): void {
    this.#actuator.restart(node)
    if (this.#activeOfKind('pause', node).length > 0) this.#actuator.pause(node)
  }

  #createContext(cluster: readonly NodeStatus[]): FaultContext {
    return {
      actuator: this.#actuator,
      isUp: (node) => cluster.some((status) => status.node === node && status.up),
      leader: () => resolveTarget('leader', cluster, this.#prng),
      activeFaults: (kind, node) => this.#activeOfKind(kind, node),
      randomUnit: () => this.#prng.integer(0, 1_000_000) / 1_000_001,
      reportCrash: (node) => this.#supervision?.onCrashed(node),
      release: (node) => {
        const isPlanned = this.#supervision?.hasPlanned(node) ?? false
        if (!isPlanned && !this.isKeptDown(node)) this.#restart(node)
      },
    }
  }

  #activeOfKind<K extends FaultKind>(kind: K, node: NodeId): readonly ActionOf<K>[] {
    return activeOfKind(this.#active.values(), kind, node)
  }

  /** Whether an active fault keeps the node down. A crash fault stops counting once the node has been restarted. */
  isKeptDown(node: NodeId): boolean {
    return [...this.#active.values()].some((active) => keepsDown(active, node))
  }

  #networkOf(
    fault: FaultAction,
    targets: readonly NodeId[],
    cluster: readonly NodeStatus[],
  ): { readonly rule: NetworkRule | null; readonly sides: Sides } {
    const topology = this.#topology
    const sides =
      fault.kind === 'partition' ? chooseSides(fault, targets, cluster, this.#prng, topology.sites) : []
    const effect = kindOfFault(fault.kind).network?.(fault) ?? null
    if (effect === null) return { rule: null, sides }
    const { links } = scopeOf({ kind: fault.kind, action: fault, targets, sides }, topology)
    return { rule: { ...effect, links }, sides }
  }
}

/** A fault with the bookkeeping that it begins or continues with. */
export function activated(data: ActiveFaultData, hasRule: boolean, actuator: Actuator): ActiveFault {
  return {
    ...data,
    hasRule,
    restartedUs: new Map(data.restartedUs),
    byzantineCountsBefore: byzantineCountsOf(data.targets, actuator),
    turnCount: 1,
    writesLost: 0,
    commandsGiven: 0,
  }
}

export function activeOfKind<K extends FaultKind>(
  active: Iterable<ActiveFaultData>,
  kind: K,
  node: NodeId,
): readonly ActionOf<K>[] {
  return [...active].flatMap(({ fault, targets }) =>
    fault.kind === kind && targets.includes(node) ? [fault as unknown as ActionOf<K>] : [],
  )
}

export function keepsDown(active: ActiveFault, node: NodeId): boolean {
  const { fault, restartedUs } = active
  return (
    kindOfFault(fault.kind).keepsDown === true &&
    currentTargets(active).includes(node) &&
    !restartedUs.has(node)
  )
}

/** The nodes that the fault currently affects. */
export function currentTargets({ fault, targets, turnCount }: ActiveFault): readonly NodeId[] {
  if (kindOfFault(fault.kind).turns === undefined) return targets
  return targets.filter((_, index) => turnCount === 2 * index + 1)
}

/** Returns the time of the fault's next turn, or Infinity if there is none. */
export function nextTurnUs({ fault, sinceUs, targets, turnCount }: ActiveFault): number {
  const turns = kindOfFault(fault.kind).turns?.(fault)
  if (turns === undefined || turnCount >= 2 * targets.length) return Infinity
  return (
    sinceUs +
    Math.round(1000 * (Math.ceil(turnCount / 2) * turns.forMs + Math.floor(turnCount / 2) * turns.gapMs))
  )
}

function effectOf({
  cut,
  lost,
  delayed,
  duplicated,
  reordered,
  corrupted,
  caught,
}: RuleCounts): Partial<FaultEffect> {
  return {
    messagesCut: cut,
    messagesLost: lost,
    messagesDelayed: delayed,
    messagesDuplicated: duplicated,
    messagesReordered: reordered,
    ...(corrupted > 0 && { messagesCorrupted: corrupted }),
    ...(caught > 0 && { messagesCaught: caught }),
  }
}
