/** Sees where every key belongs and where it is, which no single node knows during a handover. */
import { pointAt, ringPositionOf, ringSize } from '../../model/algorithms/hash-ring.ts'
import type { Fact } from '../../model/display/guide.ts'
import {
  movedKeys,
  type KeyState,
  type PicturedKey,
  type RingPicture,
  type RingServer,
  type TakenArc,
} from '../../model/display/ring-picture.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { namesText, type Membership, type Observer, type Pictured, type SeenNode } from '../_parts/guide.ts'
import { ringShareOf, wrapsAround, type Placement } from './placement.ts'
import { awaitedBy, isComplete } from './recovery.ts'
import { hasArrived, isServing } from './requests.ts'
import { lookUp, numberOf, placementFor, type Controller, type Server, type ShardingState } from './state.ts'

type SeenServer = SeenNode<Server>

export class RingObserver implements Observer<ShardingState> {
  readonly #servers = new Map<NodeId, Server>()
  readonly #written = new Set<string>()
  readonly #readsOfKey = new Map<string, number>()
  readonly #readsAtNode = new Map<NodeId, number>()
  #controller: Controller | null = null
  /** The number of the configuration since which moved keys are counted: the last one whose handovers had ended. */
  #baseline = 1

  observe(node: ShardingState): void {
    if (node.role === 'server') this.#servers.set(node.self, node)
    else this.#controller = node
    for (const effect of node.effects) {
      if (effect.kind !== 'note') continue
      const { note } = effect
      if (note.kind === 'configured' && this.#isFinished(note.configuration.number - 1))
        this.#baseline = note.configuration.number - 1
      if (note.kind !== 'served') continue
      if (note.wrote) this.#written.add(note.key)
      else {
        this.#readsOfKey.set(note.key, (this.#readsOfKey.get(note.key) ?? 0) + 1)
        this.#readsAtNode.set(node.self, (this.#readsAtNode.get(node.self) ?? 0) + 1)
      }
    }
  }

  /** Its facts need to know the keys and the crashed nodes, so they come with the picture. */
  facts(): Fact[] {
    return []
  }

  membership(): Membership | null {
    const members = this.#controller?.configurations.at(-1)?.owners
    return members === undefined ? null : { operator: this.#controller!.self, members }
  }

  picture(nodes: readonly SeenNode<ShardingState>[], keys: readonly string[]): Pictured | null {
    const controller = nodes.find((node): node is SeenNode<Controller> => node.state.role === 'controller')
    const now = controller?.state.placement ?? null
    if (controller === undefined || now === null || now.method === 'range') return null
    const { self, configurations, rules, settings } = controller.state
    const servers = nodes.filter((node): node is SeenServer => node.state.role === 'server')
    const before = placementFor(controller.state, configurations[this.#baseline - 1] ?? now.configuration)
    const hasOnePoint = now.method === 'ring' && settings.virtualNodes === 1
    const firstPointOf = ({ state }: SeenServer): number => ringPositionOf(`${state.self}#0`)
    const ordered = hasOnePoint ? servers.toSorted((a, b) => firstPointOf(a) - firstPointOf(b)) : servers
    const ring: RingPicture = {
      controller: self,
      servers: ordered.map((server) => this.#serverOf(server, now)),
      keys: keys
        .map((name) => this.#keyOf(name, controller.state, before, servers))
        .sort((a, b) => a.at - b.at),
      changes: configurations
        .slice(this.#baseline)
        .map(({ changed, owners }) => ({ node: changed!, isJoin: owners.includes(changed!) })),
      taken: hasOnePoint && wrapsAround(now, rules) ? takenArcs(before, now) : [],
      wraps: wrapsAround(now, rules),
    }
    return { ring, facts: factsOf(ring, controller.isUp, servers) }
  }

  #isFinished(number: number): boolean {
    const owners = this.#controller?.configurations[number - 1]?.owners
    const hasFinished = (owner: NodeId): boolean => {
      const server = this.#servers.get(owner)
      return server !== undefined && numberOf(server) === number && isComplete(server)
    }
    return owners?.every(hasFinished) ?? false
  }

  #serverOf({ state, isUp }: SeenServer, now: Placement): RingServer {
    const { self, durable, rules } = state
    return {
      node: self,
      up: isUp,
      isOwner: now.configuration.owners.includes(self),
      points: now.ring.flatMap(({ owner, position }) => (owner === self ? position / ringSize : [])),
      share: ringShareOf(now, self, rules),
      reads: this.#readsAtNode.get(self) ?? 0,
      hasRetry: durable.outbox.size > 0 || numberOf(state) < now.configuration.number,
    }
  }

  #keyOf(
    name: string,
    controller: Controller,
    before: Placement,
    servers: readonly SeenServer[],
  ): PicturedKey {
    const now = controller.placement!
    const [owner, previous] = [lookUp(controller, now, name), lookUp(controller, before, name)]
    const serving = servers.filter(({ isUp, state }) => isUp && isServing(state, name))
    const server = serving.find(({ state }) => state.self === owner) ?? serving[0]
    const stateOf = (): KeyState => {
      const { isUp = false, state } = servers.find((seen) => seen.state.self === owner) ?? {}
      if (state === undefined) return 'ownerless'
      const holders = servers.filter((seen) => holds(seen.state, name))
      const isCutOff = !isUp || (holders.length > 0 && holders.every((holder) => !holder.isUp))
      if (server === undefined && isCutOff) return 'unavailable'
      if (state.durable.records.has(name)) return 'stored'
      if (numberOf(state) < now.configuration.number || !hasArrived(state, name)) return 'transit'
      return this.#written.has(name) ? 'lost' : 'stored'
    }
    return {
      name,
      at: ringPositionOf(name) / ringSize,
      owner,
      from: owner === null || previous === owner ? null : previous,
      state: stateOf(),
      server: server?.state.self ?? owner ?? now.configuration.owners[0]!,
      reads: this.#readsOfKey.get(name) ?? 0,
    }
  }
}

function holds({ durable: { records, outbox } }: Server, key: string): boolean {
  return records.has(key) || [...outbox.values()].some((bundle) => Object.hasOwn(bundle.records, key))
}

function takenArcs(before: Placement, now: Placement): TakenArc[] {
  const ends = [...new Set([...before.ring, ...now.ring].map(({ position }) => position))].sort(
    (a, b) => a - b,
  )
  return ends.flatMap((end, index) => {
    const ownerOn = ({ ring }: Placement): NodeId => ring[pointAt(ring, end)]!.owner
    const start = ends[index - 1] ?? ends.at(-1)! - ringSize
    const arc = { from: start / ringSize, to: end / ringSize, before: ownerOn(before), owner: ownerOn(now) }
    return arc.before === arc.owner ? [] : arc
  })
}

function factsOf(ring: RingPicture, isControllerUp: boolean, servers: readonly SeenServer[]): Fact[] {
  const facts: Fact[] = []
  const add = (
    id: string,
    tone: Fact['tone'],
    names: readonly string[],
    nodes: readonly NodeId[] = [],
  ): void => {
    if (names.length === 0) return
    const text = textFor(`fact.sharding.${id}`, { names: namesText(names), count: names.length })
    facts.push({ id, tone, nodes, rules: [], text })
  }
  const namesOf = (keys: readonly PicturedKey[]): string[] => keys.map(({ name }) => name)
  const running = servers.flatMap(({ isUp, state }) => (isUp ? state : []))
  const isServedTwice = ({ name }: PicturedKey): boolean =>
    running.filter((server) => isServing(server, name)).length > 1
  const isNeedless = ({ from, owner }: PicturedKey): boolean =>
    ring.changes.every(({ node }) => node !== from && node !== owner)
  const awaited = ring.servers.flatMap(({ node, up }) =>
    !up && running.some((server) => awaitedBy(server).includes(node)) ? node : [],
  )
  const unavailable = namesOf(ring.keys.filter(({ state }) => state === 'unavailable'))
  const lastHolders = servers.flatMap(({ isUp, state }) =>
    !isUp && unavailable.some((key) => state.durable.records.has(key)) ? state.self : [],
  )
  add('lost', 'bad', namesOf(ring.keys.filter(({ state }) => state === 'lost')))
  add('servedTwice', 'bad', namesOf(ring.keys.filter(isServedTwice)))
  add('needless', 'warning', namesOf(movedKeys(ring).filter(isNeedless)))
  add('onlyCopy', 'warning', awaited.length === 0 ? lastHolders : [])
  add('stalled', 'warning', awaited, awaited)
  add('controllerDown', 'warning', isControllerUp ? [] : [ring.controller], [ring.controller])
  return facts
}
