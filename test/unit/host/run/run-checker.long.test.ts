import { expect, test } from 'vitest'
import { checkRun, RunChecker } from '../../../../src/core/experiment/run-checker.ts'
import { sampleRun } from '../sample-run.ts'

const randomFaults = { kinds: ['crash', 'partition'], meanIntervalMs: 200, meanDurationMs: 200 }

test.each([
  ['without violations', {}],
  ['with an injected bug', { mutant: 'acknowledges-before-fsync' }],
  [
    'with an injected bug and random faults',
    { mutant: 'commits-old-term-entries', storm: randomFaults, durationSeconds: 4 },
  ],
  ['with a light recording', { recording: 'light' }],
  ['of two-phase commit', { protocol: 'two-phase-commit', workload: { kind: 'bank' } }],
])('a run %s gets the same result from incremental and batch checking', async (_what, change) => {
  const { experiment, events } = await sampleRun(change)
  const checker = new RunChecker(experiment)
  const half = events.length >> 1
  for (const event of events.slice(0, half)) checker.observe(event)
  expect(checker.assessment()).toEqual(checkRun(experiment, events.slice(0, half)))
  for (const event of events.slice(half)) checker.observe(event)
  expect(checker.assessment()).toEqual(checkRun(experiment, events))
})

test('a shortened run is measured up to its new end, however many events were already seen', async () => {
  const { experiment, events } = await sampleRun()
  const shorter = { ...experiment, durationSeconds: 1 }
  for (const seenCount of [0, events.length >> 2, events.length]) {
    const checker = new RunChecker(experiment)
    for (const event of events.slice(0, seenCount)) checker.observe(event)
    checker.amend(shorter, () => events)
    for (const event of events.slice(seenCount)) checker.observe(event)
    expect(checker.measures).toEqual(checkRun(shorter, events).measures)
  }
})
