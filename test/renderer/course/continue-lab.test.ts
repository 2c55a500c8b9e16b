import { expect, test } from 'vitest'
import { useLabs } from '../../../src/renderer/stores/library/labs.ts'
import { fakeApp } from '../fake-app.ts'
import { installApp } from '../mounted.ts'

const progress = (count) => ({ passed: ['a', 'b'].slice(0, count), answers: {}, runs: {} })

/** Four labs of two steps each, with the given numbers of passed steps. */
async function courseWith(passedCounts) {
  installApp(
    fakeApp({
      'labs.list': async () =>
        passedCounts.map((count, i) => ({ id: `lab${i + 1}`, stepCount: 2, progress: progress(count) })),
      'labs.answer': async (_lab, step) => progress(step === 'a' ? 1 : 2),
      'settings.set': async () => undefined,
    }),
  )
  const labs = useLabs()
  await labs.load()
  return labs
}

test('Continue offers the lab last worked on and, once it is passed, the one after it', async () => {
  const labs = await courseWith([1, 0, 0, 0])
  await labs.answer('lab3', 'a', 'yes')
  expect(labs.next.id).toBe('lab3')
  await labs.answer('lab3', 'b', 'yes')
  expect(labs.next.id).toBe('lab4')
  await labs.answer('lab4', 'b', 'yes')
  expect(labs.next.id).toBe('lab1')
})

test.each([
  [[0, 0, 0, 0], 'lab1'],
  [[0, 2, 1, 0], 'lab3'],
  [[2, 2, 2, 2], undefined],
])('with the progress %j and no record of the last lab, Continue offers %s', async (passedCounts, id) => {
  expect((await courseWith(passedCounts)).next?.id).toBe(id)
})

test('a lab that a play covers is listed and offered only once it is started', async () => {
  const labs = await courseWith([])
  const lab = (id, work) => ({ id, stepCount: 2, progress: { ...progress(0), ...work } })
  labs.summaries = [lab('two-proposers'), lab('redundancy'), lab('fourth-node')]
  expect([labs.listed.map(({ id }) => id), labs.next.id]).toEqual([['redundancy'], 'redundancy'])
  labs.summaries = [lab('two-proposers'), lab('redundancy'), lab('fourth-node', { runs: { four: 'failed' } })]
  expect([labs.listed.map(({ id }) => id), labs.next.id]).toEqual([
    ['redundancy', 'fourth-node'],
    'fourth-node',
  ])
})
