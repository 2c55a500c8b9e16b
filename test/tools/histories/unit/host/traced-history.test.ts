import { expect, test } from 'vitest'
import { tracedHistory } from '../../../../../src/tools/histories/host/traced-history.ts'
import { noEffect } from '../../../../../src/core/trace/fault-effect.ts'
import { HistoryScript } from '../../../../unit/check/history-script.ts'

test("a run's history has its faults, and the node whose reply completed an operation", () => {
  const fault = { fault: 'f1', faultKind: 'partition' }
  const trace = new HistoryScript()
    .write('c1', 1, 0, 4)
    .at(1, { kind: 'delivered', id: 1, from: 'n2', to: 'c1' })
    .at(2, { kind: 'injected', ...fault, targets: ['n1'], text: 'n1 | n2 n3' })
    .at(3, { kind: 'delivered', id: 2, from: 'n1', to: 'c1' })
    .read('c1', 1, 5, 6)
    .at(7, { kind: 'healed', ...fault, effect: noEffect })
    .trace()
  const { operations, faults } = tracedHistory(trace, 'register')
  expect(operations.map(({ node }) => node)).toEqual(['n1', undefined])
  expect(faults).toEqual([{ f: 'partition', value: [['n1'], ['n2', 'n3']], call: 2000, return: 7000 }])
})
