import { expect, test } from 'vitest'
import { markMatch } from '../../../src/renderer/screens/manual/mark-match.ts'

test.each([
  ['WALLCLOCK', ['wallClock']],
  ['nowhere wallclock', ['wallClock']],
  ['types', []],
  ['elsewhere', []],
  ['', []],
])('a search for "%s" marks only its match in the text of the section', (query, marked) => {
  const page = document.createElement('article')
  page.innerHTML =
    '<h1 data-section="a">Types</h1><pre><code>types: now(), wallClock(), <mark>earlier</mark></code></pre>' +
    '<h2 data-section="a.b">Next</h2><p>elsewhere</p>'
  const text = page.textContent
  markMatch(page.firstElementChild!, query)
  expect([...page.querySelectorAll('mark')].map((mark) => mark.textContent)).toEqual(marked)
  expect(page.textContent).toBe(text)
})
