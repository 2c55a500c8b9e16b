/** The nodes of a user's protocol on the board: it holds their timers, sets their clocks and records their steps. */
import { CodeError } from '../code/engine.ts'
import type { SavedNode } from '../code/guest.ts'
import type { MarkedEngine, RanLines } from '../code/line-recorder.ts'
import { stateChanges } from '../code/node-state.ts'
import type { CodeFailure } from '../code/notes.ts'
import { withStepHook, type HookedEngine, type HookedStep } from '../code/step-hook.ts'
import type { CodeStep } from '../lab/board/code-board.ts'
import type { Effect } from '../model/effect.ts'
import type { NodeId } from '../model/identity.ts'
import { wallTime } from '../model/input.ts'
import type { CodeMove } from './code-move.ts'

/** Far beyond the end of any play. */
const heldUs = 1e13
const noLines: RanLines = { lines: [], versions: [] }

interface BoardNode {
  readonly slot: number
  /** Null if it has not been saved, or cannot be. */
  state: string | null
  hasFailed: boolean
  /** Its disk has stalled, so nothing leaves it until it restarts. */
  isStalled: boolean
}

export class BoardNodes {
  /** The engine to run. */
  readonly engine: HookedEngine
  readonly #inner: MarkedEngine
  readonly #recordsStates: boolean
  readonly #nodes = new Map<NodeId, BoardNode>()
  /** How far each node's clocks are ahead of the board's. */
  readonly #offsetsUs = new Map<NodeId, readonly [now: number, wall: number]>()
  #steps: CodeStep[] = []
  #next: Pick<CodeMove, 'clock' | 'isUnsynced'> = {}
  #linksLines = false

  constructor(engine: MarkedEngine, recordsStates: boolean) {
    this.#inner = engine
    this.#recordsStates = recordsStates
    this.engine = withStepHook(engine, (step) => this.#step(step))
  }

  /** The move's clock and stall apply to the next step. */
  beginMove(move: CodeMove, linksLines: boolean): void {
    this.#next = move
    this.#linksLines = linksLines
  }

  /** The steps since the last call. */
  takeSteps(): CodeStep[] {
    return this.#steps.splice(0)
  }

  /** The state of a running node. Null if it has failed or cannot be saved. */
  stateOf(id: NodeId): string | null {
    const node = this.#nodes.get(id)
    return node === undefined || node.hasFailed ? null : node.state
  }

  /** Saves a running node now. */
  save(id: NodeId): SavedNode | null {
    const node = this.#nodes.get(id)
    return node === undefined || node.hasFailed ? null : orNull(() => this.#inner.call('save', node.slot))
  }

  #step({ node: id, slot, input, random, run }: HookedStep): Effect[] {
    const { clock, isUnsynced = false } = this.#next
    this.#next = {}
    if (clock !== undefined) this.#offsetsUs.set(id, [clock[0] - input.nowUs, clock[1] - wallTime(input)])
    const [aheadUs, wallAheadUs] = this.#offsetsUs.get(id) ?? [0, 0]
    const timed = { ...input, nowUs: input.nowUs + aheadUs, wallUs: wallTime(input) + wallAheadUs }
    const before = this.#nodes.get(id)?.state ?? null
    if (input.kind === 'started')
      this.#nodes.set(id, { slot, state: before, hasFailed: false, isStalled: false })
    const node = this.#nodes.get(id)!
    const lines = this.#recordsStates ? this.#inner.lines : undefined
    let failure: CodeFailure | null = null
    try {
      if (this.#linksLines) lines?.keepVersions()
      return heldEffects(run(timed, clock?.[2] ?? random), node, isUnsynced)
    } catch (error) {
      if (error instanceof CodeError) failure = error.failure
      node.hasFailed = true
      throw error
    } finally {
      const ran = orNull(() => lines?.takeLines()) ?? noLines
      const after = this.#recordsStates ? (this.save(id)?.state ?? null) : null
      if (!node.hasFailed) node.state = after
      this.#steps.push({
        node: id,
        lines: ran.lines,
        changes: before === null || after === null ? [] : stateChanges(before, after, ran.versions),
        clockMs: timed.nowUs / 1000,
        failure,
        isUnsynced: node.isStalled,
      })
    }
  }
}

function heldEffects(effects: readonly Effect[], node: BoardNode, isUnsynced: boolean): Effect[] {
  return effects.flatMap((effect): Effect | [] => {
    if (effect.kind === 'setTimer') return { ...effect, fromUs: heldUs, toUs: heldUs }
    node.isStalled ||= isUnsynced && effect.kind === 'persist'
    return node.isStalled && effect.kind !== 'cancelTimer' ? [] : effect
  })
}

/** A state that cannot be saved, or a sandbox without memory, must leave the board usable. */
function orNull<T>(call: () => T): T | null {
  try {
    return call()
  } catch (error) {
    if (error instanceof CodeError) return null
    throw error
  }
}
