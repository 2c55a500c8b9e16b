/** Adapts a user's protocol, which runs in an engine, to the interface of the built-in ones. */
import type { Json } from '../../base/json.ts'
import { prng } from '../../base/prng.ts'
import { CodeError, engineOf, type Engine } from '../../code/engine.ts'
import type { GuestSetup, SavedNode } from '../../code/guest.ts'
import type { ProtocolCode } from '../../code/manifest.ts'
import type { CodeFailure, CodeNote, CodeView } from '../../code/notes.ts'
import type { DiskImage } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { Input } from '../../model/input.ts'
import type { NodeId } from '../../model/identity.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import { roleNotes } from '../../model/note.ts'
import { literal, textFor } from '../../text/catalogue-text.ts'
import { codeProtocolInfo } from './code-info.ts'
import { codeInvariants } from './code-invariants.ts'
import { exceptionText, roleKey } from './code-explain.ts'
import { codeSpecification } from './code-specification.ts'
import { finalCheckOf } from './code-views.ts'
import type { NodeContext, Protocol } from '../contract.ts'
import { OpaqueState } from '../_parts/memory.ts'

/** Executes nothing: the engine is looked up at a node's first step. `seed` is the seed of `ctx.random()`. */
export function codeProtocol(code: ProtocolCode, seed: number): Protocol<CodeNode> {
  return {
    ...codeProtocolInfo(code),
    mutants: Object.entries(code.manifest.mutants).map(([name, description]) => ({
      name,
      breaks: [],
      caughtBy: [],
      description: literal(description),
    })),
    notes: {
      ...roleNotes,
      view: {},
      agree: { key: 'text' },
      deliver: { value: 'number' },
      disconnected: { peer: 'text' },
      discarded: {},
      log: { text: 'text' },
      exception: { message: 'text' },
    },
    durability: [],
    invariants: codeInvariants(code),
    finalCheck: (nodes) => finalCheckOf(code, nodes),
    ...(code.manifest.workload === 'custom' && { specification: codeSpecification(code) }),
    create: (context, disk) => new CodeNode(code, seed, context, disk),
    step: (node, input) => node.step(input),
    describe: (node) => node.describe(),
  }
}

/** The saved state of a node that runs user code. `saved` is null before its first step and after a failure. */
export interface CodeNodeSnapshot {
  readonly saved: SavedNode | null
  readonly failure: CodeFailure | null
  /** Whether the failure has been recorded in the trace. */
  readonly isReported: boolean
}

/**
 * Callers discard most states without releasing them, so an engine holds only the most recently stepped nodes. An older
 * node is saved, and restored if it takes another step.
 */
const loadedNodesMax = 32
const loadedNodes = new WeakMap<Engine, Set<CodeNode>>()
let slotCount = 0
let useCount = 0

class CodeNode extends OpaqueState {
  readonly #code: ProtocolCode
  readonly #seed: number
  readonly #setup: GuestSetup
  readonly #disk: DiskImage
  readonly #slot = ++slotCount
  /** The engine that holds this node's state, if any. */
  #engine: Engine | null = null
  /** A copy of the node's state; null if a later step has made it stale. */
  #saved: SavedNode | null = null
  #view: CodeView = {}
  #failure: CodeFailure | null = null
  #isReported = false
  #stepCount = 0
  /** The value of `useCount` at the node's last use. */
  #lastUse = 0

  constructor(
    code: ProtocolCode,
    seed: number,
    { self, nodes, config, mutant, workload }: NodeContext,
    disk: DiskImage,
  ) {
    super()
    this.#code = code
    this.#seed = seed
    const { links } = code.manifest
    this.#setup = { id: self, nodes, config, mutant, workload, ...(links !== undefined && { links }) }
    this.#disk = disk
  }

