import { execFileSync, spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { CampaignState } from '../../../src/contract/campaign.ts'
import { CampaignService } from '../../../src/host/campaigns/campaign-service.ts'
import { cliProgram, faultline, faultlineJson } from '../../bundle.ts'
import { smallCampaign } from '../../unit/host/campaigns/small-campaign.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { startServer } from '../server-process.ts'

function campaignIn(folder: string): { out: string; command: string[] } {
  const [experiment, out] = [join(scratchFolder(), 'short.json'), join(folder, 'a.campaign')]
  writeFileSync(experiment, JSON.stringify({ name: 'Short', protocol: 'raft', nodes: 3, durationSeconds: 1 }))
  return { out, command: ['campaign', experiment, '--seeds', '1', '--workers', '1', '--out', out] }
}

describe.runIf(process.platform === 'linux')('when no file can grow, as on a full disk,', () => {
  test('campaign --out exits 1 and leaves no file, and the same command works later', async () => {
    const folder = scratchFolder()
    const { out, command } = campaignIn(folder)
    const shell = ['-c', 'ulimit -f 0; exec "$@"', 'sh', process.execPath, ...cliProgram, ...command]
    expect(spawnSync('sh', shell, { encoding: 'utf8' })).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining(`faultline: ${out}: `),
    })
    expect(readdirSync(folder)).toEqual([])
    expect(await faultlineJson(...command, '--json')).toMatchObject({ runs: 1, passed: 1 })
    expect(readdirSync(folder)).toEqual(['a.campaign'])
  })

  test('init exits 1 and leaves no file', () => {
    const folder = scratchFolder()
    const command = [process.execPath, ...cliProgram, 'init', join(folder, 'mine.ts')]
    expect(spawnSync('sh', ['-c', 'ulimit -f 0; exec "$@"', 'sh', ...command]).status).toBe(1)
    expect(readdirSync(folder)).toEqual([])
  })

  test('the app keeps its campaign instead of starting the next one', async () => {
    const folder = scratchFolder()
    const path = join(folder, 'last.campaign')
    smallCampaign(path).close()
    const stored = readFileSync(path)
    const { ask, child } = await startServer(folder)
    const { plan } = await ask<CampaignState>('campaigns.get')
    execFileSync('prlimit', ['--fsize=0', `--pid=${child.pid}`])
    await expect(ask('campaigns.try', plan)).rejects.toThrow('.campaign: the write failed')
    expect(readFileSync(path).equals(stored)).toBe(true)
    expect(readdirSync(folder).filter((name) => name.includes('campaign'))).toEqual(['last.campaign'])
  })
})

describe('an empty campaign file', () => {
  test('cannot be resumed, and is overwritten by --out', async () => {
    const { out, command } = campaignIn(scratchFolder())
    writeFileSync(out, '')
    expect(await faultline('campaign', '--resume', out)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/is empty.*--out/),
    })
    expect(await faultline(...command)).toMatchObject({ code: 0 })
    expect(await faultline(...command)).toMatchObject({ code: 1, err: expect.stringContaining('--resume') })
    expect(await faultlineJson('campaign', '--resume', out, '--json')).toMatchObject({ runs: 1 })
  })

  test("in the app's data folder is no campaign", async () => {
    const path = join(scratchFolder(), 'last.campaign')
    writeFileSync(path, '')
    expect(await new CampaignService(path, () => undefined).state()).toBeNull()
  })

  test.runIf(process.platform === 'linux')('is not confused with a pipe, whose size is also 0', async () => {
    const { out, command } = campaignIn(scratchFolder())
    execFileSync('mkfifo', [out])
    expect(await faultline(...command)).toMatchObject({ code: 1 })
    expect(statSync(out).isFIFO()).toBe(true)
  })
})
