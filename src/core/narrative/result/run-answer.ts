/** A run's overall answer, from which commands take their exit code. */
import type { Answer } from '../../model/verdict.ts'
import type { NarratedRun } from '../narrated-run.ts'
import { dataAnswer } from './data-answer.ts'

const answerOfData = { safe: 'ok', lost: 'illegal', wrong: 'illegal', unknown: 'unknown' } as const

/** The worse of the checks' verdicts and "Was the data safe?". Data can be lost although every check holds. */
export function runAnswer(run: Pick<NarratedRun, 'experiment' | 'measures' | 'verdicts'>): Answer {
  const { state } = dataAnswer({ ...run, narratedEvents: [] })
  const answers = [answerOfData[state], ...(run.verdicts ?? []).map(({ answer }) => answer)]
  return answers.includes('illegal') ? 'illegal' : answers.includes('unknown') ? 'unknown' : 'ok'
}
