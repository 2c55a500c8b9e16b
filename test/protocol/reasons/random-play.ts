/** Random moves of the board on bare nodes, which shows each step together with the state before it. */
import { plainCopy } from '../../../src/core/base/plain-copy.ts'
import { prng } from '../../../src/core/base/prng.ts'
import { applyWrite, copyDisk, emptyDisk } from '../../../src/core/model/durable.ts'
import type { Reason } from '../../../src/core/model/display/guide.ts'
import { Commentary } from '../../../src/core/protocol/_parts/commentary.ts'
import { completeConfig, type Protocol } from '../../../src/core/protocol/contract.ts'
import { memoryOf } from '../../../src/core/protocol/_parts/memory.ts'
import { standInAuthenticator } from '../../../src/core/simulator/stand-in-authenticator.ts'
import { UntimedNode } from '../../../src/core/untimed/untimed-node.ts'

/** One step of a node. `before` and `after` are its memory; `message` and `from` are set for a delivery. */
export interface Step<State = unknown, Message = unknown> {
  readonly before: State
  readonly after: State
  readonly input
  readonly message: Message
  readonly from: string
  readonly config
  readonly seed: number
  readonly nodes: readonly string[]
  /** The messages and replies that the step sent. */
  readonly sent: readonly { to: string; message }[]
  readonly replies: readonly { client: string; reply }[]
  readonly reasons: readonly Reason[]
}

/**
 * For each reason, what must be true of a step that gives it: `if`, and the value of every operand. A reference is
 * written from the protocol's rules, and calls none of its code.
 */
export type Reference<State, Message = unknown> = {
  readonly [reason: string]: (
    step: Step<State, Message>,
    operands,
  ) => { if: boolean; [operand: string]: unknown }
}

export interface Board {
  readonly sizes: readonly number[]
  readonly workload: string
  /** A play has one of them. */
  readonly configs: readonly object[]
  readonly operations: readonly object[]
  /** By default, 100. */
  readonly moveCount?: number
  /** The share of the moves that handle a message in flight. By default, 0.75. */
  readonly deliveryShare?: number
  /** An operator's commands to the first node. */
  readonly commands?: readonly object[]
}

export const names = (list: Iterable<string>): string => [...list].sort().join(', ') || 'none'

/** Returns the steps of each move, the messages sent, and what the board shows at the end. */
export function randomPlay(protocol: Protocol, board: Board, seed: number, mutant: string | null = null) {
  const random = prng(seed, 'play')
  const pick = <T>(list: readonly T[]): T => list[random.integer(0, list.length - 1)]!
  const nodes = Array.from({ length: pick(board.sizes) }, (_, index) => `n${index + 1}`)
  const config = completeConfig(protocol.configFields, pick(board.configs))
  const commentary = new Commentary(protocol)
  const moves: Step[][] = []
  const messages: { from: string; to: string; message }[] = []
  const inFlight: typeof messages = []
  const requests: object[] = []
  let nowUs = 0

  const recording: Protocol = {
    ...commentary.protocol,
    step(state, input) {
      const before = plainCopy(memoryOf(state))
      const effects = commentary.protocol.step(state, input)
      moves.at(-1)!.push({
        before,
        after: plainCopy(memoryOf(state)),
        input,
        message: input.message ?? input.done,
        from: input.from ?? before.self,
        config,
        seed,
        nodes,
        sent: effects.filter(({ kind }) => kind === 'send'),
        replies: effects.filter(({ kind }) => kind === 'reply'),
        reasons: commentary.takeReasons(),
      })
      return effects
    },
  }
  const hosts = nodes.map((self) => {
    const disk = emptyDisk(protocol.tables)
    const timers = new Set<string>()
    const node = new UntimedNode(recording, self, {
      emit: () => {},
      send(to, message) {
        if (nodes.includes(to))
          for (const list of [messages, inFlight]) list.push({ from: self, to, message })
      },
      setTimer: ({ timer }) => timers.add(timer),
      cancelTimer: (timer) => timers.delete(timer),
      write: (writes) => writes.forEach((write) => applyWrite(disk, write)),
      persisted: (done) => ({ kind: 'persisted', done, nowUs }),
    })
    return { self, disk, timers, node, isUp: false, incarnation: 0 }
  })
  const move = (host, input): void => {
    if (!host.isUp) return
    moves.push([])
    host.node.step({ ...input, nowUs })
    host.node.sync()
  }
  const start = (host): void => {
    const { self, disk } = host
    const authenticator = standInAuthenticator(self, seed)
    const context = { self, nodes, config, mutant, workload: board.workload, accounts: 2, authenticator }
    host.timers.clear()
    host.isUp = true
    host.node.state = recording.create(context, copyDisk(disk))
    move(host, { kind: 'started', incarnation: ++host.incarnation })
  }
  /** If the protocol tolerates it, one node sometimes lies. */
  const withLie = (self: string, to: string, message) => {
    if (protocol.guide?.lies === undefined || self !== nodes[seed % 2] || random.chance(0.7)) return message
    const authenticator = standInAuthenticator(self, seed)
    const lies = Object.values(protocol.guide.lies(message, { self, to, nodes, authenticator }))
    return lies.length === 0 ? message : pick(lies)()
  }
  const deliver = (): void => {
    // Mostly in order, so that plays get beyond their first phase.
    const index = random.chance(0.6) ? 0 : random.integer(0, inFlight.length - 1)
    const { from, to, message } = inFlight[index]!
    if (random.chance(0.93)) inFlight.splice(index, 1)
    if (random.chance(0.88))
      move(hosts[nodes.indexOf(to)], { kind: 'received', from, message: withLie(from, to, message) })
  }
  const request = (host): void => {
    const isRetry = requests.length > 0 && random.chance(0.2)
    if (!isRetry)
      requests.push({
        client: pick(['c1', 'c2']),
        seq: requests.length + 1,
        operation: pick(board.operations),
      })
    const leader = hosts.find(({ node, isUp }) => isUp && protocol.describe(node.state).leads)
    move(random.chance(0.5) ? (leader ?? host) : host, { kind: 'requested', ...requests.at(-1) })
  }

  hosts.forEach(start)
  for (let count = 0; count < (board.moveCount ?? 100); count++) {
    nowUs += random.chance(0.05) ? 500_000 : 1000
    const host = pick(hosts)
    if (board.commands !== undefined && random.chance(0.06))
      move(hosts[0], { kind: 'administered', command: pick(board.commands) })
    else if (inFlight.length > 0 && random.chance(board.deliveryShare ?? 0.75)) deliver()
    else if (!host.isUp || random.chance(0.08)) start(host)
    else if (random.chance(0.05)) host.isUp = false
    else if (host.timers.size > 0 && random.chance(0.55)) {
      const timer = pick([...host.timers])
      host.timers.delete(timer)
      move(host, { kind: 'fired', timer })
    } else request(host)
  }
  return { moves, messages, ...commentary.look(new Map(hosts.map((host) => [host.self, host])), nowUs) }
}
