/** The interface between the external driver and a system that runs as processes. */
import { redactPaths } from '#platform/private-paths.ts'
import type { SimulationSetup } from '../../../core/simulator/simulation.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Effect, Note } from '../../../core/model/effect.ts'
import type { FaultAction } from '../../../core/model/fault.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { Input } from '../../../core/model/input.ts'
import type { NodeView } from '../../../core/model/display/node-view.ts'
import type { StderrNote } from '../../../core/model/external/process-note.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import type { Config } from '../../../core/protocol/contract.ts'
import type { NetworkRules } from './network/tcp-proxy.ts'
import type { ProcessGroups } from './process-groups.ts'

/** Passes a node's replies, messages and notes to the run. Once that incarnation has been killed, only successes count. */
export type PushEffects = (effects: readonly Effect[]) => void

/** `start` and `signal` are called one at a time for each node. A `UserError` from either aborts the run. */
export interface ExternalSystem {
  /**
   * Starts a node and resolves when it can serve. Input is held until then, but a node that has sent a message receives
   * messages immediately. All nodes start together, and the run's clock starts when all are ready. Called again after
   * each kill.
   */
  start(node: NodeId, push: PushEffects): Promise<void>
  /** Called when the clock has started. */
  begin?(): void
  input(node: NodeId, input: Input): void
  signal(node: NodeId, what: 'kill' | 'pause' | 'resume'): Promise<void>
  /** Removes the data of a node that has been killed. */
  wipe?(node: NodeId): void
  /** Called with each event as it happens, before the signal that it may lead to. */
  observe?(event: TraceEvent): void
  /** Called when the faults have healed and no operation is pending. The final reads wait for it. */
  settle?(): Promise<void>
  /** Called whenever a fault begins or ends, for a system whose nodes have connections of their own. */
  links?(rules: NetworkRules): void
  /** The known state of a running node besides its role. */
  describe?(node: NodeId): Partial<NodeView>
  /** Called once, however the run ends and even while `start` is pending, before the processes are killed. */
  close?(): Promise<void>
  /** Replaces the default workload generators and network latency, and adds services. */
  readonly setup?: Pick<
    SimulationSetup,
    'operations' | 'sharesSchedule' | 'resetsLater' | 'repeatsFinalReads' | 'latencyUs' | 'serve'
  > &
    Partial<Pick<SimulationSetup, 'workload'>>
}

export interface SystemContext {
  readonly experiment: Experiment
  readonly nodes: readonly NodeId[]
  /** The configuration, with defaults filled in for all of the protocol's fields. */
  readonly config: Config
  readonly processes: ProcessGroups
  /** Records a note now, even if the node is down or paused. */
  note(node: NodeId, note: Note): void
  /** The run's clock, which stops while the run is paused. Before it has started, only differences mean something. */
  nowMs(): number
  readonly schedule: ScheduleControls
  /** Ends a fault that has run its course. */
  heal(fault: string): void
  /** Aborts the run because of this node; the run is still saved. `reason` is one or more complete sentences. */
  abort(node: NodeId, reason: CatalogueText): void
}

/** Changes to the schedule of a run under way. They are recorded in its experiment. */
export interface ScheduleControls {
  /** False before the clock starts, and once the workload has ended. The others then do nothing. */
  isOpen(): boolean
  /** Returns the fault's id. */
  inject(action: FaultAction): string | null
  heal(fault: string): void
  /** Ends the workload. */
  finish(): void
}

/** The effect that records a line of a node's standard error. */
export function stderrNote(line: string): Effect {
  const note: StderrNote = { kind: 'stderr', line }
  return { kind: 'note', note }
}

/** The text as a run file may store it. */
export function withRedactedPaths(text: CatalogueText): CatalogueText {
  const redact = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? redactPaths(value) : value
  return JSON.parse(JSON.stringify(text), redact) as CatalogueText
}
