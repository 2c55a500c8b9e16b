/** Memoized node steps for the exploration. */
import { DataDigest } from '../../base/data-digest.ts'
import { plainCopy } from '../../base/plain-copy.ts'
import { unreachable } from '../../base/unreachable.ts'
import { monotonicTime, realSpan, withTimestamps } from '../../fault/node-clock.ts'
import type { ClockSetting } from '../../model/settings/clock-setting.ts'
import { applyWrite, emptyDisk, type DiskImage, type DurableWrite } from '../../model/durable.ts'
import type { Request } from '../../model/envelope.ts'
import { isClient } from '../../model/identity.ts'
import type { UntimedInput } from '../../model/input.ts'
import type { NodeView } from '../../model/display/node-view.ts'
import type { GateSnapshot } from '../../node/gate.ts'
import type { NodeContext, Protocol } from '../../protocol/contract.ts'
import { memoryOf, restoreMemory } from '../../protocol/_parts/memory.ts'
import type { NodeSnapshot } from '../../driver/run-snapshot.ts'
import type { TraceEventBody } from '../../trace/event.ts'
import { UntimedNode, type NodeHost } from '../../untimed/untimed-node.ts'
import type { Transition, Transitions, Timeout } from './transitions.ts'
import { firstUnrepairableRow } from '../../model/damage.ts'

/** The complete state of a node between steps. Equal states are the same object. */
export interface ExploredNodeState {
  readonly id: number
  /** Null while the node is down. */
  readonly state: unknown
  readonly incarnation: number
  readonly disk: DiskImage
  readonly timers: readonly Timeout[]
  /** The id of the node's log. */
  readonly log: number
  /** The ids of the node's claims: the entries that it considers decided, and the log with which it leads. */
  readonly claims: readonly number[]
  /** Memoized outcomes of transitions from this state. */
  readonly outcomes: Map<number, StepOutcome>
}

export interface StepOutcome {
  readonly next: ExploredNodeState
  /** The delivery transitions of the messages that the step sent to other nodes. */
  readonly sent: readonly number[]
  /** The step's trace events, without message and write ids, which `pathTrace` assigns. */
  readonly events: readonly TraceEventBody[]
  /** An id for the step's notes together with the node's log. Null if the step emitted no notes. */
  readonly notesId: number | null
}

/** A node's context and clock. */
export interface NodeEnvironment {
  readonly context: NodeContext
  readonly clock: ClockSetting
}

/** An upper bound on the explored time, in microseconds, so that a transition id and a time fit into one number. */
const timeMax = 2 ** 30

/**
 * A node's step is a pure function, so each pair of state and transition is computed once and then looked up. Writes
 * become durable immediately.
 */
export class NodeSteps {
  readonly #protocol: Protocol
  readonly #environments: readonly NodeEnvironment[]
  readonly #transitions: Transitions
  readonly #fromUs: number
  /**
   * Whether disks are part of the state. They are only if crashes are explored, since otherwise no disk is read again.
   */
  readonly #keepsDisks: boolean
  /** The time of a node's last step is not part of its state. */
  readonly #digest = new DataDigest(['nowUs'])
  readonly #states = new Map<number, ExploredNodeState>()
  readonly #claims = new Map<string, number>()

  constructor(
    protocol: Protocol,
    environments: readonly NodeEnvironment[],
    transitions: Transitions,
    { fromUs, keepsDisks }: { readonly fromUs: number; readonly keepsDisks: boolean },
  ) {
    this.#protocol = protocol
    this.#environments = environments
    this.#transitions = transitions
    this.#fromUs = fromUs
    this.#keepsDisks = keepsDisks
  }

