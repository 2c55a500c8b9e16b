/** Classic comparisons. Each file's `notes` hold the textbook's lesson, which was written down before its first run. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { GridAxis } from '../../../src/contract/campaign.ts'
import { conclusionOf } from '../../../src/core/comparison/conclusion.ts'
import { baselineOf } from '../../../src/core/experiment/deadline.ts'
import { campaignComparison } from '../../../src/host/campaigns/campaign-comparison.ts'
import { CampaignFile } from '../../../src/host/campaigns/campaign-file.ts'
import { cellsOf, seedExperiment } from '../../../src/host/campaigns/cells.ts'
import { seedResult } from '../../../src/host/campaigns/seed-result.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { breadth, isSoak } from '../../soak.ts'
import { releasedCopy } from '../released-fixtures.ts'

interface Lesson extends GridAxis {
  readonly name: string
  /** The details begin with it. */
  readonly finds: RegExp
  readonly headline?: string
  /** In the details or the warnings. */
  readonly adds?: RegExp
  /** In neither. */
  readonly never?: RegExp
}

const commitProtocols = { path: 'protocol', values: ['two-phase-commit', 'three-phase-commit'] }

const lessons: readonly Lesson[] = [
  {
    name: 'commit-coordinator-crash',
    headline: 'With Two-phase commit, transactions were blocked, but not with Three-phase commit.',
    ...commitProtocols,
    finds:
      /^With Two-phase commit, a transaction is blocked in doubt in .* up to 4\.\d s; with Three-phase commit, in none\./,
    never: /the time lost is/,
  },
  {
    name: 'commit-partition',
    headline:
      'With Three-phase commit, safety was violated, but not with Two-phase commit. With Two-phase commit, transactions were blocked',
    ...commitProtocols,
    finds:
      /^With Three-phase commit, .*Agreement.* violated in \d+ of .* With Two-phase commit, a transaction is blocked/,
    adds: /With Two-phase commit, safe data is guaranteed\./,
    never: /the time lost is|an answer takes/,
  },
  {
    name: 'raft-against-multi-paxos',
    headline: 'In both cases, clients lose',
    path: 'protocol',
    values: ['raft', 'multi-paxos'],
    finds: /^In \d+ seeds, no clear difference was found in time lost, .* per answer\./,
    adds: /In both cases, safe data is guaranteed\./,
  },
  {
    name: 'raft-against-two-phase-commit',
    path: 'protocol',
    values: ['raft', 'two-phase-commit'],
    headline: 'With Raft, service goes on',
    finds: /^Service and cost are ranked only between systems with the same job\./,
  },
  {
    name: 'cluster-sizes',
    path: 'nodes',
    values: [3, 5, 7],
    headline: 'With 3 nodes, service waits for the repair',
    finds:
      /^With 3 nodes, the time lost is .* With 7 nodes, an answer takes [\d.]+ messages, against [\d.]+ with 5 nodes\./,
  },
  {
    name: 'three-or-four-nodes',
    path: 'nodes',
    values: [3, 4, 5],
    headline: 'With 3 nodes or 4 nodes, service waits for the repair',
    finds: /^With 3 nodes or 4 nodes, the time lost is .* With 4 nodes, an answer takes .* with 3 nodes\./,
  },
  {
    name: 'quorums-with-siblings',
    path: 'changes',
    values: ['config.R=1;config.W=1', 'config.R=2;config.W=2'],
    headline: 'With read quorum = 2 and write quorum = 2, some requests fail or are late until the repair',
    finds: /^With read quorum = 1 .* stale reads instead of 0\./,
    never: /safe data is guaranteed\./,
  },
  {
    name: 'detector-timeouts',
    headline: 'a crash is detected later',
    path: 'config.timeoutMs',
    values: [150, 1000],
    finds: /^With .* 150 ms, .* false suspicions instead of 0\. With .* 1000 ms, a crash is detected after /,
  },
  {
    // A fourth owner takes a quarter of the keys on a ring, and three quarters change their owner with modulo.
    name: 'ring-against-modulo',
    headline: 'With “Hash mod n”, a rebalancing moves more keys than with “Consistent hashing”.',
    path: 'config.placement',
    values: ['ring', 'mod-n'],
    finds: /^With “Hash mod n”, a rebalancing moves [67]\d\.\d % of the keys instead of [23]\d\.\d %\./,
  },
  {
    name: 'replication-modes',
    headline: 'latency is higher than with “Asynchronous”.',
    path: 'config.mode',
    values: ['asynchronous', 'semi-synchronous', 'synchronous'],
    finds:
      /^With “Asynchronous”, writes are lost .* “Semi-synchronous” or “Synchronous”, the median latency is 4\d ms/,
    adds: /With “Semi-synchronous” or “Synchronous”, safe data is guaranteed\./,
  },
  {
    name: 'quorum-sizes',
    path: 'changes',
    values: ['config.R=1;config.W=1', 'config.R=2;config.W=2', 'config.R=1;config.W=3'],
    finds:
      /^With read quorum = 1 and write quorum = 1, reads are stale .* write quorum = 3, the time lost is/,
    never: /write quorum = [23], reads are stale|write quorum = 2, the time lost is/,
  },
  {
    name: 'election-timeouts',
    path: 'config.electionTimeoutMs',
    values: [40, 150, 1000],
    finds: /^With election timeout = 1000 ms, the time lost is .* 150 ms\./,
    never: /With election timeout = 150 ms, /,
  },
  {
    name: 'read-modes',
    path: 'config.read',
    values: ['readIndex', 'lease', 'log'],
    finds: /^With “ReadIndex” or “Through the log”, the median latency is \d\d ms .* instead of 1\.\d ms/,
    adds: /With “Leader lease”, safe data is guaranteed only if clock drift is bounded/,
  },
  {
    name: 'pre-vote',
    path: 'config.preVote',
    values: [false, true],
    finds: /^With pre-vote off, the time lost is [\d.]+ m?s instead of 0 ms\./,
  },
  {
    name: 'refused-join',
    path: 'config.placement',
    values: ['ring', 'mod-n'],
    finds: /no clear difference/,
    adds: /In both cases, “Add member” at 3\.0 s had no effect in any run\./,
  },
  {
    name: 'timeout-spreads',
    path: 'config.electionSpreadPercent',
    values: [0, 3, 100],
    finds: /^With timeout spread = 0 %, service stops until the end in .* for up to 11\.\d s\./,
    adds: /With timeout spread = 3 %, a failover takes [\d.]+ s, against \d+ ms with timeout spread = 100 %/,
  },
  {
    name: 'paxos-backoff',
    path: 'config.backOff',
    values: ['none', 'random'],
    finds: /^With “Retry at once”, service stops until the end in \d+ of \d+ runs/,
    never: /no clear difference was found in time lost/,
  },
]

