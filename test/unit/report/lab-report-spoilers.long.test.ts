/**
 * A report gives away no answer if it stays the same when the answers change. So each lab is compared with a copy that
 * has other keys for the questions that are still open, and other words wherever the student has not read yet.
 */
import { beforeAll, expect, test, vi } from 'vitest'
import { isPrediction, selectedIn } from '../../../src/core/lab/grading/answers.ts'
import type { Lab, LabStep } from '../../../src/core/lab/lab.ts'
import { isScored } from '../../../src/core/lab/grading/score.ts'
import type { Submission } from '../../../src/core/lab/grading/submission.ts'
import { submissionReport } from '../../../src/host/labs/grading/submission-report.ts'
import * as labHistory from '../../../src/host/labs/lab-history.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'
import { breadth, isSoak } from '../../soak.ts'
import { submissionsByStep } from './model-student.ts'

// Checking a history starts a thread, which would take most of the time. This one is always illegal.
// `vi.mock` would miss the modules that earlier files have loaded in this worker.
beforeAll(() => {
  const operation = { process: 'p0', f: 'read', key: null, input: null, output: 1, outcome: 'ok' }
  const indexes = [...Array(12).keys()]
  const spy = vi.spyOn(labHistory, 'checkedHistory').mockResolvedValue({
    clock: 'index',
    operations: indexes.map((index) => ({ ...operation, call: 0, return: 1, index })),
    verdicts: [{ answer: 'illegal', witness: { operations: indexes } }],
  } as never)
  return () => spy.mockRestore()
})

const labs = readLabs((problem) => expect.fail(problem))
const other = { en: 'Other words', 'zh-CN': 'Other words' }
/** These are simulated also outside the soak run: one hides its injected bug, and one has an estimate and an observation. */
const simulatedLabs = ['find-the-planted-bug', 'dead-or-slow']

function withOtherTexts(step: LabStep, fields: readonly string[]): LabStep {
  const present = fields.filter((field) => field in step)
  return {
    ...step,
    ...Object.fromEntries(present.map((field) => [field, field === 'hints' ? [other] : other])),
  }
}

/** A wrong answer stays wrong, since the student has been told that much. That of a prediction becomes right. */
function withOtherKey(step: LabStep, { answers }: Submission): LabStep {
  const given = selectedIn(answers[step.id]?.last ?? '')
  switch (step.kind) {
    case 'prediction':
    case 'question': {
      const ids = step.options.map(({ id }) => id).filter((id) => !selectedIn(step.correct).includes(id))
      const correct = ids.find((id) => step.kind === 'prediction' || !given.includes(id)) ?? 'none'
      const position = step.position?.decision && { ...step.position, decision: 'deliver all' }
      return { ...step, correct, ...(position && { position }) }
    }
    case 'number':
      return { ...step, correct: step.correct + 1234 }
    case 'estimate':
      return { ...step, theoretical: Number(given[0]) }
    case 'observation':
      return {
        ...step,
        figures: step.figures.map((figure) =>
          'event' in figure
            ? { ...figure, event: { ...figure.event, take: 'last' } }
            : { ...figure, value: 1234 },
        ),
      }
    case 'history':
      return { ...step, correct: [11] }
    case 'puzzle':
      return step.correct === undefined ? step : { ...step, correct: { ...step.correct, differsIn: [] } }
    default:
      return step
  }
}

/** `doneCount` steps have been worked on, and those in `failed` have no right answer yet. */
function withOtherSecrets(lab: Lab, work: Submission, doneCount: number, failed: readonly LabStep[]): Lab {
  const isOpen = (step: LabStep): boolean =>
    isScored(step) && (lab.steps.indexOf(step) >= doneCount || failed.includes(step))
  const isExplained = (index: number): boolean => {
    const end = lab.steps.findIndex(({ kind }, position) => position > index && kind === 'explanation')
    // The screen explains a puzzle that has been tried, even if its prediction is missing.
    const waits = (step: LabStep, position: number): boolean =>
      isOpen(step) && (step.kind !== 'puzzle' || position >= doneCount)
    return !lab.steps.slice(0, end === -1 ? undefined : end).some(waits)
  }
  const steps = lab.steps.map((step, index) => {
    const isUnread = index >= doneCount || !isScored(step)
    const reworded = withOtherTexts(step, [
      'hint',
      'hints',
      'why',
      ...(isUnread ? ['text', 'question', 'title'] : []),
    ])
    const unexplained =
      'options' in reworded
        ? { ...reworded, options: reworded.options.map((option) => ({ ...option, why: other })) }
        : reworded
    return isOpen(step) || (isPrediction(step) && !isExplained(index))
      ? withOtherKey(unexplained, work)
      : unexplained
  })
  const terms = [{ term: other, definition: other }]
  return { ...lab, steps, belief: other, terms, ...(lab.steps.some(isOpen) && { keep: other }) }
}

async function reportOf(work: Submission, lab: Lab, isRevealed = false): Promise<string> {
  return (await submissionReport(JSON.stringify(work), [lab], { format: 'html', language: 'en', isRevealed }))
    .text
}

test.each(labs.map((lab) => [lab.id, lab] as const))(
  'the report of %s gives away no answer at any step',
  async (id, lab) => {
    const isAlwaysSimulated = simulatedLabs.includes(id)
    const mistakes = isAlwaysSimulated ? [true] : breadth([labs.indexOf(lab) % 2 === 0], [false, true])
    for (const isMistaken of mistakes) {
      const isSimulated = isMistaken && (isSoak || isAlwaysSimulated)
      const plan = { isWrong: () => isMistaken, ...(isSimulated && { folder: `resources/labs/${id}` }) }
      const failed = lab.steps.filter(
        ({ kind }) =>
          kind === 'programming' ||
          kind === 'observation' ||
          (isMistaken && ['question', 'number', 'history', 'puzzle'].includes(kind)),
      )
      for (const [doneCount, work] of (await submissionsByStep(lab, plan)).entries()) {
        if (doneCount > 0 && !isScored(lab.steps[doneCount - 1]!)) continue
        const changed = withOtherSecrets(lab, work, doneCount, failed)
        expect(await reportOf(work, changed), `after step ${doneCount}`).toBe(await reportOf(work, lab))
      }
    }
  },
)

test('the comparison notices a prediction whose result is shown too early', async () => {
  const lab = labs.find(({ id }) => id === 'minority-cut-off')!
  const doneCount = lab.steps.findIndex(isPrediction) + 1
  const work = (await submissionsByStep(lab))[doneCount]!
  expect(await reportOf(work, withOtherSecrets(lab, work, doneCount, []), true)).not.toBe(
    await reportOf(work, lab, true),
  )
})
