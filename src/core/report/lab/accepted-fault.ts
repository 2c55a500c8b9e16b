/**
 * A student may try a fault several times in one run, and the step accepts one try. The run's own result blames whichever
 * did the most harm. In a lab, the chart marks the accepted one instead.
 */
import type { ExperimentStep } from '../../lab/lab.ts'
import { askedFaults } from '../../lab/advice/student-task.ts'
import type { ChartFault } from '../result/chart-faults.ts'

export interface MarkedFaults<Bar extends ChartFault> {
  readonly faults: readonly Bar[]
  /** The ids of the student's faults that were over before the accepted ones, or came after them. */
  readonly unaccepted: readonly string[]
}

/** `acceptedUs` has a time within each fault that the step has accepted. */
export function markAccepted<Bar extends ChartFault>(
  step: ExperimentStep,
  acceptedUs: readonly number[],
  bars: readonly Bar[],
): MarkedFaults<Bar> {
  const isScripted = ({ kind }: Bar): boolean => step.experiment.faults.some((fault) => fault.kind === kind)
  const tries = bars.filter((bar) => bar.kind !== undefined && !bar.isBackground && !isScripted(bar))
  const accepted = acceptedUs.flatMap((atUs) => tries.findLast((bar) => overlaps(bar, atUs, atUs)) ?? [])
  if (askedFaults(step).length === 0 || accepted.length === 0 || tries.length === 1)
    return { faults: bars, unaccepted: [] }
  // A fault that is still active may yet be accepted.
  const unaccepted = tries.filter(
    (bar) => bar.untilUs !== null && !accepted.some(({ fromUs, untilUs }) => overlaps(bar, fromUs, untilUs)),
  )
  const marked = (bar: Bar): Bar => {
    if (unaccepted.includes(bar)) return { ...bar, state: 'unblamed', isSlip: true, remark: null }
    return accepted.includes(bar) && bar.state === 'unblamed' ? { ...bar, state: 'blamed' } : bar
  }
  return { faults: bars.map(marked), unaccepted: unaccepted.map(({ id }) => id) }
}

function overlaps(bar: ChartFault, fromUs: number, untilUs: number | null): boolean {
  return bar.fromUs <= (untilUs ?? Infinity) && fromUs <= (bar.untilUs ?? Infinity)
}
