/**
 * A play of a puzzle: a simulated run in which every message is held, and each move is an intervention or a fault. It
 * needs the simulator rather than the untimed model, whose clients never time out and whose nodes never stay down.
 */
import { unreachable } from '../base/unreachable.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { runSetup } from '../experiment/run-setup.ts'
import {
  budgetedMoves,
  type BudgetedMove,
  type ClientOperation,
  type HeldMessage,
  type MadeMove,
  type Move,
  type Position,
  type PuzzleRules,
} from '../lab/puzzle.ts'
import type { Fault } from '../model/fault.ts'
import type { ClientId, NodeId } from '../model/identity.ts'
import type { Handling, Intervention, InterventionAction } from '../model/intervention.ts'
import { durationSecondsMax } from '../model/run-length.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { idleRatePerSecond } from '../workload/client-timing.ts'

/** In an opening: delivers every message, also those that this causes. */
export const deliverAll = 'deliver all'

/** Times are shown in milliseconds, and a reader must see that one move follows another. */
const moveUs = 1_000
/** Bounds the automatic steps after a move, in case they cause each other without end. */
const roundsMax = 200
const unshownEvents: readonly TraceEvent['kind'][] = ['intervened', 'wrote', 'synced', 'injected', 'healed']

export class Play {
  readonly rules: PuzzleRules
  readonly trace: TraceEvent[] = []
  readonly opening: MadeMove[] = []
  readonly moves: MadeMove[] = []
  /** The index of the first move of the opening that was impossible and therefore left out; null if there is none. */
  readonly openingProblem: number | null = null
  readonly #base: Experiment
  readonly #simulation: Simulation
  readonly #interventions: Intervention[] = []
  readonly #crashes = new Map<string, Fault>()
  /** The fault that keeps each crashed node down. */
  readonly #down = new Map<NodeId, string>()
  /** The latest write of each node that is not durable yet. */
  readonly #unsynced = new Map<NodeId, number>()
  readonly #issued = new Set<string>()

