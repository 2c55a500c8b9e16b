/** Chooses the parts of a run's result that belong to a lab's step. */
import { noEvidence, type StepEvidence } from '../../lab/checks/evidence.ts'
import type { ExperimentStep } from '../../lab/lab.ts'
import { restartChecksOf } from '../../lab/checks/restart-check.ts'
import { isStagedFault, stagedAmong, stagingOf, type Staging } from '../../lab/display/staging.ts'
import type { StepFocus } from '../../lab/display/step-focus.ts'
import { isIdle } from '../../lab/advice/student-task.ts'
import type { FaultAction } from '../../model/fault.ts'
import type { FaultPeriod } from '../../narrative/fault-periods.ts'
import type { Result } from '../../narrative/result/result.ts'
import type { Language } from '../../text/language.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { interventionBars, type ChartFault } from '../result/chart-faults.ts'
import { curveRows, type ChartLimit, type ChartRowId } from '../result/chart-rows.ts'
import type { ResultPage } from '../result/result-page.ts'
import { stepLimits } from '../result/step-limits.ts'
import { markAccepted } from './accepted-fault.ts'

export interface StepView {
  /** Whether the step declares what it shows, as from lab format 9 on. */
  readonly isDeclared: boolean
  /** The rows that stand in for `curveRows`: the faults, and the curves that the step is about. */
  readonly curves: readonly ChartRowId[]
  /** The step declares that it is about neither curve. */
  readonly hasNoCurves: boolean
  readonly limits: readonly ChartLimit[]
  readonly evidence: StepEvidence
  /** Whether this fault only sets the step's scene. */
  isStaging(action: FaultAction): boolean
  /** The bars with the accepted fault marked, and the student's other tries in grey. */
  marked(bars: readonly ChartFault[]): readonly ChartFault[]
  /** The times of the notes that have met the step's checks. */
  readonly notesUs: readonly number[]
  /** The note that has met one of the step's checks at just that time. */
  noteAt(events: readonly TraceEvent[], nowUs: number): TraceEvent | undefined
  /** The events for the heading. Before format 9, it leaves out the interventions that the step schedules. */
  unscripted(events: readonly TraceEvent[]): readonly TraceEvent[]
  /** The page without the bars of the staging, and those of its answers that the step is about. */
  narrowed(
    page: ResultPage,
    language: Language,
  ): { readonly page: ResultPage; readonly questions: readonly (keyof Result)[] }
}

export function stepView(
  step: ExperimentStep,
  { isAboutData, isAboutService, figures }: StepFocus,
  evidence = noEvidence,
): StepView {
  const isDeclared = step.shows !== undefined
  const staging = stagingOf(step)
  const isStaging = (action: FaultAction): boolean =>
    isDeclared ? isStagedFault(staging, action) : isNormalWork(step, action)
  const notes = evidence.byCheck.flatMap((one) =>
    isDeclared && one?.kind === 'moment' && one.noteSeq !== undefined ? one : [],
  )
  const isStagingPeriod = ({ faults: [report] }: FaultPeriod): boolean =>
    'action' in report && isStaging(report.action)
  // A step about a restart holds its one request on purpose. "Why?" would blame that wait on the student's crash.
  const keepsClientWaiting = restartChecksOf(step).length > 0 && isIdle(step)
  return {
    isDeclared,
    curves: curveRows.filter(
      (row) => row === 'faults' || (row === 'availability' ? isAboutService : isAboutData),
    ),
    hasNoCurves: step.shows?.curves.length === 0,
    limits: stepLimits(isDeclared ? { checks: figures.flatMap(({ checks }) => checks) } : step),
    evidence,
    isStaging,
    marked: (bars) => markAccepted(step, evidence.faultsUs, bars).faults,
    unscripted: (events) => (isDeclared ? events : withoutScriptedMoves(step, events)),
    notesUs: notes.map(({ atUs }) => atUs),
    noteAt(events, nowUs) {
      const seqs = notes.filter(({ atUs }) => atUs === nowUs).map(({ noteSeq }) => noteSeq)
      return seqs.length === 0 ? undefined : events.find(({ seq }) => seqs.includes(seq))
    },
    narrowed(page, language) {
      const staged = page.periods.filter(isStagingPeriod)
      const ids = staged.flatMap(({ faults }) => faults.map(({ fault }) => fault))
      const bars = page.faults
        .filter(({ id }) => !ids.includes(id))
        .flatMap((bar) => (bar.marks ? interventionBars(unstagedMarks(staging, bar.marks), language) : bar))
      const { faults, unaccepted } = markAccepted(step, evidence.faultsUs, bars)
      const asMarked = (period: FaultPeriod): FaultPeriod => {
        const bar = faults.find(({ id }) => id === period.faults[0].fault)
        return bar === undefined ? period : { ...period, isBlamed: bar.state === 'blamed' }
      }
      // The answers are about the whole run, in which another fault may have done more harm than the accepted one.
      const hasUnacceptedFaults = unaccepted.length > 0
      // "Why?" explains damaged data, and otherwise the service.
      const isDamaged = page.result.data.state === 'lost' || page.result.data.state === 'wrong'
      // "Why?" is about the run's first wrong read, which the step may not count.
      const hasEarlyViolation = (page.verdicts ?? []).some(
        ({ atUs = Infinity }) => atUs < evidence.countsFromUs,
      )
      const explainsData = isAboutData && !hasEarlyViolation
      const isShown = {
        data: isAboutData,
        service: isAboutService && !hasUnacceptedFaults,
        why:
          !hasUnacceptedFaults &&
          (isDamaged ? explainsData : isAboutService && !keepsClientWaiting) &&
          !staged.some(({ isBlamed }) => isBlamed),
      }
      return {
        page: {
          ...page,
          evidence: evidence.subject,
          periods: page.periods.filter((period) => !staged.includes(period)).map(asMarked),
          faults,
        },
        questions: (['data', 'service', 'why'] as const).filter((question) => isShown[question]),
      }
    },
  }
}

/** Before format 9, a slowdown of all nodes for the whole run is taken for the time that their normal work needs. */
function isNormalWork({ experiment }: ExperimentStep, action: FaultAction): boolean {
  const slowsAll = (fault: FaultAction): boolean => fault.kind === 'slow-node' && fault.target === 'all'
  return (
    slowsAll(action) &&
    experiment.faults.some((fault) => slowsAll(fault) && fault.atMs === 0 && fault.untilMs === null)
  )
}

function withoutScriptedMoves({ experiment }: ExperimentStep, events: readonly TraceEvent[]): TraceEvent[] {
  const scripted = stagedAmong({ faults: [], deeds: experiment.deeds ?? [], isIncident: false }, events)
  return events.filter((event) => !scripted.includes(event))
}

/** The marks of a result's interventions have only a time, so a staged one is the first from its own time on. */
function unstagedMarks({ deeds }: Staging, marks: NonNullable<ChartFault['marks']>): typeof marks {
  const rest = [...marks]
  for (const { atMs } of deeds) {
    const index = rest.findIndex(({ atUs }) => atUs >= 1000 * atMs)
    if (index !== -1) rest.splice(index, 1)
  }
  return rest
}
