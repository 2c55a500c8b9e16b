/** The numbers and pictures of a report, against counts from the trace. */
import { beforeEach, describe, expect, test } from 'vitest'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import type { Measures } from '../../../src/core/measure/measures.ts'
import { isClient, nodeIds } from '../../../src/core/model/identity.ts'
import { isRoleNote } from '../../../src/core/model/note.ts'
import { colours } from '../../../src/core/report/cluster/shapes.ts'
import { writeHtml } from '../../../src/core/report/html.ts'
import { writeMarkdown } from '../../../src/core/report/markdown.ts'
import { wording } from '../../../src/core/report/outline/outline.ts'
import { runColumns, type RunColumn } from '../../../src/core/report/outline/run-column.ts'
import { figureTable, resultBlocks } from '../../../src/core/report/outline/run-results.ts'
import { plannedSteps, stepRows, unsharedStepTexts } from '../../../src/core/report/outline/steps.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import { documentOf } from '../../../src/host/run-store/run-report.ts'
import { sampleRun } from '../host/sample-run.ts'
import { outlineOf, savedRun } from './saved-run.ts'

const workload = {
  kind: 'kv',
  keys: 2,
  clients: 4,
  ratePerSecond: 40,
  mix: { read: 1, write: 3, cas: 0 },
  policy: { timeoutMs: 100, giveUpMs: 200 },
}
const runOf = (change: object) => sampleRun({ workload, deadlineMs: 100, ...change }, { skipsBlame: true })
/** Its leader is down from 0.8 to 1.5 s. */
const raft = await runOf({})
const split = await runOf({
  protocol: 'primary-backup',
  nodes: 4,
  config: { mode: 'asynchronous' },
  seed: 12,
  durationSeconds: 3,
  deadlineMs: 200,
  faults: [
    { kind: 'partition', shape: 'isolate', target: 'leader', clients: 'home', atMs: 800, untilMs: 2_000 },
  ],
})

const plain = (text: string): string => text.replaceAll(/[\u00a0\u202f]/g, ' ')
const numbersIn = (text = ''): number[] =>
  (text.replaceAll('−', '-').match(/-?\d+(\.\d+)?/g) ?? []).map(Number)
const textsOf = (svg = ''): string[] => svg.match(/(?<=>)[^<]+(?=<\/text)/g) ?? []

