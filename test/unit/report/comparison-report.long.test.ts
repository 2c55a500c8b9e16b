import { expect, test } from 'vitest'
import { compareRows, type Comparison } from '../../../src/core/comparison/comparison.ts'
import { wordedYear } from '../../../src/core/comparison/year/worded-year.ts'
import { comparisonBlocks } from '../../../src/core/report/comparison/comparison-results.ts'
import { layoutDots, serviceAxis } from '../../../src/core/report/comparison/dot-plot.ts'
import { rowViews } from '../../../src/core/report/comparison/row-views.ts'
import { writeHtml } from '../../../src/core/report/html.ts'
import { writeMarkdown } from '../../../src/core/report/markdown.ts'
import { reportOutline } from '../../../src/core/report/outline/report-outline.ts'
import { slideBlocks } from '../../../src/core/report/outline/slide-blocks.ts'
import { emptyReportTexts, newPart } from '../../../src/core/report/saved-report.ts'
import { iconAt } from '../../../src/core/report/result/icons.ts'
import { markupText } from '../../../src/core/report/result/markup.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { parseExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { mode, rowOf } from '../comparison/compared-rows.ts'
import { planOf, sandbox, tableOf } from '../comparison/fault-tables.ts'

const comparison = compareRows([
  rowOf(mode('asynchronous'), () => ({ data: 'writes', amount: 3, latencyP50Ms: 8 }), 1),
  { ...rowOf(mode('synchronous'), undefined, 0), problem: verbatim('Too few nodes') },
])

const crash = { kind: 'crash', target: 'n1', atMs: 400, untilMs: 800 }
const experiment = parseExperiment(
  JSON.stringify({ name: 'x', protocol: 'raft', durationSeconds: 1, faults: [crash] }),
)
const namesOf = (...names: string[]) => names.map((name) => ({ name, gloss: '' }))

function reportOf(compared: Comparison, own = experiment, details: string[] = []) {
  const conclusion = { headline: [], details, warnings: [], notes: [] }
  const blocks = comparisonBlocks(
    { experiment: own, comparison: compared, conclusion, names: namesOf('First', 'Second') },
    'en',
  )
  return { title: '', subtitle: '', byline: '', footer: '', sections: [{ title: null, blocks }] }
}

test('a comparison’s report gives a row’s figures, or else why it could not be run', () => {
  const markdown = writeMarkdown(reportOf(comparison))
  expect(markdown).toMatch(/^\| First \| No \(3 lost\) \| 100\.0 % \| 8\.0 ms \(4 messages\) \|$/m)
  expect(markdown).toMatch(/^\| Second \| Too few nodes \| +\| +\|$/m)
})

test('a report draws the faults above each row’s mean curves, and gives the mean of its runs', () => {
  const curvesOf = (isDown: boolean) => ({
    endUs: 1_000_000,
    served: [{ fromUs: 0, value: isDown ? 0 : 1 }],
    consistent: [],
    faulty: [],
    wrongUs: [],
  })
  const uneven = rowOf(mode('a'), (seed) => ({
    availability: seed <= 9 ? 0 : 1,
    curves: curvesOf(seed <= 9),
  }))
  const report = reportOf(compareRows([uneven, rowOf(mode('b'))]))
  expect(writeHtml(report, 'en')).toMatch(/Crash of n1.*First.*55\.0\s%.*A dot is a run/s)
  expect(writeMarkdown(report), 'a table has no dots').not.toMatch(/A dot|curves/i)
  expect(writeMarkdown(report)).toContain('Figures cover all runs.')
})

test('the rows show blocking, and what a guarantee rests on', () => {
  const costly = (seed: number) => ({ inDoubtMsMax: seed === 1 ? 4000 : 0, latencyP50Ms: 9 })
  const rows = [{ ...rowOf(mode('a'), costly), assumption: 'delay' as const }, rowOf(mode('b'))]
  const { cells } = rowViews(compareRows(rows), namesOf('', ''), 'en')[0]!
  expect(cells.map(({ text, remarks }) => [text, ...remarks])).toEqual([
    ['Yes', 'guaranteed if delay is bounded'],
    ['100.0 %', 'in doubt in 1 of 20, for up to 4.0 s'],
    ['9.0 ms', '4 messages'],
  ])
})

test('stale reads that the headline names are shown beside the answer about data', () => {
  const rows = [14, 0].map((staleReads) => rowOf(mode(String(staleReads)), () => ({ staleReads })))
  expect(rowViews(compareRows(rows), namesOf('', ''), 'en')[0]!.cells[0]!.remarks).toEqual([
    'guaranteed, apart from stale reads',
    'Stale reads: 14',
  ])
})

test('the dots of many equally bad runs stay inside their plot, and at their value', () => {
  const dots = Array.from(
    { length: 40 },
    (_, seed) => ({ measure: 'lostMs', value: seed < 20 ? 50 : 100, seed, count: 1, data: 'safe' }) as const,
  )
  const axis = serviceAxis(comparison, 'en')
  expect([axis.ticks[0], axis.ticks.at(-1)]).toEqual([0, 100])
  const { marks } = layoutDots({ dots, axis, width: 160, height: 44, isHistogram: false, description: '' })
  // A dot is 5 pixels wide.
  expect(Math.max(...marks.map(({ x }) => x))).toBeLessThanOrEqual(160 - 5 / 2)
  expect(Math.min(...marks.map(({ y }) => y))).toBeGreaterThanOrEqual(5 / 2)
  expect(new Set(marks.map(({ x, y }) => `${x} ${y}`)).size).toBe(40)
  // The axis has 4 pixels of margin, and a stack collects the values within 3 pixels.
  for (const { x, dot } of marks) expect(Math.abs(x - 4 - 1.52 * dot.value)).toBeLessThanOrEqual(3)
})

