import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { LabRegistry } from '../../../../src/host/labs/lab-registry.ts'
import { readShippedLab } from '../../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../../src/host/labs/progress/lab-progress.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import { scratchFolder } from '../scratch-folder.ts'

test('a built-in lab is validated only when it is opened, and is listed as it would be after that', () => {
  const folder = scratchFolder()
  const progress = new LabProgressStore(join(folder, 'labs.json'))
  const presets = readPresets((message) => expect.fail(message))
  const read = vi.fn(readShippedLab)
  const registry = new LabRegistry(
    folder,
    presets,
    () => ({ language: 'en', theme: 'system', layout: {} }),
    progress,
    { read },
  )
  const listed = registry.listed.map((lab) => progress.info(lab, true))
  expect([...registry.revealable, ...registry.restorableWork(), ...registry.problems]).toEqual([])
  expect(read).not.toHaveBeenCalled()
  registry.find('leader-dies')
  expect(read).toHaveBeenCalledOnce()
  expect(listed).toEqual(registry.labs.map((lab) => progress.info(lab, true)))
})

test('the list of puzzles validates only the labs that have one, and each only once', () => {
  const folder = scratchFolder()
  const presets = readPresets((message) => expect.fail(message))
  const read = vi.fn(readShippedLab)
  const settings = () => ({ language: 'en', theme: 'system', layout: {} }) as const
  const progress = new LabProgressStore(join(folder, 'labs.json'))
  const registry = new LabRegistry(folder, presets, settings, progress, { read })
  const found = registry.shippedWithPuzzles
  expect(registry.shippedWithPuzzles).toEqual(found)
  expect(read).toHaveBeenCalledTimes(found.length)
  expect(found).toEqual(registry.current.filter(({ steps }) => steps.some(({ kind }) => kind === 'puzzle')))
  expect(found).not.toEqual([])
})
