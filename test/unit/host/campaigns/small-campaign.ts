import { parse } from 'csv-parse/sync'
import { campaignMeasures } from '../../../../src/core/measure/metric-keys.ts'
import type { GridAxis, SeedResult } from '../../../../src/contract/campaign.ts'
import { CampaignFile } from '../../../../src/host/campaigns/campaign-file.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'

const loss: GridAxis = { path: 'loss', values: [0, 5] }
export const rowsOf = (csv: string): Record<string, string>[] => parse(csv, { columns: true })

/**
 * Builds a campaign with two cells of three seeds each. The first cell has median latencies of 10, 20 and 30 ms. The
 * second cell has no latencies and one failed seed.
 */
export function smallCampaign(path: string | null, axis = loss): CampaignFile {
  const experiment = validExperiment({ name: 'My sweep', protocol: 'raft' })
  const plan = { experiment, source: 'x', grid: [axis], seeds: { from: 1, upTo: 3 }, swarm: false }
  const file = CampaignFile.create(path, plan, 'test')
  const emptyMeasures = Object.fromEntries(
    campaignMeasures.map((name) => [name, null]),
  ) as SeedResult['measures']
  const passed: SeedResult = { answer: 'ok', violations: [], neverRecovered: false, measures: emptyMeasures }
  const violation = { rule: '', sentence: { key: 'x', values: {} } }
  const violations = [
    { ...violation, check: 'R4', promised: true },
    { ...violation, check: 'liveness', promised: false },
  ]
  file.saveDeadline(250)
  for (const seed of [1, 2, 3]) {
    file.add(0, seed, { ...passed, measures: { ...emptyMeasures, latencyP50Ms: 10 * seed } })
    file.add(
      1,
      seed,
      seed === 2 ? { ...passed, answer: 'illegal', violations, neverRecovered: true } : passed,
    )
  }
  return file
}
