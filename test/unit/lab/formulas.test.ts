import { expect, test } from 'vitest'
import { fillPlaceholders, placeholdersIn } from '../../../src/core/lab/run/facts.ts'
import { formulasIn } from '../../../src/core/lab/display/formulas.ts'

test.each([
  ['It costs $5 or $10, and $$x$$ is text.', []],
  ['Both \\(a_1\\) and \\(f(x)\\).', ['a_1', 'f(x)']],
  ['Before\n\\[\na \\\\ b\n\\]\nafter', ['\na \\\\ b\n']],
  ['Markdown escapes as in \\[1\\] stay.\n\\[1\\] Lamport \\[2\\]', []],
  ['Code: `\\(x\\)`, and\n```\n\\[y\\]\n```', []],
  ['An escaped backslash: \\\\(x\\\\)', []],
])('%j has the formulas %j', (text, formulas) => {
  expect(formulasIn(text).map(({ tex }) => tex)).toEqual(formulas)
})

test('braces in a formula are not placeholders', () => {
  const text = '{nodes} nodes need \\(\\frac{nodes}{k}\\)'
  expect(placeholdersIn(text)).toEqual(['nodes'])
  expect(fillPlaceholders(text, 'en', { facts: { nodes: 5 }, others: {}, format: () => '' })).toBe(
    '5 nodes need \\(\\frac{nodes}{k}\\)',
  )
})

test('an availability of 99.99 is not rounded', () => {
  expect(fillPlaceholders('{up}', 'en', { facts: { up: 99.99 }, others: {}, format: () => '' })).toBe('99.99')
})
