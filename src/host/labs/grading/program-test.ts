/** The result of a programming step as a check item, for grading and for `labs check-file`. */
import type { LabCheckItem, ProgrammingStep } from '../../../core/lab/lab.ts'
import { failedSeedText, passedSeedsText } from '../../../core/lab/program.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import type { CodeTester } from '../../code/code-tester.ts'
import { testStep, type StepTestOptions } from '../../code/step-test.ts'

export interface ProgramCheck extends LabCheckItem {
  /** The test could not be finished, so the code has not failed either. */
  readonly isUnfinished?: true
}

/** Returns a result whatever the source does. */
export async function testProgram(
  tester: CodeTester,
  step: ProgrammingStep,
  source: string,
  options: StepTestOptions = {},
): Promise<ProgramCheck> {
  const result = await testStep(tester, step, source, options)
  if (result.kind === 'refused') return { passed: false, sentence: result.sentence }
  if (result.kind === 'unfinished') return { passed: false, sentence: result.sentence, isUnfinished: true }
  const { first } = result.test
  if (first === null) return { passed: true, sentence: passedSeedsText(step.seeds) }
  const { check, sentence } = first.finding!
  const { seed } = first.experiment
  const reason =
    first.strategy === 'lost-responses'
      ? textFor('labProgram.withLostResponses', { reason: sentence })
      : sentence
  return { passed: false, sentence: failedSeedText(seed, check, reason) }
}
