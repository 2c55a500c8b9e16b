import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { openLibrary } from '../run-store/open-library.ts'
import { sampleRun } from '../sample-run.ts'
import { scratchFolder } from '../scratch-folder.ts'

function emptyLibrary() {
  const folder = scratchFolder()
  const folders = { runs: join(folder, 'runs'), bin: join(folder, 'bin') }
  for (const path of Object.values(folders)) mkdirSync(path)
  const library = openLibrary(folders)
  const originOf = (id: string) => library.list().find((run) => run.id === id)?.origin
  return { library, originOf, pathOf: (id: string) => join(folders.runs, `${id}.faultline`) }
}

test('A branch lists the faults that it added and removed while its parent exists', async () => {
  const { library, originOf, pathOf } = emptyLibrary()
  const parent = await sampleRun()
  writeRunFile(pathOf(parent.id), parent)
  const pause = { kind: 'pause', target: 'n1', atMs: 600, untilMs: 900 } as const
  const { id } = await library.branch(parent.id, 500_000, { faults: [pause] })
  const branch = { kind: 'branch', parentId: parent.id, atUs: 500_000 }

  expect(originOf(parent.id)).toBeUndefined()
  expect(originOf(id)).toEqual({
    ...branch,
    difference: { added: [pause], leftOut: parent.experiment.faults, deeds: [] },
  })
  library.delete(parent.id)
  expect(originOf(id)).toEqual({
    ...branch,
    difference: { added: [], leftOut: [], deeds: [] },
    schedule: [pause],
  })
})

test.each([['parent'], [null]])(
  'A shrunk run with parent %s lists its size before and after',
  async (parentId) => {
    const { originOf, pathOf } = emptyLibrary()
    const run = await sampleRun()
    const before = { faults: 4, operations: 900, messages: 0, nodes: 5, clients: 8, seconds: 10 }
    const shrunk = {
      check: 'linearizable',
      rule: null,
      before,
      ...(parentId !== null && { parentId, isCutShort: true }),
    }
    writeRunFile(pathOf(run.id), { ...run, shrunk })
    const { ok, fail, info } = run.measures.operations
    expect(originOf(run.id)).toMatchObject({
      kind: 'shrunk',
      parentId,
      before,
      ...(parentId !== null && { isCutShort: true }),
      after: { faults: 1, operations: ok + fail + info, nodes: 3, seconds: 2 },
    })
  },
)
