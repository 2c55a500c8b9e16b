/** Finds a simulated twin of a live run: the same experiment, in which the same faults do the same damage. */
import { overlapUs, type Span } from '../../measure/availability/spans.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { namedTargets, roleSelectors } from '../../model/fault.ts'
import { withExplicitFaults, withTargetsPinned } from '../all-faults.ts'
import type { Experiment } from '../experiment.ts'
import type { RunAssessment } from '../run-checker.ts'
import { Reruns, rerunEventsMax, type RerunOptions } from './reruns.ts'
import { experimentByMeaning } from '../run-experiment.ts'
import type { MoveRow } from '../../trace/move-row.ts'

export interface TwinOptions extends RerunOptions {
  /** Those of the live run. Without them, its moves keep their names and times. */
  readonly moveRows?: readonly MoveRow[]
}

export interface Twin {
  readonly experiment: Experiment
  readonly measures: Measures
  /** The budget that remains after the search. */
  readonly eventsLeft: number
}

/** A fault that names a node hits the same role only if the same node leads, which can take several seeds. */
const seedsMax = 8

/** Null if no seed gives a twin. Throws `RerunUnavailable` like any re-run. */
export async function findTwin(
  experiment: Experiment,
  live: Measures,
  hasSameDamage: (assessment: RunAssessment) => boolean,
  options: TwinOptions,
): Promise<Twin | null> {
  const pinned = withTargetsPinned(experiment, live.faults)
  // Another node may lead in the simulation, so moves keep the roles at which they were aimed, or that their rows have.
  const aimed = withExplicitFaults(experiment)
    .faults.slice(0, live.faults.length)
    .map((fault, i) =>
      namedTargets(fault).some((name) => roleSelectors.includes(name)) ? fault : pinned.faults[i]!,
    )
  const meant = experimentByMeaning({
    experiment: { ...pinned, faults: aimed },
    moveRows: options.moveRows ?? [],
  })
  let eventsLeft = options.eventsMax ?? rerunEventsMax
  for (let attempt = 0; attempt < seedsMax; attempt++) {
    const seed = attempt + 1
    const twin: Experiment = { ...meant, driver: 'simulated', seed }
    const reruns = new Reruns(twin, live, { ...options, eventsMax: eventsLeft })
    const assessment = await reruns.assessment({ faults: twin.faults.map((_, i) => `f${i + 1}`) })
    const { measures } = assessment
    eventsLeft = reruns.eventsLeft
    if (hasSameDamage(assessment) && hasSameFaults(live, measures) && isSimultaneous(live, measures))
      return { experiment: withExplicitFaults(assessment.experiment), measures, eventsLeft }
  }
  return null
}

/** Whether each fault hit the leader in both runs or in neither. */
function hasSameFaults(live: Measures, twin: Measures): boolean {
  const describe = ({ faults, leaders }: Measures): string[] =>
    faults.map((report) => {
      const leader = leaders.findLast(({ timeUs }) => timeUs <= report.fromUs)?.node
      return `${report.kind} ${leader !== undefined && isHit(leader, report)}`
    })
  return String(describe(live)) === String(describe(twin))
}

/** A partition hits the nodes outside its largest side. */
function isHit(node: string, report: FaultReport): boolean {
  const sides = 'sides' in report ? report.sides : []
  const own = sides.find((side) => side.includes(node))
  return own === undefined ? report.targets.includes(node) : sides.some((side) => side.length > own.length)
}

/** Whether the anomalies' periods share half of the longer one, give or take a window. True if neither run dates any. */
function isSimultaneous(live: Measures, twin: Measures): boolean {
  const anomaly = live.consistency.lostWrites ? 'lostWrites' : 'staleReads'
  const [a, b] = [live, twin].map(({ series }): Span | null => {
    const counts = series[anomaly] ?? []
    const [first, last] = [counts.findIndex((count) => count > 0), counts.findLastIndex((count) => count > 0)]
    return first < 0 ? null : { fromUs: (first - 1) * series.windowUs, untilUs: (last + 2) * series.windowUs }
  })
  if (!a || !b) return a === b
  return 2 * overlapUs(a, b) >= Math.max(a.untilUs - a.fromUs, b.untilUs - b.fromUs)
}
