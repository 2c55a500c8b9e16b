import { expect, test } from 'vitest'
import { problemText } from '../../../../../src/tools/histories/core/history/history-problem.ts'
import { formatText } from '../../../../../src/core/text/format.ts'

test('a parse error includes its position and truncates very long names', () => {
  const problem = { line: 3, column: 7, found: 'the end of a write', expected: 'that of a read' }
  const text = (value: typeof problem): string => formatText(problemText(value), 'en')
  expect(text(problem)).toBe('line 3, column 7: found the end of a write, expected that of a read.')
  const message = text({ ...problem, found: 'a'.repeat(5_000), expected: 'b'.repeat(5_000) })
  expect(message).toMatch(/^line 3, column 7: found a+…, expected b+…\.$/)
  expect(message.length).toBeLessThan(700)
})
