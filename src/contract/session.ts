import type { RunParent } from '../core/branch/branch.ts'
import type { PaceState } from '../core/driver/pace-state.ts'
import type { Experiment } from '../core/experiment/experiment.ts'
import type { DemonstrationView } from '../core/lab/board/demonstration.ts'
import type { Fault } from '../core/model/fault.ts'
import type { Json } from '../core/base/json.ts'
import type { NodeId } from '../core/model/identity.ts'
import type { MessageMark } from '../core/narrative/message-mark.ts'
import type { NodeActivity } from '../core/model/display/node-activity.ts'
import type { NodeView } from '../core/model/display/node-view.ts'
import type { Verdict } from '../core/model/verdict.ts'
import type { Measures } from '../core/measure/measures.ts'
import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { TraceEvent } from '../core/trace/event.ts'
import type { AttemptView } from './lab.ts'
import type { MoveRow } from '../core/trace/move-row.ts'

export type { MessageMark }
export type { InFlight } from '../core/driver/run-snapshot.ts'

/** The state of the current session's run. There is at most one. */
export interface SessionState extends PaceState {
  readonly runId: string
  readonly experiment: Experiment
  /** The name that the user has given the run. */
  readonly givenName?: string | undefined
  /** Set when a run that was stopped has ended: the length with which it was started. */
  readonly plannedSeconds?: number | undefined
  /**
   * `starting`: nodes start. `running`: the workload runs. `paused`: time is stopped. `finishing`: faults are
   * healed and clients do their final reads. `checking`: the checkers run. `done`: saved to the library. `failed`:
   * see `problem`.
   */
  readonly phase: 'starting' | 'running' | 'paused' | 'finishing' | 'checking' | 'done' | 'failed'
  readonly problem: string | null
  /** Why the host ended the run early. */
  readonly warning?: CatalogueText
  readonly databases?: Databases
  /** The run that this one continues. */
  readonly parent?: RunParent
  /** Set if the run is an attempt at a lab's incident. Its state and frames then lack the faults. */
  readonly attempt?: AttemptView
  /** Set while the run follows a demonstration. A move of the user's ends that. */
  readonly demonstration?: DemonstrationView
  readonly nowUs: number
  readonly activeFaults: readonly ActiveFault[]
}

/** The folder with a live run's SQLite files, `n1.db` and so on. */
export interface Databases {
  readonly folder: string
  /** Whether they stay until the next sandbox starts. Otherwise they are deleted with the run's threads. */
  readonly isKept: boolean
}

export interface ActiveFault {
  readonly id: string
  readonly fault: Fault
  readonly targets: readonly NodeId[]
  /** The sides of a partition, as recorded in the trace. */
  readonly sides: readonly (readonly NodeId[])[]
}

export interface NodeFrame {
  readonly node: NodeId
  readonly up: boolean
  readonly paused: boolean
  /** Set in a recorded live run, and for an added node, if it is down only because its thread has not started yet. */
  readonly isUnstarted?: true
  /** Null while the node is down. */
  readonly view: NodeView | null
  /** Its timer and its latest reasons. Absent for a real process, and while the node is down. */
  readonly activity?: NodeActivity
}

/** The changes since the previous frame, sent about 20 times a second. Events are in order and never repeated. */
export interface SessionFrame {
  /** Counts the frames of a run, for `session.acknowledge`. */
  readonly number: number
  readonly state: SessionState
  /**
   * All events except messages, which are sampled. In a frame with hundreds of operations, some operations, notes,
   * timers and writes are omitted; faults, starts, crashes and role changes never are.
   */
  readonly events: readonly TraceEvent[]
  /** The rows of moves that are new or have changed, if there are any. A later one replaces that with the same id. */
  readonly moveRows?: readonly MoveRow[]
  /** A sample of the messages sent since the last frame: at most a few dozen per 50 ms. */
  readonly messages: MessageSample
  /** Updated entries for messages of earlier frames that have since been delivered, lost or rescheduled. */
  readonly updatedMessages: readonly MessageMark[]
  readonly nodes: readonly NodeFrame[]
  /**
   * The verdicts for the trace up to `checkedUs`, so ok means "so far". Null if there are no new ones since the
   * previous frame.
   */
  readonly verdicts: readonly Verdict[] | null
  readonly checkedUs: number
  /** The measures so far; null if unchanged since the previous frame. */
  readonly measures: Measures | null
  /** The measures cover the run up to this time. */
  readonly measuredUs: number
  /** When `state` and `nodes` were true, as the host's `Date.now()`. */
  readonly takenAtMs: number
  /** Set if it stands for several frames, which the host held because the page was behind. */
  readonly isMerged?: true
}

/** A sample of messages for display. `of` is the total number of messages. */
export interface MessageSample {
  readonly sample: readonly MessageMark[]
  readonly of: number
}

/** A page of one table of a node's database. */
export interface TablePage {
  readonly table: string
  readonly rowCount: number
  readonly rows: readonly { readonly key: number | string; readonly value: Json }[]
}

/** How a run continues as the current session. */
export interface ContinueOptions {
  /** No later event is kept. It separates the moves of one pause. */
  readonly seq?: number
  /** Continues from just before the end of the workload, whatever the time. */
  readonly atEnd?: boolean
  /** By default, the speed that the run had. */
  readonly speed?: number
  /** The run in progress may be saved after the answer, which then has only the `id` of its summary. A failure becomes the new session's `warning`. */
  readonly savesLater?: boolean
}
