import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { campaignMeasures, type GridAxis, type SeedResult } from '../../../src/contract/campaign.ts'
import { writeWhole } from '../../../src/platform/node/files.ts'
import { cellsCsv, runsCsv } from '../../../src/host/campaigns/campaign-csv.ts'
import { CampaignService } from '../../../src/host/campaigns/campaign-service.ts'
import { CampaignFile } from '../../../src/host/campaigns/campaign-file.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { faultline } from '../cli/printed-command.ts'
import { scratchFolder } from './scratch-folder.ts'

const loss: GridAxis = { path: 'loss', values: [0, 5] }
const rowsOf = (csv: string): Record<string, string>[] => parse(csv, { columns: true })

/** Three seeds in each of two cells. The first cell's median latencies are 10, 20 and 30 ms; the second has none and fails once. */
function campaign(path: string | null, axis = loss): CampaignFile {
  const experiment = validExperiment({ name: 'My sweep', protocol: 'raft' })
  const plan = { experiment, source: 'x', grid: [axis], seeds: { from: 1, upTo: 3 }, swarm: false }
  const file = CampaignFile.begin(path, plan, 'test')
  const none = Object.fromEntries(campaignMeasures.map((name) => [name, null])) as SeedResult['measures']
  const passed: SeedResult = { answer: 'ok', violations: [], neverRecovered: false, measures: none }
  const violation = { rule: '', sentence: { key: 'x', values: {} } }
  const violations = [
    { ...violation, check: 'R4', promised: true },
    { ...violation, check: 'liveness', promised: false },
  ]
  file.saveDeadline(250)
  for (const seed of [1, 2, 3]) {
    file.add(0, seed, { ...passed, measures: { ...none, latencyP50Ms: 10 * seed } })
    file.add(
      1,
      seed,
      seed === 2 ? { ...passed, answer: 'illegal', violations, neverRecovered: true } : passed,
    )
  }
  return file
}

test("a cell's row has its mean and Student's interval, and leaves a missing measure empty", () => {
  const [first, second] = rowsOf(cellsCsv(campaign(null)))
  expect(first).toMatchObject({ loss: '0', deadlineMs: '250', runs: '3', failed: '0' })
  expect(first).toMatchObject({ latencyP50Ms_mean: '20', latencyP50Ms_low: '0', latencyP50Ms_n: '3' })
  // The standard deviation is 10, and t(0.975, 2) = 4.303. The lower end is clamped to 0.
  expect(Number(first!.latencyP50Ms_high)).toBeCloseTo(20 + (4.303 * 10) / Math.sqrt(3), 1)
  expect(second).toMatchObject({ loss: '5', failed: '1', neverRecovered: '1' })
  expect(second).toMatchObject({ latencyP50Ms_mean: '', latencyP50Ms_n: '0' })
})

test("a run's row has its seed, verdict and measures", () => {
  const rows = rowsOf(runsCsv(campaign(null)))
  expect(rows.map((row) => row.latencyP50Ms)).toEqual(['10', '20', '30', '', '', ''])
  expect(rows[4]).toMatchObject({ loss: '5', seed: '2', answer: 'illegal', neverRecovered: '1' })
  expect(rows[4]).toMatchObject({ violations: 'R4', allowedViolations: 'liveness' })
})

test.each([cellsCsv, runsCsv])(
  'text that looks like a formula stays text, and a negative number a number',
  (csv) => {
    const rows = rowsOf(csv(campaign(null, { path: 'name', values: ['=SUM(1,"2")', -5] })))
    expect([rows[0]!.name, rows.at(-1)!.name]).toEqual([`'=SUM(1,"2")`, '-5'])
  },
)

test('the command line prints the same CSV from the file that the app saves', async () => {
  const folder = scratchFolder()
  const [stored, saved] = [join(folder, 'last.campaign'), join(folder, 'saved.campaign')]
  const desk = new CampaignService(stored, () => undefined)
  await expect(desk.export('cells')).rejects.toThrow('No campaign has been started')
  campaign(stored).close()
  const file = await desk.export('file')
  expect(file.name).toBe('my-sweep.campaign')
  writeWhole(saved, Buffer.from(file.content, 'base64'))
  const [cells, runs] = [await desk.export('cells'), await desk.export('runs')]
  expect([rowsOf(cells.content).length, rowsOf(runs.content).length]).toEqual([2, 6])
  expect(await faultline('campaign', '--resume', saved, '--csv')).toMatchObject({
    code: 2,
    out: cells.content,
  })
  expect((await faultline('campaign', '--resume', saved, '--csv-runs')).out).toBe(runs.content)
  expect((await faultline('campaign', '--resume', saved, '--csv', '--json')).code).toBe(1)
})
