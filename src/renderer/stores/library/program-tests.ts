/** The tests of programming steps. They go on wherever the student goes, and the host runs one at a time. */
import { defineStore } from 'pinia'
import { shallowReactive } from 'vue'
import type { ProgramResult } from '../../../contract/lab.ts'
import { apiClient } from '../../api/api-client.ts'
import type { CodeOutcome } from './code-outcome.ts'
import { useNotices } from '../ui/notices.ts'

export interface ProgramTest {
  readonly lab: string
  readonly step: string
  readonly source: string
  outcome: CodeOutcome
}

export const useProgramTests = defineStore('program-tests', () => {
  const notices = useNotices()
  /** The latest test of each step. */
  const tests = shallowReactive(new Set<ProgramTest>())
  let running: ProgramTest | null = null
  let queue: Promise<unknown> = Promise.resolve()

  const testOf = (lab: string, step: string): ProgramTest | undefined =>
    [...tests].find((test) => test.lab === lab && test.step === step)

  /** Replaces the step's own test, and waits for those of other steps. Resolves to null if it is discarded. */
  function start(
    subject: Omit<ProgramTest, 'outcome'>,
    request: () => Promise<ProgramResult | null>,
  ): Promise<CodeOutcome | null> {
    discard(subject.lab, subject.step)
    const test = shallowReactive<ProgramTest>({ ...subject, outcome: { kind: 'waiting' } })
    tests.add(test)
    const ended = queue.then(() => run(test, request))
    queue = ended
    return ended
  }

  async function run(
    test: ProgramTest,
    request: () => Promise<ProgramResult | null>,
  ): Promise<CodeOutcome | null> {
    if (!tests.has(test)) return null
    running = test
    test.outcome = { kind: 'reading' }
    const unlisten = apiClient().listen('code', (progress) => (test.outcome = progress))
    try {
      test.outcome = (await request()) ?? { kind: 'stopped' }
    } catch (error) {
      tests.delete(test)
      notices.showError(error)
    }
    unlisten()
    running = null
    return tests.has(test) ? test.outcome : null
  }

  /** Cancels and forgets the test of a step, or all those of a lab. */
  function discard(lab: string, step?: string): void {
    for (const test of tests) {
      if (test.lab !== lab || (step !== undefined && test.step !== step)) continue
      tests.delete(test)
      // The next test waits for this request too, which would otherwise stop it.
      if (test === running)
        queue = Promise.all([queue, apiClient().request('code.stop').catch(notices.showError)])
    }
  }

  return { testOf, start, discard }
})
