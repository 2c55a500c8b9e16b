import type { StateChange, StateValue } from '../core/code/node-state.ts'
import type { DriverKind, Experiment } from '../core/experiment/experiment.ts'
import type { BranchChange, BranchDifference, RunParent } from '../core/branch/branch.ts'
import type { RunLabel } from '../core/experiment/run-label.ts'
import type { RunSize } from '../core/debug/shrink/shrink.ts'
import type { Fault } from '../core/model/fault.ts'
import type { NodeId } from '../core/model/identity.ts'
import type { Language } from '../core/text/language.ts'
import type { CatalogueText } from '../core/text/catalogue-text.ts'
import type { Verdict } from '../core/model/verdict.ts'
import type { DataAnswer } from '../core/narrative/result/result.ts'
import type { RunAbout } from '../core/report/run-about.ts'
import type { RelatedEvents } from '../core/replay/causality.ts'
import type { Divergence } from '../core/replay/divergence.ts'
import type { EventKind, TraceEvent } from '../core/trace/event.ts'
import type { HistoryOperation } from '../core/trace/history.ts'
import type { Lane } from '../core/trace/lane.ts'
import type { ClusterAtTime } from '../core/trace/playback.ts'
import type { Measures } from '../core/measure/measures.ts'
import type { TimeLost } from '../core/narrative/time-lost.ts'
import type { NodeFrame, SessionState } from './session.ts'
import type { MoveRow } from '../core/trace/move-row.ts'

export const runNameLengthMax = 200

/** A run's entry in the library list. */
export interface RunSummary extends TimeLost {
  readonly id: string
  /** That of its experiment. */
  readonly name: string
  /** The name that the user has given the run, which is shown instead. */
  readonly givenName?: string | undefined
  readonly protocol: string
  readonly mutant: string | null
  readonly driver: DriverKind
  readonly seed: number
  /** ISO 8601, UTC. */
  readonly recordedAt: string
  readonly durationUs: number
  readonly eventCount: number
  readonly operationCount: number
  readonly availability: number | null
  /** The deadline that `availability` was measured with. */
  readonly deadlineMs?: number
  readonly consistency?: Measures['consistency']
  /** `illegal` if any check is, else `unknown` if any is, else `ok`. */
  readonly answer: Verdict['answer']
  /** False if only properties that are not guaranteed were violated. */
  readonly promised?: false
  /** The state of the answer about data, which can be `lost` or `unknown` although every check held. */
  readonly data?: DataAnswer['state']
  /** That answer in a few words. */
  readonly dataText: Readonly<Record<Language, string>>
  /** Labels that must be shown with the run. */
  readonly labels?: readonly {
    readonly kind: RunLabel['kind']
    readonly text: Readonly<Record<Language, string>>
  }[]
  /** The longest period in which clients waited and none was served. */
  readonly outageUs: number
  /** The run's length, without the final healing and reads that `durationUs` includes. */
  readonly workloadUs: number
  /** A one-sentence summary of the run. */
  readonly headline: Readonly<Record<Language, string>>
  /** The first message that explains `answer`, in English and Chinese. */
  readonly sentence: Readonly<Record<Language, string>>
  /** Set only for a sandbox: what was done in it, in one line. */
  readonly moves?: Readonly<Record<Language, string>>
  /** Set only if the run was derived from another run. */
  readonly origin?: RunOrigin
  /** A lab's step is graded by it, so the lab keeps it if it is deleted. */
  readonly countsForLab?: true
}

/** The derivation of a run from its parent, which may no longer be in the library. */
export type RunOrigin =
  | {
      readonly kind: 'branch'
      readonly parentId: string
      readonly atUs: number
      readonly difference: BranchDifference
      /** It went on live or on the workbench. `difference` then lacks the user's moves. */
      readonly isContinued?: true
      /** For an attempt at an incident: its number, or null if the progress does not have it. */
      readonly attempt?: number | null
      /** In the list of runs, for a sandbox whose parent is not listed: its nearest ancestor that is. */
      readonly ancestorId?: string
      /**
       * The branch's fault schedule from `atUs` on. Present when `difference` omits it because the parent's schedule is
       * unavailable.
       */
      readonly schedule?: readonly Fault[]
    }
  | {
      readonly kind: 'shrunk'
      /** Null in older run files. */
      readonly parentId: string | null
      readonly before: RunSize
      readonly after: RunSize
      readonly isCutShort?: true
    }

