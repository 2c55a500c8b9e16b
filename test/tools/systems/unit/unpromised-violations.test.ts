import { expect, test } from 'vitest'
import { operationsFinding } from '../../../../src/tools/systems/cli/system-findings.ts'
import { measure } from '../../../../src/core/measure/measures.ts'
import type { Operation } from '../../../../src/core/model/operation.ts'
import { noWitness } from '../../../../src/core/model/verdict.ts'
import { verbatim } from '../../../../src/core/text/catalogue-text.ts'
import { TraceScript } from '../../../unit/measure/trace-script.ts'

test.each([
  ['linearizable', 'stale-read', true],
  ['linearizable', 'non-monotonic-read', true],
  ['linearizable', 'overwritten-value', true],
  ['linearizable', 'lost-write', false],
  ['linearizable', 'lost-update', false],
  ['linearizable', 'unwritten-value', false],
  ['linearizable', 'future-read', false],
  ['strict-serializable', 'dirty-read', false],
  ['strict-serializable', 'contradiction', false],
] as const)('if %s is not promised, system check passes the kind %s: %s', (check, kind, isOk) => {
  const verdict = { check, kind, answer: 'illegal', sentence: verbatim(kind), witness: noWitness } as const
  const trial = { events: [], verdicts: [verdict], measures: measure([]) }
  const workload = check === 'linearizable' ? 'register' : 'list-append'
  expect(operationsFinding(workload, trial, '', check).isOk).toBe(isOk)
  expect(operationsFinding(workload, trial, '', null).isOk).toBe(false)
})

test.each([
  ['the initial value', null, true],
  ['a written value', 1, true],
  ['the value of a compare-and-set', 2, true],
  ['the value of another key', 3, false],
  ['the value of a later write', 4, false],
  ['a value that nobody wrote', 987654, false],
])('after an unpromised stale read, system check judges a read of %s', (_, read, isOk) => {
  const steps: [Operation, number | null][] = [
    [{ f: 'write', key: 'x', value: 1 }, null],
    [{ f: 'read', key: 'x' }, null],
    [{ f: 'cas', key: 'x', from: 1, to: 2 }, null],
    [{ f: 'write', key: 'y', value: 3 }, null],
    [{ f: 'read', key: 'x' }, read],
    [{ f: 'write', key: 'x', value: 4 }, null],
  ]
  const script = new TraceScript()
  for (const [i, [operation, value]] of steps.entries()) {
    const call = { client: 'c1', process: 0, op: i + 1 }
    script
      .at(2 * i, { kind: 'invoked', ...call, operation })
      .at(2 * i + 1, { kind: 'completed', ...call, outcome: 'ok', value, reason: null })
  }
  const stale = {
    check: 'linearizable',
    kind: 'stale-read',
    answer: 'illegal',
    sentence: verbatim('stale'),
    witness: noWitness,
  } as const
  const trial = { events: script.trace(), verdicts: [stale], measures: measure([]) }
  expect(operationsFinding('register', trial, '', 'linearizable').isOk).toBe(isOk)
})
