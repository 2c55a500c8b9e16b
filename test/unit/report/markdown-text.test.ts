import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import {
  historyReport,
  type HistoryReportInput,
} from '../../../src/tools/histories/core/report/history-report.ts'
import { markdownLine, markdownParagraphs } from '../../../src/core/report/markdown-text.ts'
import { renderedText } from '../cli/rendered-markdown.ts'

const pieces = [
  ...'\\`*_[]()<>|#&~$!-+=:.@ a1中'.split(''),
  ...['<b>', '<!--', '&amp;', '```', '---', '1. ', 'http://a.org/', 'www.a.org/', 'a@b.org'],
]
const line = fc
  .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 8 })
  .map((parts) => parts.join('').trim())
  .filter((text) => text !== '')
const seeded = { seed: 1, numRuns: 2_000 }

test('a line renders as typed in a paragraph, a heading, a list and a table', async () => {
  await fc.assert(
    fc.property(line, (text) => {
      const escaped = markdownLine(text)
      for (const markdown of [escaped, `# ${escaped}`, `- ${escaped}`, `| ${escaped} |\n| --- |`])
        expect(renderedText(markdown).trim()).toBe(text)
    }),
    seeded,
  )
})

test('several lines keep their breaks', async () => {
  await fc.assert(
    fc.property(fc.array(line, { minLength: 1, maxLength: 3 }), (lines) => {
      expect(renderedText(markdownParagraphs(lines.join('\r\n'))).trim()).toBe(lines.join('\n'))
    }),
    seeded,
  )
  expect(renderedText(markdownParagraphs('a\n\n    b'))).toBe(`a\n${'\u00a0'.repeat(4)}b\n`)
})

test('the report of a history shows names and values as typed', () => {
  const operation = {
    index: 0,
    process: 0,
    f: 'write',
    key: '__meta__',
    input: '<none>',
    output: 'a|b\\',
    call: 0,
    return: 1,
    outputKnown: true,
    outcome: 'ok',
  }
  const verdict = {
    check: 'linearizable',
    answer: 'illegal',
    sentence: textFor('read <b> twice'),
    witness: { operations: [0], events: [], reasons: [textFor('2*3*4')] },
  }
  const input = {
    name: '<!-- a_b_.csv',
    format: 'csv',
    model: 'kv',
    operationCount: 1,
    operations: [operation],
    verdicts: [verdict],
  }
  const rendered = renderedText(historyReport(input as unknown as HistoryReportInput, 'md', 'en'))
  for (const text of ['<!-- a_b_.csv', 'read <b> twice', '2*3*4', '"__meta__"', '"<none>"', '"a|b\\\\"'])
    expect(rendered).toContain(text)
})