  constructor(rules: PuzzleRules) {
    this.rules = rules
    this.#base = heldExperiment(rules)
    const setup = { ...runSetup(this.#base), fingerprinted: false }
    this.#simulation = new Simulation(setup, (event) => this.#observe(event))
    this.#settle()
    for (const [index, text] of rules.opening.entries()) {
      if (text === deliverAll) this.#deliverAll()
      else {
        const move = this.#possibleMoves().find((possible) => possible.text === text)
        if (move === undefined) this.openingProblem ??= index
        else this.opening.push(this.#make(move))
      }
    }
  }

  get budgetLeft(): PuzzleRules['budget'] {
    const { budget } = this.rules
    return Object.fromEntries(
      budgetedMoves.flatMap((kind) => (kind in budget ? [[kind, this.#left(kind)]] : [])),
    )
  }

  get position(): Position {
    const clients = [...new Set(Object.values(this.rules.requests).map(({ client }) => client))].sort()
    return {
      nodes: this.#simulation.view(true),
      clients: clients.map((client) => ({ client, operations: this.#operationsOf(client) })),
      messages: this.#shownMessages(),
    }
  }

  /** The play as an ordinary experiment. Its run repeats the moves, and then ends as any run does. */
  get experiment(): Experiment {
    const { faults, deeds = [] } = this.#base
    return {
      ...this.#base,
      faults: [...faults, ...this.#crashes.values()],
      deeds: [...deeds, ...this.#interventions],
      durationSeconds: (Math.floor(this.#simulation.nowUs / 100_000) + 1) / 10,
    }
  }

  legalMoves(): Move[] {
    return this.#possibleMoves().filter((move) => {
      if (move.kind === 'deliver' || move.kind === 'drop' || move.kind === 'request') return true
      return this.#left(move.kind) > 0 && (move.kind !== 'fire' || isAmong(move.timer, this.rules.timers))
    })
  }

  /** Makes the move if it is legal. Null otherwise. */
  take(text: string): MadeMove | null {
    const move = this.legalMoves().find((legal) => legal.text === text)
    if (move === undefined) return null
    this.moves.push(this.#make(move))
    return this.moves.at(-1)!
  }

  /** Lets the cluster do what it can by itself: several times, every message arrives and every timer fires. */
  letRun(): void {
    for (let round = 0; round < 3; round++) {
      this.#deliverAll()
      for (const timer of this.#timers()) if (this.#act({ kind: 'fire', ...timer })) this.#settle()
    }
    this.#deliverAll()
  }

  #left(kind: BudgetedMove): number {
    return (this.rules.budget[kind] ?? 0) - this.moves.filter(({ move }) => move.kind === kind).length
  }

  #possibleMoves(): Move[] {
    const { nodes, clients } = this.#simulation.snapshot
    const moves: Move[] = []
    const counts = new Map<string, number>()
    for (const message of this.#shownMessages()) {
      // Named by link and type, since its id and its fields differ on the correct protocol.
      const link = `${message.from}>${message.to} ${message.message.type}`
      const count = (counts.get(link) ?? 0) + 1
      counts.set(link, count)
      const kinds = this.#down.has(message.to)
        ? (['drop'] as const)
        : (['deliver', 'drop', 'duplicate'] as const)
      for (const kind of kinds)
        moves.push({ kind, message, text: `${kind} ${link}${count > 1 ? ` #${count}` : ''}` })
    }
    for (const { node, timer } of this.#timers())
      moves.push({ kind: 'fire', node, timer, text: `fire ${node} ${timer}` })
    for (const node of nodes.keys()) {
      if (!this.#down.has(node)) moves.push({ kind: 'crash', node, text: `crash ${node}` })
      moves.push({ kind: 'restart', node, text: `restart ${node}` })
    }
    for (const [name, request] of Object.entries(this.rules.requests))
      if (!this.#issued.has(name) && clients.get(request.client)!.pending === null)
        moves.push({ kind: 'request', name, ...request, text: `request ${name}` })
    return [...moves, { kind: 'wait', ms: this.rules.waitMs, text: 'wait' }]
  }

  #make(move: Move): MadeMove {
    const start = this.trace.length
    this.#simulation.advance(this.#simulation.nowUs + moveUs)
    this.#apply(move)
    this.#settle()
    return { move, events: this.trace.slice(start).filter(({ kind }) => !unshownEvents.includes(kind)) }
  }

  #apply(move: Move): void {
    switch (move.kind) {
      case 'deliver':
      case 'drop':
        return this.#handle(move.message, { kind: move.kind })
      case 'duplicate':
        // A copy arrives now, and the message stays held.
        return this.#handle(move.message, { kind: 'double', afterMs: 0.001 })
      case 'fire':
        return void this.#act({ kind: 'fire', node: move.node, timer: move.timer })
      case 'crash':
        return this.#crash(move.node)
      case 'restart':
        return this.#restart(move.node)
      case 'request': {
        const { client, operation, node } = move
        this.#issued.add(move.name)
        return void this.#act({ kind: 'ask', client, operation, ...(node !== undefined && { node }) })
      }
      case 'wait':
        return this.#simulation.advance(this.#simulation.nowUs + Math.round(move.ms * 1000))
      default:
        return unreachable(move)
    }
  }

  #crash(node: NodeId): void {
    const fault: Fault = { kind: 'crash', target: node, atMs: this.#simulation.nowUs / 1000, untilMs: null }
    const id = this.#simulation.inject(fault)
    this.#crashes.set(id, fault)
    this.#down.set(node, id)
  }

  #restart(node: NodeId): void {
    if (!this.#down.has(node)) {
      this.#crash(node)
      this.#awaitDisks()
    }
    const id = this.#down.get(node)!
    this.#down.delete(node)
    this.#crashes.set(id, { ...this.#crashes.get(id)!, untilMs: this.#simulation.nowUs / 1000 })
    this.#simulation.heal(id)
  }

  #deliverAll(): void {
    for (let round = 0; round < roundsMax; round++) {
      const [first] = this.#heldMessages()
      if (first === undefined) return
      this.#handle(first, { kind: 'deliver' })
      this.#settle()
    }
  }

  /** Takes the steps that need no move: syncs, automatic messages and timers, and the loss of replaced messages. */
  #settle(): void {
    const { automatic, latestOnly } = this.rules
    this.#awaitDisks()
    for (let round = 0; round < roundsMax; round++) {
      const timer = this.#timers().find((pending) => isAmong(pending.timer, automatic))
      if (timer === undefined) break
      this.#act({ kind: 'fire', ...timer })
      this.#awaitDisks()
    }
    if (!latestOnly) return
    const held = this.#heldMessages()
    for (const message of held)
      if (held.some(({ id, from, to }) => id > message.id && from === message.from && to === message.to))
        this.#handle(message, { kind: 'drop' })
  }

  /** Ends at an instant without events, so that the exported experiment puts the next intervention in the same place. */
  #awaitDisks(): void {
    const simulation = this.#simulation
    for (let round = 0, count = -1; count !== this.trace.length && round < roundsMax; round++) {
      count = this.trace.length
      while (this.#unsynced.size > 0 && simulation.step());
      simulation.advance(simulation.nowUs + 2)
    }
  }

  #handle({ id }: HeldMessage, how: Handling): void {
    this.#act({ kind: 'handle', message: id, how })
  }

  #act(intervention: InterventionAction): boolean {
    if (this.#simulation.problemOf(intervention) !== null) return false
    this.#interventions.push({ ...intervention, atMs: this.#simulation.nowUs / 1000 })
    this.#simulation.act(intervention)
    return true
  }

  #observe(event: TraceEvent): void {
    this.trace.push(event)
    if (event.kind === 'wrote') this.#unsynced.set(event.node, event.version)
    else if (
      event.kind === 'crashed' ||
      (event.kind === 'synced' && this.#unsynced.get(event.node) === event.upTo)
    )
      this.#unsynced.delete(event.node)
  }

  #timers(): { node: NodeId; timer: string }[] {
    return [...this.#simulation.snapshot.nodes].flatMap(([node, { timers }]) =>
      [...timers.keys()].map((timer) => ({ node, timer })),
    )
  }

  #heldMessages(): HeldMessage[] {
    return this.#simulation.messagesInFlight
      .filter(({ dueUs }) => dueUs === null)
      .map(({ id, from, to, message }) => ({ id, from, to, message }))
      .sort((a, b) => a.id - b.id)
  }

  #shownMessages(): HeldMessage[] {
    return this.#heldMessages().filter(({ message }) => !this.rules.hidden.includes(message.type))
  }

  #operationsOf(client: ClientId): ClientOperation[] {
    const operations: ClientOperation[] = []
    for (const event of this.trace)
      if (event.kind === 'invoked' && event.client === client)
        operations.push({ operation: event.operation, outcome: null, value: null })
      else if (event.kind === 'completed' && event.client === client)
        operations.push({ ...operations.pop()!, outcome: event.outcome, value: event.value })
    return operations
  }
}

/** Makes the moves up to the first impossible one. The play then has fewer moves than the list. */
export function playMoves(rules: PuzzleRules, moves: readonly string[]): Play {
  const play = new Play(rules)
  for (const text of moves) if (play.take(text) === null) break
  return play
}

export function movesOf({ moves }: Play): string[] {
  return moves.map(({ move }) => move.text)
}

/** A timer such as `votes 1.1` is known by its first word. */
function isAmong(timer: string, names: readonly string[]): boolean {
  return names.includes(timer.split(' ')[0]!)
}

/** The puzzle's experiment with idle clients, and with every message held unless it is automatic. */
function heldExperiment({ experiment, automatic }: PuzzleRules): Experiment {
  const { liveness: _, ...base } = experiment
  const types = Object.keys(runSetup(experiment).protocol.messages).concat('Request', 'Response')
  const rule = (next: { type?: string }, kind: 'deliver' | 'hold'): Intervention => ({
    kind: 'intercept',
    next: { ...next, count: null },
    how: { kind },
    atMs: 0,
  })
  return {
    ...base,
    workload: { ...base.workload, ratePerSecond: idleRatePerSecond },
    durationSeconds: durationSecondsMax,
    deeds: [
      ...automatic.filter((type) => types.includes(type)).map((type) => rule({ type }, 'deliver')),
      rule({}, 'hold'),
    ],
  }
}
