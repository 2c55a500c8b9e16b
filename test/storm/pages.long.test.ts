import { beforeAll, describe, expect, test } from 'vitest'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import { textFor } from '../../src/core/text/catalogue-text.ts'
import { formatText } from '../../src/core/text/format.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { breadth } from '../soak.ts'
import { experimentFile } from '../unit/experiment/experiment-file.ts'
import { isPrintedIn, patternOf, printedIn } from './printed-texts.ts'
import { brokenLaws, type laws, type Page } from './statements/page-laws.ts'
import { randomSandbox } from './statements/random-user.ts'
import { pageOf } from './statements/sandbox-page.ts'

const [first = 0, count = breadth(1, 2_000)] = process.env.FAULTLINE_SANDBOXES?.split(':').map(Number) ?? []

const foundSeeds = [
  // Service is back for a moment between two outages.
  86,
  // After an outage, one key is unserved until the end.
  153,
  // The clients wait for their writes, and then the reads lose their nodes too.
  397,
  // The only request is slow, and then the traffic is off.
  591,
  // A request is in flight when the traffic goes off, and succeeds on time.
  879,
  // A node restarts, so that some keys could be served again, but every client waits for another.
  989,
  // A request is in flight when the primary crashes, and succeeds on time.
  1_225,
  // The longer of two outages has no room for its label.
  1_477,
  // The quorum is lost for only a part of a zero without any answer.
  10_104,
  // The outage begins at 1.65 s, halfway between two times that the answer can state.
  40_828,
]

test.each([...new Set([...foundSeeds, ...Array.from({ length: count }, (_, i) => first + i)])])(
  'the report of random sandbox %i keeps the laws of a page',
  async (seed) => {
    const page = await pageOf(randomSandbox(seed))
    expect(brokenLaws(page), `${page.service} ${page.why}`).toEqual([])
  },
)