/** Selects events of a recorded run. */
export interface WindowQuery {
  /** An inclusive range. */
  readonly fromUs: number
  readonly untilUs: number
  /** The maximum number of events to return. */
  readonly countMax: number
  /**
   * If more than `countMax` events match, the contiguous events around this time are returned. Null returns a uniform
   * sample.
   */
  readonly nearUs: number | null
  readonly lanes: readonly Lane[]
  /** Null selects all kinds. */
  readonly kinds: readonly EventKind[] | null
  /** Only this node's events and messages. Null: all nodes. */
  readonly node: NodeId | null
}

/** Events of a recorded run, in order. */
export interface EventWindow {
  /** The cluster's state before the first event. */
  readonly before: ClusterAtTime
  readonly events: readonly TraceEvent[]
  /** The total number of matching events; an estimate if the window is too wide to scan. */
  readonly of: number
}

/** Selects messages of a recorded run. */
export interface MessageQuery {
  readonly fromUs: number
  readonly untilUs: number
  /**
   * Null: a uniform sample of all messages in flight within the span. Otherwise the latest ones from and to this
   * node, newest first.
   */
  readonly node: NodeId | null
  readonly countMax: number
  /** Adds Lamport and vector timestamps, which takes a pass over the run up to the span. */
  readonly timestamps?: boolean
  /** Adds each message in its sender's words. */
  readonly words?: boolean
  /** Narrows the answer to the messages that were in flight just after this event. */
  readonly afterSeq?: number
}

/** The state of all nodes of a fully recorded run at one time, reconstructed by replay. */
export interface RunSnapshot {
  readonly atUs: number
  readonly nodes: readonly SnapshotNode[]
  /** Nodes whose replay diverged from the recording. They have no view. */
  readonly divergence?: Divergence
}

export interface SnapshotNode extends NodeFrame {
  /** For a user's protocol: the whole state, and the last changes if they are recent. */
  readonly state?: { readonly tree: StateValue; readonly changes: readonly StateChange[] } | undefined
}

/** The causes and effects of an event in a fully recorded run. */
export interface RunCauses {
  readonly event: TraceEvent
  readonly causes: RelatedEvents
  readonly consequences: RelatedEvents
  /** Nodes whose replay diverged from the recording. Causes within these nodes are approximate. */
  readonly divergence?: Divergence
  /** The types of the messages that these events refer to, by message id. */
  readonly types: { readonly [id: number]: string }
}

/** The maximum exploration depth, in events. Deeper searches have too many states. */
export const eventsAheadMax = 30

/** The views of a saved run that need a replay, and can be prepared. */
export const preparedViews = ['cluster', 'continuation'] as const
export type PreparedView = (typeof preparedViews)[number]

/** The result of exploring the possible events after a point in time. */
export interface ExploreResult {
  /** The number of distinct cluster states visited. `depth` is the number of events explored ahead. */
  readonly states: number
  readonly depth: number
  /** True if all interleavings were tried; false if a limit was reached first. */
  readonly isWhole: boolean
  readonly violation: ExploredViolation | null
}

export interface ExploredViolation {
  /** The id of the violated check, and of the rule in the protocol's README. */
  readonly check: string
  readonly rule: string
  readonly sentence: CatalogueText
  readonly steps: readonly ExploredStep[]
  /** The change that makes a branch at that time follow this path; null if none is known. */
  readonly change: BranchChange | null
}

/** One event on the path, with its consequences. */
export interface ExploredStep {
  readonly event: CatalogueText
  readonly then: readonly CatalogueText[]
}

/** The operations and events of a verdict's counterexample. */
export interface RunCounterexample {
  readonly operations: readonly HistoryOperation[]
  readonly events: readonly TraceEvent[]
}

