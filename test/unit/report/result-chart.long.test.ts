import { describe, expect, test } from 'vitest'
import { noOutcomes } from '../../../src/core/measure/availability/request-counts.ts'
import { measure } from '../../../src/core/measure/measures.ts'
import { interventionResult } from '../../../src/core/narrative/intervention-text.ts'
import { serviceAnswer } from '../../../src/core/narrative/result/service-answer.ts'
import { interventionBars, type ChartFault } from '../../../src/core/report/result/chart-faults.ts'
import { curveRows } from '../../../src/core/report/result/chart-rows.ts'
import { layoutChart, type ChartOptions } from '../../../src/core/report/result/chart.ts'
import { markupText } from '../../../src/core/report/result/markup.ts'
import { textFor } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { small, textWidth } from '../../../src/core/text/text-width.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { TraceScript } from '../measure/trace-script.ts'

/** Sent at, ended at (both in ms), and whether it was answered. By default, each has a client of its own. */
type Request = readonly [number, number, boolean, client?: string]

function chartOf(
  requests: readonly Request[],
  faults: ChartFault[] = [],
  options: Partial<ChartOptions> = {},
) {
  const operation = { f: 'read', key: 'x' }
  const events = requests
    .flatMap(([from, until, isAnswered, client], i) => {
      const common = { client: client ?? `c${i + 1}`, process: i, op: i + 1, operation }
      const outcome = isAnswered ? 'ok' : 'info'
      return [
        { ...common, kind: 'invoked', timeUs: from * 1000 },
        { ...common, kind: 'completed', timeUs: until * 1000, outcome, value: null, reason: null },
      ]
    })
    .sort((a, b) => a.timeUs - b.timeUs)
    .map((event, seq) => ({ ...event, seq })) as unknown as TraceEvent[]
  const measures = measure(events, { deadlineMs: 100 })
  const run = { measures, result: null, verdicts: null, faults, endUs: 10_000_000 }
  return layoutChart(run, { width: 1172, language: 'en', ...options })
}

/** The number of outlines of that class in the plot, which comes before the legend. */
function outlinesOf(svg: string, state: string): number {
  const plot = svg.slice(svg.indexOf('</defs>'))
  return new RegExp(`class="${state}" d="([^"]*)"`).exec(plot)![1]!.split('M').length - 1
}

const fault = (id: number, fromMs: number, more: Partial<ChartFault> = {}): ChartFault => ({
  id: `f${id}`,
  ids: [`f${id}`],
  label: `Fault ${id}`,
  fromUs: fromMs * 1000,
  untilUs: fromMs * 1000 + 500_000,
  state: 'unblamed',
  remark: null,
  ...more,
})

const dataOf = (state: string, staleReads: number, lostWrites: number) =>
  ({ state, staleReads, lostWrites, checks: [], lead: textFor('data.safe'), detail: null }) as never

const last: Request = [9_900, 9_990, true]
const steady = (fromMs: number): Request[] =>
  Array.from({ length: 20 }, (_, i) => [fromMs + 50 * i, fromMs + 50 * i + 5, true, 'c1'])