test.each([
  ['request-in-flight-at-end', /^service\.served\([^;]*loss=none\)$/],
  ['own-answer-ends-outage', /unserved\.all\(when=service\.period\(from=1\.2\d until=3\.6\d\)/],
  ['slow-answers-before-outage', /unserved\.all\(when=\[service\.period[^;]* service\.period/],
  ['aborts-on-a-lock', /unserved\.all\(when=service\.period\(from=1\.3\d until=4\.5\d\)/],
  // The last success is at 1.80 s, and the first request after it is sent at 2.00 s.
  [
    'aborts-between-successes',
    /unserved\.all\(when=\[service\.period\(from=2\.00 until=4\.66\) service\.period\(from=6\.\d+ until=10\.\d+\)/,
  ],
  [
    'one-owner-down',
    /^service\.lost\([^;]*end=up\); service\.unserved\.keys\(when=service\.period\(from=4\.50 until=6\.8\d\) subjects=k3\)/,
  ],
  ['unanswered-own-write', /unserved\.all\(when=service\.period\(from=5\.[56]\d until=9\.4\d\)/],
  ['vote-before-partition', /^service\.lost\(time=story\.seconds\S+ end=(up|down)\)/],
  ['only-start-up', /^service\.unknown/],
  ['first-leader-crashes', /unserved\.all\(when=service\.period\(from=1\.50 until=3\.2\d\)/],
  ['no-quorum-at-start-up', /unserved\.all\(/],
  ['follower-crashes-at-start-up', /^service\.served\([^;]*loss=startup\)/],
  ['leader-elected-after-end', /unserved\.all\(when=service\.period\.open\(from=2\.60 /],
  ['no-answer-in-first-election', /^service\.unknown; service\.tooShort/],
])('the report of %s keeps the laws of a page', async (name, answer) => {
  const page = await pageOf(experimentFile(name))
  expect.soft(brokenLaws(page), `${page.service} ${page.why}`).toEqual([])
  expect(page.service).toMatch(answer)
})

test('no step lacks the nodes to serve if half of the acceptors are a quorum, and serve a request across two steps', async () => {
  const page = await pageOf(randomSandbox(50_518))
  expect.soft(brokenLaws(page)).toEqual([])
  expect(page.quorum.at(-1)!.state).toBe('lost')
  expect(printedIn(page.steps.at(-1)!.requests, 'steps.requests.onTime')).toEqual([{ count: '1' }])
  expect(page.steps.filter(({ cluster }) => isPrintedIn(cluster, 'steps.cluster.lost'))).toEqual([])
})

describe('a page that is made wrong breaks the law:', () => {
  let page: Page
  beforeAll(async () => {
    const sandbox = sandboxOf(textbookCluster('raft'))
    const bugs = protocolInfoOf(sandbox).rules!.flatMap(({ change }) =>
      change && 'mutant' in change ? change : [],
    )
    const deeds = bugs.slice(0, 2).map((bug, i) => ({ kind: 'configure', ...bug, atMs: 2_400 + 200 * i }))
    const crash = (target: string, atMs: number) => ({ kind: 'crash', target, atMs, untilMs: null })
    const faults = [...sandbox.faults, crash('leader', 1_311), crash('all', 3_000)]
    page = await pageOf(
      validExperiment({ ...sandbox, name: 'test', driver: 'simulated', durationSeconds: 4.5, faults, deeds }),
    )
    expect(brokenLaws(page)).toEqual([])
  })

  const withCells = (cells: object): Partial<Page> => ({
    steps: page.steps.map((step) => ({ ...step, ...cells })),
  })
  const saying = (...text: Parameters<typeof textFor>): Partial<Page> => ({ sentences: [textFor(...text)] })
  const printed = (...text: Parameters<typeof textFor>): string =>
    formatText(textFor(...text), 'en').replaceAll(/\s/g, ' ')
  const sayingOutage = (from: string, until: string): Partial<Page> =>
    saying('service.unserved.all', { when: textFor('service.period', { from, until }) })
  const mistakes: Record<keyof typeof laws, () => Partial<Page>> = {
    'what happens after the end changes no statement about service': () => ({
      otherEndings: [...page.otherEndings, ''],
    }),
    'the appendix counts each request once, as it stood at the end': () => ({
      markdown: printed('metric.pair', { name: 'metric.name.ok', value: 999 }),
    }),
    'a table has a row, and the tables are numbered from 1': () => ({
      markdown: `**${printed('outline.caption.table', { number: 2 })}**`,
    }),
    'the longest latency is that of a request that succeeded between start-up and the end': () => ({
      markdown: printed('outline.figure.latency', { value: '1 ms', max: '9 s' }),
    }),
    'a wait that is given as the reason holds up a request that missed its deadline by the end': () =>
      saying('why.wait', { time: '0.00' }),
    'an outage contains no success of any client': () => ({ outages: [{ fromUs: 0, untilUs: 3e6 }] }),
    'no request succeeded where the answer says so': () => sayingOutage('0.50', '3.00'),
    'a zero of the curve that an outage ends in goes on only after a success, once some requests could be served, or if none has suffered':
      () => ({
        outages: [{ fromUs: 3.2e6, untilUs: 4e6 }],
      }),
    'the chart and the steps speak of an outage only if the nodes could not serve': () => ({
      quorum: [{ state: 'partial', fromUs: 0, untilUs: 4e6 }],
    }),
    'the list of runs has the longest outage': () => ({ listedOutageUs: 1 }),
    'a row has a node in doubt only if it had waited too long by the end of that row': () =>
      withCells({ cluster: printed('steps.cluster.inDoubt', { nodes: 'n1' }) }),
    'the list and the report show an availability together, and only if a request shows it': () => ({
      listedAvailability: null,
    }),
    'a row or a legend adds a fact about this run': () =>
      withCells({ move: printed('steps.name.after'), data: '✓' }),
    'the appendix repeats no setting, and a picture no row': () => ({
      markdown: `| ${printed('outline.row.system')} | a · b |\n| ${printed('report.settings')} | b |\n`,
    }),
    'the answer, the chart and the steps give an outage one length': () => ({
      labels: [printed('page.outage', { time: '1.2 s' })],
    }),
    'that length is the length of a zero of the curve': () => sayingOutage('3.00', '4.20'),
    'the curve is not zero when a request of the workload succeeds on time': () => ({
      curve: [{ fromUs: 1e6, value: 0 }],
    }),
    'the curve is zero while Raft has no leader and serves nobody': () => ({
      curve: [{ fromUs: 0, value: 2 / 3 }],
    }),
    'a cluster that is still down at the end is said to be': () => saying('service.lost'),
    'the steps count each request as it stood at the end': () =>
      withCells({ requests: printed('steps.requests.slow', { count: 1 }) }),
    'only a violation is pictured after the end, and its caption says so': () => ({
      captions: [printed('outline.moment', { time: '4.502 s' })],
    }),
    'the links of the textbook cluster are not blamed': () =>
      saying('why.one', {
        faults: textFor('fault.sized', { size: textFor('story.milliseconds', { value: 20 }) }),
      }),
    'harm by a move is not explained by re-runs': () => saying('why.no-fault'),
    'a rule that is said to be off was off at a violation': () => ({
      ...saying('why.ruleOff', { title: page.bugs[0]!.title, when: 'then' }),
      violationsUs: [2_900_000],
    }),
    'a rule that another switch restores is said to be on again': () =>
      withCells({ move: printed('deed.name.ruleOn', { number: 99 }) }),
  }

  test.each(Object.entries(mistakes))('%s', (law, mistake) => {
    expect(brokenLaws({ ...page, ...mistake() })).toContain(law)
  })

  test('a zero has a success on time, unless it begins with a loss of quorum while that request is in flight', () => {
    const { fromUs, untilUs } = page.run.requests.findLast(({ state }) => state === 'onTime')!
    const breaksLaw = (zeroUs: number, lostUs: number, backUs: number): boolean =>
      brokenLaws({
        ...page,
        curve: [
          { fromUs: zeroUs, value: 0 },
          { fromUs: untilUs + 1, value: 1 },
        ],
        quorum: [{ state: 'lost', fromUs: lostUs, untilUs: backUs }],
      }).includes('the curve is not zero when a request of the workload succeeds on time')
    expect(breaksLaw(untilUs - 1, untilUs - 1, untilUs + 1)).toBe(false)
    expect(breaksLaw(fromUs, fromUs, untilUs + 1)).toBe(true)
    expect(breaksLaw(untilUs - 2, untilUs - 1, untilUs + 1)).toBe(true)
    expect(breaksLaw(untilUs - 2, untilUs - 2, untilUs - 1)).toBe(true)
  })
})

test('the report of proposers that are cut off has the quorum of the experiment', async () => {
  // All three acceptors are connected, but no proposer reaches them from 3.7 to 5.9 s.
  const { markdown } = await pageOf(experimentFile('proposers-cut-off'))
  expect(printedIn(markdown, 'figure.quorum.lost')).toContainEqual({ time: '2.2 s' })
})

test('the report of a wiped account has the total of the experiment', async () => {
  // The bank has three accounts of 100.
  const { markdown } = await pageOf(experimentFile('wiped-account'))
  const totals = printedIn(markdown, 'onDisk.commit.wrongTotal', { expected: String.raw`\d+` })
  expect(new Set(totals.map(({ expected }) => expected))).toEqual(new Set(['300']))
})

test.each([
  ['a failover', { kind: 'crash', target: 'leader' }, String.raw`1\.\d+ s`, 'steps.picture.during', true],
  [
    'a follower’s crash',
    { kind: 'crash', target: 'follower' },
    String.raw`3\.0 s`,
    'steps.picture.move',
    false,
  ],
])('%s is pictured during its harm, if it has any', async (_, fault, time, key, hasWait) => {
  const cluster = textbookCluster('raft')
  const faults = [...cluster.faults, { ...fault, atMs: 1_200, untilMs: null }]
  const { captions } = await pageOf(
    validExperiment({ ...cluster, name: 'test', driver: 'simulated', durationSeconds: 3, faults }),
  )
  const title = new RegExp(
    `^${patternOf('outline.moment', { time })}.*${patternOf(key, { number: '1' })}`,
    'i',
  )
  const pictured = captions.filter((caption) => title.test(caption))
  expect(pictured.map((caption) => isPrintedIn(caption, 'picture.waiting'))).toContain(hasWait)
})
