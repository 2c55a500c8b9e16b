import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CampaignService } from '../../../src/host/campaigns/campaign-service.ts'
import { writeAtomically } from '../../../src/platform/node/files.ts'
import { faultline } from '../../bundle.ts'
import { smallCampaign, rowsOf } from '../../unit/host/campaigns/small-campaign.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

test('the command line prints the same CSV from the file that the app saves', async () => {
  const folder = scratchFolder()
  const [stored, saved] = [join(folder, 'last.campaign'), join(folder, 'saved.campaign')]
  const service = new CampaignService(stored, () => undefined)
  await expect(service.export('cells')).rejects.toThrow('No campaign has been started')
  smallCampaign(stored).close()
  const file = await service.export('file')
  expect(file.name).toBe('my-sweep.campaign')
  writeAtomically(saved, Buffer.from(file.content, 'base64'))
  const [cells, runs] = [await service.export('cells'), await service.export('runs')]
  expect([rowsOf(cells.content).length, rowsOf(runs.content).length]).toEqual([2, 6])
  expect(await faultline('campaign', '--resume', saved, '--csv')).toMatchObject({
    code: 2,
    out: cells.content,
  })
  expect((await faultline('campaign', '--resume', saved, '--csv-runs')).out).toBe(runs.content)
  expect((await faultline('campaign', '--resume', saved, '--csv', '--json')).code).toBe(1)
})
