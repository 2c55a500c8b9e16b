import { copyFileSync, existsSync, readdirSync, readFileSync, renameSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { runCommandLine as runSources } from '../../../src/cli/command-line.ts'
import { PartialRun } from '../../../src/cli/run/partial-run.ts'
import { secondRelease } from '../../../src/core/lab/revision.ts'
import type { RecordedRun } from '../../../src/host/recording/recorded-run.ts'
import { readRunFile, RunFileWriter } from '../../../src/host/recording/run-file.ts'
import { faultline, runCommandLine } from '../../bundle.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { releasedCopy } from '../../unit/released-fixtures.ts'

const unusedPid = 2 ** 30
const command = ['run', 'leader-dies', '--driver', 'simulated', '--set', 'nodes=3', '--duration', '9']

afterEach(() => vi.restoreAllMocks())

/** Creates an output file that already holds the complete run. */
async function earlierRun(name = 'a.faultline'): Promise<{ out: string; bytes: Buffer; whole: RecordedRun }> {
  const out = join(scratchFolder(), name)
  expect((await faultline(...command, '--out', out)).code).toBe(0)
  expect(readdirSync(dirname(out))).toEqual([name])
  return { out, bytes: readFileSync(out), whole: readRunFile(out) }
}

function expectPrefix(path: string, completeRun: RecordedRun): void {
  const { events, fingerprint } = readRunFile(path)
  expect(fingerprint).toBe('interrupted')
  expect(events.length).toBeGreaterThan(0)
  expect(events.length).toBeLessThan(completeRun.events.length)
  expect(events).toEqual(completeRun.events.slice(0, events.length))
}

test('Ctrl+C saves the partial simulated run, and leaves the earlier output file unchanged', async () => {
  const { out, bytes, whole: completeRun } = await earlierRun()
  const stop = new AbortController()
  let output = ''
  const print = (text: string): void => {
    output += text
    if (/, [1-9]\d* events/.test(text)) stop.abort()
  }
  const terminal = { out: print, tell: print, isInteractive: true }
  expect(await runCommandLine([...command, '--out', out], terminal, stop.signal)).toBe(130)
  expectPrefix(/so far is saved in (.*)/.exec(output)![1]!, completeRun)
  expect(readFileSync(out).equals(bytes)).toBe(true)
  expect(readdirSync(dirname(out))).toHaveLength(2)
})

test('a full disk leaves the earlier file, and a trace that can be recovered', async () => {
  const { out, bytes, whole: completeRun } = await earlierRun('a b.faultline')
  const begin = RunFileWriter.begin.bind(RunFileWriter)
  const halfOfThePages = Math.floor(bytes.length / 4096 / 2)
  vi.spyOn(RunFileWriter, 'begin').mockImplementation((path, head) =>
    begin(path, head, { pageCountMax: halfOfThePages }),
  )
  // Run the sources instead of the bundle, because the database page limit can be injected only there.
  let err = ''
  const print = (text: string): void => void (err += text)
  expect(
    await runSources([...command, '--out', out], { out: print, tell: print, isInteractive: false }),
  ).toBe(1)
  expect(err).toContain(`${out}: the disk is full`)
  expect(readFileSync(out).equals(bytes)).toBe(true)
  const recovered = await faultline('recover', /faultline recover ['"](.*)['"]/.exec(err)![1]!)
  expectPrefix(recovered.out.trim(), completeRun)
  expect(readdirSync(dirname(out))).toHaveLength(2)
})

test("the next run recovers a killed live run's partial file, removes a simulated one's, and leaves other files alone", async () => {
  const { out, whole: completeRun } = await earlierRun()
  const leavePartialRun = (target: string, driver: 'live' | 'simulated', owner: number): string => {
    const partial = new PartialRun(target, { ...completeRun.experiment, driver })
    partial.append(completeRun.events.slice(0, 500))
    partial.abandon()
    const leftoverPath = partial.path.replace(/\d+\.partial$/, `${owner}.partial`)
    renameSync(partial.path, leftoverPath)
    return leftoverPath
  }
  const recovered = leavePartialRun(out, 'live', unusedPid).replace(/\d+\.partial$/, 'faultline')
  const removed = leavePartialRun(out, 'simulated', unusedPid)
  const running = leavePartialRun(out, 'simulated', process.ppid)
  const ofAnotherFile = leavePartialRun(join(dirname(out), 'a.b.faultline'), 'simulated', unusedPid)
  const { err } = await faultline(...command, '--out', out)
  expect(err).toContain(`removed ${removed}`)
  expect(err).toContain(`saved in ${recovered}`)
  expectPrefix(recovered, completeRun)
  expect(readdirSync(dirname(out)).sort()).toEqual(
    [out, recovered, running, ofAnotherFile].map((path) => basename(path)).sort(),
  )
})

test('recover turns a live trace into a run file, once its writer is gone', async () => {
  const { experiment, events } = readRunFile(join(releasedCopy(secondRelease, 'runs'), 'raft-live.faultline'))
  const folder = scratchFolder()
  const partial = new PartialRun(join(folder, 'out.faultline'), experiment)
  partial.append(events.slice(0, 500))
  const written = join(folder, readdirSync(folder)[0]!)
  const partialPathOf = (owner: number): string => join(folder, `a.${owner}.partial`)
  for (const owner of [process.ppid, unusedPid]) copyFileSync(written, partialPathOf(owner))
  partial.discard()
  expect(await faultline('recover', partialPathOf(process.ppid))).toMatchObject({ code: 1 })
  const { out } = await faultline('recover', partialPathOf(unusedPid))
  expect(readRunFile(out.trim()).events).toEqual(events.slice(0, 500))
})

test('Ctrl+C saves the partial live run next to the output path', async () => {
  const out = join(scratchFolder(), 'out.faultline')
  const stop = new AbortController()
  let output = ''
  const print = (text: string): void => {
    output += text
    if (/, [1-9]\d* events/.test(text)) stop.abort()
  }
  const command = ['run', 'leader-dies', '--driver', 'live', '--set', 'nodes=3', '--out', out]
  expect(await runCommandLine(command, { out: print, tell: print, isInteractive: true }, stop.signal)).toBe(
    130,
  )
  const { fingerprint, experiment, notes } = readRunFile(/so far is saved in (.*)/.exec(output)![1]!)
  expect([fingerprint, notes]).toEqual(['interrupted', ''])
  expect(experiment.name).not.toContain('recovered')
  expect(existsSync(out)).toBe(false)
  expect(readdirSync(join(out, '..'))).toHaveLength(1)
})