describe('The chart of a result', () => {
  const requests: Request[] = [
    [10, 20, true],
    [1_010, 1_110, true],
    [1_020, 1_121, true],
    [1_030, 3_030, false],
    [2_000, 2_900, true],
    last,
  ]

  test('draws one brick for each request', () => {
    const svg = markupText(chartOf(requests).draw())
    expect(['on-time', 'slow', 'unanswered'].map((state) => outlinesOf(svg, state))).toEqual([3, 2, 1])
  })

  test('ends the brick of an unanswered request when its client gave up, with a cross inside it', () => {
    const chart = chartOf([[10, 20, true], [5_000, 7_000, false], last])
    const plot = markupText(chart.draw()).split('</defs>')[1]!
    const numbersOf = (pattern: RegExp): number[] => pattern.exec(plot)!.slice(1).map(Number)
    const [x, top, width, radius, height] = numbersOf(
      /class="unanswered" d="M([\d.]+) ([\d.]+)h([\d.]+)q([\d.]+)[^v]*v([\d.]+)/,
    )
    expect(chart.frame.timeAt(x + width + radius) / 1e6).toBeCloseTo(7, 1)
    // A gap keeps it apart from the next brick.
    expect(x + width + radius).toBeLessThan(chart.frame.x(7e6))
    const [crossTop] = numbersOf(/class="brick-mark[^"]*" d="M[\d.]+ ([\d.]+)/)
    expect(crossTop).toBeGreaterThan(top)
    expect(crossTop).toBeLessThan(top + radius + height)
  })

  test('starts the brick of the first answer on time where the outage ends', () => {
    const before = Array.from({ length: 20 }, (_, i): Request => [50 * i, 50 * i + 5, true, 'c1'])
    const chart = chartOf([...before, [1_000, 2_150, true, 'c1'], [2_160, 2_170, true], last])
    const starts = [
      .../class="on-time" d="([^"]*)"/.exec(markupText(chart.draw()))![1]!.matchAll(/M([\d.]+)/g),
    ]
    const timesMs = starts.map(([, x]) => chart.frame.timeAt(Number(x)) / 1000)
    expect(timesMs.filter((ms) => ms > 1_000 && ms < 2_150)).toEqual([])
    expect(timesMs).toHaveLength(22)
  })

  test('labels the longest outage in a narrow chart, and puts no other length over it', () => {
    const waits: Request[] = [
      [1_000, 1_500, true, 'c1'],
      [2_500, 6_500, true, 'c1'],
    ]
    const requests = [...steady(0), ...steady(1_500), ...steady(6_500), ...waits, last]
    const svg = markupText(chartOf(requests, [], { width: 160, gutter: 0 }).draw())
    expect(svg.match(/>[\d.]+ s outage</g)).toEqual(['>4.0 s outage<'])
  })

  test.each([
    [1_000, '← 0.2 s outage'],
    [9_600, '0.2 s outage →'],
  ])('points a label that does not fit at its outage at %i ms', (fromMs, text) => {
    const requests: Request[] = [...steady(fromMs - 1_000), [fromMs, fromMs + 200, true, 'c1'], last]
    expect(markupText(chartOf(requests, [], { rows: curveRows }).draw())).toContain(`>${text}<`)
  })

  test.each([1, 700])('colours each outage by its own requests, of which %i are unanswered', (count) => {
    const requests: Request[] = [
      ...steady(0),
      [1_000, 1_500, true, 'c1'],
      ...steady(1_500),
      ...Array.from({ length: count }, (): Request => [2_500, 4_500, false]),
      [2_500, 6_500, true, 'c1'],
      ...steady(6_500),
      last,
    ]
    const svg = markupText(chartOf(requests).draw())
    const labels = [...svg.matchAll(/tone-(\w+)[^>]*>(?:← )?([\d.]+) s outage/g)]
    expect(labels.map(([, tone, time]) => `${time} s ${tone}`)).toEqual(['4.0 s bad', '0.5 s warning'])
  })

  test('gives the figures of a column: requests on time by when they were sent, the others while they waited', () => {
    const chart = chartOf(requests, [fault(1, 1_100)])
    expect(chart.figuresIn(5)).toEqual(['1 to 1.2 s', 'On time: 1', 'Slow: 1', 'Unanswered: 1', 'Fault 1'])
    expect(chart.figuresIn(14)).toEqual(['2.8 to 3 s', 'On time: 0', 'Slow: 1', 'Unanswered: 1'])
  })

  test('counts each of many requests once in a column, however many windows it waits', () => {
    const long = Array.from({ length: 400 }, (): Request => [1_050, 1_950, true])
    const refused = Array.from({ length: 400 }, (_, i): Request => [1_000 + i / 2, 1_000 + i / 2, false])
    const chart = chartOf([[10, 20, true], ...long, ...refused, last])
    expect(chart.scale.hasBricks).toBe(false)
    expect(chart.figuresIn(5)).toEqual(['1 to 1.2 s', 'On time: 0', 'Slow: 400', 'Unanswered: 400'])
  })

  test('starts the area of slow requests when the first was sent, not at the edge of its column', () => {
    const chart = chartOf([...Array.from({ length: 40 }, (): Request => [1_150, 1_950, true]), last])
    const [, x] = /class="slow area" d="M([\d.]+)/.exec(markupText(chart.draw()))!
    expect(chart.frame.timeAt(Number(x))).toBe(1_150_000)
  })

  test.each([3.1, 3.7, 9, 9.8])('lets no end of a bar cross its name or its button at %f s', (seconds) => {
    const active = fault(1, 3_000, { untilUs: null, state: 'active', actionWidth: 60 })
    const chart = chartOf(requests, [active], { nowUs: seconds * 1e6 })
    const { box, action } = chart.bars[0]!
    const nameX = Number(/x="([\d.]+)"[^>]*>Fault 1<\/text>/.exec(markupText(chart.draw()))![1])
    const end = box.x + box.width
    expect(nameX + 40 < end).toBe(true)
    expect(Math.min(Math.abs(action!.x - end), Math.abs(action!.x + 60 - end))).toBeCloseTo(4)
    expect(action!.x < end && end < action!.x + 60).toBe(false)
  })

  test('keeps the button of a fault at the end of the run inside the chart', () => {
    const chart = chartOf(requests, [fault(1, 9_900, { untilUs: null, state: 'active', actionWidth: 60 })])
    const { x, width } = chart.bars[0]!.action!
    expect(x + width).toBeLessThanOrEqual(chart.plot.right)
  })

  test('emphasizes the names of blamed and active faults, and of no others', () => {
    const faults = (['blamed', 'active', 'unblamed'] as const).map((state, i) =>
      fault(i, 3_000 * i, { state }),
    )
    const svg = markupText(chartOf(requests, faults).draw())
    expect(svg.match(/(?<=class="strong"[^>]*>)Fault \d/g)).toEqual(['Fault 0', 'Fault 1'])
  })

  test('puts a name that fits neither in its bar nor beside it above the bar', () => {
    const topOf = (label: string) =>
      chartOf([last], [fault(1, 3_000, { label, untilUs: 7e6 })], { width: 600 }).bars[0]!.box.y
    expect(topOf('Partition isolating n1 (distinguished proposer)')).toBeGreaterThan(topOf('Crash of n1'))
  })

  test('gives at most six lines to faults that overlap', () => {
    const faults = Array.from({ length: 8 }, (_, i) => fault(i, 1_000))
    expect(markupText(chartOf(requests, faults).draw())).toContain('>2 more faults<')
  })

  test('labels the blamed one of 10,000 faults, and counts those without a label', () => {
    const faults = Array.from({ length: 10_000 }, (_, i) =>
      fault(i, i, i === 7_000 ? { state: 'blamed' } : {}),
    )
    const chart = chartOf(requests, faults)
    const svg = markupText(chart.draw())
    const names = svg.match(/>Fault \d+<\/text>/g)!
    expect(names).toContain('>Fault 7000</text>')
    expect(svg).toContain(`${10_000 - names.length} more faults`)
    expect(chart.bars).toHaveLength(10_000)
    expect(chart.height).toBeLessThan(400)
  })

  test('puts faults on one line unless they overlap, and names repeats once', () => {
    const linesOf = (faults: ChartFault[]) => chartOf(requests, faults).bars.map(({ box }) => box.y / 26)
    expect(linesOf([fault(1, 1_000), fault(2, 5_000), fault(3, 5_200)])).toEqual([0, 0, 1])
    const pauses = Array.from({ length: 15 }, (_, i) => fault(i, 600 * i + 100, { label: 'Pause of n3' }))
    expect(new Set(linesOf(pauses)).size).toBe(1)
    expect(markupText(chartOf(requests, pauses).draw()).match(/>Pause[^<]*<\/text>/g)).toEqual([
      '>Pause of n3 ×15</text>',
    ])
  })

  test('names each intervention in the figures of its column', () => {
    const marks = [1_100_000, 5_100_000].map((atUs, i) => ({ atUs, label: `Drop ${i}` }))
    const chart = chartOf(requests, interventionBars(marks, 'en'), { rows: ['faults'] })
    expect([5, 15, 25].map((column) => chart.figuresIn(column).slice(1))).toEqual([
      ['Drop 0'],
      [],
      ['Drop 1'],
    ])
  })

  test.each([180, 260, 420])('fills a height of %i px with the chosen rows, in their order', (height) => {
    const chart = chartOf(requests, [], { rows: ['throughput', 'quorum', 'requests', 'faults'], height })
    expect(chart.rows.map(({ id }) => id)).toEqual(['throughput', 'requests', 'faults'])
    expect(height - chart.height).toBeOneOf([0, 1, 2])
  })

  test('keeps markup in a name as text', () => {
    const svg = markupText(chartOf(requests, [fault(1, 0, { label: '<script>"' })]).draw())
    expect(svg).toContain('&lt;script&gt;&quot;')
    expect(svg).not.toContain('<script>')
  })
})

