import { base64Of } from '#platform/bytes.ts'
import { joinPath, readBytes } from '#platform/files.ts'
import { temporaryFolder } from '#platform/folders.ts'
import { UserError } from '../../../contract/user-error.ts'
import { isRepeatable } from '../../../core/branch/branch.ts'
import type { IncidentStep } from '../../../core/lab/incident/incident.ts'
import { attemptOf } from '../../../core/lab/incident/recorded-attempt.ts'
import { wayOf } from '../../../core/lab/incident/ways.ts'
import { rulesOf } from '../../../core/lab/run/run-rules.ts'
import type { SubmittedRun } from '../../../core/lab/grading/submission.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { interruptedFingerprint } from '../../../core/report/document.ts'
import { quotedReason } from '../../../core/report/happened/quote.ts'
import { recordedSetup } from '../../replay/replay-setup.ts'
import { measureRun } from '../../recording/remeasure.ts'
import { openRunFile, writeRunFile, type RunFile } from '../../recording/run-file.ts'
import { excerptOf, needsWholeRecording } from './incident-recording.ts'

/** A recorded run as it appears in a submission. `incident`: the step of which it is an attempt. */
export function submittedRun(path: string, incident?: IncidentStep): SubmittedRun {
  const run = openRunFile(path)
  try {
    const { id, appVersion, fingerprint, experiment } = run.record
    // A replay would not stop where the app did. A live run is graded as far as it was recorded.
    if (fingerprint === interruptedFingerprint && isRepeatable(run.record))
      throw new UserError(problemAt(id, textFor('run.interruptedByExit')))
    const head = {
      id,
      appVersion,
      protocolVersion: run.record.protocolVersion ?? 'unknown',
      fingerprint,
      experiment,
    }
    if (isRepeatable(run.record)) return { ...head, file: null }
    const excerpt = incident && submittedExcerpt(incident, run)
    return { ...head, ...(excerpt ?? { file: fileText({ ...run.record, events: run.trace }) }) }
  } finally {
    run.close()
  }
}

/** Null if the grader needs the whole recording. The curves and the quotation are only for the report. */
function submittedExcerpt(
  step: IncidentStep,
  { record, trace }: RunFile,
): Pick<SubmittedRun, 'file' | 'excerpt'> | null {
  const { experiment } = record
  const events = excerptOf(trace)
  const attempt = attemptOf(step, { ...record, events })
  if (needsWholeRecording(step, attempt, rulesOf(record.appVersion))) return null
  const way = wayOf(step.incident, attempt)
  const reason = way && quotedReason(way, attempt, recordedSetup(record), trace)
  const curves = { served: [], reads: null, upToDate: record.measures.curves?.upToDate ?? null }
  return {
    // The rows of the moves point into the whole trace.
    file: fileText({
      ...record,
      moveRows: undefined,
      events,
      verdicts: [],
      measures: { ...measureRun(experiment, []), curves },
    }),
    excerpt: { quote: reason && { node: reason.node, text: reason.text } },
  }
}

/** The run's file in base64, without its caches, which can be most of it. */
function fileText(run: Parameters<typeof writeRunFile>[1]): string {
  const folder = temporaryFolder()
  try {
    const path = joinPath(folder.path, 'run')
    writeRunFile(path, run)
    return base64Of(readBytes(path))
  } finally {
    folder.remove()
  }
}
