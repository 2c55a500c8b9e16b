import { expect, test } from 'vitest'
import { search } from '../../src/renderer/kit/search.ts'

const found = (query: string, ...names: string[]): string[] =>
  search(query, names, (name) => ({ names: [name], details: [] })).map(({ item }) => item)

test.each([
  ['Time-out', 'timeout'],
  ['time out', 'Timeout'],
  ['timeout', 'a time‑out fires'],
  ['split-brain', 'Split brain'],
  ['ＣＡＰ', 'CAP theorem'],
  ['slow PBFT', 'PBFT: slow primary'],
  ['lineariz', 'Linearizability'],
  ['一致性', '最终一致性'],
  ['R+W>N', 'Dynamo: R + W > N'],
  ['(2PC)', 'Two-phase commit (2PC)'],
])('“%s” finds “%s”', (query, name) => {
  expect(found(query, name)).toEqual([name])
})

test.each([
  ['cap', 'escape'],
  ['slow raft', 'PBFT: slow primary'],
  ['.*', 'anything'],
  ['[', 'anything'],
])('“%s” does not find “%s”', (query, name) => {
  expect(found(query, name)).toEqual([])
})

test('a blank query lists everything in order', () => {
  expect(found(' - ', 'b', 'a')).toEqual(['b', 'a'])
})

test('an equal name ranks first, then a containing name, scattered words and descriptions', () => {
  const items = [
    { names: ['other'], details: ['a stale read'] },
    { names: ['read', 'stale'], details: [] },
    { names: ['stale reads'], details: [] },
    { names: ['other', 'stale read'], details: [] },
    { names: ['stale read'], details: [] },
  ]
  expect(search('stale read', items, (item) => item).map(({ item }) => item)).toEqual(items.toReversed())
})