  /** An exception becomes a note and silences the node, so that the run has a trace to show and to shrink. */
  step(input: Input): Effect[] {
    let logs: readonly string[] = []
    try {
      if (this.#failure === null) return this.#withRole(this.#run(input))
    } catch (error) {
      logs = this.#fail(error).logs
    }
    if (this.#isReported) return []
    this.#isReported = true
    const notes = logs.map((text): CodeNote => ({ kind: 'log', text }))
    return [...notes, { kind: 'exception', ...this.#failure! }].map((note) => ({ kind: 'note', note }))
  }

  describe(): NodeView {
    const view = codeNodeView(this.#setup.id, this.#view)
    if (this.#failure === null) return view
    return { ...view, shape: 'blocked', trouble: exceptionText(this.#failure, this.#setup.id, this.#code) }
  }

  save(): CodeNodeSnapshot {
    try {
      if (this.#engine !== null) this.#saved ??= this.#engine.call('save', this.#slot)
    } catch (error) {
      // Report the failure in the copy only: inspecting a run must not change it.
      if (!(error instanceof CodeError)) throw error
      return { saved: null, failure: error.failure, isReported: false }
    }
    return { saved: this.#saved, failure: this.#failure, isReported: this.#isReported }
  }

  restore(memory: unknown): void {
    const { saved, failure, isReported } = memory as CodeNodeSnapshot
    this.release()
    this.#saved = saved
    this.#view = saved?.view ?? this.#view
    this.#failure = failure
    this.#isReported = isReported
  }

  release(): void {
    const engine = this.#engine
    if (engine === null) return
    this.#engine = null
    loadedNodes.get(engine)!.delete(this)
    engine.call('drop', this.#slot)
  }

  #run(input: Input): Effect[] {
    if (input.kind === 'started') {
      const { id } = this.#setup
      const random = prng(this.#seed, `code ${id} ${input.nowUs}`).integer(0, 0x7fffffff)
      const rows = [...(this.#disk.get('data') ?? [])] as [string, Json][]
      rows.sort(([a], [b]) => (a < b ? -1 : 1))
      return this.#enter().call('start', this.#slot, this.#setup, random, rows, input)
    }
    if (++this.#stepCount === this.#engine?.stepsPerInstance) {
      this.#stepCount = 0
      this.#evict()
      if (this.#failure !== null) throw new CodeError(this.#failure)
    }
    const saved = this.#engine === null ? this.#saved : null
    const engine = this.#enter()
    if (saved !== null) engine.call('restore', this.#slot, this.#setup, saved)
    this.#saved = null
    return engine.step?.(this.#slot, input) ?? engine.call('step', this.#slot, input)
  }

  /** Marks this node as the most recently used one of its engine, and evicts the oldest if there are too many. */
  #enter(): Engine {
    this.#lastUse = ++useCount
    if (this.#engine !== null) return this.#engine
    const engine = (this.#engine = engineOf(this.#code))
    const nodes = loadedNodes.getOrInsertComputed(engine, () => new Set())
    nodes.add(this)
    if (nodes.size > loadedNodesMax) [...nodes].reduce((a, b) => (a.#lastUse < b.#lastUse ? a : b)).#evict()
    return engine
  }

  #evict(): void {
    this.restore(this.save())
  }

  #fail(error: unknown): CodeError {
    if (!(error instanceof CodeError)) throw error
    this.restore({ saved: null, failure: error.failure, isReported: false } satisfies CodeNodeSnapshot)
    return error
  }

  /** Appends a role note if the role or term changed. The timeline and the metrics use it to find the leader. */
  #withRole(effects: Effect[]): Effect[] {
    const last = effects.at(-1)
    const note = last?.kind === 'note' ? (last.note as CodeNote) : null
    if (note?.kind !== 'view') return effects
    const { role, term } = this.#view
    this.#view = note.view
    if (note.view['role'] !== role || note.view['term'] !== term)
      effects.push({ kind: 'note', note: roleOf(note.view) })
    return effects
  }
}

/** The view of a node of a user's protocol, from what its `view` returned. The trace has that too. */
export function codeNodeView(node: NodeId, view: CodeView): NodeView {
  const { role, term, ...facts } = view
  const { leads, epoch, role: key } = roleOf(view)
  return {
    role: key,
    shape: role === 'leader' || role === 'candidate' ? role : 'follower',
    leads,
    epoch,
    epochText: term === undefined ? null : textFor('code.epoch', { number: epoch }),
    leader: leads ? node : null,
    progress: { decided: 0, length: 0 },
    facts: Object.entries(facts).map(([label, value]) => ({ label: literal(label), value: String(value) })),
    log: [],
    trouble: null,
    store: {},
  }
}

function roleOf({ role, term }: CodeView): CodeNote & { readonly kind: 'role' } {
  return {
    kind: 'role',
    role: roleKey(role as string | undefined),
    leads: role === 'leader',
    epoch: Number(term ?? 0),
  }
}
