/** The updates that a live cluster sends to the host. */
import type { PaceState } from '../../../core/driver/pace-state.ts'
import type { ScriptProgress } from '../../../core/driver/script.ts'
import type { Fault } from '../../../core/model/fault.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import type { NodeStatusView } from '../../../core/driver/node-status.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import type { MoveRow } from '../../../core/trace/move-row.ts'

export interface LiveFault {
  readonly id: string
  readonly fault: Fault
  readonly targets: readonly NodeId[]
  readonly sides: readonly (readonly NodeId[])[]
}

/** A node that stopped by itself, and the reason. */
export interface NodeProblem {
  readonly node: NodeId
  readonly sentence: string
}

/** The events since the previous frame, in order and exactly once. There are about 20 frames per second. */
export interface LiveFrame {
  readonly nowUs: number
  readonly phase: 'running' | 'finishing' | 'ended'
  /** The time at which `finish` has ended the workload, if it has. */
  readonly finishedUs?: number | undefined
  /** The run is paused. */
  readonly isHalted: boolean
  /** The trace is complete up to this time. A thread that is held up in a turn keeps it behind `nowUs`. */
  readonly tracedUs: number
  /** The time of day at which the frame was made, as `Date.now()`. */
  readonly takenAtMs: number
  /** The run advances only by steps, and one may be under way. */
  readonly isStepping: boolean
  readonly pace: PaceState
  /** That of the run's own script. */
  readonly script?: ScriptProgress | undefined
  /** That of the user's script. */
  readonly played?: ScriptProgress | undefined
  readonly events: readonly TraceEvent[]
  /** The rows of moves that are new or have changed. A row comes no later than its event. */
  readonly moveRows: readonly MoveRow[]
  readonly nodes: readonly NodeStatusView[]
  readonly activeFaults: readonly LiveFault[]
  readonly problems: readonly NodeProblem[]
}
