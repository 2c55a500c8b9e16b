import { expect, test } from 'vitest'
import { linkBlock } from '../../../src/core/report/outline/outline.ts'
import { renderReport } from '../../../src/core/report/report.ts'
import { linkedFingerprint, linkedText, printedLink } from '../../../src/host/experiments/experiment-link.ts'
import { sampleDocument } from './sample-document.ts'

const about = { author: 'A', question: 'Q', prediction: 'P', conclusion: 'C' }
const headingsOf = (markdown: string) => markdown.match(/(?<=^## ).*/gm)!

test.each([
  ['en', ['1 Question', '2 Set-up', '3 Results', '4 What happened', '5 Conclusion']],
  ['zh-CN', ['一 实验目的', '二 实验环境与步骤', '三 实验结果', '四 过程分析', '五 实验结论']],
] as const)(
  'a report in %s has the evidence between the question and the conclusion',
  (language, headings) => {
    const markdown = renderReport({ ...sampleDocument(), about, notes: 'N' }, 'md', language)
    expect(headingsOf(markdown).slice(0, -1)).toEqual(headings)
    expect(markdown).toContain(`\n\nN\n\n## ${headings[4]}\n\nC\n\n`)
  },
)

test('a section that the author left empty has no heading and no number', () => {
  const markdown = renderReport({ ...sampleDocument(), verdicts: [], notes: ' ' }, 'md', 'en')
  expect(headingsOf(markdown).slice(0, -1)).toEqual(['1 Set-up', '2 Results', '3 What happened'])
})

test('a printed link opens as a PDF viewer copies it: in lines, and without a hyphen at the end of one', () => {
  for (let seed = 1; seed <= 100; seed++) {
    const experiment = { ...sampleDocument().experiment, seed, notes: '' }
    const { lines } = linkBlock('', printedLink(experiment, '0123456789abcd')!) as { lines: string[] }
    const copied = `Link ${lines.join('\n')}\nPaste the link`.replaceAll('-\n', '')
    expect(lines.length).toBeGreaterThan(1)
    expect(JSON.parse(linkedText(copied)!)).toEqual(experiment)
    expect(linkedFingerprint(copied)).toBe('01234567')
  }
})
