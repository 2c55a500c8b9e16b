/** Keeps one node of an external system in sync with the simulated node that represents it. */
import type { Effect } from '../../../core/model/effect.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { Input } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import { isRoleNote, type RoleNote } from '../../../core/model/note.ts'
import { isStderrNote } from '../../../core/model/external/process-note.ts'
import { stderrNote, type ExternalSystem } from './external-system.ts'

const outputMax = 100_000

export interface NodeListener {
  /** The node has output: see `takeOutput`. */
  onOutput(node: ExternalNode): void
  /** Output of an incarnation that the run has already recorded as crashed. */
  onLateOutput(node: NodeId, effects: readonly Effect[]): void
  /** Its processes are gone. */
  onKilled(node: NodeId): void
  onError(node: NodeId, error: unknown): void
}

/** The state of one incarnation. */
interface Incarnation {
  /** Input that waits for the process to be ready; null once it is. */
  held: Input[] | null
  /**
   * Whether the process has sent a message. The process may need the reply to become ready, so from then on only client
   * requests are held.
   */
  hasSent: boolean
  output: Effect[]
  omittedLines: number
  /**
   * The latest log line that did not fit in the buffer. It is retained, because the last line often explains an exit.
   */
  lastLine: Effect | null
  role: RoleNote | null
  isPaused: boolean
}

export class ExternalNode {
  readonly id: NodeId
  readonly #system: ExternalSystem
  readonly #listener: NodeListener
  /** Null while the node is down. */
  #current: Incarnation | null = null
  /** The queue that serializes starts and signals, which are asynchronous. */
  #pending: Promise<void> = Promise.resolve()

  constructor(id: NodeId, system: ExternalSystem, listener: NodeListener) {
    this.id = id
    this.#system = system
    this.#listener = listener
  }

  /** Resolves when every start and signal so far is done or has failed. */
  get settled(): Promise<void> {
    return this.#pending
  }

  /** Does nothing if the node is already up. */
  start(): void {
    if (this.#current !== null) return
    const incarnation: Incarnation = {
      held: [],
      hasSent: false,
      output: [],
      omittedLines: 0,
      lastLine: null,
      role: null,
      isPaused: false,
    }
    this.#current = incarnation
    const isCurrent = (): boolean => this.#current === incarnation
    const push = (effects: readonly Effect[]): void => {
      if (!isCurrent()) return this.#listener.onLateOutput(this.id, effects)
      // Output is buffered while the run is paused, and a program may log without end.
      const isFull = incarnation.output.length >= outputMax
      for (const effect of effects)
        if (isFull && effect.kind === 'note' && isStderrNote(effect.note)) {
          if (incarnation.lastLine !== null) incarnation.omittedLines++
          incarnation.lastLine = effect
        } else incarnation.output.push(effect)
      if (!incarnation.hasSent && effects.some(({ kind }) => kind === 'send')) {
        incarnation.hasSent = true
        for (const input of incarnation.held?.splice(0) ?? []) this.input(input)
      }
      this.#listener.onOutput(this)
    }
    this.#enqueue(async () => {
      await this.#system.start(this.id, push)
      const { held } = incarnation
      incarnation.held = null
      for (const input of held ?? []) if (isCurrent()) this.#system.input(this.id, input)
    })
  }

  kill(): void {
    this.#listener.onLateOutput(this.id, this.#current?.output ?? [])
    this.#current = null
    this.#enqueue(async () => {
      await this.#system.signal(this.id, 'kill')
      this.#listener.onKilled(this.id)
    })
  }

  wipe(): void {
    this.#enqueue(async () => this.#system.wipe?.(this.id))
  }

  setPaused(isPaused: boolean): void {
    if (this.#current === null || this.#current.isPaused === isPaused) return
    this.#current.isPaused = isPaused
    this.#enqueue(() => this.#system.signal(this.id, isPaused ? 'pause' : 'resume'))
    if (!isPaused) this.#listener.onOutput(this)
  }

  input(input: Input): void {
    if (this.#current === null) return
    const { held, hasSent } = this.#current
    if (held === null || (hasSent && input.kind === 'received')) this.#system.input(this.id, input)
    else held.push(input)
  }

  /** Returns and clears the node's output. Output written just before a pause is held until the process resumes. */
  takeOutput(): readonly Effect[] {
    const incarnation = this.#current
    if (incarnation === null || incarnation.isPaused) return []
    const { output } = incarnation
    if (incarnation.omittedLines > 0) output.push(stderrNote(`[${incarnation.omittedLines} lines omitted]`))
    if (incarnation.lastLine !== null) output.push(incarnation.lastLine)
    incarnation.lastLine = null
    incarnation.output = []
    incarnation.omittedLines = 0
    for (const effect of output)
      if (effect.kind === 'note' && isRoleNote(effect.note)) incarnation.role = effect.note
    return output
  }

  view(): NodeView {
    const { role = 'external.role', leads = false, epoch = 0 } = this.#current?.role ?? {}
    return {
      role,
      shape: leads ? 'leader' : 'follower',
      leads,
      epoch,
      epochText: null,
      leader: leads ? this.id : null,
      progress: { decided: 0, length: 0 },
      facts: [],
      log: [],
      trouble: null,
      store: {},
      ...this.#system.describe?.(this.id),
    }
  }

  #enqueue(work: () => Promise<void>): void {
    this.#pending = this.#pending.then(work).catch((error: unknown) => this.#listener.onError(this.id, error))
  }
}
