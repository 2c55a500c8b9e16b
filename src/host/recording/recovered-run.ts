import { move, remove } from '#platform/files.ts'
import type { LibraryProgress } from '../../contract/run.ts'
import { RunChecker } from './run-checker.ts'
import { interrupted } from './recorded-run.ts'
import { RunFileWriter } from './run-file.ts'

const eventsPerReport = 50_000

/**
 * Gives an end to the run that a crash of the lab interrupted, judged as far as it came, and puts it in its place. False:
 * nothing had happened yet, and the file goes.
 */
export function recoverRun(left: string, path: string, tell: (progress: LibraryProgress) => void): boolean {
  const file = RunFileWriter.reopen(left)
  if (file === null) {
    // The lab ended between the run's end and its place in the library.
    move(left, path)
    return true
  }
  try {
    const { experiment } = file.head
    const { name } = experiment
    const trace = file.trace()
    if (trace.length === 0) {
      file.close()
      remove(left)
      return false
    }
    const judge = new RunChecker(experiment)
    for (const event of trace) {
      judge.see(event)
      if (event.seq % eventsPerReport === 0)
        tell({ kind: 'recovering', name, part: event.seq / trace.length })
    }
    const recovered = { ...experiment, name: `${name} (recovered)` }
    const notes = 'Faultline exited during this run; everything recorded until then was recovered.'
    const end = { experiment: recovered, fingerprint: interrupted, durationUs: judge.seenUs, notes }
    file.end({ ...file.head, ...end, ...judge.judgement() }, path)
    return true
  } finally {
    file.close()
  }
}
