import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { labFormat } from '../../../src/core/lab/lab.ts'
import { parseLab } from '../../../src/host/labs/lab-file.ts'
import { LabProgressStore } from '../../../src/host/labs/lab-progress.ts'
import { LabRegistry } from '../../../src/host/labs/lab-registry.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { scratchFolder } from './scratch-folder.ts'

vi.mock('../../../src/host/labs/lab-file.ts', { spy: true })

test('a built-in lab is validated only when it is opened, and is listed as it would be after that', () => {
  const folder = scratchFolder()
  const progress = new LabProgressStore(join(folder, 'labs.json'))
  const presets = readPresets((message) => expect.fail(message))
  const registry = new LabRegistry(
    folder,
    presets,
    () => ({ language: 'en', theme: 'system', layout: {} }),
    progress,
  )
  const listed = registry.listed.map((lab) => progress.info(lab, true))
  expect([...registry.revealable, ...registry.restorableWork(), ...registry.problems]).toEqual([])
  expect(parseLab).not.toHaveBeenCalled()
  registry.open('leader-dies', labFormat)
  expect(parseLab).toHaveBeenCalledOnce()
  expect(listed).toEqual(registry.labs.map((lab) => progress.info(lab, true)))
})
