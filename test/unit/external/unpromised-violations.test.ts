import { expect, test } from 'vitest'
import { operationsFinding } from '../../../src/cli/systems/system-findings.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { noWitness } from '../../../src/core/model/verdict.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'

test.each([
  ['linearizable', 'stale-read', true],
  ['linearizable', 'non-monotonic-read', true],
  ['linearizable', 'overwritten-value', true],
  ['linearizable', 'lost-write', false],
  ['linearizable', 'lost-update', false],
  ['linearizable', 'unwritten-value', false],
  ['linearizable', 'future-read', false],
  ['strict-serializable', 'dirty-read', false],
] as const)('if %s is not promised, system check passes the kind %s: %s', (check, kind, isOk) => {
  const verdict = { check, kind, answer: 'illegal', sentence: verbatim(kind), witness: noWitness } as const
  const trial = { events: [], verdicts: [verdict], measures: measure([]) }
  const workload = check === 'linearizable' ? 'register' : 'list-append'
  expect(operationsFinding(workload, trial, '', check).isOk).toBe(isOk)
  expect(operationsFinding(workload, trial, '', null).isOk).toBe(false)
})
