/** Turns an explored path into trace events. */
import { isClient, type NodeId } from '../../model/identity.ts'
import type { Moment } from '../../driver/moment.ts'
import type { Happening, TraceEvent } from '../../trace/event.ts'
import { noEffect } from '../../trace/fault-effect.ts'
import type { Transition } from './transitions.ts'
import type { Explorer, Path, GlobalState } from './explorer.ts'
import type { Outcome } from './node-steps.ts'

/** The trace of the path from the initial state to `globalState`. */
export function pathTrace(moment: Moment, ahead: Explorer, globalState: GlobalState): TraceEvent[] {
  const ways: Path[] = []
  for (let { way: path } = globalState; path !== null; path = path.from.way) ways.unshift(path)
  const teller = new Teller(moment, ahead.underWay)
  for (const [node, outcome] of ahead.settled.entries()) teller.tellOutcome(node, outcome)
  for (const { from, by, outcome } of ways) {
    teller.nowUs = moment.atUs + from.afterUs
    if (by === null || outcome === null) teller.tellCalm()
    else {
      if (by.kind === 'fire') teller.nowUs += by.waitUs
      teller.tellChance(by)
      teller.tellOutcome(by.node, outcome)
    }
  }
  return teller.events
}

/** Numbers events, messages and writes as a continuation of the run would. */
class Teller {
  readonly events: TraceEvent[] = []
  nowUs: number
  readonly #moment: Moment
  readonly #nodes: readonly NodeId[]
  readonly #underWay: Map<number, number>
  readonly #written: number[]
  readonly #lives: number[]
  #messageCount: number

  constructor(moment: Moment, underWay: ReadonlyMap<number, number>) {
    const { atUs, messageCount, nodes } = moment
    this.nowUs = atUs
    this.#moment = moment
    this.#nodes = [...nodes.keys()]
    this.#underWay = new Map(underWay)
    this.#written = [...nodes.values()].map(({ gate }) => gate.written)
    this.#lives = [...nodes.values()].map(({ incarnation }) => incarnation)
    this.#messageCount = messageCount
  }

  tellCalm(): void {
    for (const [id, { fault }] of this.#moment.faults)
      if (fault.kind === 'partition')
        this.#tell({ kind: 'healed', fault: id, faultKind: fault.kind, effect: noEffect })
    for (const [node, { isPaused }] of this.#moment.nodes) if (isPaused) this.#tell({ kind: 'resumed', node })
  }

  tellChance(chance: Transition): void {
    const { node: place } = chance
    const node = this.#nodes[place]!
    if (chance.kind === 'arrive') {
      const { id, from, message } = chance
      this.#tell({ kind: 'delivered', id: this.#underWay.get(id)!, from, to: node, message })
    } else if (chance.kind === 'fire') this.#tell({ kind: 'fired', node, timer: chance.timer })
    else if (chance.kind === 'start')
      this.#tell({ kind: 'started', node, incarnation: ++this.#lives[place]! })
    else this.#tell({ kind: 'crashed', node, incarnation: this.#lives[place]!, lost: [] })
  }

  tellOutcome(node: number, { sent, told }: Outcome): void {
    const arrivals = sent.values()
    for (const happening of told)
      if (happening.kind === 'wrote') this.#tell({ ...happening, version: ++this.#written[node]! })
      else if (happening.kind === 'synced') this.#tell({ ...happening, upTo: this.#written[node]! })
      else if (happening.kind === 'sent') {
        const id = ++this.#messageCount
        if (!isClient(happening.to)) this.#underWay.set(arrivals.next().value!, id)
        this.#tell({ ...happening, id })
      } else this.#tell(happening)
  }

  #tell(happening: Happening): void {
    const seq = this.#moment.seq + this.events.length + 1
    this.events.push({ ...happening, seq, timeUs: this.nowUs })
  }
}
