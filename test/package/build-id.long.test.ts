import { fileURLToPath } from 'node:url'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { buildId } from '../../src/platform/node/shipped.ts'
import { readRunFile } from '../../src/host/recording/run-file.ts'
import { HiddenWindow } from './stand-in/hidden-window.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

test('The bundled app records the same build id as the sources', async () => {
  const dataFolder = scratchFolder()
  const window = new HiddenWindow({ appPath: fileURLToPath(new URL('../..', import.meta.url)), dataFolder })
  await window.until(1)
  await window.request('runs.simulate', { name: 'Short', protocol: 'raft', durationSeconds: 1 }, 'bundled')
  expect(await window.close()).toBe(0)
  expect(readRunFile(join(dataFolder, 'runs', 'bundled.faultline')).protocolVersion).toBe(buildId())
})
