/** Grades one submission at a time. */
import { thisThread } from '#platform/threads.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { serveCalls } from '../../../platform/worker-call.ts'
import { stepTester } from '../../code/step-test.ts'
import { gradeSubmission, type SubmissionOptions } from './submission-grading.ts'

export type GraderOptions = Pick<SubmissionOptions, 'seeds' | 'isRegrade' | 'threadsMax'>
export type GraderNotification = { readonly kind: 'progress'; readonly part: number }

const { port } = thisThread()
const tester = stepTester()
let controller = new AbortController()

const calls = {
  grade(file: string, text: string, labs: readonly Lab[], options: GraderOptions) {
    controller = new AbortController()
    return gradeSubmission(file, text, labs, {
      ...options,
      tester,
      signal: controller.signal,
      onProgress: (part) => port.postMessage({ kind: 'progress', part } satisfies GraderNotification),
    })
  },
  stop: () => controller.abort(),
}
export type GraderCalls = typeof calls
serveCalls(port, calls)
