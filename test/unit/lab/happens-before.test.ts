import { expect, test } from 'vitest'
import { evaluateChecks } from '../../../src/core/lab/checks/evaluate.ts'
import { LogicalClocks } from '../../../src/core/trace/logical-clocks.ts'
import { loadCode } from '../../../src/drivers/code/load-code.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { simulateAttempt } from '../../../src/host/labs/verification/lab-attempt.ts'

const lab = readLab('resources/labs/happens-before/lab.json')

/** Whether the run passes its step, and the time and the timestamps with which A, B and C are sent. */
async function run(stepId: string, config: object) {
  const step = stepOf(lab, stepId, ['experiment'])
  await loadCode(step.experiment)
  const changed = { ...step.experiment, config: { ...step.experiment.config, ...config } }
  const { experiment, events } = simulateAttempt({ experiment: changed, faults: [], finishAtMs: null })
  const clocks = new LogicalClocks(['n1', 'n2', 'n3'])
  const sent = Object.fromEntries(
    events.flatMap((event) => {
      const timestamp = clocks.observe(event)
      const isSent = timestamp !== null && event.kind === 'sent'
      return isSent ? [[event.message.type, { ...timestamp, atMs: Math.round(event.timeUs / 1000) }]] : []
    }),
  )
  const { passed } = evaluateChecks(step.checks, { experiment, events, verdicts: [], measures: {} as never })
  return { passed, a: sent['A']!, b: sent['B']!, c: sent['C']! }
}

test('the messages of the lab on logical clocks have the times and timestamps that its texts quote', async () => {
  expect(await run('smaller', { n3SendsAtMs: 1000 })).toMatchObject({
    a: { atMs: 200, vector: [1, 0, 0] },
    b: { atMs: 700, lamport: 3, vector: [1, 2, 0] },
    c: { lamport: 1, vector: [0, 0, 1] },
  })
  expect((await run('chain', { n2SendsAtMs: 700 })).c).toMatchObject({ atMs: 1500, vector: [1, 2, 2] })
})

test.each([300, 500, 502, 700, 701, 899, 901, 1300, 1302])(
  'with a sending at %i ms, its steps pass exactly if the timestamps are as their goals say',
  async (atMs) => {
    const first = await run('smaller', { n3SendsAtMs: atMs })
    expect(first.passed).toBe(first.c.atMs > first.b.atMs && first.c.lamport < first.b.lamport)
    const second = await run('chain', { n2SendsAtMs: atMs })
    expect(second.passed).toBe(second.a.vector.every((count, index) => count <= second.c.vector[index]!))
  },
)
