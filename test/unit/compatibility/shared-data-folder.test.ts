/** A data folder that this version, an earlier and a later one open in turn. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { openDataFolder } from '../../../src/host/data-folder.ts'
import { LabRegistry } from '../../../src/host/labs/lab-registry.ts'
import { readLab, stepOf } from '../../../src/host/labs/labs.ts'
import { filesApi, openUserFiles } from '../../../src/host/user-files.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const id = 'whose-value'
const current = readLab(`resources/labs/${id}/lab.json`)
const earlier = readLab(`resources/lab-revisions/79d9bcb0/labs/${id}/lab.json`)
const reworded = { ...current, hash: 'reworded' }

/** It spares reading the revisions of all labs. */
class Registry extends LabRegistry {
  override revisionsOf(): Lab[] {
    return [...this.current, reworded, earlier]
  }
}

let data = ''
beforeEach(() => {
  data = scratchFolder()
})

function start(lab = current) {
  const folder = openDataFolder(data)
  folder.release()
  const files = openUserFiles(folder, 'en')
  const { progress, settings } = files
  const registry = new Registry(data, [], () => settings.get(), progress, {
    outlines: [lab],
    read: () => lab,
  })
  const api = filesApi(files, registry)
  return {
    progress,
    shown: () => registry.labs[0].hash,
    offers: api['files.restorable'],
    restore: () => api['files.restore']('progress'),
    /** Answers the first `count` questions and predictions of the revision that is shown. */
    answer(count = Infinity) {
      const [shown] = registry.labs
      for (const step of shown.steps.filter((item) => 'options' in item).slice(0, count))
        progress.answer(shown, stepOf(shown, step.id, ['prediction', 'question']), step.correct, true)
      return progress.of(id)
    },
  }
}

/** Releases up to 0.5.0 add an answer to whatever work they find, and label it all with their own revision. */
function answerInReleasedBuild(revision: string): void {
  const path = join(data, 'labs.json')
  const file = JSON.parse(readFileSync(path, 'utf8'))
  file.labs[id].answers.other = { first: 'a', last: 'a' }
  file.revisions[id] = revision
  writeFileSync(path, JSON.stringify(file))
}

test('work that an earlier release has replaced is offered until it is restored, and its work is kept too', async () => {
  const work = start().answer()
  answerInReleasedBuild(earlier.hash)
  const offer = [{ name: 'progress', path: join(data, 'lab-work'), labs: [current.title] }]
  expect(await start().offers()).toEqual(offer)

  const app = start()
  expect([app.shown(), await app.offers()]).toEqual([earlier.hash, offer])
  await app.restore()
  expect([app.shown(), await app.offers(), await start().offers()]).toEqual([current.hash, [], []])
  expect(start().progress.of(id)).toMatchObject({ passed: work.passed, answers: work.answers })
  expect(app.progress.replacedWork()).toMatchObject([
    { revision: earlier.hash, progress: { answers: { other: { last: 'a' } } } },
  ])
})

test('replaced work survives starting over and answering anew', async () => {
  const work = start().answer()
  answerInReleasedBuild(earlier.hash)
  const app = start()
  app.progress.reset(earlier)
  expect(app.answer(1).passed.length).toBeLessThan(work.passed.length)
  await app.restore()
  expect(app.progress.of(id).answers).toEqual(work.answers)
})

test('work that this version has only seen is kept too', async () => {
  const labs = { [id]: { passed: [], answers: { a: { first: 'x', last: 'x' } }, runs: {} } }
  writeFileSync(
    join(data, 'labs.json'),
    JSON.stringify({ format: 3, labs, revisions: { [id]: current.hash } }),
  )
  start()
  answerInReleasedBuild(earlier.hash)
  expect(await start().offers()).toHaveLength(1)
})

test('work for an unknown revision is set aside before an answer, and the version that knows it restores it', async () => {
  const later = {
    ...current,
    hash: 'later',
    steps: current.steps.filter((step) => 'options' in step).slice(1),
  }
  const work = start(later).answer()
  const app = start()
  app.answer(1)
  expect(await app.offers()).toEqual([])

  const laterApp = start(later)
  vi.spyOn(Registry.prototype, 'revisionsOf').mockReturnValue([later, current])
  onTestFinished(() => void vi.restoreAllMocks())
  await laterApp.restore()
  expect([laterApp.shown(), laterApp.progress.of(id).answers]).toEqual(['later', work.answers])
})

test('nothing is offered if the work was continued in a revision that is graded alike, or left for a later one', async () => {
  start().answer()
  answerInReleasedBuild(reworded.hash)
  expect(await start().offers()).toEqual([])

  data = scratchFolder()
  start(earlier).answer()
  answerInReleasedBuild(current.hash)
  expect(await start().offers()).toEqual([])
})

test('if work cannot be set aside, it is not replaced, and other answers are still saved', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  onTestFinished(() => warn.mockRestore())
  writeFileSync(join(data, 'lab-work'), '')
  const work = start({ ...current, hash: 'later' }).answer()
  expect(() => start().answer(1)).toThrow('lab-work')
  expect(start().progress.all).toMatchObject({ labs: { [id]: work }, revisions: { [id]: 'later' } })
})

test('a data folder without progress gets no copy', () => {
  start()
  expect(readdirSync(data)).not.toContain('lab-work')
})