/** An opened run. Its events are fetched in windows. */
export interface RunDetail {
  /** It is an attempt at an incident whose faults are not revealed yet. */
  readonly hidesCauses?: true
  readonly summary: RunSummary
  readonly experiment: Experiment
  /** Set only if the run was stopped: the length with which it was started. */
  readonly plannedSeconds?: number | undefined
  readonly fingerprint: string
  readonly appVersion: string
  readonly verdicts: readonly Verdict[]
  readonly measures: Measures
  readonly notes: string
  /** The user's description of the run, if any. */
  readonly about?: RunAbout
  /** Set only if the run is a branch. */
  readonly parent?: RunParent
  /** One for each fault, heal and intervention. */
  readonly moveRows: readonly MoveRow[]
}

/** A run and all its direct and indirect branches. */
export interface RunFamily {
  /** The original run, or else the earliest ancestor that is still in the library. */
  readonly root: Pick<RunSummary, 'id' | 'name' | 'answer' | 'data'>
  /** Oldest first. */
  readonly branches: readonly RunBranch[]
}

export interface RunBranch extends Pick<RunSummary, 'id' | 'name' | 'answer' | 'data'> {
  /** The id of the parent: the root or another branch. */
  readonly of: string
  readonly atUs: number
  readonly difference: BranchDifference
  /** False if the branch's file is no longer in the library. */
  readonly isKept: boolean
}

/** The first event at which two runs differ. */
export interface RunDivergence {
  readonly atUs: number
  /** Each run's event at that point; null if the run had ended. */
  readonly events: readonly [TraceEvent | null, TraceEvent | null]
  readonly sentence: CatalogueText
}

/** A stored run or comparison that is damaged, that this version cannot read, or that is not recovered yet. */
export interface UnreadableRun {
  /** For `runs.delete`: the id of a run in the library, and otherwise the file's name. */
  readonly id: string
  /** An `unfinished` run can be given to `runs.recover`. */
  readonly kind: 'run' | 'unfinished' | 'comparison'
  readonly path: string
  readonly problem: CatalogueText
}

/** The progress of the library's current task. */
export type LibraryProgress =
  /**
   * `part` is the progress from 0 to 1. `recovering` repairs a run that was being recorded when the app exited;
   * `weighing` searches for the point of no return.
   */
  | {
      readonly kind: 'importing' | 'recovering' | 'simulating' | 'branching' | 'weighing'
      readonly name: string
      readonly part: number
    }
  /** A run is being shrunk; the progress cannot be estimated. */
  | { readonly kind: 'shrinking'; readonly name: string; readonly part: null }
  /** An exploration, with the number of states and the depth reached so far. */
  | {
      readonly kind: 'exploring'
      readonly name: string
      readonly states: number
      readonly depth: number
      readonly part: null
    }
  /** No work is in progress; the list of runs may have changed. */
  | { readonly kind: 'idle' }

/** A run file, or a report on it. */
export type RunFileFormat = 'faultline' | ReportFormat

/** The URL path from which the renderer downloads a run file or a generated report. */
export function runFileAddress(id: string, format: RunFileFormat = 'faultline'): string {
  return `/runs/${encodeURIComponent(id)}.${format}`
}

/** Extracts the run id and the format from a download path. Returns null for any other path. */
export function parseRunFileAddress(address: string): readonly [id: string, format: RunFileFormat] | null {
  const [, id, format] = /^\/runs\/([^/]+)\.(faultline|html|md|json|csv|series|edn)$/.exec(address) ?? []
  try {
    return id === undefined ? null : [decodeURIComponent(id), format as RunFileFormat]
  } catch {
    return null
  }
}

/** `csv` and `edn` are the history, `series` the charts' data, as CSV. */
export const reportFormats = ['html', 'md', 'json', 'csv', 'series', 'edn'] as const
export type ReportFormat = (typeof reportFormats)[number]

/** The summary is whole, except with `savesLater`. */
export type BranchAnswer = Pick<RunSummary, 'id'> & Partial<RunSummary> & { readonly session?: SessionState }
