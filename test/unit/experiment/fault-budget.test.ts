import { expect, test } from 'vitest'
import { faultBudget } from '../../../src/core/experiment/fault-budget.ts'
import type { FaultAction } from '../../../src/core/model/fault.ts'
import { cardOf } from '../../../src/core/protocol/cards.ts'
import { speak } from '../../../src/core/words/speak.ts'

function budgetOf(protocol: string, nodes: number, ...faults: readonly FaultAction[]): string {
  const timed = faults.map((fault, i) => ({ ...fault, atMs: 1000 + i * 100, untilMs: 3000 }))
  const { kind, reason } = faultBudget({ nodes, config: {}, faults: timed }, cardOf(protocol))
  expect(speak(reason, 'en')).not.toMatch(/[{}]|budget\./)
  return kind
}

test('a schedule is held against the quorum rule before it runs', () => {
  const crash = (target: string): FaultAction => ({ kind: 'crash', target })
  expect(budgetOf('raft', 5, crash('leader'), crash('n3'))).toBe('served')
  expect(budgetOf('raft', 5, crash('n1'), crash('n1'), crash('n3'))).toBe('served')
  expect(budgetOf('raft', 5, crash('leader'), crash('n2'), crash('n3'))).toBe('waits')
  expect(budgetOf('raft', 3, crash('all'))).toBe('waits')
  expect(budgetOf('raft', 5, { kind: 'partition', shape: 'halves' })).toBe('served')
  expect(budgetOf('raft', 5, { kind: 'partition', shape: 'halves' }, crash('random'))).toBe('waits')
  expect(budgetOf('two-phase-commit', 4, crash('coordinator'))).toBe('waits')
  expect(budgetOf('raft', 5, { kind: 'slow-disk', target: 'all', delayMs: 50 })).toBe('served')
})

test('a node whose disk has rotted is gone for good', () => {
  const rot = { kind: 'bit-rot', target: 'n1', atMs: 0, untilMs: 100 } as const
  const crash = { kind: 'crash', target: 'n2', atMs: 5000, untilMs: 6000 } as const
  expect(faultBudget({ nodes: 3, config: {}, faults: [rot, crash] }, cardOf('raft')).kind).toBe('waits')
})
