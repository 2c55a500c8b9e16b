import { expect, test } from 'vitest'
import { messageMark } from '../../../src/core/narrative/message-mark.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'
import { withTimestamps } from '../../../src/host/replay/message-timestamps.ts'
import type { WrittenRun } from '../../../src/host/replay/replayed-run.ts'

// Counted by hand: after the Hello messages n1 has had 6 events, and n2 and n3 have had 3 each.
test('the votes in the lab on logical clocks have the times and timestamps that its texts quote', () => {
  const step = stepOf(readLab('resources/labs/happens-before/lab.json'), 'diagram', ['experiment'])
  const { experiment, events } = simulateAttempt({
    experiment: step.experiment,
    faults: [],
    finishAtMs: null,
  })
  const votes = events.flatMap((event) =>
    event.kind === 'sent' && event.message.type === 'Vote'
      ? messageMark(event, { endUs: event.timeUs + 500_000, fate: 'delivered' })
      : [],
  )
  const run = { record: { experiment }, after: () => events } as unknown as WrittenRun
  expect(withTimestamps(run, votes.slice(0, 2))).toMatchObject([
    {
      from: 'n2',
      timestamps: { sent: { lamport: 9, vector: [7, 5, 3] }, received: { lamport: 10, vector: [9, 5, 3] } },
    },
    {
      from: 'n3',
      timestamps: { sent: { lamport: 10, vector: [8, 3, 5] }, received: { lamport: 11, vector: [10, 5, 5] } },
    },
  ])
  expect(votes.slice(0, 2).map(({ sentUs }) => (sentUs / 1e6).toFixed(2))).toEqual(['1.35', '1.65'])
})