test('a row gives no messages once its service has stopped', () => {
  const rows = [rowOf(mode('a')), rowOf(mode('b'), () => ({ finalOutageMs: 2000 }))]
  const views = rowViews(compareRows(rows), namesOf('', ''), 'en')
  expect(views.map(({ cells }) => cells[2]!.remarks)).toEqual([['4 messages'], []])
})

test('a table of faults is printed with the row’s set-up, and a reason for each cell', () => {
  const report = reportOf(tableOf(planOf(['raft'], ['other-crash', 'majority-down'], 1)))
  const words =
    /Another node crashes.*A majority is down.*5 nodes, deadline 200 ms.*3 clients.*400 ms.*No effect.*4 connected, 3 needed.*Down until repair.*2 connected, 3 needed/s
  for (const text of [writeMarkdown(report), writeHtml(report, 'en')])
    expect(text.replace(/\s/g, ' ')).toMatch(words)
})

test('each fault of a table has a paragraph of its own', () => {
  const table = tableOf(planOf(['raft'], ['other-crash'], 1))
  expect(writeMarkdown(reportOf(table, experiment, ['One.', 'Two.']))).toContain('One.\n\nTwo.')
  expect(writeMarkdown(reportOf(comparison, experiment, ['One.', 'Two.']))).toContain('One. Two.')
})

test('a year is printed with each row’s downtime, its assumptions and all its arithmetic', () => {
  const own = { ...sandbox, year: { node: { failures: 4, repairHours: 4 } } }
  const table = tableOf(planOf(['raft'], ['leader-crash', 'other-crash'], 1, own))
  const { assumptions, rows } = wordedYear(table, own, 'en')!
  const parts = rows[0]!.parts.flatMap(({ title, text, arithmetic }) => [title, text, ...arithmetic])
  const expected = [...assumptions, rows[0]!.text, ...rows[0]!.remarks, ...rows[0]!.arithmetic, ...parts]
  expect(rows[0]!.downtimeSeconds).toBeGreaterThan(0)
  const report = reportOf(table, own)
  for (const text of [writeMarkdown(report).replaceAll('\\', ''), writeHtml(report, 'en')])
    expect(expected.filter((line) => !text.replaceAll('&lt;', '<').includes(line))).toEqual([])
  expect(writeMarkdown(reportOf(table))).not.toContain('a year')
})

test('with a year, the author’s caption and the slide still belong to the table of faults', () => {
  const own = { ...sandbox, year: { node: { failures: 4, repairHours: 4 } } }
  const results = reportOf(tableOf(planOf(['raft'], ['leader-crash'], 1, own)), own).sections[0]!.blocks
  const part = { ...newPart({ kind: 'comparison', campaign: 'a' }, 'A table', { results }), caption: 'Mine' }
  const markdown = writeMarkdown(reportOutline({ date: '', texts: emptyReportTexts, parts: [part] }, 'en'))
  expect(markdown.match(/\w+ \d(?=\..*Mine)/g)).toEqual(['Figure 1'])
  expect(slideBlocks(part.content)).toMatchObject([
    { kind: 'figure' },
    { kind: 'columns', header: ['Downtime a year'] },
    { kind: 'paragraph', text: expect.stringMatching(/\b4\b.*\b4\sh/) },
    { kind: 'figure' },
  ])
})

test('delays that last for the whole run get no bar, and a fault’s bar has its name and no bolt', () => {
  const pairs = ['n1>n2', 'n1>n3', 'n2>n1', 'n2>n3', 'n3>n1', 'n3>n2']
  const delays = pairs.map((links) => ({ kind: 'delay', links, meanMs: 20, atMs: 0, untilMs: null }))
  const faults = [...delays, crash, { ...delays[0], meanMs: 70, atMs: 450, untilMs: 600 }]
  const own = parseExperiment(JSON.stringify({ name: 'x', protocol: 'raft', durationSeconds: 1, faults }))
  const curves = { endUs: 1_000_000, served: [], consistent: [], faulty: [], wrongUs: [] }
  const html = writeHtml(reportOf(compareRows([rowOf(mode('a'), () => ({ curves }))]), own), 'en')
  expect(html).not.toMatch(/20\sms delay/)
  expect(html).toMatch(/70\sms delay/)
  expect(html).toMatch(/delay from n1 to n2</)
  expect(html).toContain('Crash of n1')
  expect(html).not.toContain(/ d="([^"]+)"/.exec(markupText(iconAt('bolt', 'fault', 0, 0, 13)))![1])
})

test('a report marks the user’s own run with its figure, in the own row alone', () => {
  const rows = compareRows([rowOf(mode('a')), { ...rowOf(mode('b')), isOwn: true }])
  const conclusion = { headline: [], details: [], warnings: [], notes: [] }
  const ownRun = { lostMs: 1234, isLive: true }
  const blocks = comparisonBlocks(
    { experiment, comparison: rows, conclusion, names: namesOf('First', 'Second'), ownRun },
    'en',
  )
  const report = { ...reportOf(rows), sections: [{ title: null, blocks }] }
  expect(writeMarkdown(report).match(/^.*your live run: 1\.2\ss.*$/gm)).toEqual([
    expect.stringMatching(/^\| Second/),
  ])
  expect(writeHtml(report, 'en').match(/data-own-run/g)).toHaveLength(1)
  expect(writeHtml(reportOf(rows), 'en')).not.toContain('your live run')
})
