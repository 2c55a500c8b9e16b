import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { earlierRevisions } from '../../../../src/host/labs/files/lab-revisions.ts'
import { LabRegistry } from '../../../../src/host/labs/lab-registry.ts'
import { readShippedLab } from '../../../../src/host/labs/labs.ts'
import { LabProgressStore } from '../../../../src/host/labs/progress/lab-progress.ts'
import { readPresets } from '../../../../src/host/presets/presets.ts'
import { markedLabFolder } from '../../grading/marked-class.ts'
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

test("a lab's revisions are read without the other labs, and are the same as among them", () => {
  const folder = scratchFolder()
  const read = vi.fn(readShippedLab)
  const registry = new LabRegistry(
    folder,
    readPresets((message) => expect.fail(message)),
    () => ({ language: 'en', theme: 'system', layout: {} }),
    new LabProgressStore(join(folder, 'labs.json')),
    { read },
  )
  const text = readFileSync(join(markedLabFolder, 'lab.json'), 'utf8')
  for (const version of [text, text.replace(': 41', ': 43')]) registry.install(version)
  const ids = ['marked', 'bank-without-coordinator', 'unknown']
  const alone = ids.map((id) => registry.revisionsOf(id))
  expect(read.mock.calls.map(([id]) => id)).toEqual(['bank-without-coordinator'])
  expect(new Set(alone[0]!.map(({ hash }) => hash)).size).toBe(2)
  const all = [...registry.current, ...earlierRevisions(folder)]
  expect(alone).toEqual(ids.map((id) => all.filter((lab) => lab.id === id)))
})
