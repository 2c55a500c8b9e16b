import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { withoutFinalReads } from '../../../../src/core/experiment/read-back.ts'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import type { RunLibrary } from '../../../../src/host/run-store/run-library.ts'
import { findUnfinishedRuns } from '../../../../src/host/recording/unfinished-runs.ts'
import {
  dropExtras,
  openRunFile,
  readRunFile,
  RunFileWriter,
  writeRunFile,
} from '../../../../src/host/recording/run-file.ts'
import { sampleRun } from '../sample-run.ts'
import { openLibrary } from '../run-store/open-library.ts'
import { scratchFolder } from '../scratch-folder.ts'

let folders: { runs: string; bin: string; journals: string }
let library: RunLibrary

beforeEach(() => {
  const folder = scratchFolder()
  folders = { runs: join(folder, 'runs'), bin: join(folder, 'bin'), journals: join(folder, 'journals') }
  for (const subfolder of Object.values(folders)) mkdirSync(subfolder)
  library = openLibrary(folders)
})

const journalPath = (id: string): string => join(folders.journals, `${id}.faultline`)

/** Writes a run file as if the app had crashed before flushing the last events. */
async function writeInterruptedRun(): Promise<{ path: string; id: string; kept: number }> {
  const run = await sampleRun()
  const path = journalPath(run.id)
  const file = RunFileWriter.begin(path, run)
  const flushedCount = run.events.length - 10
  file.append(run.events.slice(0, 100))
  file.flush()
  file.amend({ ...run.experiment, durationSeconds: 1.5 })
  file.append(run.events.slice(100, flushedCount))
  file.flush()
  file.append(run.events.slice(flushedCount))
  file.close()
  return { path, id: run.id, kept: flushedCount }
}

test('a run interrupted by an app crash is recovered and checked at the next start', async () => {
  const { path, id, kept: flushedCount } = await writeInterruptedRun()
  expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([id])
  expect(existsSync(path)).toBe(false)
  expect(library.list()).toMatchObject([
    { id, eventCount: flushedCount, name: 'A sample', answer: 'unknown' },
  ])
  expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([])
  const run = await sampleRun()
  const { record, trace, close } = openRunFile(join(folders.runs, `${id}.faultline`))
  expect(record.experiment.durationSeconds).toBe(1.5)
  expect([...trace]).toEqual(run.events.slice(0, flushedCount))
  const { verdicts, measures } = checkRun(record.experiment, run.events.slice(0, flushedCount))
  expect(record).toMatchObject({ verdicts, measures: withoutFinalReads(measures) })
  close()
})

test('a run that was complete but not yet moved to the library is recovered unchanged', async () => {
  const run = await sampleRun()
  writeRunFile(journalPath(run.id), run)
  expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([run.id])
  expect(library.list()).toMatchObject([{ id: run.id, name: 'A sample' }])
  expect(readdirSync(folders.journals)).toEqual([])
})

test('opening an incomplete run as a complete one is rejected', async () => {
  const { path } = await writeInterruptedRun()
  expect(() => openRunFile(path)).toThrow(
    `${path}: this run is incomplete: Faultline exited while it was running.`,
  )
})

test('an interrupted run without events is deleted', async () => {
  const run = await sampleRun()
  RunFileWriter.begin(journalPath(run.id), run).close()
  writeFileSync(journalPath('empty'), '')
  expect(() => RunFileWriter.begin(journalPath('without-tables'), run, { pageCountMax: 1 })).toThrow('full')
  expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([])
  expect(readdirSync(folders.journals)).toEqual([])
})

test('an unrecoverable file is reported and left in place, and the others are recovered', async () => {
  writeFileSync(journalPath('a'), 'no run')
  const { id } = await writeInterruptedRun()
  const { ids, failures } = library.recover(findUnfinishedRuns(folders.journals).sort())
  expect(ids).toEqual([id])
  expect(failures.map(({ problem }) => formatText(problem, 'en'))).toEqual([
    'a.faultline: this is not a Faultline run file.',
  ])
  expect(readdirSync(folders.journals)).toEqual(['a.faultline'])
})

test('an unfinished copy never replaces the saved run', async () => {
  const { path, id } = await writeInterruptedRun()
  const run = await sampleRun()
  writeRunFile(join(folders.runs, `${id}.faultline`), { ...run, id })
  expect(library.recover([path])).toMatchObject({ ids: [], failures: [{ path }] })
  expect(library.list()).toMatchObject([{ id, eventCount: run.events.length }])
})

