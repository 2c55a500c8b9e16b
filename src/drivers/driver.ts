import type { ActiveFault, NodeFrame, TablePage, InFlight } from '../contract/session.ts'
import type { DriverKind, Experiment } from '../core/experiment/experiment.ts'
import type { Fault } from '../core/model/fault.ts'
import type { Authenticator } from '../core/model/authenticator.ts'
import type { NodeId } from '../core/model/identity.ts'
import type { InterventionAction } from '../core/model/intervention.ts'
import type { Moment } from '../core/driver/moment.ts'
import type { TraceEvent } from '../core/trace/event.ts'
import type { Port } from '../platform/worker-call.ts'
import type { NodeProblem } from './live/cluster/live-frame.ts'
import type { FrameEvents } from './frame-sampler.ts'

/** What a driver tells about 20 times a second while it works. */
export interface DriverFrame extends FrameEvents {
  readonly phase: 'starting' | 'running' | 'paused' | 'finishing'
  readonly nowUs: number
  readonly speed: number
  readonly nodes: readonly NodeFrame[]
  readonly activeFaults: readonly ActiveFault[]
  /** The experiment with everything that was done to it by hand, so that the run can be repeated. */
  readonly experiment: Experiment
  /** Nodes that stopped by themselves; the run goes on. */
  readonly problems: readonly NodeProblem[]
}

/** The end of a run: everything healed, everything read once more, nothing judged yet. */
export interface DriverEnd {
  readonly experiment: Experiment
  readonly durationUs: number
}

export interface DriverListener {
  onFrame(frame: DriverFrame): void
  onEnd(end: DriverEnd): void
  /** The run cannot go on; one sentence why. */
  onFailure(problem: string): void
}

export interface TableCount {
  readonly table: string
  readonly rowCount: number
}

/** Hands on a run's own time. */
export interface Pace {
  step(): Promise<void>
  setSpeed(speed: number): Promise<void>
}

/** A run under way on the bench. Its whole trace goes to the recorder by a port of its own. */
export interface Driver {
  /** Null: it keeps real time. */
  readonly pace: Pace | null
  /** Time stands still for every node. */
  pause(): Promise<void>
  resume(): Promise<void>
  inject(fault: Fault): Promise<string>
  heal(fault: string): Promise<void>
  act(intervention: InterventionAction): Promise<void>
  /** What `act` can reach. */
  underWay(): Promise<InFlight>
  /** The working time is over: `onEnd` follows. */
  finish(): Promise<void>
  /** Ends at once; nothing follows. */
  stop(): Promise<void>
  tables(node: NodeId): Promise<readonly TableCount[]>
  table(node: NodeId, table: string, offset: number, limit: number): Promise<TablePage>
}

/** What people may see of a run without a screen. */
export interface RunProgress {
  readonly phase: 'running' | 'judging'
  readonly nowUs: number
  readonly eventCount: number
  /** The check at work while judging, else null. */
  readonly check: string | null
}

/** Nodes of a live run that stopped by themselves, because of their disks. */
export interface NodesStopped {
  readonly sentences: readonly string[]
  /** Whether the others still answered a client after the last of them had stopped. */
  readonly servedOn: boolean
}

/** What a run goes on from in virtual time. */
export interface Beginning {
  readonly events: readonly TraceEvent[]
  readonly moment: Moment
  readonly authenticator: (node: NodeId) => Authenticator
}

export interface RunOptions {
  /** Absent: it begins at its beginning. */
  readonly beginning?: Beginning
  readonly onProgress?: (progress: RunProgress) => void
  /** Polled while the run goes on. True ends it early but in order: faults heal and the clients do their final reads. */
  readonly shouldFinish?: () => boolean
  /** Receives the events of a live run as they happen. */
  readonly onLiveEvents?: (events: readonly TraceEvent[]) => void
  /** Stops the run: the promise rejects with a refusal and nothing is left behind. */
  readonly signal?: AbortSignal
  /** Told before judging, if there are any. */
  readonly onNodesStopped?: (stopped: NodesStopped) => void
  /** How large the database of a live node may become, in pages of 4 KiB; without: as the disk allows. */
  readonly diskPagesMax?: number
}

/** What a run without a screen left. */
export interface RunTrace extends Omit<DriverEnd, 'experiment'> {
  /** Present if `shouldFinish` ended the run: the experiment with the duration that it had. */
  readonly experiment?: Experiment
  readonly events: readonly TraceEvent[]
}

/** A way to carry out an experiment. */
export interface DriverEntry {
  /** On the bench, by the real clock. */
  readonly start: (experiment: Experiment, tracePort: Port, listener: DriverListener) => Driver
  /** Without a screen, as fast as it goes. */
  readonly run: (experiment: Experiment, options: RunOptions) => Promise<RunTrace>
  /** What the nodes of a run sign with: whoever steps it again needs the same. */
  readonly signatures: (nodes: readonly NodeId[], seed: number) => (node: NodeId) => Authenticator
}

/** The ways that an edition of the lab has, one line each; nobody else chooses between them. */
export type Drivers = { readonly [kind in DriverKind]?: DriverEntry }

/** What goes to the recorder, in order; `end` is the last. `events` is a list in JSON. */
export type TracePortMessage = { readonly kind: 'events'; readonly events: string } | { readonly kind: 'end' }
