import { expect, test } from 'vitest'
import { operationsFinding, isExcused } from '../../../../src/tools/systems/cli/system-findings.ts'
import { measure } from '../../../../src/core/measure/measures.ts'
import { FailureLog } from '../../../../src/tools/systems/drivers/adapter/failure-log.ts'
import { TraceScript } from '../../../unit/measure/trace-script.ts'

/** Five timeouts of 500 ms, one in each second, beside a stall from time 0. */
const stalls = [
  [100, false],
  [250, true],
] as const

test.each(stalls)('a stall of %i ms excuses an operation that never succeeded: %s', (stallMs, expected) => {
  const log = new FailureLog<string>()
  for (let i = 0; i < 5; i++)
    log.failed('set.add', 'n1', 'timeout', { fromUs: i * 1e6, untilUs: i * 1e6 + 5e5 })
  log.stalled({ timeUs: stallMs * 1000, waitedUs: stallMs * 1000 })
  expect(log.neverSucceeded()).toMatchObject([{ member: 'set.add', count: 5, isExcused: expected }])
})

test('no stall excuses the errors of an adapter, and one success clears them', () => {
  const log = new FailureLog<string>()
  for (let i = 0; i < 5; i++) log.failed('set.add', 'n1', 'wrong type', null)
  log.stalled({ timeUs: 5e6, waitedUs: 5e6 })
  expect(log.neverSucceeded()).toMatchObject([{ reason: 'wrong type', isExcused: false }])
  log.succeeded('set.add')
  expect(log.neverSucceeded()).toEqual([])
})

test.each([
  [100, 500, false],
  [250, 500, true],
  [250, 5, false],
])('in system check, a stall of %i ms excuses a failure after %i ms: %s', (stallMs, failureMs, expected) => {
  const events = new TraceScript()
    .operation('c1', 0, failureMs, 'info', 'timeout')
    .at(stallMs, { kind: 'starved', node: 'n1', waitedUs: stallMs * 1000 })
    .trace()
  const trial = { events, verdicts: [], measures: measure(events) }
  expect(isExcused(operationsFinding('register', trial, ''), trial)).toBe(expected)
})
