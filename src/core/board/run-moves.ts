/** Runs an experiment on a user's protocol again, and writes down each input of its nodes as a move. */
import { withEngine, type Engine } from '../code/engine.ts'
import { withStepHook } from '../code/step-hook.ts'
import type { Experiment } from '../experiment/experiment.ts'
import { runSetup } from '../experiment/run-setup.ts'
import type { BoardRequest } from '../lab/board/board.ts'
import type { Effect } from '../model/effect.ts'
import type { Request } from '../model/envelope.ts'
import { isClient, type Address, type NodeId } from '../model/identity.ts'
import { wallTime } from '../model/input.ts'
import { Simulation } from '../simulator/simulation.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import type { ListedMove } from './code-move.ts'

/** The messages of clients are moves too, and every step has its clock. */
export interface RunMoves {
  readonly trace: readonly TraceEvent[]
  readonly moves: readonly RunMove[]
  readonly requests: { readonly [name: string]: BoardRequest }
  /** The time at which each request succeeded, if it did. */
  readonly servedUs: ReadonlyMap<string, number>
}

export interface RunMove extends ListedMove {
  readonly event: TraceEvent
  /** The name of the request that this move sends or delivers. */
  readonly request?: string | undefined
  /** Whether the node's step rejected a request. */
  readonly rejects?: boolean
}

type Draft = { -readonly [Member in keyof RunMove]: RunMove[Member] }
type Sender = NonNullable<ListedMove['sender']>

export function runMovesOf(experiment: Experiment, engine: Engine): RunMoves {
  const recorder = new MoveRecorder()
  const hooked = withStepHook(engine, ({ node, input, random, run }) => {
    const times = [input.nowUs, wallTime(input)] as const
    recorder.onInput(node, random === undefined ? times : [...times, random])
    const effects = run(input, random)
    recorder.onEffects(node, effects)
    return effects
  })
  const setup = runSetup({ ...experiment, recording: 'full', code: withEngine(experiment.code!, hooked) })
  try {
    new Simulation({ ...setup, fingerprinted: false }, (event) => recorder.observe(event)).run()
  } finally {
    hooked.release()
  }
  const { trace, moves, requests, servedUs } = recorder
  return { trace, moves, requests, servedUs }
}

class MoveRecorder {
  readonly trace: TraceEvent[] = []
  readonly moves: Draft[] = []
  readonly requests: { [name: string]: BoardRequest } = {}
  readonly servedUs = new Map<string, number>()
  /** The move of each node's latest step. A first start has none. */
  readonly #current = new Map<NodeId, Draft>()
  /** The messages that each node has not sent yet, because they wait for its disk. */
  readonly #unsent = new Map<NodeId, Sender[]>()
  readonly #sent = new Map<
    number,
    { readonly link: string; readonly sender: Sender; readonly request?: string }
  >()
  readonly #deliveries = new Map<number, Draft>()
  /** The move of each write, by node and version. */
  readonly #writes = new Map<string, Draft | undefined>()
  readonly #invocations = new Map<Address, EventOf<'invoked'>>()
  /** The names of the requests, by client and `seq`. */
  readonly #names = new Map<string, string>()
  /** A client that gives up on an operation goes on as another, since on the board it would still be waiting. */
  readonly #clients = new Map<number, string>()

  onInput(node: NodeId, clock: ListedMove['clock']): void {
    const move = this.#current.get(node)
    if (move !== undefined) move.clock = clock
  }

  onEffects(node: NodeId, effects: readonly Effect[]): void {
    const move = this.#current.get(node)
    const counts = new Map<string, number>()
    this.#unsent.getOrInsert(node, [])
    for (const effect of effects) {
      if (effect.kind !== 'send' && effect.kind !== 'reply') continue
      const key = effect.kind === 'send' ? `${effect.to} ${effect.message.type}` : effect.client
      const nth = counts.get(key) ?? 0
      counts.set(key, nth + 1)
      this.#unsent.get(node)!.push({ move: move?.id ?? 0, nth })
      if (effect.kind === 'reply' && effect.reply.kind === 'redirected' && move !== undefined)
        move.rejects = true
    }
  }

  observe(event: TraceEvent): void {
    this.trace.push(event)
    if (event.kind === 'invoked') this.#invocations.set(event.client, event)
    else if (event.kind === 'completed' && event.outcome === 'ok')
      this.servedUs.set(this.#names.get(`${event.client} ${event.op}`)!, event.timeUs)
    else if (event.kind === 'sent') this.#onSent(event)
    else if (event.kind === 'delivered' || event.kind === 'dropped') this.#onArrival(event)
    else if (event.kind === 'fired')
      this.#current.set(event.node, this.#add(`fire ${event.node} ${event.timer}`, event))
    else if (event.kind === 'started' && event.incarnation > 1)
      this.#current.set(event.node, this.#add(`restart ${event.node}`, event))
    else if (event.kind === 'wrote')
      this.#writes.set(`${event.node} ${event.version}`, this.#current.get(event.node))
    else if (event.kind === 'crashed') {
      const unsynced = this.#writes.get(`${event.node} ${event.lost[0]}`)
      if (unsynced !== undefined) unsynced.isUnsynced = true
      this.#unsent.delete(event.node)
      this.#add(`crash ${event.node}`, event)
    }
  }

  #onSent(event: EventOf<'sent'>): void {
    const { id, from, to, message } = event
    if (!isClient(from)) {
      const name = isClient(to) ? this.#names.get(`${to} ${(message as Request).seq}`) : undefined
      const link = `${from}>${name === undefined ? to : this.requests[name]!.client} ${message.type}`
      return void this.#sent.set(id, { link, sender: this.#unsent.get(from)!.shift()! })
    }
    const { process, op, operation } = this.#invocations.get(from)!
    const client = this.#clients.get(process) ?? `c${this.#clients.size + 1}`
    const request = this.#names.get(`${from} ${op}`) ?? `r${this.#names.size + 1}`
    this.#clients.set(process, client)
    this.#names.set(`${from} ${op}`, request)
    this.requests[request] ??= { client, node: to, operation }
    const move = Object.assign(this.#add(`request ${request} ${to}`, event), { request })
    this.#sent.set(id, { link: `${client}>${to} Request`, sender: { move: move.id, nth: 0 }, request })
  }

  #onArrival(event: EventOf<'delivered' | 'dropped'>): void {
    const { link, sender, request } = this.#sent.get(event.id)!
    const earlier = this.#deliveries.get(event.id)
    if (event.kind === 'dropped' && earlier !== undefined) return
    if (earlier !== undefined) earlier.text = `duplicate ${link}`
    const move = this.#add(`${event.kind === 'dropped' ? 'drop' : 'deliver'} ${link}`, event)
    Object.assign(move, { sender, request })
    if (event.kind === 'dropped') return
    this.#deliveries.set(event.id, move)
    this.#current.set(event.to, move)
  }

  #add(text: string, event: TraceEvent): Draft {
    this.moves.push({ id: this.moves.length + 1, text, event })
    return this.moves.at(-1)!
  }
}
