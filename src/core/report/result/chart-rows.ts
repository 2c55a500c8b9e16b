/** The rows that a run's chart can have, and what the chart needs of each. */
import { unreachable } from '../../base/unreachable.ts'
import type { Evidence } from '../../lab/checks/evidence.ts'
import type { TakenAction } from '../../lab/incident/attempt.ts'
import type { FailureProbability } from '../../debug/turning-point.ts'
import { hasQuorumBug } from '../../diagram/quorum-text.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import type { Span } from '../../measure/availability/spans.ts'
import type { Measures } from '../../measure/measures.ts'
import type { ClientId } from '../../model/identity.ts'
import type { Verdict } from '../../model/verdict.ts'
import { isBaseLatency } from '../../moves/links.ts'
import type { DataAnswer, Result } from '../../narrative/result/result.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { RunPeriod } from '../periods/run-periods.ts'
import type { ChartFault } from './chart-faults.ts'
import type { Content } from './markup.ts'
import { hasInterventions } from '../../model/intervention.ts'

const seriesRows = ['throughput', 'percentiles', 'lag', 'inDoubt', 'anomalies', 'staleness'] as const
export type SeriesRowId = (typeof seriesRows)[number]

/** The first rows in Cluster, Summary, Experiment and reports. `damage` is there only if writes were lost. */
export const curveRows = ['faults', 'availability', 'reads', 'damage', 'replicas'] as const
/** The default rows, with which runs are compared. */
export const resultRows = ['faults', 'requests', 'consistency'] as const
/** The rows that screens offer on request. */
export const moreRows = ['nodes', 'quorum', 'clients', 'availability', ...seriesRows] as const
/** A row's title has the message key `chart.row.<id>`. */
export type ChartRowId =
  | (typeof curveRows | typeof resultRows | typeof moreRows)[number]
  | 'steps'
  | 'moves'
  | 'verdict'
  | 'latency'
  | 'violationRate'

export interface ChartRun {
  readonly measures: Measures | null
  /** Without it, the chart has no verdict and no lost writes. */
  readonly result: Pick<Result, 'data'> | null
  readonly verdicts: readonly Verdict[] | null
  /** It names the protocol's own checks. */
  readonly protocol?: ProtocolInfo | null
  readonly experiment?: Experiment
  readonly faults: readonly ChartFault[]
  /** The end of the workload. */
  readonly endUs: number
  /** For the row of nodes: at least the events for which `isClusterEvent` holds. */
  readonly events?: readonly TraceEvent[]
  /** For the row of clients: those of the time shown, or null if they are too many. */
  readonly requests?: readonly ClientRequest[] | null
  /** The rows of the table of periods. Empty while they are being read, so that their row keeps its room. */
  readonly numberedPeriods?: readonly ChartPeriod[]
  /** The result of a search for the point of no return. */
  readonly curve?: readonly FailureProbability[]
  /** The bounds that a lab's step checks. */
  readonly limits?: readonly ChartLimit[]
  /** The read or violation that a lab's step is about. It is flagged in place of the run's main violation. */
  readonly evidence?: Evidence | null
  /** The names of the moves after this many are faded. */
  readonly pastMoveCount?: number
  /** The protocol's numbered rules are on the same screen, so the verdict names the harm, and not the broken rule. */
  readonly isBesideRules?: boolean
  /** At an incident, the operator's actions take the place of the moves. */
  readonly attempt?: { readonly calledUs: number; readonly actions: readonly TakenAction[] }
}

export type ChartPeriod = Pick<RunPeriod, 'number' | 'fromUs'>

/** A bound on a figure of the whole run, or of its fault. It is drawn in the row that shows that figure over time. */
export interface ChartLimit {
  readonly row: SeriesRowId | 'availability'
  /** The line of that row to which it applies, if the row has several. */
  readonly line?: 'p50' | 'p99'
  readonly value: number
  readonly label: CatalogueText
}

/** A client's operation, from invocation to completion. */
export interface ClientRequest {
  readonly client: ClientId
  readonly fromUs: number
  /** Null while it is pending. */
  readonly untilUs: number | null
  readonly isAnswered: boolean
}

export interface RowPlace {
  readonly top: number
  readonly height: number
}

export interface ChartRow {
  /** The smallest, the preferred and the largest height. */
  readonly heights: readonly [min: number, preferred: number, max: number]
  /** The room at its top that the guides of faults leave to its labels; null if it has no guides. */
  readonly guideInset: number | null
  /** The figure of its legend, for a chart that has none. */
  readonly figure?: { readonly text: string; readonly tone: 'served' | 'good' | 'unknown' | 'bad' } | null
  draw(place: RowPlace): Content
  /** The row's figures for one column of the frame. */
  figuresIn(column: Span, index: number): string[]
}

/** A counter's total shows an amount that is missing, but no single write that was lost. */
export function hasLostWrites(measures: Measures | null, data: DataAnswer | null): boolean {
  return (
    data?.state === 'lost' && Boolean(data.lostWrites) && (measures?.consistency.lostAmount ?? null) === null
  )
}

/** Whether a fault began before the time from which availability is measured. Base latency is no fault. */
export function hasFaultInStartup({ measures, experiment }: ChartRun): boolean {
  if (measures === null) return false
  const { startupMs, curves, faults } = measures
  const startUs = startupMs === null ? (curves?.served[0]?.fromUs ?? Infinity) : 1000 * startupMs
  const latencies = experiment?.faults.filter(isBaseLatency) ?? []
  return faults.filter(({ fromUs }) => fromUs < startUs).length > latencies.length
}

/** The message that names the time before availability is measured. */
export function startupKey(run: ChartRun): string {
  return hasFaultInStartup(run) ? 'chart.served.unmeasured' : 'page.startup'
}

/** Whether the run has something to show in that row. */
export function hasRow(id: ChartRowId, run: ChartRun): boolean {
  const { measures, experiment, protocol } = run
  const series = measures?.series
  switch (id) {
    case 'faults':
    case 'requests':
    case 'latency':
    case 'consistency':
    case 'verdict':
      return true
    // Until the first measures arrive, the curves keep their room.
    case 'availability':
      return measures === null || measures.curves !== undefined
    case 'reads':
      return measures === null || Boolean(measures.curves?.reads)
    case 'replicas':
      return measures === null || Boolean(measures.curves?.upToDate)
    case 'steps':
      return run.numberedPeriods !== undefined
    case 'moves':
      return run.attempt !== undefined || hasInterventions(experiment ?? {})
    case 'damage':
      return hasLostWrites(measures, run.result?.data ?? null)
    case 'nodes':
    case 'clients':
      return experiment !== undefined
    case 'quorum':
      if (!protocol || !experiment || !measures?.quorum) return false
      return protocol.faultModel.needs !== undefined && !hasQuorumBug(protocol, experiment)
    case 'throughput':
    case 'percentiles':
      return series !== undefined
    case 'lag':
      return Boolean(series?.divergentKeys)
    case 'inDoubt':
      return Boolean(series?.inDoubt)
    case 'anomalies':
      return Boolean(series?.staleReads ?? series?.lostWrites)
    case 'staleness':
      return series?.staleReadAgeMs?.some((ageMs) => ageMs !== null) ?? false
    case 'violationRate':
      return run.curve !== undefined
    default:
      return unreachable(id)
  }
}
