/** Recovers a run whose process ended before the run file was finished. */
import { move, remove } from '#platform/files.ts'
import type { LibraryProgress } from '../../contract/run.ts'
import { isRepeatable } from '../../core/branch/branch.ts'
import { RunChecker } from '../../core/experiment/run-checker.ts'
import { hasAllFinalReads } from '../../core/experiment/read-back.ts'
import { interruptedFingerprint } from '../../core/report/document.ts'
import { withFinding } from './earlier-verdicts.ts'
import { prefixLengthOf } from './recorded-run.ts'
import { RunFileWriter } from './run-file.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { rowsWithin } from '../../core/trace/move-row.ts'

/** The process ended unexpectedly, or the user pressed Ctrl+C. */
export type Interruption = 'exit' | 'user'

const eventsPerReport = 50_000
const exitNote = 'Faultline exited during this run; everything recorded until then was recovered.'

/** Whether the file holds an unfinished run that its experiment would reproduce. */
export function isUnfinishedSimulation(unfinishedPath: string): boolean {
  const file = RunFileWriter.reopen(unfinishedPath)
  file?.close()
  return file !== null && isRepeatable(file.head)
}

/**
 * Checks an interrupted run as far as it got, finishes its file and moves it to `path`. Returns false, and removes the
 * file, if it had no events, or only a part of those that it copies from its parent.
 * Unless the user stopped the run, its notes say why it ends.
 */
export function recoverRun(
  unfinishedPath: string,
  path: string,
  notify: (progress: LibraryProgress) => void,
  cause: Interruption = 'exit',
): boolean {
  const file = RunFileWriter.reopen(unfinishedPath)
  if (file === null) {
    // The process ended between finishing the file and renaming it.
    move(unfinishedPath, path)
    return true
  }
  try {
    const { experiment } = file.head
    const { name } = experiment
    const trace = file.trace()
    if (trace.length === 0 || trace.length < prefixLengthOf(file.head)) {
      file.close()
      remove(unfinishedPath)
      return false
    }
    const checker = new RunChecker(experiment)
    for (const event of trace) {
      checker.observe(withFinding(event))
      if (event.seq % eventsPerReport === 0)
        notify({ kind: 'recovering', name, part: event.seq / trace.length })
    }
    const end = {
      notes: cause === 'exit' ? exitNote : '',
      fingerprint: interruptedFingerprint,
      durationUs: checker.lastEventUs,
      moveRows: file.head.moveRows && rowsWithin(file.head.moveRows, trace.length),
    }
    file.end({ ...file.head, ...end, ...interruptedAssessment(checker) }, path)
    return true
  } finally {
    file.close()
  }
}

/** Before the final reads have ended, a violation that takes the latest reads for them is undecided. */
function interruptedAssessment(checker: RunChecker): ReturnType<RunChecker['assessment']> {
  const whole = checker.assessment()
  const run = { experiment: checker.experiment, historyFrom: () => checker.history }
  if (!whole.verdicts.some(({ answer }) => answer === 'illegal') || hasAllFinalReads(run)) return whole
  const soFar = checker.assessment({ isUnfinished: true })
  const verdicts = soFar.verdicts.map(({ isPending, ...verdict }) =>
    isPending ? { ...verdict, sentence: textFor('check.interrupted') } : verdict,
  )
  return { ...soFar, verdicts }
}
