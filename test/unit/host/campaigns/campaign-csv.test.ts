import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CampaignFile } from '../../../../src/host/campaigns/campaign-file.ts'
import { cellsCsv, runsCsv } from '../../../../src/host/campaigns/campaign-csv.ts'
import { releasedCopy } from '../../released-fixtures.ts'
import { smallCampaign, rowsOf } from './small-campaign.ts'

test("a cell's row has its mean and Student's t interval, and leaves a missing measure empty", () => {
  const [first, second] = rowsOf(cellsCsv(smallCampaign(null)))
  expect(first).toMatchObject({ loss: '0', deadlineMs: '250', runs: '3', failed: '0' })
  expect(first).toMatchObject({ latencyP50Ms_mean: '20', latencyP50Ms_low: '0', latencyP50Ms_n: '3' })
  // The standard deviation is 10, and t(0.975, 2) = 4.303. The lower end is clamped to 0.
  expect(Number(first!.latencyP50Ms_high)).toBeCloseTo(20 + (4.303 * 10) / Math.sqrt(3), 1)
  expect(second).toMatchObject({ loss: '5', failed: '1', neverRecovered: '1' })
  expect(second).toMatchObject({ latencyP50Ms_mean: '', latencyP50Ms_n: '0' })
})

test("a run's row has its seed, verdict and measures", () => {
  const rows = rowsOf(runsCsv(smallCampaign(null)))
  expect(rows.map((row) => row.latencyP50Ms)).toEqual(['10', '20', '30', '', '', ''])
  expect(rows[4]).toMatchObject({ loss: '5', seed: '2', answer: 'illegal', neverRecovered: '1' })
  expect(rows[4]).toMatchObject({ violations: 'R4', allowedViolations: 'liveness' })
})

test.each([cellsCsv, runsCsv])('formula-like text is escaped, and negative numbers are not', (csv) => {
  const rows = rowsOf(csv(smallCampaign(null, { path: 'name', values: ['=SUM(1,"2")', -5] })))
  expect([rows[0]!.name, rows.at(-1)!.name]).toEqual([`'=SUM(1,"2")`, '-5'])
})

test.each([
  ['cells', cellsCsv, ['_mean', '_low', '_high', '_n']],
  ['runs', runsCsv, ['']],
])(
  'in the table of %s, a redefined measure keeps its columns and is repeated with a mark',
  (_, csv, parts) => {
    const file = CampaignFile.resume(join(releasedCopy('28ac5f2d', 'campaigns'), 'finished.campaign'))
    const rows = rowsOf(csv(file))
    file.close()
    const current = Object.keys(rowsOf(csv(smallCampaign(null)))[0]!)
    expect(Object.keys(rows[0]!).slice(0, current.length)).toEqual(current)
    expect(current.join()).not.toContain('EarlierDefinition')
    expect(rows.some((row) => Number(row[`recoveryMs${parts[0]!}`]) > 0)).toBe(true)
    for (const part of parts) {
      const values = rows.map((row) => row[`recoveryMs${part}`])
      expect(rows.map((row) => row[`recoveryMsEarlierDefinition${part}`])).toEqual(values)
    }
  },
)
