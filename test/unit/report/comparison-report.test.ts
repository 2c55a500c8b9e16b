import { expect, test } from 'vitest'
import { compareRows } from '../../../src/core/comparison/comparison.ts'
import type { SampleRun } from '../../../src/core/comparison/sample-run.ts'
import { comparisonBlocks } from '../../../src/core/report/comparison/comparison-results.ts'
import { columnAxis, layoutDots } from '../../../src/core/report/comparison/dot-plot.ts'
import { rowViews } from '../../../src/core/report/comparison/row-views.ts'
import { writeHtml } from '../../../src/core/report/html.ts'
import { writeMarkdown } from '../../../src/core/report/markdown.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { sampleRun } from '../../../src/host/campaigns/sample-run.ts'
import { parseExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { mode, rowOf } from '../comparison/compared-rows.ts'

const comparison = compareRows([
  rowOf(mode('asynchronous'), () => ({ data: 'writes', amount: 3, latencyP50Ms: 8 }), 1),
  { ...rowOf(mode('synchronous'), undefined, 0), problem: verbatim('Too few nodes') },
])

function reportWith(samples: SampleRun[]) {
  const reported = {
    comparison,
    conclusion: { headline: [], details: [], warnings: [] },
    names: ['First', 'Second'].map((name) => ({ name, gloss: '' })),
    samples,
    headings: ['First', 'Second'],
  }
  const sections = [{ title: null, blocks: comparisonBlocks(reported, 'en') }]
  return { title: '', subtitle: '', byline: '', footer: '', sections }
}

test('a comparison’s report gives a row’s figures, or else why it could not be run', () => {
  const markdown = writeMarkdown(reportWith([]))
  expect(markdown).toMatch(/^\| First \| No, 3 lost \| 100\.0 % \| 8\.0 ms \|$/m)
  expect(markdown).toMatch(/^\| Second \| Too few nodes \| +\| +\|$/m)
  expect(markdown, 'a table has no dots').toMatch(/^\*\*Figure 1\.\*\* Figures are medians\.$/m)
})

test('the curves of a row’s run have a caption only where they are drawn', async () => {
  const experiment = parseExperiment('{ "name": "x", "protocol": "raft", "seed": 7, "durationSeconds": 1 }')
  const report = reportWith([await sampleRun(experiment)])
  expect(writeHtml(report, 'en')).toMatch(/Figure 2\..*one run of each row, with seed 7/)
  expect(writeMarkdown(report)).not.toMatch(/Figure 2|one run of each row/)
})

test('the rows show every figure that the conclusion names, and what a guarantee rests on', () => {
  const costly = (seed: number) => ({ inDoubtMsMax: seed === 1 ? 4000 : 0, latencyP50Ms: 9 })
  const rows = [{ ...rowOf(mode('a'), costly), assumption: 'delay' as const }, rowOf(mode('b'))]
  const names = rows.map(() => ({ name: '', gloss: '' }))
  expect(
    rowViews(compareRows(rows), names, 'en')[0]!.cells.map(({ text, remark }) => [text, remark]),
  ).toEqual([
    ['Yes, in all 20', 'guaranteed if delay is bounded'],
    ['100.0 %', ''],
    ['Up to 4.0 s, in 1 of 20', 'Median latency: 9.0 ms'],
  ])
})

test('stale reads that the conclusion names are shown beside the answer about data', () => {
  const rows = [14, 0].map((staleReads) => rowOf(mode(String(staleReads)), () => ({ staleReads })))
  const names = rows.map(() => ({ name: '', gloss: '' }))
  expect(rowViews(compareRows(rows), names, 'en')[0]!.cells[0]!.remark).toBe(
    'guaranteed, apart from stale reads · Stale reads: 14',
  )
})

test('an axis has a tick in its middle, unless that would be a fraction of a lost write', () => {
  expect(columnAxis(comparison, 'cost', 'en').ticks).toEqual([0, 4, 8])
  expect(columnAxis(comparison, 'data', 'en').ticks).toEqual([0, 3])
  const four = compareRows([rowOf(mode('asynchronous'), () => ({ data: 'writes', amount: 4 }), 1)])
  expect(columnAxis(four, 'data', 'en').ticks).toEqual([0, 2, 4])
})

test('the dots of many equally bad runs stay inside their plot, and at their value', () => {
  const dots = Array.from(
    { length: 40 },
    (_, seed) => ({ value: seed < 20 ? 7.5 : 8, seed, count: 1, data: 'safe' }) as const,
  )
  const axis = columnAxis(comparison, 'cost', 'en')
  const plot = { measure: 'latencyP50Ms', isHistogram: false, isWorse: false, description: '' } as const
  const { marks } = layoutDots({ ...plot, dots, axis, width: 160, height: 74 })
  // A dot is 7 pixels wide.
  expect(Math.max(...marks.map(({ x }) => x))).toBeLessThanOrEqual(160 - 7 / 2)
  expect(Math.min(...marks.map(({ y }) => y))).toBeGreaterThanOrEqual(7 / 2)
  expect(new Set(marks.map(({ x, y }) => `${x} ${y}`)).size).toBe(40)
  // The axis has 12 pixels of margin, and a stack collects the values within 4 pixels.
  for (const { x, dot } of marks)
    expect(Math.abs(x - 12 - (136 * dot.value) / axis.ticks.at(-1)!)).toBeLessThanOrEqual(4)
})
