/** A play on a user's own protocol. */
import { checkNames } from '../check/run/check-names.ts'
import { withEngine } from '../code/engine.ts'
import type { MarkedEngine } from '../code/line-recorder.ts'
import type { Manifest, ProtocolCode } from '../code/manifest.ts'
import { stateTree, type StateValue } from '../code/node-state.ts'
import { codeExperiment } from '../experiment/code-experiment.ts'
import { checkSetup, runSetup } from '../experiment/run-setup.ts'
import { deliverAll, singleMoves, type BoardRules, type MadeMove, type Move } from '../lab/board/board.ts'
import { settleMove, type CodeBoard, type CodeMadeMove, type CodeStep } from '../lab/board/code-board.ts'
import type { Violation } from '../lab/board/saved-play.ts'
import { clientIds, nodeIds, type NodeId } from '../model/identity.ts'
import { isReadOnly } from '../model/operation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { probesOf } from '../workload/probes.ts'
import { BoardNodes } from './board-nodes.ts'
import { moveName, objectOf, parseMove, verbOf, type CodeMove } from './code-move.ts'
import { violationsOf } from './goal.ts'
import { HeldMessages } from './held-messages.ts'
import { Play } from './play.ts'

const waitMs = 100
/** `settle` ends after this many rounds, or after so many in which only the nodes' random numbers have changed. */
const roundsMax = { all: 30, random: 8 }

export interface MoveOptions {
  /** Finds the line of each change, which takes a copy of the state after every statement. */
  readonly linksLines?: boolean
  /** If the named message is not held, takes the newest of its link and type. */
  readonly substitutes?: boolean
}

/** A board on the protocol's default cluster, with two clients that can issue each kind of operation. */
export function emptyBoard(code: ProtocolCode): CodeBoard {
  const experiment = codeExperiment(code)
  const { nodes, seed, config, mutant } = experiment
  const probes = probesOf({ ...runSetup(experiment).workload, keys: 1 })
  const rounds = hasUniqueValues(code.manifest) ? [0, 1, 2] : [0]
  let value = 0
  const requests = clientIds(2).flatMap((client) =>
    rounds.flatMap((round) =>
      probes.flatMap((probe) => {
        if (isReadOnly(probe(0))) return round === 0 ? { client, node: 'n1', operation: probe(0) } : []
        return { client, node: 'n1', operation: probe(++value) }
      }),
    ),
  )
  return {
    nodes,
    seed,
    config,
    mutant,
    requests: Object.fromEntries(requests.map((request, index) => [`r${index + 1}`, request])),
    automatic: ['Request', 'Response'],
  }
}

/** Whether only a cluster that has settled can violate the check. Any other is merely waiting for its held messages. */
export function needsSettling(check: string, { consistency }: Manifest): boolean {
  if (check === 'broadcast-validity' || check === 'broadcast-agreement') return true
  return consistency === 'eventual' && ['counter', 'set', 'converged'].includes(check)
}

export class CodePlay {
  readonly play: Play
  /** The first step of each node. */
  readonly start: readonly CodeStep[]
  /** One item for each move; null if it was impossible. */
  readonly made: (CodeMadeMove | null)[] = []
  readonly #manifest: Manifest
  readonly #nodes: BoardNodes
  readonly #messages = new HeldMessages()
  /** The requests whose value must not be used again. */
  readonly #spent = new Set<string>()
  #observedCount = 0