function reportOf(...runs: RecordedRun[]) {
  const report = outlineOf(
    runs.map((run) => savedRun(run).file),
    'en',
  )
  const [text, html] = [plain(writeMarkdown(report)), plain(writeHtml(report, 'en'))]
  const rows = (name: string): string[][] =>
    text
      .split('\n')
      .filter((line) => line.startsWith('| '))
      .map((line) => line.slice(2, -2).split(' | '))
      .flatMap(([names, ...cells]) => (names!.split(', ').includes(name) ? [cells] : []))
  return {
    text,
    html,
    rows,
    row: (name: string): string[] => rows(name)[0] ?? [],
    captions: text.match(/^\*\*Figure .*/gm)!,
    chart: html.match(/<figure class="wide.*?<\/figure>/s)![0],
    drawings: html.match(/<figure class="moment.*?<\/figure>/gs)!,
  }
}

function requestsOf({ events, experiment }: RecordedRun, deadlineMs = experiment.deadlineMs!) {
  const endUs = experiment.durationSeconds * 1e6
  const all = historyOf(events).filter(
    ({ events: [, end] }) => end !== null && events[end - 1]!.timeUs < endUs,
  )
  const latenciesMs = all
    .flatMap(({ outcome, callUs, returnUs }) => (outcome === 'ok' ? (returnUs! - callUs) / 1000 : []))
    .sort((a, b) => a - b)
  const slow = latenciesMs.filter((ms) => ms > deadlineMs).length
  return {
    all,
    latenciesMs,
    counts: [latenciesMs.length - slow, slow, all.length - latenciesMs.length] as const,
  }
}

function expectWithin(shown: number | undefined, exact: number | undefined, share: number): void {
  expect(Math.abs(shown! / exact! - 1), `${shown} for ${exact}`).toBeLessThan(share)
}

test.each([
  ['slow', raft],
  ['unanswered', split],
])('the tables of a run with %s requests count what its trace has', (_, run) => {
  const { text, html, row } = reportOf(run)
  const {
    latenciesMs,
    counts: [onTime, slow, unanswered],
  } = requestsOf(run)
  expect(slow).not.toBe(unanswered)
  const counts = Object.entries({ 'On time': onTime, Slow: slow, Unanswered: unanswered })
  expect(text).toContain(counts.flatMap(([name, count]) => (count ? `${name}: ${count}.` : [])).join(' '))
  expect(text).not.toMatch(/(Slow|Unanswered|Failed or rejected|Unknown outcome): 0\./)
  const [median, longest] = numbersIn(row('Latency')[0])
  expectWithin(median, latenciesMs[Math.ceil(latenciesMs.length / 2) - 1], 0.02)
  expectWithin(longest, latenciesMs.at(-1), 0.01)
  const endUs = run.experiment.durationSeconds * 1e6
  const messages = run.events.filter(
    (event) => event.kind === 'sent' && !isClient(event.from) && !isClient(event.to) && event.timeUs < endUs,
  )
  expectWithin(numbersIn(row('Messages')[0])[0], messages.length / latenciesMs.length, 0.005)
  expect(html.includes('A circle is a wrong answer')).toBe(run === split)
  expect(row('Why not served?')).toHaveLength(Number(run === split))
})

test('the caption names every kind of request that ends in a cross', async () => {
  const { html } = reportOf(await sampleRun({ workload, deadlineMs: 100 }))
  expect(html.match(/a cross marks [^.]*/)![0]).toMatch(/unanswered, refused, aborted or still waiting/)
})

test('the note under a count of only final reads names them, in both languages', () => {
  expect(wording('en')('chart.reads.onlyFinal')).toContain('final reads')
  expect(wording('zh-CN')('chart.reads.onlyFinal')).toContain('最终读取')
})

test('runs differ in the steps that they do not share, of which the first three are named', () => {
  const at = (...times: number[]) => times.map((s) => ({ fromUs: s * 1e6, untilUs: s * 1e6, text: 'Crash' }))
  expect(unsharedStepTexts([at(1), at(5, 4, 3, 2, 1)], 'en').map((texts) => texts.map(plain))).toEqual([
    [],
    ['At 2 s: Crash', 'At 3 s: Crash', 'At 4 s: Crash', '1 more move'],
  ])
  expect(reportOf(raft, raft).row('What differs')).toEqual([])
})

test('two runs each keep their column and their deadline, and their figures are numbered through', () => {
  const { text, row, captions, chart } = reportOf(raft, split)
  const [a, b] = [requestsOf(raft).counts, requestsOf(split).counts]
  expect(text).toContain('measured with its own deadline: 100 ms and 200 ms')
  expect(row('On time').flatMap(numbersIn)).toEqual([a[0], b[0], b[0] - a[0]])
  expect(row('What differs').join()).toMatch(
    /A · Raft.* 3 nodes.* 2 s · seed 11 · 0.8 to 1.5 s: Crash.*B · Primary-backup.* 4 nodes.* 3 s · seed 12 · 0.8 to 2 s: /,
  )
  expect(row('Was the data safe?').join()).toMatch(/^\*\*Yes.*,\*\*No/)
  expect(row('Violated')).toEqual(['None', 'Linearizability violated (allowed)'])
  expect(row('Held').map((cell) => cell.includes('Linearizability'))).toEqual([true, false])
  const invariants = raft.verdicts.filter(({ check, applies }) => /^R\d/.test(check) && applies !== false)
  expect(numbersIn(row('Held')[0])).toEqual([invariants.length])
  expect(row('Fingerprint').map((cell) => cell.split(' ')[0])).toEqual([raft.fingerprint, split.fingerprint])
  expect(captions.map((caption) => caption.slice(9, 13))).toEqual(['1.**', '2. A', '3. B'])

  const [legend, left, right] = textsOf(chart)
    .join('|')
    .split(/[AB] · /)
  const stale = ({ consistency }: Measures): string =>
    `|${consistency.staleReads} of ${consistency.reads} reads stale|`
  expect(legend).toContain('Availability|100 %|0')
  for (const part of ['|Crash|', stale(raft.measures), '|1|', '|3 s']) expect(left).toContain(part)
  const availability = `|${(split.measures.lostMs! / 1000).toFixed(1)} s lost · ${(100 * split.measures.availability!).toFixed(1)} % served|`
  for (const part of ['|Partition|', stale(split.measures), availability, '|1|2|'])
    expect(right).toContain(part)
})

describe('The pictures of a report', () => {
  test('show the harm and the ends of the steps, in order, with the nodes and the files of those times', () => {
    const { captions, rows, drawings, chart, text, html } = reportOf(raft)
    const [old, next] = raft.events.flatMap((event) =>
      event.kind === 'noted' && isRoleNote(event.note) && event.note.leads ? event : [],
    )
    expect(captions.slice(1).map((caption) => caption.split('**')[1])).toEqual([
      expect.stringMatching(/^Figure 2\. At 0\.9\d* s: During period 1 · crash of /),
      `Figure 3. At 1.5 s: The end of period 1 · crash of ${old!.node} (leader).`,
      `Figure 4. At 2.0 s: The end of period 2 · restart of ${old!.node}.`,
    ])
    expect(textsOf(chart).filter((label) => /^[1-9]$/.test(label))).toEqual(['1', '2'])
    expect(rows(old!.node).map(([state]) => state)).toEqual([
      expect.stringMatching(/^Crashed/),
      expect.stringMatching(/^Crashed/),
      'Follower · term 2',
    ])
    const [before, after] = rows(next!.node)
    expect(before!.slice(0, 2)).toEqual(['Follower · term 1', `1 for ${old!.node}`])
    expect(after!.slice(0, 2)).toEqual(['Leader · term 2', `2 for ${next!.node}`])
    expect([before![2]!.at(-1), rows(old!.node)[1]!.at(-1)]).toEqual(['✓', '–'])
    expect(drawings[1]).toContain('has 2, needs 2')
    expect(html.match(/Green: committed/g)).toHaveLength(1)
    expect(text.match(/✓: committed/g)).toHaveLength(1)
  })

  test('show the stale read of a split brain, and draw what their tables say', () => {
    const { captions, rows, drawings } = reportOf(split)
    expect(captions.map((caption) => caption.includes('Stale read:'))).toEqual([false, false, true, false])
    for (const [i, svg] of drawings.entries()) {
      const nodes = ['n1', 'n2', 'n3', 'n4'].map((node) => ({ node, cells: rows(node)[i]! }))
      const [ring, files] = textsOf(svg).join(' ').split('On disk')
      expect(ring!.match(/Primary/g)).toHaveLength(2)
      for (const {
        node,
        cells: [state, ...cells],
      } of nodes) {
        expect(ring).toContain(`${node} ${state!.replace(' · ', ' ')}`)
        expect(files).toContain([node, ...cells].join(' ').replaceAll(/ [✓?]/g, ''))
      }
      const committed = nodes.flatMap(({ cells }) => cells).filter((cell) => cell.endsWith('✓'))
      expect(svg.split(`fill="${colours.ok}" fill-opacity`)).toHaveLength(committed.length + 1)
    }
    expect(drawings[2]).toMatch(/≠.*class="framed"/s)
  })

  test('are the author’s moments if there are any, each with the network of its time', () => {
    const { seq } = split.events.find(({ kind }) => kind === 'injected')!
    const moments = [{ atUs: 800_000, seq: seq - 1 }, { atUs: 800_000 }, { atUs: 2_000_000 }]
    const { captions, drawings } = reportOf({
      ...split,
      chosenMoments: moments.map((moment, i) => ({ ...moment, caption: `Mine ${i}` })),
    })
    expect(captions.slice(1).map((caption) => caption.split('**')[1])).toEqual([
      'Figure 2. A sample at 0.8 s. Mine 0.',
      'Figure 3. A sample at 0.8 s. Mine 1.',
      'Figure 4. A sample at 2.0 s. Mine 2.',
    ])
    expect(drawings.map((svg) => svg.includes('class="partition"'))).toEqual([false, true, false])
    expect(drawings.map((svg) => svg.match(/<path[^>]*class="links"[^>]*>/)![0].match(/M/g)!.length)).toEqual(
      [6, 3, 6],
    )
  })
})

test('a legend does not say that a running node knows a decision which only a crashed one has', async () => {
  const cluster = {
    ...textbookCluster('two-phase-commit'),
    name: 'x',
    driver: 'simulated',
    durationSeconds: 2,
  }
  const faults = nodeIds(cluster.nodes).map((target) => ({
    kind: 'crash',
    target,
    atMs: 1_500,
    untilMs: null,
  }))
  const run = await sampleRun({ ...cluster, faults }, { skipsBlame: true })
  const { html, text } = reportOf({ ...run, chosenMoments: [{ atUs: 1_800_000, caption: '' }] })
  expect(html).toContain('Green: committed.')
  expect(text).toContain('✓: committed.')
})

test('a single cut link is named in the caption, and has no wall', async () => {
  const faults = [{ kind: 'loss', links: 'n1-n2', probability: 1, atMs: 500, untilMs: null }]
  const run = await runOf({ faults })
  const { html, drawings } = reportOf({ ...run, chosenMoments: [{ atUs: 1_000_000, caption: '' }] })
  expect(html).toContain('These links are cut: {n1} ↔ {n2}.')
  expect(drawings[0]).not.toContain('class="partition"')
  expect(reportOf(split).html).not.toContain('These links are cut')
})

test('Set-up gives the initial cluster and the clients, and a picture has a node once it is added', async () => {
  const run = await runOf({
    nodes: 4,
    config: { initialVoters: 3 },
    faults: [
      { kind: 'delay', links: 'all', meanMs: 5, jitterMs: 2, atMs: 0, untilMs: null },
      { kind: 'pause', target: 'n2', atMs: 700, untilMs: 750 },
      { kind: 'crash', target: 'n2', atMs: 1_500, untilMs: null },
    ],
    deeds: [
      { kind: 'ask', atMs: 600, client: 'c1', operation: { f: 'write', key: 'y', value: 1 }, byUser: true },
      { kind: 'addNode', node: 'n4', atMs: 1_000 },
    ],
  })
  const { row, rows } = reportOf({
    ...run,
    chosenMoments: [720_000, 1_400_000].map((atUs) => ({ atUs, caption: '' })),
  })
  expect(numbersIn(row('Cluster')[0])).toEqual([3, 5, 2])
  expect(row('Clients')[0]).toMatch(/^4 clients · 40 requests .* 2 keys · 25 % reads, 75 % writes/)
  expect([row('n2')[0], rows('n4').length]).toEqual([expect.stringMatching(/^Paused/), 1])
})

test('of many steps, the decisive one is listed, and those left out are counted', () => {
  const steps = Array.from({ length: 40 }, (_, i) => ({
    fromUs: i * 1e6,
    untilUs: null,
    text: `${i}`,
    isDecisive: i === 30,
  }))
  const texts = stepRows(steps, 'en').map(({ cells }) => cells[0]!.text)
  expect(numbersIn(texts.pop())).toEqual([40 - texts.length])
  expect([texts[0], texts.at(-1)]).toEqual(['0', '30'])
})

const say = wording('en')
let column: RunColumn
let page: RunColumn['page']
let period: (typeof page.periods)[number]
beforeEach(() => {
  column ??= runColumns([documentOf(savedRun(raft).file)], 'en')[0]!
  page = column.page
  period = page.periods[0]!
})

describe('Results', () => {
  const blocksWith = (change: object, document = {}) =>
    [resultBlocks, figureTable].flatMap((blocksOf) =>
      blocksOf(
        [{ ...column, page: { ...page, ...change }, document: { ...column.document, ...document } }],
        'en',
      ),
    )
  const has = (key: string, change: object, document = {}): boolean =>
    JSON.stringify(blocksWith(change, document)).includes(say(key, { count: 1 }))

  test('give the messages per answer only if a request was answered by the end', async () => {
    const groups = [['n1'], ['n2'], ['n3']]
    const unserved = await runOf({
      nodes: 3,
      durationSeconds: 1,
      workload: { ...workload, policy: { timeoutMs: 500, giveUpMs: 2_000, retries: 1_000 } },
      faults: [{ kind: 'partition', shape: 'groups', groups, atMs: 20, untilMs: null }],
    })
    // The final healing lets the waiting requests end.
    expect(unserved.measures.operations.ok).toBeGreaterThan(0)
    expect([
      has('outline.row.messages', { measures: unserved.measures }),
      has('outline.row.messages', {}),
    ]).toEqual([false, true])
  })

  test('explain only the marks that the chart has, and have no table for a shrunk run', () => {
    for (const isBlamed of [true, false])
      expect(
        has('outline.curve.bolts', {
          periods: [
            { ...period, isBlamed: false },
            { ...period, isBlamed },
          ],
        }),
      ).toBe(isBlamed)
    expect([{}, { shrunk: {} }].map((document) => has('outline.figure.caption', {}, document))).toEqual([
      true,
      false,
    ])
  })
})

describe('The steps of Set-up', () => {
  test('of a plan leave out the links, make a command an instant and a switch decisive', () => {
    const faults = [
      { kind: 'delay', links: 'all', meanMs: 5, jitterMs: 0, atMs: 0, untilMs: null },
      ...split.experiment.faults,
      { kind: 'transfer-leadership', target: 'n2', atMs: 900, untilMs: null },
    ]
    const deeds = [
      { kind: 'configure', config: { preVote: true }, atMs: 1 },
      { kind: 'traffic', ratePerSecond: 0, atMs: 2 },
    ]
    expect(plannedSteps({ ...raft.experiment, faults, deeds } as never, null, 'en')).toMatchObject([
      { fromUs: 800_000, untilUs: 2e6, text: expect.stringContaining(say('outline.step.clientsCutOff')) },
      { fromUs: 900_000, untilUs: 900_000 },
      { fromUs: 1_000, isDecisive: true },
      { isDecisive: false },
    ])
  })

  test('keep their order within one millisecond, and 15 are listed in full', () => {
    const steps = [1_234_700, null, 1_234_600].map((untilUs, i) => ({
      fromUs: 1_234_600,
      untilUs,
      text: `${i}`,
      isDecisive: i === 2,
    }))
    expect(stepRows(steps, 'en').map(({ name, cells }) => plain(`${name}: ${cells[0]!.text}`))).toEqual([
      'At 1.235 s: 0',
      'From 1.235 s on: 1',
      'At 1.235 s: 2',
    ])
    const many = Array.from({ length: 15 }, (_, i) => ({ fromUs: i * 1e6, untilUs: null, text: 'crash' }))
    expect(stepRows(many, 'en').map(({ cells }) => cells[0]!.text)).toEqual(many.map(({ text }) => text))
  })
})

test('the latency leaves out the requests that only the final healing answers', async () => {
  const longestMs = async (untilMs: number | null) => {
    const faults = [{ kind: 'crash', target: 'n1', atMs: 800, untilMs }]
    const run = await sampleRun(
      { name: 'x', protocol: 'two-phase-commit', durationSeconds: 2, faults },
      { skipsBlame: true },
    )
    expect(run.measures.latencyMs!.max > 150).toBe(untilMs !== null)
    const [, number, unit] = /longest ([\d.]+) (m?s)/.exec(reportOf(run).row('Latency')[0]!)!
    return Number(number) * (unit === 's' ? 1000 : 1)
  }
  expect(await longestMs(null)).toBeLessThan(150)
  expect(await longestMs(1000)).toBeGreaterThan(150)
})
