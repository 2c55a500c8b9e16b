import { expect, onTestFinished, test } from 'vitest'
import type { CampaignPlan } from '../../../src/contract/campaign.ts'
import { campaignReport } from '../../../src/host/campaigns/campaign-text.ts'
import { Campaign } from '../../../src/host/campaigns/campaign.ts'
import { cellsOf, validatePlan, newCells, type Cell } from '../../../src/host/campaigns/cells.ts'
import { comparedPair } from '../../../src/host/experiments/compared-settings.ts'
import { parseAxis } from '../../../src/host/experiments/setting-text.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

const planOf = (axes: string, change = {}): CampaignPlan => ({
  experiment: validExperiment({ name: 'Systems', protocol: 'raft', ...change }),
  source: 'systems.json',
  grid: axes.split(' ').map(parseAxis),
  seeds: { from: 1, upTo: 1 },
  swarm: false,
})
const weightsOf = (cells: readonly Cell[]) =>
  cells.flatMap(({ experiment }) => experiment?.workload.mix.cas ?? [])

test.each([
  ['protocol=raft,dynamo', {}, [10, 0]],
  ['protocol=raft,dynamo', { protocol: 'dynamo', workload: { kind: 'kv' } }, [0, 0]],
  ['protocol=raft,dynamo', { workload: { mix: { read: 90, write: 40, cas: 10 } } }, [10, 0]],
  ['changes=,protocol=dynamo;config.R=1', {}, [10, 0]],
  ['protocol=raft,multi-paxos', {}, [10, 10]],
  ['protocol=raft,dynamo', { workload: { mix: { read: 50, write: 40, cas: 30 } } }, [30, 30]],
  ['protocol=raft,dynamo', { workload: { mix: { cas: 10 } } }, [10, 10]],
  [
    'protocol=raft,dynamo',
    { protocol: 'dynamo', workload: { kind: 'kv', mix: { read: 50, write: 40, cas: 10 } } },
    [10, 10],
  ],
  ['protocol=raft,dynamo workload.mix.cas=10', {}, [10, 10]],
  ['protocol=raft,dynamo config.preVote=false', {}, [10]],
])('the valid cells of %s with %j give compare-and-set the weights %j', (axes, change, weights) => {
  const { plan, cells } = newCells({ ...planOf(axes, change), omitsCas: true })
  expect(weightsOf(cells)).toEqual(weights)
  expect(weightsOf(cellsOf(validatePlan(plan)))).toEqual(weights)
})

test('the plan of an earlier release keeps the workload with which it ran', () => {
  expect(weightsOf(cellsOf({ ...planOf('protocol=raft,dynamo'), omitsCas: true }))).toEqual([0, 0])
})

test('a campaign without compare-and-set names the system that lacks it, and commands that repeat its runs', () => {
  const plan = planOf('protocol=raft,dynamo')
  const campaign = Campaign.create(plan, null)
  onTestFinished(() => campaign.close())
  expect(campaign.id).toBe(Campaign.idOf(plan))
  expect(campaign.comparison.rows).toMatchObject([
    { limitsWorkload: false, rejectsOperations: false },
    { limitsWorkload: true, rejectsOperations: false },
  ])
  const { cells } = campaignReport(campaign, 'en', (args) => args.join(' '))
  expect(cells.map(({ open }) => open.includes('--set workload.mix.cas=0'))).toEqual([false, true])
})

test.each([
  ['protocol=dynamo', 0],
  ['protocol=multi-paxos', 10],
])('both runs of a pair with %s give compare-and-set the weight %i', (setting, weight) => {
  const { experiments } = comparedPair(planOf(setting).experiment, [setting])
  expect(experiments.map(({ workload }) => workload.mix.cas)).toEqual([weight, weight])
})

test('a new comparison leaves out the moves that set its varied setting, and a stored one keeps them', () => {
  const deeds = [
    { kind: 'configure', atMs: 100, config: { R: 1, W: 1 } },
    { kind: 'configure', atMs: 200, config: { W: 2 } },
  ]
  const kept = [{ kind: 'configure', atMs: 100, config: { R: 1 } }]
  const plan = planOf('config.W=1,3', { protocol: 'dynamo', deeds })
  const movesOf = (given: CampaignPlan) =>
    cellsOf(validatePlan(given)).map(({ experiment }) => experiment!.deeds)
  const campaign = Campaign.create(plan, null)
  onTestFinished(() => campaign.close())
  expect(campaign.id).toBe(Campaign.idOf(plan))
  expect(movesOf(campaign.plan)).toEqual([kept, kept])
  expect(campaignReport(campaign, 'en', (args) => args.join(' ')).cells[0]!.open).toContain(
    `--set deeds=${JSON.stringify(kept)}`,
  )
  expect(movesOf(plan)).toEqual([deeds, deeds])
  expect(movesOf(newCells({ ...campaign.plan, grid: [parseAxis('loss=0,5')] }).plan)).toEqual([deeds, deeds])
  expect(comparedPair(plan.experiment, ['config.W=3']).experiments).toMatchObject([
    { deeds: kept },
    { deeds: kept },
  ])
})

test('the name of a compared run has its setting, unless it would then be too long for a run file', () => {
  const { experiment } = planOf('config.W=3', { protocol: 'dynamo' })
  const nameFor = (name: string) => comparedPair({ ...experiment, name }, ['config.W=3']).experiments[1]!.name
  expect([nameFor('Drill'), nameFor('x'.repeat(200))]).toEqual(['Drill (config.W=3)', 'x'.repeat(200)])
})
