import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import {
  processorWaitUs,
  starvationThresholdUs,
  type ThreadTimes,
} from '../../../src/drivers/live/node/processor-wait.ts'

const start: ThreadTimes = { nowUs: 0, queuedUs: null, busyUs: 0 }
const ms = 1_000

describe('the processor wait between two ticks of a thread', () => {
  test('is the run-queue time that the system reports, however late the tick is', () => {
    const before = { ...start, queuedUs: 70 * ms }
    expect(processorWaitUs(before, { nowUs: 900 * ms, queuedUs: 80 * ms, busyUs: 0 })).toBe(10 * ms)
  })

  test("is the tick's lateness if the system reports nothing", () => {
    expect(processorWaitUs(start, { ...start, nowUs: 425 * ms })).toBe(400 * ms)
  })

  test("excludes time spent in the node's own turns: pauses, slow disks and long computations", () => {
    expect(processorWaitUs(start, { ...start, nowUs: 425 * ms, busyUs: 390 * ms })).toBe(10 * ms)
    expect(processorWaitUs(start, { ...start, nowUs: 26 * ms, busyUs: 20 * ms })).toBe(0)
  })
})

test('a run on an overloaded machine reports how long its nodes waited for a processor', async ({
  signal,
}) => {
  const program = fileURLToPath(new URL('starved-run.ts', import.meta.url))
  const { stdout } = await promisify(execFile)(process.execPath, [program], { signal })
  expect(Number(stdout)).toBeGreaterThanOrEqual(starvationThresholdUs / 1000)
})