describe('The row of consistency', () => {
  /** The row's texts, if `during` stale reads returned in the workload and `after` in the final reads. */
  function textsOf(state: string, during: number, after: number): string[] {
    const { series, consistency, ...rest } = measure([])
    const staleReads = during + after
    const measures = {
      ...rest,
      series: { ...series, staleReads: [during], lostWrites: [Number(state === 'lost')] },
      consistency: { ...consistency, staleReads },
    }
    const result = { data: dataOf(state, staleReads, Number(state === 'lost')) }
    const run = { measures, result, verdicts: [], faults: [], endUs: 10_000_000 }
    const chart = layoutChart(run, { width: 1172, language: 'en', rows: ['consistency'] })
    return markupText(chart.draw()).match(/[^>]+(?=<\/text>)/g)!
  }

  test.each([
    ['safe', 2, 0, '2 stale reads'],
    ['safe', 2, 1, '2 stale reads, and 1 after the workload'],
    ['lost', 0, 1, '1 stale read after the workload'],
    ['wrong', 0, 0, 'A check was violated'],
  ])('for %s data with %i and %i stale reads says “%s”', (state, during, after, text) => {
    expect(textsOf(state, during, after)).toContain(text)
  })
})

describe('The two curves', () => {
  const step = (seconds: number, value: number | null, behind: string[] = []) => ({
    fromUs: seconds * 1e6,
    value,
    behind,
  })
  const names = (count: number) => Array.from({ length: count }, (_, i) => `n${i + 1}`)

  const reads = { kind: 'stale', right: [step(0, 1)], count: 90, wrong: 0, wrongFinal: 0, wrongUs: [] }

  function curvesOf(
    curves: object,
    options: Partial<ChartOptions> = {},
    more: object = {},
    outages: object[] = [],
  ) {
    const empty = measure([])
    const measures = {
      ...empty,
      outages,
      availability: 0.9,
      lostMs: 1_000,
      requests: { ...empty.requests, onTime: 9 },
      curves: { served: [step(0, 1)], reads, upToDate: [step(0, 5)], ...curves },
    }
    const run = {
      measures,
      result: { data: dataOf('safe', 0, 0) },
      verdicts: [],
      faults: [],
      endUs: 10_000_000,
      ...more,
    }
    const chart = layoutChart(run, { width: 1200, language: 'en', rows: curveRows, ...options })
    const svg = markupText(chart.draw())
    const texts = svg.match(/<text.*?<\/text>/g)!.map((text) => text.replaceAll(/<[^>]*>/g, ''))
    return { chart, svg, texts, rows: chart.rows.map(({ id }) => id) }
  }

  test('are red for a wrong read, and not for nodes that lag', () => {
    const lagging = curvesOf({ upToDate: [step(0, 5), step(2, 3, ['n1', 'n2']), step(6, 0, names(5))] })
    const from = lagging.texts.indexOf('Consistency')
    expect(lagging.texts.slice(from + 1, from + 4)).toEqual([
      'No stale read, no lost write',
      'Up-to-date reads',
      '0 of 90 reads stale',
    ])
    expect(lagging.texts).toEqual(
      expect.arrayContaining(['3 of 5 · n1 and n2 are behind', '0 of 5 · no disk has every write']),
    )
    expect(lagging.svg).not.toMatch(/tone-bad|deficit/)
    const right = [step(0, 1), step(3, 0.8), step(4, 1)]
    const stale = curvesOf({ reads: { ...reads, right, wrong: 3, wrongFinal: 2, wrongUs: [3e6] } })
    expect(stale.svg).toMatch(/class="deficit" d="M500 \d+h100v.*class="ring tone-bad" d="M500 /)
    expect(stale.texts).toEqual(expect.arrayContaining(['3 of 90 reads stale', '2 wrong final reads →']))
  })

  test('leave out their totals and the time of the playhead if brief, but never a count of stale reads', () => {
    const totalsOf = (wrong: number, isBrief: boolean) =>
      markupText(curvesOf({ reads: { ...reads, wrong } }, { nowUs: 8e6, isBrief }).chart.draw(8e6)).match(
        /90\.0|\d of 90|8\.000/g,
      )
    expect(totalsOf(0, false)).toEqual(['90.0', '0 of 90', '8.000'])
    expect(totalsOf(0, true)).toBeNull()
    expect(totalsOf(3, true)).toEqual(['3 of 90'])
  })

  test('mark every violation, also one after the workload', () => {
    const verdicts = [
      { check: 'linearizable', answer: 'illegal', atUs: 11e6 },
      { check: 'agreement', answer: 'illegal', atUs: 2e6 },
    ]
    const data = { ...(dataOf('wrong', 0, 0) as object), checks: ['linearizable'] }
    const { svg, texts } = curvesOf({}, {}, { verdicts, result: { data } })
    expect(texts).toContain('Linearizability violated, after the workload')
    expect(svg).toMatch(/<title>2\.000\ss · /)
  })

  test('name the check of every cross, also where their names would meet', () => {
    const checks = { linearizable: 5, agreement: 4.5, 'write-ahead': 4, converged: 4.01 }
    const verdicts = Object.entries(checks).map(([check, at]) => ({
      check,
      answer: 'illegal',
      atUs: at * 1e6,
    }))
    const data = { ...(dataOf('wrong', 0, 0) as object), checks: ['linearizable'] }
    const row = curvesOf({}, { gutter: 0 }, { verdicts, result: { data } }).svg.split('data-row="reads"')[1]!
    const names = [...row.matchAll(/y="([\d.]+)">([^<]* violated)<\/text>/g)]
    expect(row.match(/<g class="tone-bad" transform/g)).toHaveLength(3)
    expect(names.map(([, , name]) => name!.includes('and 1 more'))).toEqual([true, false, false])
    expect(new Set(names.map(([, y]) => y)).size).toBeGreaterThan(1)
  })

  test.each([
    ['its violation', 6e6, ['unknown 200–800', 'bad 800–1200']],
    ['its first lost write, if only the final reads show it', 11e6, ['unknown 200–500', 'bad 500–1200']],
  ])('are not green beside lost data, and red from %s', (_, atUs, lines) => {
    const empty = measure([])
    const series = { ...empty.series, windowUs: 1e6, lostWrites: [0, 0, 0, 2, 1] }
    const measures = { ...empty, series, curves: { served: [step(0, 1)], reads, upToDate: null } }
    const data = { ...(dataOf('lost', 0, 3) as object), checks: ['linearizable'] }
    const verdicts = [{ check: 'linearizable', answer: 'illegal', atUs }]
    const { svg } = curvesOf({}, {}, { measures, verdicts, result: { data } })
    const curves = svg.matchAll(/curve tone-(unknown|bad)">.*?class="line" d="M(\d+)[^"]*H(\d+)"/g)
    expect([...curves].map(([, tone, from, until]) => `${tone} ${from}–${until}`)).toEqual(lines)
    expect(svg).not.toContain('tone-good')
    expect(curvesOf({}).svg).toContain('curve tone-good')
  })

  describe('with several zeros', () => {
    /** The labels with the seconds at their middle, and the seconds of the marks. The first zero is an outage. */
    function namesOf(...zeros: [from: number, until: number][]) {
      const served = [step(0, 1), ...zeros.flatMap(([from, until]) => [step(from, 0), step(until, 1)])]
      const outages = [{ fromUs: zeros[0]![0] * 1e6, untilUs: zeros[0]![1] * 1e6, isOpen: false }]
      const { svg } = curvesOf({ served }, {}, {}, outages)
      const secondsAt = (x: string | undefined): number => (Number(x) - 200) / 100
      const labels = svg.matchAll(/ x="([\d.]+)" y="[\d.]+">([^<]*(?:outage|nobody|marks)[^<]*)/g)
      const marks = /marked-zeros">.*? d="([^"]*)"/.exec(svg)?.[1] ?? ''
      return {
        labels: [...labels].map(([, x, text]) => [text!.replaceAll(/\s/g, ' '), secondsAt(x)] as const),
        marks: [...marks.matchAll(/M(\d+)/g)].map(([, x]) => secondsAt(x)),
      }
    }

    test('put the label of a narrow outage beside it, and not over the next zero', () => {
      const { labels, marks } = namesOf([3, 3.2], [3.5, 5.5])
      expect(labels).toEqual([
        ['0.2 s outage →', expect.closeTo(2.5, 0)],
        ['nobody on time', 4.5],
      ])
      expect(marks).toEqual([])
      expect(namesOf([3, 3.4], [7, 9]).labels[0]).toEqual(['← 0.4 s outage', expect.closeTo(3.9, 0)])
    })

    test('mark those without room for a label, and explain the mark once', () => {
      const { labels, marks } = namesOf([1, 3], [5, 5.2], [5.4, 5.6])
      expect(labels.map(([text]) => text)).toEqual(['2.0 s outage', 'marks a drop to zero'])
      expect(marks.sort()).toEqual([5.1, 5.5])
    })

    test('interrupt the playhead at a label, and only there', () => {
      const outages = [{ fromUs: 2e6, untilUs: 6e6, isOpen: false }]
      const { chart, svg } = curvesOf({ served: [step(0, 1), step(2, 0), step(6, 1)] }, {}, {}, outages)
      const baseline = Number(/ y="([\d.]+)">4\.0\ss outage/.exec(svg)![1])
      const partsAt = (atUs: number) =>
        [
          .../"playhead" d="([^"]*)"/.exec(markupText(chart.draw(atUs)))![1]!.matchAll(/ ([\d.]+)V([\d.]+)/g),
        ].map(([, from, until]) => [Number(from), Number(until)])
      expect(partsAt(4e6).filter(([from, until]) => from! < baseline && until! > baseline - 9)).toEqual([])
      expect([partsAt(4e6).length, partsAt(1e6).length]).toEqual([2, 1])
    })
  })

  test('number the steps in a row of their own, at their times or pushed aside, and leave the axis its labels', () => {
    const steps = Object.entries({ '': 0, ' 1': 2, ' 2–9': 5, ' 10': 9.99, ' 11': 9.995 }).map(
      ([number, at]) => ({
        number: number.trim(),
        fromUs: at * 1e6,
      }),
    )
    const { svg, texts, rows } = curvesOf({}, { rows: ['steps', ...curveRows] }, { numberedPeriods: steps })
    const markers = [...svg.matchAll(/data-step-marker="(.*?)">.*?<text[^>]* x="([\d.]+)"/g)]
    const xs = markers.map(([, , x]) => Number(x))
    expect([rows[0], markers.map(([, number]) => number)]).toEqual(['steps', ['1', '2–9', '10', '11']])
    expect(xs.slice(0, 2)).toEqual([400, 700])
    expect(xs[3]! - xs[2]!).toBeGreaterThan(textWidth('10', small) + 8)
    expect(texts.filter((text) => /^\d+\ss$/.test(text))).toHaveLength(11)
  })

  test.each([
    [400, []],
    [185, ['replicas']],
  ])('have their axis within a height of %i, between two rows if necessary', (height, below) => {
    const { chart, svg } = curvesOf({}, { height, isCompact: true, keepsAxisInView: true })
    const baseline = Number(/ y="([\d.]+)">5\ss</.exec(svg)![1])
    expect(baseline).toBeLessThan(height)
    expect(chart.rows.filter((row) => row.top + row.height > baseline - 12).map(({ id }) => id)).toEqual(
      below,
    )
    expect(chart.rows.filter(({ top }) => top > baseline).map(({ id }) => id)).toEqual(below)
  })

  test('name the few clients that are not served, and count many nodes that lag', () => {
    const served = [{ ...step(0, 0.6), clients: ['c1', 'c2'] }]
    const { texts, chart } = curvesOf({ served, upToDate: [step(0, 11, names(9))] })
    expect(texts).toEqual(
      expect.arrayContaining(['c1 and c2 not served on time', '11 of 20 · 9 disks are behind']),
    )
    expect(chart.figuresIn(0).slice(1, 4)).toEqual([
      'Clients served on time: 60 %',
      'Up-to-date reads: 100 %',
      'Disks up to date: 11 of 20',
    ])
  })

  describe('without a quorum from 2 to 7 s', () => {
    const lost = { fromUs: 2e6, untilUs: 7e6 }
    function textOf(more: object): string {
      const empty = measure([])
      const measures = {
        ...empty,
        requests: { ...empty.requests, onTime: 9 },
        curves: { served: [step(0, 1), step(2, 0), step(7, 1)], upToDate: null },
        quorum: [{ ...lost, state: 'lost', needed: 2 }],
        ...more,
      }
      return curvesOf({}, {}, { measures }).texts.join('|').replaceAll(/\s/g, ' ')
    }

    test('give the figure of the run, also across a gap', () => {
      expect(textOf({ availability: 0.5, lostMs: 5_000 })).toMatch(
        /\|5\.0 s lost\|50\.0 % served\|.*\|no quorum\|/,
      )
      const served = [step(0, 0), step(1, null), step(6, 1), step(7, null)]
      expect(textOf({ availability: 0.5, lostMs: 5_000, curves: { served, upToDate: null } })).toContain(
        '50.0 % served',
      )
    })

    test('say in place of the time lost that none was, or that a finished run never recovered', () => {
      expect(textOf({ availability: 1, lostMs: 0 })).toContain('|No time lost|100.0 % served|')
      const down = { availability: 0.5, lostMs: 5_000, outages: [{ ...lost, isOpen: true }] }
      expect(textOf(down)).toContain('|Never recovered|50.0 % served|')
      const measures = {
        ...measure([]),
        ...down,
        curves: { served: [step(0, 1), step(2, 0)], upToDate: null },
      }
      const { texts } = curvesOf({}, { nowUs: 7e6 }, { measures, verdicts: null })
      expect(texts.join('|')).toMatch(/\|5\.0\ss lost\|/)
    })

    test('label the outage with its length', () => {
      const texts = textOf({ outages: [lost] }).split('|')
      expect(texts.filter((item) => /\d\.\d s/.test(item))).toEqual(['5.0 s outage'])
    })

    test.each([
      [7e6, /% served\|/],
      [5e4, / after start-up/],
    ])('say from when they count if a fault ends at %i µs', (untilUs, text) => {
      expect(
        textOf({
          availability: 0.5,
          lostMs: 5_000,
          startupMs: 60,
          faults: [{ kind: 'crash', fromUs: 1e4, untilUs }],
        }),
      ).toMatch(text)
    })
  })

  test.each([
    [0.2, /^90\.0\s% served$/],
    [1.5, /^90\.0\s% served after start-up$/],
  ])('say which time the figure covers if measuring begins at %f s', (from, text) => {
    expect(curvesOf({ served: [step(from, 1)] }).texts).toContainEqual(expect.stringMatching(text))
  })

  test.each([
    [0.2, true],
    [1.5, false],
  ])('label the middle of the axis only if the figure from %f s on leaves room: %s', (from, isLabelled) => {
    const { texts } = curvesOf({ served: [step(from, 1)] })
    expect(texts.some((text) => /^50\s%$/.test(text))).toBe(isLabelled)
  })

  test('draw a dot for a single request between two gaps', () => {
    const served = [step(0, 1), step(1, 0), step(1.005, null), step(3, 1), step(3.005, null)]
    expect(curvesOf({ served }).svg.match(/(?<=<circle class="shape" cx=")\d+/g)).toEqual(['500'])
  })

  test('name a lost quorum in a gap, which stays a gap', () => {
    const notesOf = (noQuorum: object[]) =>
      curvesOf({ served: [step(0, 1), step(1, null)], noQuorum }).texts.filter((text) =>
        text.startsWith('no '),
      )
    expect(notesOf([{ fromUs: 3e6, untilUs: 7e6 }])).toEqual(['no requests', 'no quorum'])
    expect(notesOf([])).toEqual(['no requests'])
  })

  test.each([
    ['before', 6000, false],
    ['after', 500, true],
  ])('say “no requests” in a gap %s the first success only if that is known', (_, startupMs, isIdle) => {
    const empty = measure([])
    const measures = {
      ...empty,
      startupMs,
      requests: { ...empty.requests, onTime: 9, slow: 2, atStartup: { slow: 2, unanswered: 0 } },
      curves: { served: [step(0, 0), step(1, null), step(6, 1)], reads, upToDate: [step(0, 5)] },
    }
    expect(curvesOf({}, {}, { measures }).texts.includes('no requests')).toBe(isIdle)
  })

  test('count stale compare-and-sets apart from the reads', () => {
    expect(curvesOf({ reads: { ...reads, wrong: 3, staleCas: 2 } }).texts).toContain(
      '3 reads and 2 cas stale',
    )
  })

  test.each([
    [0.1, false],
    [0.8, true],
  ])('have a caption only where the curve, at %f, does not reach it', (value, isShown) => {
    const { texts } = curvesOf(
      { reads: { ...reads, right: [step(0, 1), step(0.2, value)] } },
      { isCompact: true },
    )
    expect(texts.includes('Up-to-date reads')).toBe(isShown)
  })

  test('are grey while nobody asks, give no value then, and keep the figure of the run', () => {
    const served = [step(0, 1), step(3.6, 0), step(4, null)]
    const { svg, texts } = curvesOf(
      { served, reads: { ...reads, right: [], count: 0 } },
      { nowUs: 8e6, isCompact: true },
    )
    expect(/tone-served">.*?class="line" d="([^"]*)"/.exec(svg)![1]).toMatch(/^M200 \d+H560V\d+H600$/)
    expect(svg).toMatch(/class="gap" d="M600 \d+V\d+H1000V/)
    expect(svg).not.toContain('curve-value')
    expect(texts).toEqual(expect.arrayContaining(['no requests', 'no reads', '90.0 % served so far']))
  })

  const latency = { kind: 'delay', links: 'all', atMs: 0, untilMs: null }
  test.each([
    [[latency], /^90\.0\s% served so far/, 'Start-up'],
    [[latency, { kind: 'crash', atMs: 2_000 }], /^90\.0\s% served so far/, 'Start-up'],
    [[latency, { kind: 'crash', atMs: 500 }], /^90\.0\s% served after start-up/, 'not measured'],
    [[latency, { ...latency, atMs: 500 }], /^90\.0\s% served after start-up/, 'not measured'],
    [[{ ...latency, links: 'n1' }], /^90\.0\s% served after start-up/, 'not measured'],
  ])('say during a run if start-up hides one of the faults %j', (faults, figure, gap) => {
    const empty = measure([])
    const measures = {
      ...empty,
      availability: 0.9,
      lostMs: 1_000,
      startupMs: 1_000,
      requests: { ...empty.requests, onTime: 9, atStartup: { slow: 1, unanswered: 0 } },
      curves: { served: [step(1, 1)], upToDate: null },
      faults: faults.map(({ kind, atMs }) => ({ kind, fromUs: 1_000 * atMs })),
    }
    const experiment = { faults, workload: { kind: 'kv' } }
    const { texts } = curvesOf({}, { nowUs: 8e6 }, { measures, experiment })
    expect(texts).toEqual(expect.arrayContaining([expect.stringMatching(figure), gap]))
  })

  test('count no move as a fault in their accessible name', () => {
    const bar = {
      id: 'f1',
      ids: [],
      label: 'Crash',
      fromUs: 1e6,
      untilUs: 2e6,
      state: 'active',
      remark: null,
    }
    const moves = { ...bar, id: 'interventions', marks: [{ atUs: 1e6, label: 'n1 times out' }] }
    expect(curvesOf({}, {}, { faults: [moves] }).svg).toContain('Faults: 0.')
    expect(curvesOf({}, {}, { faults: [bar, moves] }).svg).toContain('Faults: 1.')
  })

  test('name the user’s own client as theirs', () => {
    const { texts } = curvesOf({ served: [{ ...step(0, 0.5), clients: ['c1', 'u3'] }] })
    expect(texts).toContain('c1 and your client not served on time')
  })

  test('hatch the availability that may still change only where words fit, and keep its last measured value', () => {
    const running = { nowUs: 8e6, coverage: { measuredUs: 8e6, checkedUs: 8e6 } }
    const { svg } = curvesOf({ served: [step(0, 1), step(6, 0.5)], settledUs: 6e6 }, running)
    expect(svg.match(/(?<=class="line" d="M200 \d+H)\d+"/g)).toEqual(['800"', '1000"'])
    expect(svg).not.toContain('data-unmeasured')
    expect(
      curvesOf({ settledUs: 2e6 }, running).svg.match(/data-unmeasured="\w+"><path[^>]* d="M\d+/g),
    ).toEqual([expect.stringMatching(/availability.*M400$/)])
    expect(svg).toMatch(/tone-served" data-testid="curve-value"><circle[^>]* cx="800".*?>100\s%</)
    expect(curvesOf({ settledUs: 6e6 }, running).svg).toContain('tone-served" data-testid="curve-value')
    expect(curvesOf({ settledUs: 0 }, running).svg).not.toContain('chart-availability')
  })

  test.each([
    ['one client', ['c1']],
    ['every client', ['c1', 'c2']],
  ])('and Served give no length of a wait if %s gave up and nobody asked again', (_, failing) => {
    const script = new TraceScript().steady('c1', 0, 500, 50).steady('c2', 0, 500, 50)
    script.at(500, { kind: 'intervened', deed: { kind: 'traffic', ratePerSecond: 0 } })
    for (const client of failing) script.operation(client, 1_000, 1_062, 'info')
    const measures = measure(script.at(10_000, { kind: 'resumed', node: 'n1' }).trace(), { workUntilUs: 1e7 })
    const { texts } = curvesOf({}, { rows: [...curveRows, 'requests'] }, { measures })
    expect(texts.filter((text) => /\b9\.0\ss/.test(text))).toEqual([])
    const { lead } = serviceAnswer({ experiment: { protocol: 'raft' } as never, measures })
    expect(formatText(lead, 'en')).toBe(`Requests served with the traffic off: 0 of ${failing.length}.`)
  })

  test('say what up to date means, and that stale reads are allowed if no check forbids them', () => {
    expect(curvesOf({}).svg).toMatch(/acknowledged more than 100\sms ago/)
    const stale = { result: { data: dataOf('safe', 6, 0) } }
    expect(curvesOf({}, { nowUs: 8e6 }, stale).texts).toContain('Stale reads are allowed')
    const verdicts = [{ check: 'linearizable', answer: 'ok' }]
    expect(curvesOf({}, { nowUs: 8e6 }, { ...stale, verdicts }).texts).toContain('Not checked yet')
  })

  test('have no count of matches in the name of a traffic change', () => {
    const text = interventionResult({ atUs: 0, action: { kind: 'traffic', ratePerSecond: 0 }, matches: 1 })
    expect(formatText(text, 'en')).toBe('Move: the traffic is turned off')
  })

  test('end where measuring ends, with their values, and only the other rows hatch a short rest', () => {
    const { svg, texts } = curvesOf({}, { nowUs: 8e6, coverage: { measuredUs: 6e6, checkedUs: 4e6 } })
    expect(svg.match(/(?<=class="line" d="M200 \d+H)\d+/g)).toEqual(['800', '800'])
    expect(svg.match(/(?<=class="unmeasured" d="M)800 \d+h200/g)).toHaveLength(1)
    expect(texts).toEqual(
      expect.arrayContaining(['5 of 5', '90.0 % served so far', 'No violation so far', 'Deadline: 100 ms']),
    )
  })

  test('have only the verdict if reads cannot be judged, and a row of damage only if there is any', () => {
    expect(curvesOf({}).rows).toEqual(['faults', 'availability', 'reads', 'replicas'])
    expect(curvesOf({ reads: null, upToDate: null }).rows).toEqual(['faults', 'availability', 'verdict'])
    expect(curvesOf({}, {}, { result: { data: dataOf('lost', 0, 3) } }).rows).toContain('damage')
  })

  test('keep their height with many faults and lost writes, where the faults may share a row', () => {
    const faults = [1, 2, 3].map((i) =>
      fault(i, 1_000 * i, { untilUs: null, state: 'active', actionWidth: 60 }),
    )
    const { chart, texts } = curvesOf(
      {},
      { nowUs: 8e6, height: 200, isCompact: true, sharesFaultRow: true },
      { faults, result: { data: dataOf('lost', 0, 3) } },
    )
    expect(chart.height).toBeLessThanOrEqual(200)
    expect(texts).toEqual(expect.arrayContaining(['Fault 1 · Fault 2 · Fault 3', '3 lost writes']))
    expect(chart.bars.map(({ fault }) => fault.ids)).toEqual([['f1', 'f2', 'f3']])
  })

  test('do not count the bar of the interventions among the faults of a shared row', () => {
    const label = 'A name that is too long for its room'.repeat(3)
    const moves = fault(3, 1_000, { label, marks: [{ atUs: 1e6, label }] })
    const faults = [fault(1, 1_000, { label }), fault(2, 1_000, { label: `${label}!` }), moves]
    const { texts } = curvesOf({}, { nowUs: 8e6, height: 100, sharesFaultRow: true }, { faults })
    expect(texts.filter((text) => /^\d faults/.test(text))).toEqual(['2 faults'])
  })

  test('name each fault of a shared row over its own bar, and over no other', () => {
    const faults = [1, 2, 3].map((i) =>
      fault(i, 2_000 * i, { label: `Cut ${i}${' isolating a node'.repeat(3)}` }),
    )
    const { svg } = curvesOf({}, { nowUs: 8e6, height: 100, sharesFaultRow: true }, { faults })
    const names = [...svg.matchAll(/<text[^>]* x="([\d.]+)"[^>]*>(Cut (\d)[^<]*)/g)].map(
      ([, x, text, id]) => {
        const [left, right] = [Number(x), Number(x) + textWidth(text!, small)]
        // The axis begins at 200, and has 100 pixels per second.
        return [Number(id), [1, 2, 3].filter((i) => left < 250 + 200 * i && right > 200 + 200 * i)]
      },
    )
    expect(names.sort()).toEqual([1, 2, 3].map((i) => [i, [i]]))
  })

  test('name the latest of the user’s requests, as text', () => {
    const deeds = [1, '<b>'].map((value, i) => ({
      kind: 'ask',
      byUser: true,
      atMs: 1_000 * (i + 1),
      operation: { f: 'write', key: 'x', value },
    }))
    const { texts } = curvesOf({}, {}, { experiment: { faults: [], deeds, workload: {} } })
    expect(texts.filter((text) => text.startsWith('Your'))).toEqual(['Your write x &quot;&lt;b&gt;&quot;'])
  })
})

test('The playhead gives its time to the nearest millisecond, as the clock does', () => {
  expect(markupText(chartOf([last]).draw(2_240_600))).toContain('>2.241 s<')
})

test.each([
  [5, 'On time (4 aborted)'],
  [50_000, 'Quick answers'],
])('The legend of %i prompt answers does not hide the aborts among those on time', (onTime, name) => {
  const empty = measure([])
  const requests = { ...empty.requests, onTime, rejected: { onTime: 4, slow: 0, reasons: ['locked'] } }
  const run = { measures: { ...empty, requests }, result: null, verdicts: [], faults: [], endUs: 1e6 }
  const options = { width: 1000, height: 400, language: 'en', span: { fromUs: 0, untilUs: 1e6 }, gutter: 200 }
  expect(markupText(layoutChart(run, { ...options, rows: ['requests'] }).draw())).toContain(`>${name}<`)
})

test.each([
  [{ unanswered: 2 }, 'Unanswered'],
  [{ unanswered: 1, refused: 1 }, 'No result'],
  [{ waiting: 2 }, 'No result'],
])('The legend calls two crosses that stand for %o “%s”', (counts, name) => {
  const empty = measure([])
  const outcomes = { ...noOutcomes, ...counts, atStartup: noOutcomes }
  const requests = { ...empty.requests, unanswered: 2, outcomes }
  const run = { measures: { ...empty, requests }, result: null, verdicts: [], faults: [], endUs: 1e6 }
  const options = { width: 1000, height: 400, language: 'en', span: { fromUs: 0, untilUs: 1e6 }, gutter: 200 }
  expect(markupText(layoutChart(run, { ...options, rows: ['requests'] }).draw())).toContain(`>${name}<`)
})
