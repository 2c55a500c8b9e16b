import { expect, test } from 'vitest'
import { SearchIndex } from '../../../src/renderer/kit/search/search-index.ts'
import { search } from '../../../src/renderer/kit/search/search.ts'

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

function indexOf(texts: readonly string[], index = new SearchIndex()): SearchIndex {
  Array.from(index.update(texts.map((text, i) => ({ id: `${i}`, names: [], details: [text] }))))
  return index
}

test.each([
  ['a rare word outranks a common one', 'which node votes', ['node one', 'node two', 'it votes'], '2'],
  ['another form of a word matches', 'retries please', ['retro', 'retried'], '1'],
  ['an unfinished last word matches', 'what is byzan', ['crash', 'Byzantine'], '1'],
  ['a Chinese sentence is split into words', '为什么ＲＡＦＴ需要选举', ['Raft 的日志', '选举在Raft中'], '1'],
  ['the form of a question counts for nothing', 'what is a quorum', ['What is a leader?', 'quorum'], '1'],
  ['a query of such words alone matches nothing', 'what is it', ['quorum', 'What is it'], undefined],
  ['so does one that the dictionary joins', '这个到底是为什么呢', ['到底是 100 还是 90'], undefined],
  ['a term that begins with such a word matches', '到底是不一致吗', ['到底是', '不一致'], '1'],
  ['the pieces of a contraction match nothing', "what’s 1 doesn't", ['s t 1 doesn'], undefined],
  ['a lone Chinese character matches nothing', '式 和 也', ['分布式和也'], undefined],
  ['a Chinese word of one character matches', '锁 式', ['分布式', '加锁'], '1'],
  ['another name of a thing matches, in any language', '协调者挂了', ['leader', 'The coordinator dies'], '1'],
  ['a variable’s name is one word', 'votedFor', ['voted', 'votedFor'], '1'],
  ['a formula of single letters is a name', '为什么 R+W>N', ['node', 'R + W > N'], '1'],
  ['a query about something else finds nothing', 'bitcoin mining node', ['node', 'node'], undefined],
  ['unknown words match nothing', 'constructor [', ['anything'], undefined],
])('in the index, %s', (_title, query, texts, first) => {
  expect(indexOf(texts).search(query)[0]).toBe(first)
})

test.each(['durability', 'replication', 'linearizable', 'retries', '领导者'])(
  'the index finds “%s” at each keystroke',
  (word) => {
    const index = indexOf(['quorum', word])
    for (let length = 1; length <= word.length; length++)
      expect(index.search(word.slice(0, length)), word.slice(0, length)).toEqual(['1'])
  },
)

test('one rare word outweighs three common ones', () => {
  const common = Array.from({ length: 30 }, (_, i) => `node time vote ${i}`)
  expect(indexOf(['redlock', ...common]).search('redlock node time vote')[0]).toBe('0')
})

test('an item for special readers is found only by a query that asks for it', () => {
  const index = new SearchIndex()
  Array.from(index.update([{ id: 'a', names: [], details: ['grade odd points'], askedBy: /grade/ }]))
  expect([index.search('odd points'), index.search('grade odd points')]).toEqual([[], ['a']])
})

test('of a pasted page, the beginning is searched for', () => {
  const page = 'quorum '.repeat(100) + 'lease '.repeat(100_000)
  expect([indexOf(['lease', 'quorum']).search(page), found(page, 'lease', 'quorum')]).toEqual([
    ['1'],
    ['quorum'],
  ])
})

test('the index forgets texts that have changed or gone', () => {
  const index = indexOf(['lease'], indexOf(['clock', 'disk']))
  expect([index.search('clock disk'), index.search('lease')]).toEqual([[], ['0']])
})
