import { expect, test } from 'vitest'
import { h } from 'vue'
import TermText from '../../../src/renderer/kit/prose/TermText.vue'
import { mounted } from '../mounted.ts'

test.each([
  ['en', 'Availability fell in term 2, and term 3 had a quorum.', ['Availability', 'term', 'quorum']],
  ['en', 'The termination protocol determines a long-term outcome.', []],
  ['zh-CN', 'n3 在任期 2 获得法定人数。', ['任期', '法定人数']],
] as const)('glossary terms are marked once, as whole words: %s, %s', (language, text, terms) => {
  const sentence = mounted({ render: () => h('p', h(TermText, { text })) }, {}, language)
  expect(sentence.text()).toBe(text)
  expect(sentence.findAll('.term').map((term) => term.text())).toEqual(terms)
})
