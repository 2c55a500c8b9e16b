/** Turns an operator's actions into moves, and reads from the trace what came of each. */
import { unreachable } from '../../base/unreachable.ts'
import { sizeProblem } from '../../experiment/added-nodes.ts'
import { configProblem } from '../../experiment/validation/config-problem.ts'
import { kindOfFault } from '../../fault/kinds/index.ts'
import type { FaultKind } from '../../model/fault.ts'
import { nodeIds, type NodeId } from '../../model/identity.ts'
import type { ScriptMove } from '../../model/meaning.ts'
import { isCommandRejectedNote } from '../../model/note.ts'
import type { OperatorAction } from '../../model/operator-action.ts'
import { leaderWord } from '../../protocol/_parts/leader-word.ts'
import { completeConfig, type Config, type ProtocolInfo } from '../../protocol/contract.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import { clusterAfter, clusterAtStart, leaderOf, type ClusterAtTime } from '../../trace/playback.ts'
import type { TakenAction } from './attempt.ts'
import { goneAt, type IncidentStep, type Replacements } from './incident.ts'
import type { OrderedMoves } from './ordered-moves.ts'

type Result = Pick<TakenAction, 'status' | 'result'>
/** A procedure that waits for the trace: each `yield` evaluates to the next event. */
type Procedure<T> = Generator<void, T, TraceEvent>
type NodeFaultKind = 'crash' | 'wipe' | 'promote' | 'transfer-leadership' | 'remove-member'

const downtimeUs = 500_000
/** The time that a node has to start, or to respond to a command. */
const patienceMs = 5_000

/** Takes the actions one at a time, so that the moves of each depend only on the trace before them. */
export class Operator {
  readonly #step: IncidentStep
  readonly #info: ProtocolInfo
  readonly #moves: OrderedMoves
  readonly #actions: TakenAction[] = []
  /** For each node that the operator keeps down, the id of that fault. */
  readonly #stops = new Map<NodeId, string>()
  /** For each node, the index of the action that last started it. */
  readonly #starts = new Map<NodeId, number>()
  #current: { readonly index: number; readonly procedure: Procedure<Result> } | null = null
  #cluster: ClusterAtTime
  #config: Config
  #replacements: Replacements = {}
  #nowUs = 0
  /** The number of commands that have been ordered, and that no node has received yet. */
  #commandCount = 0

  constructor(step: IncidentStep, moves: OrderedMoves) {
    this.#step = step
    this.#info = protocolInfoOf(step.experiment)
    this.#moves = moves
    this.#cluster = clusterAtStart(nodeIds(step.experiment.nodes))
    this.#config = completeConfig(this.#info.configFields, step.experiment.config)
  }

  get actions(): readonly TakenAction[] {
    return this.#actions
  }

  get replacements(): Replacements {
    return this.#replacements
  }

  get isBusy(): boolean {
    return this.#current !== null
  }

