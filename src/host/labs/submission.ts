import type { FileContent } from '../../contract/api.ts'
import type { LabProgress } from '../../contract/lab.ts'
import { Refusal } from '../../contract/refusal.ts'
import type { HandedRun, Submission } from '../../core/lab/submission.ts'
import type { Lab } from '../../core/lab/lab.ts'
import { phrase } from '../../core/model/sentence.ts'
import type { LibraryThread } from '../library/library-thread.ts'
import { plainName } from '../library/plain-name.ts'

export const handInEnding = '.handin'

/** Everything that somebody did in a lab, as one file. */
export async function handIn(
  lab: Lab,
  { answers, runs }: LabProgress,
  student: string,
  { call }: LibraryThread,
): Promise<FileContent> {
  const handed: { [step: string]: HandedRun } = {}
  for (const { id, kind } of lab.steps) {
    const run = runs[id]
    if (kind !== 'experiment' || run === undefined) continue
    try {
      handed[id] = await call('handedRun', run)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      throw new Refusal(phrase`${id}: ${error.sentence} Run this step again, then submit.`)
    }
  }
  if (Object.keys(handed).length === 0) throw new Refusal(phrase`${lab.id}: there is no run to submit yet.`)
  const content: Submission = {
    kind: 'faultline-hand-in',
    format: 1,
    student,
    lab: { id: lab.id, hash: lab.hash },
    madeAt: new Date().toISOString(),
    answers,
    runs: handed,
  }
  return {
    name: `${lab.id}-${plainName(student, 'somebody')}${handInEnding}`,
    mediaType: 'application/json',
    encoding: 'utf8',
    content: `${JSON.stringify(content)}\n`,
  }
}
