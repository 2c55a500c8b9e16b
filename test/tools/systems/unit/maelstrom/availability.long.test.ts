import { expect, test } from 'vitest'
import { measuresGuard } from '../../../../../src/contract/guard/run-guard.ts'
import { validateWith } from '../../../../../src/contract/guard/validate.ts'
import type { Reply } from '../../../../../src/core/model/operation.ts'
import { nodesReplyingWith, correctProgram, virtualRun, type ReplyFunction } from './virtual-run.ts'

const unavailable: Reply = { kind: 'rejected', reason: 'error 11 (temporarily-unavailable): not ready' }

function measuresWith(workload: 'g-counter' | 'txn-list-append', override: ReplyFunction) {
  const correct = correctProgram()
  const nodes = nodesReplyingWith((operation, node) => override(operation, node) ?? correct(operation, node))
  return virtualRun({ workload, timeLimit: 2, rate: 50, recoveryTime: 1 }, nodes).checked().measures
}

test('a node that only returns errors leaves one client of three unserved, in a test shorter than the timeout', () => {
  const measures = measuresWith('g-counter', (_, node) => (node === 'n2' ? unavailable : null))
  expect(measures.availability).toBeCloseTo(2 / 3)
  expect(measures.disruptions).toMatchObject([
    { isOpen: true, untilUs: 2_000_000, affects: 'clients', subjects: ['c3'] },
  ])
  expect(measures.requests.refusal).toBe('error 11 (temporarily-unavailable): not ready')
})

test('measures with a disruption by error replies are valid in a run file', () => {
  const measures = measuresWith('g-counter', (_, node) => (node === 'n2' ? unavailable : null))
  expect(measures.disruptions[0]!.unanswered).toBeGreaterThan(0)
  expect(validateWith(measuresGuard, measures)).toEqual(measures)
})

test('errors before the first successful reply, as during an election, count as start-up', () => {
  let count = 0
  const measures = measuresWith('g-counter', () => (++count <= 20 ? unavailable : null))
  expect(measures).toMatchObject({ availability: 1, disruptions: [] })
})

test('a transaction conflict does not reduce availability', () => {
  let count = 0
  const conflict: Reply = { kind: 'rejected', reason: 'error 30 (txn-conflict): retry' }
  const measures = measuresWith('txn-list-append', () => (++count % 4 === 0 ? conflict : null))
  expect(measures).toMatchObject({ availability: 1, served: 1, disruptions: [] })
})