test('recovery does not touch a run that starts after the leftover files were listed', async () => {
  const leftovers = findUnfinishedRuns(folders.journals)
  const { path } = await writeInterruptedRun()
  expect(library.recover(leftovers).ids).toEqual([])
  expect(existsSync(path)).toBe(true)
})

describe('a journal of an earlier version', () => {
  /** Writes a journal: the run's header, then its events as JSON lines. */
  async function writeJournal(end: string): Promise<{ id: string; eventCount: number }> {
    const { id, experiment, appVersion, recordedAt, events } = await sampleRun()
    const lines = [{ id, experiment, appVersion, recordedAt }, ...events.slice(0, 100), { experiment }]
    const text = [...lines, ...events.slice(100)].map((line) => `${JSON.stringify(line)}\n`).join('')
    writeFileSync(join(folders.journals, `${id}.journal`), text + end)
    return { id, eventCount: events.length }
  }

  test('is recovered up to a truncated last line', async () => {
    const { id, eventCount } = await writeJournal('{"seq":9999,"timeUs":17,"ki')
    expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([id])
    expect(library.list()).toMatchObject([{ id, eventCount, name: 'A sample' }])
    expect(readdirSync(folders.journals)).toEqual([])
  })

  test('is recovered up to the first line that is not an event', async () => {
    const { eventCount } = await writeJournal('{"seq":1}\n{"seq":2}\n')
    library.recover(findUnfinishedRuns(folders.journals))
    expect(library.list()).toMatchObject([{ eventCount }])
  })

  test('is deleted when its run was already saved', async () => {
    const { id } = await writeJournal('')
    writeRunFile(join(folders.runs, `${id}.faultline`), { ...(await sampleRun()), id })
    expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([])
    expect(library.list()).toMatchObject([{ id, name: 'A sample' }])
    expect(readdirSync(folders.journals)).toEqual([])
  })

  test('is deleted when its first line is incomplete', () => {
    writeFileSync(join(folders.journals, 'x.journal'), '{"id":')
    expect(library.recover(findUnfinishedRuns(folders.journals)).ids).toEqual([])
    expect(readdirSync(folders.journals)).toEqual([])
  })
})

describe('the name of a recovered run', () => {
  const labelsOf = (id: string) => library.open(id).summary.labels!.map(({ kind }) => kind)

  test.each(['x'.repeat(200), 'Drill (recovered)'])('stays as it is, beside a label (%#)', async (name) => {
    const run = await sampleRun({ name })
    const file = RunFileWriter.begin(journalPath(run.id), run)
    file.append(run.events)
    file.flush()
    file.close()
    library.recover(findUnfinishedRuns(folders.journals))
    expect(library.list()).toMatchObject([{ name }])
    expect(labelsOf(run.id)).toContain('recovered')
  })

  test.each([
    ['interrupted', 'x'.repeat(200), 'x'.repeat(200)],
    ['interrupted', 'Drill (recovered)', 'Drill (recovered)'],
    ['0123456789abcdef', 'Finished', 'Finished (recovered)'],
  ])(
    'loses the suffix that 0.8.0 gave it, if the fingerprint is %s (%#)',
    async (fingerprint, stem, name) => {
      const run = await sampleRun()
      const experiment = { ...run.experiment, name: `${stem} (recovered)` }
      const path = join(folders.runs, `${run.id}.faultline`)
      writeRunFile(path, { ...run, experiment, fingerprint, appVersion: '0.8.0+b299d919' })
      expect([library.list()[0]?.name, readRunFile(path).experiment.name]).toEqual([name, name])
      expect(labelsOf(run.id).includes('recovered')).toBe(fingerprint === 'interrupted')
    },
  )
})

test("a family has the branches that its root's file does not note, and their descendants", async () => {
  const root = await sampleRun()
  const rootPath = join(folders.runs, `${root.id}.faultline`)
  writeRunFile(rootPath, root)
  const unnoted = await library.branch(root.id, 500_000, {})
  const leaf = await library.branch(root.id, 600_000, {})
  dropExtras(rootPath)
  const noted = await library.branch(unnoted.id, 700_000, {})
  const stranger = await sampleRun()
  writeRunFile(join(folders.runs, `${stranger.id}.faultline`), stranger)
  expect(library.family(noted.id).branches.map(({ id, of }) => [id, of])).toEqual([
    [unnoted.id, root.id],
    [leaf.id, root.id],
    [noted.id, unnoted.id],
  ])
  expect(library.family(stranger.id).branches).toEqual([])
})
