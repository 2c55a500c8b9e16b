/** Correct systems must pass. On an overloaded machine the verdict may rightly be unknown, so nothing runs beside these. */
import { join } from 'node:path'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { resourcesFolder } from '../../../../src/platform/node/shipped.ts'
import { faultline } from '../../../bundle.ts'
import { isSoak } from '../../../soak.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'

const http = join(resourcesFolder, 'systems/http/http.ts')

describe.runIf(isSoak && process.platform === 'linux')('a correct system', () => {
  beforeEach(() => {
    vi.stubEnv('FAULTLINE_DATA', scratchFolder())
    return () => void vi.unstubAllEnvs()
  })

  test.each([
    ['the Raft store', 'test/inputs/raft-store/adapter.mjs'],
    // The template's service never syncs its log.
    ['the HTTP template without power loss', http, '--nemesis', 'partition,kill,pause,one-way,delay'],
  ])('a test passes %s', async (_, ...words) => {
    const { code, out } = await faultline('test', '--system', ...words)
    expect(code, out).toBe(0)
  })

  test('system check passes the HTTP template', async () => {
    const { code, out } = await faultline('system', 'check', http)
    expect([code, out.match(/^ok /gm)?.length]).toEqual([0, 7])
  })
})
