import { expect, test } from 'vitest'
import { memoryChanges } from '../../../src/core/lab/run/memory-changes.ts'
import type { NodeView } from '../../../src/core/model/display/node-view.ts'

const viewWith = (values: Record<string, string>) =>
  ({
    role: 'raft.role.follower',
    leads: false,
    facts: Object.entries(values).map(([label, value]) => ({ label, value })),
    store: {},
  }) as unknown as NodeView

test('a variable is kept, changed, or forgotten if the restart gave it its initial value again', () => {
  const before = viewWith({ term: '2', vote: 'n1', commit: '5', unused: '0' })
  const after = viewWith({ term: '2', vote: 'n3', commit: '0', unused: '0' })
  expect(memoryChanges(before, after).map(({ label, kind }) => `${label.key} ${kind}`)).toEqual([
    'term kept',
    'vote changed',
    'commit forgotten',
  ])
})
