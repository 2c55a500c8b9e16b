import { expect, test } from 'vitest'
import type { DemonstrationOutcome } from '../../../src/core/lab/board/demonstration.ts'
import { useDemonstration } from '../../../src/renderer/stores/run/cluster/demonstration.ts'
import { useSession } from '../../../src/renderer/stores/run/session/session.ts'
import { installApp } from '../mounted.ts'
import { frame, state } from '../samples.ts'

const text = { en: 'Text', 'zh-CN': '文字' }
const harmed = { kind: 'harmed', harm: { key: 'linearizable.illegal', values: {} } } as const
const prevented = { kind: 'prevented', reason: null } as const

/** Shows a run at the end of a demonstration, and returns the runs that are offered for comparison. */
function pairAfter(runId: string, protocol: string, rule: string, outcome: DemonstrationOutcome) {
  const store = useDemonstration()
  const lastStep = { step: 1, stepCount: 1, say: text, isWaiting: false, statements: [], movedUs: 0 }
  const demonstration = { protocol, rule, when: text, hasRule: outcome === prevented, ...lastStep, outcome }
  useSession().handleFrames(frame({ state: state({ runId, phase: 'paused', demonstration }) }))
  return store.pair
}

test.each([
  ['another rule', 'raft', 'second'],
  ['another protocol', 'paxos', 'first'],
  ['the same rule', 'raft', 'first'],
])('a later demonstration of %s offers the comparison of its own two runs', (_, protocol, rule) => {
  installApp()
  expect(pairAfter('a', 'raft', 'first', harmed)).toBeNull()
  expect(pairAfter('b', 'raft', 'first', prevented)).toEqual({ left: 'a', right: 'b' })
  expect(pairAfter('c', protocol, rule, harmed)).toBeNull()
  expect(pairAfter('d', protocol, rule, prevented)).toEqual({ left: 'c', right: 'd' })
})

test('runs of different rules or protocols are not offered for comparison', () => {
  installApp()
  pairAfter('a', 'raft', 'first', harmed)
  expect(pairAfter('b', 'raft', 'second', prevented)).toBeNull()
  expect(pairAfter('c', 'paxos', 'first', prevented)).toBeNull()
})
