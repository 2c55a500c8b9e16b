/** Tests a source against a lab's programming step. The student's screen and the grader share this. */
import type { ProgramResult } from '../../contract/lab.ts'
import type { ProgrammingStep } from '../../core/lab/lab.ts'
import { furtherTests, generatorOf, withRequirements } from '../../core/lab/program.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { CodeTester, UnfinishedTest, type CodeTest } from './code-tester.ts'

export type StepTest =
  | Exclude<ProgramResult, { readonly kind: 'tested' }>
  | { readonly kind: 'tested'; readonly test: CodeTest }

export interface StepTestOptions {
  readonly signal?: AbortSignal | undefined
  readonly threadsMax?: number | undefined
  /** Called with the test so far, and the number of all its seeds. */
  readonly onProgress?: ((partial: CodeTest, total: number) => void) | undefined
}

/** A tester for `testStep`. A seed of the model Raft takes under a second on an idle core. */
export function stepTester(): CodeTester {
  return new CodeTester({ workers: 'auto', retries: { attempts: 3, seconds: 60 } })
}

export async function testStep(
  tester: CodeTester,
  step: ProgrammingStep,
  source: string,
  { signal, threadsMax, onProgress }: StepTestOptions = {},
): Promise<StepTest> {
  const { skeleton, requirements, seeds } = step
  try {
    const read = await tester.read(skeleton.file, source, signal)
    if (read.kind === 'refused') return read
    const code = withRequirements(read.code, requirements)
    const test = await tester.test(code, {
      seeds,
      generator: generatorOf(step),
      signal,
      threadsMax,
      onProgress: (partial, total) => onProgress?.(partial, total),
    })
    for (const options of test.verdict === 'ok' ? furtherTests(step) : []) {
      const further = await tester.test(code, { ...options, signal })
      if (further.verdict === 'illegal') return { kind: 'tested', test: further }
    }
    return { kind: 'tested', test }
  } catch (error) {
    if (!(error instanceof UnfinishedTest)) throw error
    return { kind: 'unfinished', sentence: textFor('labProgram.testIncomplete', { reason: error.sentence }) }
  }
}
