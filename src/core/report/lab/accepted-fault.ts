/**
 * A student may inject a fault several times in one run, for example first on the wrong node. The step's checks accept
 * one of these attempts. The chart draws each fault as a bar, and normally highlights ("blames") the one that did the
 * most harm. In a lab it highlights the accepted attempt instead, and draws the others grey.
 */
import type { ExperimentStep } from '../../lab/lab.ts'
import { askedFaults } from '../../lab/advice/student-task.ts'
import type { ChartFault } from '../result/chart-faults.ts'

export interface MarkedFaults<Bar extends ChartFault> {
  /** All bars, in the same order. */
  readonly faults: readonly Bar[]
  /** The ids of the attempts that have ended, and overlap with no accepted one. */
  readonly unaccepted: readonly string[]
}

const unacceptedMark = { state: 'unblamed', isUnaccepted: true, remark: null } as const

/** `acceptedUs` has a time within each fault that the step's checks have accepted. */
export function markAccepted<Bar extends ChartFault>(
  step: ExperimentStep,
  acceptedUs: readonly number[],
  bars: readonly Bar[],
): MarkedFaults<Bar> {
  const attempts = bars.filter((bar) => isStudentFault(step, bar))
  const accepted = acceptedUs.flatMap((atUs) => attempts.findLast((bar) => overlaps(bar, atUs, atUs)) ?? [])
  const hasChoice = askedFaults(step).length > 0 && attempts.length > 1 && accepted.length > 0
  if (!hasChoice) return { faults: bars, unaccepted: [] }

  const overlapsAccepted = (bar: Bar): boolean =>
    accepted.some(({ fromUs, untilUs }) => overlaps(bar, fromUs, untilUs))
  // A fault that is still active may yet be accepted.
  const unaccepted = attempts.filter((bar) => bar.untilUs !== null && !overlapsAccepted(bar))
  const faults = bars.map((bar): Bar => {
    if (unaccepted.includes(bar)) return { ...bar, ...unacceptedMark }
    if (accepted.includes(bar) && bar.state === 'unblamed') return { ...bar, state: 'blamed' }
    return bar
  })
  return { faults, unaccepted: unaccepted.map(({ id }) => id) }
}

/** An injected fault, of a kind that the lab does not inject itself, and no standing property of the links. */
function isStudentFault(step: ExperimentStep, { kind, isBackground }: ChartFault): boolean {
  const isScripted = step.experiment.faults.some((fault) => fault.kind === kind)
  return kind !== undefined && !isBackground && !isScripted
}

function overlaps(bar: ChartFault, fromUs: number, untilUs: number | null): boolean {
  return bar.fromUs <= (untilUs ?? Infinity) && fromUs <= (bar.untilUs ?? Infinity)
}
