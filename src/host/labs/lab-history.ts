import { bytesOf } from '#platform/bytes.ts'
import type { LabHistory } from '../../contract/lab.ts'
import type { HistoryStep } from '../../core/lab/lab.ts'
import { openHistory } from '../histories/history-check.ts'
import { carried } from '../histories/histories.ts'

/** More than anybody reads on a screen; a history of a lab is short. */
const operationsMax = 1_000

/** The operations of a step's history, and what the judges say of them. */
export async function judgedHistory({ history, model }: HistoryStep): Promise<LabHistory> {
  const { name, text } = history
  const opened = await openHistory({ kind: 'bytes', name, bytes: bytesOf(text, 'utf8') })
  try {
    const operations = (await opened.operations(0, operationsMax)).map(carried)
    const { verdicts } = await opened.judge({ model })
    return { operations, verdicts }
  } finally {
    await opened.close()
  }
}

/** Whether a judge names that operation as evidence. */
export function isEvidence({ verdicts }: LabHistory, operation: number): boolean {
  return verdicts.some(
    ({ answer, witness }) => answer === 'illegal' && witness.operations.includes(operation),
  )
}
