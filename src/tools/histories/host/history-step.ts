import { bytesOf } from '#platform/bytes.ts'
import type { LabHistory } from '../../../contract/lab.ts'
import type { HistoryStep } from '../../../core/lab/lab.ts'
import { isDecided } from '../../../host/labs/lab-history.ts'
import { serializeOperation } from './histories.ts'
import { openHistory } from './history-check.ts'

/** Reads and checks the history of a lab's step. */
export async function checkHistoryStep(step: HistoryStep, operationsMax: number): Promise<LabHistory> {
  const { history, model, check, level = null } = step
  const { name, text } = history
  const opened = await openHistory({ kind: 'bytes', name, bytes: bytesOf(text, 'utf8') })
  try {
    const operations = (await opened.operations(0, operationsMax)).map(serializeOperation)
    const checks = check === undefined ? null : [check]
    const initial = step.initial === undefined ? null : JSON.stringify(step.initial)
    const request = { model, checks, level, initial, acceptsGuess: true }
    let { verdicts } = await opened.runChecks(request)
    // The checks have a time limit, which a busy or suspended machine can use up.
    if (!isDecided({ verdicts }) && !opened.isTerminated) ({ verdicts } = await opened.runChecks(request))
    return { operations, clock: opened.summary.clock, verdicts }
  } finally {
    await opened.close()
  }
}
