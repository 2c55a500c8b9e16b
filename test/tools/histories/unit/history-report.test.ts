import { expect, test } from 'vitest'
import { noWitness } from '../../../../src/core/model/verdict.ts'
import { historyReport } from '../../../../src/tools/histories/core/report/history-report.ts'
import { verbatim } from '../../../../src/core/text/catalogue-text.ts'

const input = {
  ...{
    name: 'a <b>.csv',
    format: 'csv',
    model: 'register',
    operationCount: 0,
    operations: [],
    clock: 'real',
  },
  verdicts: [
    { check: 'linearizable', answer: 'ok', sentence: verbatim('An order exists'), witness: noWitness },
  ],
  notes: [verbatim('Line 3 was skipped')],
}

test.each(['md', 'html', 'json'] as const)("a history's %s report has the notes on its reading", (format) => {
  const report = historyReport(input, format, 'en')
  for (const text of ['An order exists', 'Line 3 was skipped']) expect(report).toContain(text)
  if (format !== 'json') expect(report).not.toContain('<b>')
})

test("a history's counterexample has the times of its sentences, and says which operations it lacks", () => {
  const common = { key: null, input: null, output: null, outputKnown: true }
  const operations = [
    {
      ...common,
      index: 0,
      process: 'p0',
      f: 'write',
      input: 1,
      call: 1_500,
      return: Infinity,
      outcome: 'info',
    },
    { ...common, index: 1, process: 'p1', f: 'read', call: 2_000_000, return: 2_010_000, outcome: 'ok' },
  ]
  const verdict = {
    ...input.verdicts[0],
    answer: 'illegal',
    witness: { ...noWitness, operations: [0, 1, 7] },
  }
  const report = historyReport({ ...input, clock: 'us', operations, verdicts: [verdict] }, 'md', 'en')
  for (const line of [
    '## Linearizability violated',
    '| Index | Process | Operation | Argument | Result | Invoked | Returned | Outcome |',
    '| T0 | p0 | write | 1 | – | 0.001500 s | – | info |',
    '| T1 | p1 | read | – | null | 2.000 s | 2.010 s | ok |',
    'The table has 2 of the 3 operations in the counterexample.',
  ])
    expect(report.replaceAll('\u00a0', ' ').split('\n')).toContain(line)
})

test("a history's report has the command that repeats the check with the user's options", () => {
  const options = { checks: null, level: null, initial: 'no value', clockSkewMs: 5, numbers: 'text' }
  const report = historyReport({ ...input, options }, 'md', 'en')
  expect(report).toMatch(
    /^faultline check FILE --model register --initial ['"]no value['"] --clock-skew 5ms --mapping mapping\.json$/m,
  )
  expect(JSON.parse(/```json\n([^`]*)```/.exec(report)![1]!)).toMatchObject({ numbers: 'text' })
})