  /** Without `recordsStates` it is several times faster, and steps have no lines and no changes. */
  constructor(board: CodeBoard, code: ProtocolCode, engine: MarkedEngine, { recordsStates = true } = {}) {
    this.#manifest = code.manifest
    this.#nodes = new BoardNodes(engine, recordsStates)
    this.play = new Play(rulesOf(board, withEngine(code, this.#nodes.engine)))
    this.start = this.#nodes.takeSteps()
    this.#observe(0)
  }

  /** Takes a stored move, or the text of a legal one. Null if it is impossible; it still has its place in `made`. */
  take(name: string, { linksLines = false, substitutes = false }: MoveOptions = {}): CodeMadeMove | null {
    const move = parseMove(name)
    this.#nodes.beginMove(move, linksLines)
    const made = move.text === settleMove ? this.#settle() : this.#repeat(move, substitutes)
    const steps = this.#nodes.takeSteps()
    const count = made === null || made.move.kind === 'deliver-all' ? 1 : (made.parts?.length ?? 1)
    this.made.push(made && { ...made, steps, count, name: this.#nameOf({ ...move, count }, made.move) })
    return this.made.at(-1)!
  }

  legalMoves(): Move[] {
    return this.play.legalMoves().filter((move) => !this.#isSpent(move))
  }

  /** Null for a node that is down, has failed, or has a state that cannot be saved. */
  states(): { [node: NodeId]: StateValue | null } {
    return Object.fromEntries(
      this.play.position.nodes.map(({ node, up }) => {
        const state = up ? this.#nodes.stateOf(node) : null
        return [node, state === null ? null : stateTree(state)]
      }),
    )
  }

  /** The violated checks, `first` before the others. */
  violations(first?: string): Violation[] {
    const checks = checkNames(checkSetup(this.play.rules.experiment))
    return this.violationsOf(checks.sort((a, b) => Number(b === first) - Number(a === first)))
  }

  /** The violated ones among these checks, after the first `eventCount` events of the trace. */
  violationsOf(checks: readonly string[], eventCount = Infinity): Violation[] {
    const { rules } = this.play
    const trace = this.play.trace.slice(0, eventCount)
    if (this.#hasSettled) return violationsOf({ rules, trace: afterRecovery(trace, this.#manifest) }, checks)
    const decidable = checks.filter((check) => !needsSettling(check, this.#manifest))
    return decidable.length === 0 ? [] : violationsOf({ rules, trace }, decidable)
  }

  /** Frees the nodes' states in the engine. */
  release(): void {
    this.#nodes.engine.release()
  }

  /** Whether the cluster has settled without a cut, and has only been read since then, and never before. */
  get #hasSettled(): boolean {
    const moves = this.made.flatMap((made) => made?.move ?? [])
    const index = moves.findLastIndex(({ text }) => text === settleMove)
    const isRead = (move: Move): boolean => move.kind === 'request' && isReadOnly(move.operation)
    const cuts = moves.filter(({ kind }) => kind === 'isolate').length
    return (
      index !== -1 &&
      cuts === moves.filter(({ kind }) => kind === 'reconnect').length &&
      moves.every((move, i) => (i <= index ? !isRead(move) : isRead(move) || move.kind.startsWith('deliver')))
    )
  }

  #repeat(move: CodeMove, substitutes: boolean): MadeMove | null {
    const { sender, count = 1 } = move
    const message = sender && this.#messages.textOf(objectOf(move), sender, substitutes)
    if (message === null) return null
    const parts: MadeMove[] = []
    while (parts.length < count) {
      const made = this.#take(message === undefined ? move.text : `${verbOf(move)} ${message}`)
      if (made === null) break
      parts.push(made)
    }
    return parts.length > 1 ? { move: parts[0]!.move, events: [], reasons: [], parts } : (parts[0] ?? null)
  }

  #take(text: string): MadeMove | null {
    if (this.#spent.size > 0 && text.startsWith('request ') && this.#isSpent(this.play.legalMove(text)))
      return null
    const made = this.play.take(text)
    if (made === null) return null
    const { move, events } = made
    this.#observe(this.made.length + 1, move.kind === 'duplicate' ? move.message.id : undefined)
    if (move.kind === 'request' && hasUniqueValues(this.#manifest) && !isReadOnly(move.operation))
      if (!events.some((event) => event.kind === 'completed' && event.outcome === 'fail'))
        this.#spent.add(move.name)
    return made
  }

  #isSpent(move: Move | null): boolean {
    return move?.kind === 'request' && move.isRetry !== true && this.#spent.has(move.name)
  }

  #settle(): MadeMove {
    const parts: MadeMove[] = []
    const take = (text: string): void => void parts.push(...singleMoves([this.#take(text) ?? []].flat()))
    const save = () => this.play.position.nodes.map(({ node, up }) => (up ? this.#nodes.save(node) : null))
    take(deliverAll)
    let before = save()
    for (let round = 0, quietCount = 0; round < roundsMax.all && quietCount < roundsMax.random; round++) {
      for (const { kind, text } of this.play.legalMoves()) if (kind === 'fire') take(text)
      take(deliverAll)
      const after = save()
      const isSame = (member: 'state' | 'random'): boolean =>
        after.every((saved, i) => saved?.[member] === before[i]?.[member])
      quietCount = !isSame('state') ? 0 : isSame('random') ? Infinity : quietCount + 1
      before = after
    }
    return { move: { kind: 'deliver-all', text: settleMove }, events: [], reasons: [], parts }
  }

  #observe(move: number, keptId?: number): void {
    this.#messages.observe(this.play.trace.slice(this.#observedCount), move, keptId)
    this.#observedCount = this.play.trace.length
  }

  #nameOf(stored: CodeMove, move: Move): string {
    if (move.kind === 'request') return moveName({ ...stored, text: `request ${move.name} ${move.node}` })
    if (!('message' in move)) return moveName(stored)
    const { link, sender } = this.#messages.nameOf(move.message.id)
    return moveName({ ...stored, text: `${move.kind} ${link}`, sender })
  }
}

function rulesOf({ requests, automatic, ...settings }: CodeBoard, code: ProtocolCode): BoardRules {
  const { nodes, seed, config, mutant } = settings
  const base = codeExperiment(code)
  const clients = Math.max(1, ...Object.values(requests).map(({ client }) => Number(client.slice(1))))
  const isKnown = ([, { node }]: readonly [string, { readonly node?: NodeId }]): boolean =>
    node !== undefined && nodeIds(nodes).includes(node)
  return {
    experiment: {
      ...base,
      nodes,
      seed,
      // An edit may have added or removed a setting.
      config: Object.fromEntries(
        Object.entries(code.manifest.config).map(([name, value]) => [name, config[name] ?? value]),
      ),
      mutant,
      workload: { ...base.workload, clients },
    },
    requests: Object.fromEntries(Object.entries(requests).filter(isKnown)),
    automatic,
    hidden: [],
    latestOnly: false,
    waitMs,
    opening: [],
  }
}

/** The checkers of these workloads identify an update by its value. */
function hasUniqueValues({ workload }: Manifest): boolean {
  return workload === 'set' || workload === 'list-append' || workload === 'broadcast'
}

/** The trace of a settled cluster as a checker must see it: no longer disturbed, and with its recovery time over. */
function afterRecovery(trace: readonly TraceEvent[], { recoveryMs }: Manifest): TraceEvent[] {
  const { seq, timeUs } = trace.at(-1)!
  return [
    ...trace.filter(({ kind }) => kind !== 'intervened'),
    { kind: 'paced', speed: 1, seq: seq + 1, timeUs: timeUs + 1000 * (recoveryMs ?? 0) },
  ]
}
