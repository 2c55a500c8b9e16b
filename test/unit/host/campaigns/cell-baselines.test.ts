import { expect, test } from 'vitest'
import type { CampaignPlan } from '../../../../src/contract/campaign.ts'
import { cellBaselines } from '../../../../src/host/campaigns/cell-baselines.ts'
import { cellsOf } from '../../../../src/host/campaigns/cells.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'

test.each([
  [[100, 200, 2500], null],
  [[200, 200, 200], 200],
])('Each row keeps its own deadline of %j', async (ownMs, common) => {
  const plan: CampaignPlan = {
    experiment: validExperiment({ name: 'Rows', protocol: 'raft' }),
    source: 'experiment.json',
    grid: [{ path: 'nodes', values: [3, 5, 7] }],
    seeds: { from: 1, upTo: 1 },
    swarm: false,
  }
  const defaultsMs = [...ownMs]
  const reported: (number | null)[] = []
  const call = () => Promise.resolve({ deadlineMs: defaultsMs.shift(), startupMsMax: 0 })
  const baselines = await cellBaselines(cellsOf(plan), (ms) => void reported.push(ms))(call as never)
  expect(baselines.map((baseline) => baseline?.deadlineMs)).toEqual(ownMs)
  expect(reported).toEqual([common])
})
