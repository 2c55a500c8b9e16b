/**
 * Collects what is needed to draw the run of a lab's step beside another run: its chart, the fault on which the two are
 * aligned, and the read or transaction to point at. It evaluates the step's checks, which the renderer must not load, so
 * only the host imports it.
 */
import { evaluateStep, checkedFault } from '../../lab/checks/evaluate.ts'
import { stepEvidence } from '../../lab/checks/evidence.ts'
import type { ExperimentStep } from '../../lab/lab.ts'
import type { LabRun } from '../../lab/run/run-data.ts'
import type { Language } from '../../text/language.ts'
import type { ReportDocument } from '../document.ts'
import { reportOverviewOf } from '../report-overview.ts'
import { setupLine } from '../table.ts'
import { markAccepted } from './accepted-fault.ts'
import type { Side } from './side-by-side.ts'

export function alignedRun(
  step: ExperimentStep,
  run: LabRun,
  document: ReportDocument,
  language: Language,
): Side['run'] {
  const fault = checkedFault(step, run)
  if (fault === null) return 'no-fault'
  const { experiment, measures, result, verdicts, faults, endUs } = reportOverviewOf(document, language).page
  return {
    setup: setupLine(document, language),
    fault: { kind: fault.kind, fromUs: fault.fromUs, untilUs: Math.min(fault.untilUs, endUs) },
    evidence: stepEvidence(step.checks, evaluateStep(step, run, null).items),
    chart: {
      experiment,
      measures,
      result: { data: result.data },
      verdicts,
      faults: markAccepted(step, [fault.fromUs], faults).faults,
      endUs,
    },
  }
}