const readJson = (path: string): unknown => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'))

function wordsOf(file: CampaignFile): [headline: string, rest: string] {
  const { headline, details, warnings } = conclusionOf(campaignComparison(file), file.plan.experiment, 'en')
  file.close()
  return [headline.map(({ text }) => text).join(' '), [...details, ...warnings].join(' ')]
}

/** A campaign without threads, which would take longer to start than it runs. */
function campaignOf(given: unknown, { path, values }: GridAxis, seedCount: number): CampaignFile {
  const seeds = { from: 1, upTo: seedCount }
  const plan = {
    experiment: validExperiment(given),
    source: '',
    grid: [{ path, values }],
    seeds,
    swarm: false,
  }
  const file = CampaignFile.create(null, plan, 'test')
  const cells = cellsOf(plan)
  const baselines = cells.map((cell) => baselineOf(cell.experiment!))
  const deadlineMs = Math.max(...baselines.map((baseline) => baseline.deadlineMs))
  for (const [i, cell] of cells.entries())
    for (let seed = 1; seed <= seedCount; seed++)
      file.add(i, seed, seedResult(seedExperiment(cell, seed, plan), { ...baselines[i]!, deadlineMs }))
  return file
}

const sample = ['commit-coordinator-crash', 'raft-against-multi-paxos', 'ring-against-modulo']

test.each(lessons.filter(({ name }) => isSoak || sample.includes(name)))(
  "$name concludes with the textbook's lesson",
  (lesson) => {
    const experiment = readJson(`../../inputs/comparisons/${lesson.name}.json`)
    const [headline, rest] = wordsOf(campaignOf(experiment, lesson, breadth(9, 20)))
    expect(rest).toMatch(lesson.finds)
    if (lesson.headline) expect(headline).toContain(lesson.headline)
    if (lesson.adds) expect(rest).toMatch(lesson.adds)
    if (lesson.never) expect(rest).not.toMatch(lesson.never)
  },
)

test('the comparison of cluster sizes in the lab design-a-store shows the answer to its question', () => {
  const { steps } = readJson('../../../resources/labs/design-a-store/lab.json') as {
    steps: { id: string; comparison: { experiment: unknown } }[]
  }
  const { comparison } = steps.find(({ id }) => id === 'sizes')!
  const [headline, details] = wordsOf(
    campaignOf(comparison.experiment, { path: 'nodes', values: [3, 5, 7] }, 10),
  )
  // The second crash comes during the first, and its failover is no wait for a repair.
  expect(headline).toContain('With 5 nodes or 7 nodes, service recovers by itself')
  expect(details).toMatch(/^With 3 nodes, service stops .* With 7 nodes, an answer takes .* with 5 nodes\./)
})

test.each([
  ['6c409736', 'finished', /^4 seeds are too few/],
  ['28ac5f2d', 'finished', /^4 seeds are too few/],
  ['001e295a', 'placements', /^2 seeds are too few/],
  ['79d9bcb0', 'outages', /^2 seeds are too few/],
  [
    '14b05486',
    'modes',
    /^With “Asynchronous”, writes are lost in 8 of 8 runs\..* the median latency is 43 ms/,
  ],
])('a campaign of %s concludes only from the figures that it has', (release, name, expected) => {
  const file = CampaignFile.resume(join(releasedCopy(release, 'campaigns'), `${name}.campaign`))
  const { compared } = campaignComparison(file)
  expect(compared.filter((measure) => !/^(availability|latency|longestOutage)/.test(measure))).toEqual([])
  expect(wordsOf(file)[1]).toMatch(expected)
})