  get leader(): NodeId | null {
    return leaderOf(this.#cluster)?.node ?? null
  }

  /** Queues the action, unless the caller has a reason to refuse it. */
  add(action: OperatorAction, atUs: number, refusal: 'notReady' | 'duringDrill' | null): void {
    const pending = { status: 'pending', result: textFor('incident.result.pending') } as const
    this.#actions.push({ action, atUs, ...(refusal === null ? pending : this.#refused(refusal)) })
  }

  /** Accounts for a command that a node has received. Returns false if no action has sent it. */
  takeCommand(): boolean {
    return this.#commandCount-- > 0
  }

  observe(event: TraceEvent): void {
    this.#nowUs = event.timeUs
    if (event.kind !== 'invoked' && event.kind !== 'completed')
      this.#cluster = clusterAfter(this.#cluster, [event])
    if (event.kind === 'intervened' && event.deed.kind === 'configure' && event.isVain !== true)
      this.#config = { ...this.#config, ...event.deed.config }
    if (event.kind === 'started' && this.#actions.length > 0 && this.#isGone(event.node))
      this.#replacements = { replacedUs: { ...this.#replacements.replacedUs, [event.node]: event.timeUs } }
    if (event.kind === 'crashed' && event.reason !== undefined && this.#starts.has(event.node))
      this.#settle(this.#starts.get(event.node)!, this.#done('stoppedAgain', { node: event.node }))
    while ((this.#current ??= this.#nextAction()) !== null) {
      const { done, value } = this.#current.procedure.next(event)
      if (done !== true) return
      this.#settle(this.#current.index, value)
      this.#current = null
    }
  }

  #nextAction(): { index: number; procedure: Procedure<Result> } | null {
    const index = this.#actions.findIndex(({ status }) => status === 'pending')
    return index === -1 ? null : { index, procedure: this.#perform(this.#actions[index]!.action) }
  }

  #settle(index: number, result: Result): void {
    this.#actions[index] = { ...this.#actions[index]!, ...result }
  }

  *#perform(action: OperatorAction): Procedure<Result> {
    if ('node' in action) {
      const { kind, node } = action
      if (!this.#cluster.nodes.some((known) => known.node === node))
        return this.#refused('unknownNode', { node })
      if (kind !== 'remove' && this.#isGone(node)) {
        if (kind !== 'replace-empty') return this.#refused('gone', { node })
        if (this.#step.incident.replaceable !== true) return this.#refused('irreplaceable', { node })
      }
    }
    switch (action.kind) {
      case 'restart':
      case 'replace-empty':
      case 'replace-copied':
        return yield* this.#start(action.kind, action.node)
      case 'stop':
        return yield* this.#stop(action.kind, action.node)
      case 'drill':
        return this.leader === null ? this.#refused('noLeader') : yield* this.#stop(action.kind, this.leader)
      case 'promote':
        return yield* this.#appoint('promote', action.node)
      case 'make-leader':
        return yield* this.#appoint('transfer-leadership', action.node)
      case 'remove':
        return yield* this.#changeMembers(action.kind, action.node)
      case 'add-node':
        return yield* this.#changeMembers(action.kind, nodeIds(this.#cluster.nodes.length + 1).at(-1)!)
      case 'set':
        return yield* this.#configure(action)
      default:
        return unreachable(action)
    }
  }

  *#stop(kind: 'stop' | 'drill', node: NodeId): Procedure<Result> {
    if (!this.#isUp(node) || this.#stops.has(node)) return this.#refused('down', { node })
    this.#stops.set(node, yield* this.#inject('crash', node))
    return this.#done(kind, { node })
  }

  /** A restart keeps the faults of the node's machine, and a new machine ends them. */
  *#start(kind: 'restart' | 'replace-empty' | 'replace-copied', node: NodeId): Procedure<Result> {
    const stop = this.#stops.get(node)
    const defects = this.#cluster.faults.filter((fault) => fault.fault !== stop && isOfMachine(fault, node))
    if (kind === 'restart' && defects.some(({ faultKind }) => kindOfFault(faultKind as FaultKind).keepsDown))
      return this.#refused('deadMachine', { node })
    this.#starts.delete(node)
    this.#stops.delete(node)
    const shutdown = yield* this.#inject(kind === 'replace-empty' ? 'wipe' : 'crash', node)
    const untilUs = this.#nowUs + downtimeUs
    if (stop !== undefined) yield* this.#make({ kind: 'heal', fault: stop, atMs: 0 })
    if (kind !== 'restart')
      for (const { fault } of defects) yield* this.#make({ kind: 'heal', fault, atMs: 0 })
    while (this.#nowUs < untilUs) yield
    this.#moves.order({ kind: 'heal', fault: shutdown, atMs: 0 })
    const result = yield* this.#awaitResult((event) =>
      event.kind === 'started' && event.node === node ? this.#done(kind, { node }) : null,
    )
    while (this.#cluster.faults.some(({ fault }) => fault === shutdown)) yield
    if (result === null) return this.#done('notStarted', { node, ms: patienceMs })
    this.#starts.set(node, this.#current!.index)
    return this.#isUp(node) ? result : this.#done('stoppedAgain', { node })
  }

  *#appoint(command: 'promote' | 'transfer-leadership', node: NodeId): Procedure<Result> {
    if (!this.#isUp(node)) return this.#refused('down', { node })
    if (this.leader === node) return this.#refused('leadsAlready', { node })
    if (this.leader === null && command !== 'promote') return this.#refused('noLeader')
    this.#commandCount++
    yield* this.#inject(command, node)
    const result = yield* this.#awaitResult((event) =>
      this.leader === node ? this.#done('leads', { node }) : this.#rejection(event, node, 'rejected'),
    )
    return result ?? this.#done('notLeading', { node, ms: patienceMs })
  }

  *#changeMembers(kind: 'add-node' | 'remove', node: NodeId): Procedure<Result> {
    const { leader } = this
    if (leader === null) return this.#refused('membersNeedLeader')
    const reason = sizeProblem({ ...this.#step.experiment, nodes: this.#cluster.nodes.length }, this.#info)
    if (kind === 'add-node' && reason !== null) return this.#refused('rejected', { reason })
    this.#commandCount++
    if (kind === 'remove') yield* this.#inject('remove-member', node)
    else if (!(yield* this.#make({ kind: 'addNode', node, atMs: 0 }))) {
      this.#commandCount--
      return this.#refused('byCluster')
    }
    const result = yield* this.#awaitResult((event) =>
      event.kind === 'noted' && event.node === leader && event.note.kind === 'configured'
        ? this.#done(kind, { node, leader })
        : this.#rejection(event, node, kind === 'remove' ? 'rejected' : 'notAdmitted'),
    )
    return result ?? this.#done('asked', { leader })
  }

  *#configure({ setting, value }: OperatorAction & { kind: 'set' }): Procedure<Result> {
    if (this.#config[setting] === value) return this.#refused('sameValue')
    const config = { [setting]: value }
    const reason = configProblem(
      { ...this.#step.experiment, config: { ...this.#config, ...config } },
      this.#info,
    )
    if (reason !== null) return this.#refused('rejected', { reason })
    const isMade = yield* this.#make({ kind: 'configure', config, atMs: 0 })
    return isMade ? this.#done('set') : this.#refused('byCluster')
  }

  /** Returns the fault's id. */
  *#inject(kind: NodeFaultKind, target: NodeId): Procedure<string> {
    yield* this.#make({ kind, target, atMs: 0, untilMs: null })
    return this.#cluster.faults.at(-1)!.fault
  }

  /** Returns false if the cluster has refused the move. */
  *#make(move: ScriptMove): Procedure<boolean> {
    this.#moves.order(move)
    let event = yield
    while (this.#moves.isAwaited(move)) event = yield
    return event.kind !== 'intervened' || event.isVain !== true
  }

  /** Returns null if no event gives a result in time. */
  *#awaitResult(resultOf: (event: TraceEvent) => Result | null): Procedure<Result | null> {
    const untilUs = this.#nowUs + patienceMs * 1000
    while (this.#nowUs < untilUs) {
      const result = resultOf(yield)
      if (result !== null) return result
    }
    return null
  }

  #rejection(event: TraceEvent, node: NodeId, key: string): Result | null {
    if (event.kind !== 'noted' || !isCommandRejectedNote(event.note) || event.note.node !== node) return null
    return this.#refused(key, { node, reason: textFor(`fault.refusal.${event.note.reason}`) })
  }

  #isGone(node: NodeId): boolean {
    return goneAt(this.#step.incident, this.#replacements, this.#nowUs).includes(node)
  }

  #isUp(node: NodeId): boolean {
    return this.#cluster.nodes.some((known) => known.node === node && known.up)
  }

  #done(key: string, values: CatalogueText['values'] = {}): Result {
    return {
      status: 'done',
      result: textFor(`incident.result.${key}`, { ...values, role: leaderWord(this.#info) }),
    }
  }

  #refused(key: string, values: CatalogueText['values'] = {}): Result {
    return {
      status: 'refused',
      result: textFor(`incident.refusal.${key}`, { ...values, role: leaderWord(this.#info) }),
    }
  }
}

/** Whether the fault is one of this node's machine alone, and not of the network. */
function isOfMachine({ faultKind, targets }: EventOf<'injected'>, node: NodeId): boolean {
  const kind = kindOfFault(faultKind as FaultKind)
  return targets.join() === node && kind.network === undefined && kind.command === undefined
}