  /** The state of a node of a run, after its pending writes have completed. */
  initialOutcome(
    node: number,
    { isUp, memory: nodeState, disk, gate, timers, clock, incarnation }: NodeSnapshot,
  ): StepOutcome {
    if (!isUp || nodeState === null)
      return {
        next: this.#intern(node, null, { disk, incarnation }, []),
        sent: [],
        events: [],
        notesId: null,
      }
    const localUs = monotonicTime(clock, this.#fromUs)
    const pendingTimers = [...timers].map(([timer, dueUs]) => this.#timeoutOf(node, timer, dueUs - localUs))
    return this.#execute(
      node,
      this.#restore(node, nodeState),
      { disk, incarnation, timers: pendingTimers, gate },
      [],
      0,
    )
  }

  /**
   * Returns the memoized outcome of a transition. `elapsedUs` is the time since the initial state. A node that fails an
   * assertion keeps its state, because the search looks for invariant violations only.
   */
  outcome(nodeState: ExploredNodeState, transition: Transition, elapsedUs: number): StepOutcome {
    const key = transition.id * timeMax + elapsedUs
    let outcome = nodeState.outcomes.get(key)
    if (outcome !== undefined) return outcome
    try {
      outcome = this.#step(nodeState, transition, elapsedUs)
    } catch {
      outcome = { next: nodeState, sent: [], events: [], notesId: null }
    }
    nodeState.outcomes.set(key, outcome)
    return outcome
  }

  #step(nodeState: ExploredNodeState, transition: Transition, elapsedUs: number): StepOutcome {
    const { node, kind } = transition
    const { state, disk, incarnation } = nodeState
    const step = (input: UntimedInput, timers = nodeState.timers): StepOutcome =>
      this.#execute(
        node,
        this.#restore(node, state),
        { disk, incarnation, timers, log: nodeState.log },
        [input],
        elapsedUs,
      )
    switch (kind) {
      case 'arrive': {
        const { from, message } = transition
        if (!isClient(from)) return step({ kind: 'received', from, message })
        const { seq, operation } = message as Request
        return step({ kind: 'requested', client: from, seq, operation })
      }
      case 'fire': {
        const others = nodeState.timers.filter((item) => item !== transition)
        return step({ kind: 'fired', timer: transition.timer }, others)
      }
      case 'crash':
        return {
          next: this.#intern(node, null, { disk, incarnation }, []),
          sent: [],
          events: [],
          notesId: null,
        }
      case 'start': {
        if (firstUnrepairableRow(disk) !== null)
          return {
            next: this.#intern(node, null, { disk, incarnation }, []),
            sent: [],
            events: [],
            notesId: null,
          }
        const created = this.#protocol.create(this.#environments[node]!.context, plainCopy(disk))
        const next = { incarnation: incarnation + 1 }
        return this.#execute(
          node,
          created,
          { disk, timers: [], ...next },
          [{ kind: 'started', ...next }],
          elapsedUs,
        )
      }
      default:
        return unreachable(kind)
    }
  }

  #restore(node: number, nodeState: unknown): unknown {
    const fresh = this.#protocol.create(this.#environments[node]!.context, emptyDisk(this.#protocol.tables))
    return restoreMemory(plainCopy(nodeState), fresh)
  }

  #execute(
    node: number,
    state: unknown,
    from: {
      readonly disk: DiskImage
      readonly incarnation: number
      readonly timers: readonly Timeout[]
      readonly gate?: GateSnapshot
      readonly log?: number
    },
    inputs: readonly UntimedInput[],
    elapsedUs: number,
  ): StepOutcome {
    const { context, clock } = this.#environments[node]!
    const { self, nodes } = context
    const timers = new Map(from.timers.map((item) => [item.timer, item]))
    const sent: number[] = []
    const events: TraceEventBody[] = []
    const nowUs = monotonicTime(clock, this.#fromUs + elapsedUs)
    const disk = new CopyOnWriteDisk(from.disk)
    const host: NodeHost = {
      emit: (event) => void events.push(event),
      send: (to, message) => {
        events.push({ kind: 'sent', id: 0, from: self, to, message })
        if (isClient(to)) return
        sent.push(
          this.#transitions.intern({ kind: 'arrive', node: nodes.indexOf(to), from: self, message }).id,
        )
      },
      setTimer: ({ timer, toUs }) =>
        void timers.set(timer, this.#timeoutOf(node, timer, realSpan(clock, toUs))),
      cancelTimer: (timer) => void timers.delete(timer),
      write: (writes) => disk.write(writes),
      persisted: (done) => withTimestamps({ kind: 'persisted', done }, clock, nowUs),
    }
    const untimed = new UntimedNode(this.#protocol, self, host, from.gate)
    untimed.state = state
    for (const input of inputs) untimed.step(withTimestamps(input, clock, nowUs))
    untimed.sync()
    const notes = events.filter((item) => item.kind === 'noted')
    // A user's protocol shows no log. Its views and `ctx.agree` calls are the claims that its invariants check.
    const declaredClaims =
      this.#protocol.code === undefined
        ? []
        : notes.filter(({ note }) => ['view', 'agree'].includes(note.kind))
    const next = this.#intern(
      node,
      state,
      { disk: disk.image, incarnation: from.incarnation },
      [...timers.values()],
      declaredClaims.map((item) => this.#claimId(JSON.stringify(item))),
    )
    return { next, sent, events, notesId: notes.length === 0 ? null : this.#digest.digest([from.log, notes]) }
  }

  #timeoutOf(node: number, timer: string, waitUs: number): Timeout {
    return this.#transitions.intern({ kind: 'fire', node, timer, waitUs: Math.max(0, waitUs) }) as Timeout
  }

  #intern(
    node: number,
    state: unknown,
    { disk, incarnation }: Pick<ExploredNodeState, 'disk' | 'incarnation'>,
    timers: readonly Timeout[],
    declaredClaims: readonly number[] = [],
  ): ExploredNodeState {
    const data = state === null ? null : memoryOf(state)
    const ids = timers.map(({ id }) => id).sort((a, b) => a - b)
    const key = this.#digest.digest([
      node,
      data,
      ids,
      data === null || this.#keepsDisks ? disk : null,
      // Only a user's protocol reads its incarnation.
      this.#protocol.code === undefined ? null : incarnation,
      ...declaredClaims,
    ])
    let nodeState = this.#states.get(key)
    if (nodeState === undefined) {
      const view = state === null ? null : this.#protocol.describe(state)
      const log = this.#digest.digest(view?.log ?? [])
      const claims = view === null ? [] : [...this.#claimsOf(node, view), ...declaredClaims]
      nodeState = {
        id: this.#states.size,
        state: data,
        incarnation,
        disk,
        timers,
        log,
        claims,
        outcomes: new Map(),
      }
      this.#states.set(key, nodeState)
    }
    return nodeState
  }

  #claimsOf(node: number, { leads, epoch, log, suspects = [] }: NodeView): number[] {
    const decided = log.filter(({ status }) => status !== 'tentative')
    const claims = [
      ...decided.map(({ index, epoch: entryEpoch, text }) => `${index} ${entryEpoch} ${text}`),
      ...(leads ? [`${node} leads ${epoch} ${log.map((row) => `${row.index} ${row.epoch}`).join()}`] : []),
      ...suspects.map((item) => `${node} ${item.state} ${item.node}`),
    ]
    return claims.map((claim) => this.#claimId(claim))
  }

  #claimId(claim: string): number {
    return this.#claims.getOrInsert(claim, this.#claims.size)
  }
}

/** A copy-on-write disk image. */
class CopyOnWriteDisk {
  image: DiskImage
  readonly #copiedTables = new Set<string>()

  constructor(image: DiskImage) {
    this.image = image
  }

  write(writes: readonly DurableWrite[]): void {
    for (const write of writes) {
      if (this.#copiedTables.size === 0) this.image = new Map(this.image)
      if (!this.#copiedTables.has(write.table))
        this.image.set(write.table, new Map(this.image.get(write.table)))
      this.#copiedTables.add(write.table)
      applyWrite(this.image, write)
    }
  }
}
