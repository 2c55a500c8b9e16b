import { expect, test } from 'vitest'
import type { EditedStep } from '../../../../src/core/lab/editing/edited-lab.ts'
import { gapsOf } from '../../../../src/core/lab/editing/gaps.ts'
import { withNewStep, withPicture, withSubject } from '../../../../src/core/lab/editing/step-edits.ts'

const stepOf = (kind: EditedStep['kind']): EditedStep => ({ kind, id: kind })
const [run, story, guess, essay] = [
  stepOf('experiment'),
  stepOf('story'),
  stepOf('prediction'),
  stepOf('free-text'),
]
const labOf = (...steps: EditedStep[]) => ({ format: 11, id: 'lab', title: {}, steps })

test('a new prediction goes before the open run, and any other step after the open one', () => {
  expect(withNewStep(labOf(story, run), guess, run).steps).toEqual([story, guess, run])
  expect(withNewStep(labOf(story, run), guess, story).steps).toEqual([story, guess, run])
  expect(withNewStep(labOf(story, run), essay, run).steps).toEqual([story, run, essay])
})

test('a prediction about an earlier run moves before it, and a written question stays', () => {
  const idsAfter = (step: EditedStep) =>
    withSubject(labOf(run, story, step), step, run.id).steps.map(({ id }) => id)
  expect(idsAfter(guess)).toEqual([guess.id, run.id, story.id])
  expect(idsAfter(essay)).toEqual([run.id, story.id, essay.id])
})

test('"Can this state occur?" loses its key with its state, and another question keeps its own', () => {
  const asking = (...ids: string[]): EditedStep => ({
    kind: 'question',
    id: 'q',
    question: { en: 'Well?' },
    options: ids.map((id) => ({ id, text: { en: id } })),
    correct: ids[1]!,
  })
  expect(gapsOf(withPicture(asking('yes', 'no'), { en: 'a: 1 2' }))).toEqual(['key'])
  expect(gapsOf(withPicture(asking('bcd', 'fgh'), { en: 'a: 1 2' }))).toEqual([])
})
