import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { formatText } from '../../../src/core/text/format.ts'
import { sandboxes } from '../../../src/core/code/engine.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import { linkedText, linkOf } from '../../../src/host/experiments/experiment-link.ts'
import { parseExperiment, validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { RunLibrary } from '../../../src/host/run-store/run-library.ts'
import { renderRunReport } from '../../../src/host/run-store/run-report.ts'
import { runExperiment, saveAs } from '../../../src/host/run/run-experiment.ts'
import { loadProtocolCode, registerSource } from './sources.ts'
import { checkRun } from '../../../src/core/experiment/run-checker.ts'
import { purposeOf } from '../../../src/core/model/display/purpose.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'

async function experimentOf(source: string) {
  return { ...codeExperiment(await loadProtocolCode(source)), durationSeconds: 0.5 }
}

test('Code in an experiment file cannot access the host or share state through built-ins', async () => {
  const handler = `console.log(typeof process, typeof fetch, typeof globalThis.require, typeof WeakRef, Function('return typeof Date')(),
    [globalThis, Object.prototype, Array.prototype, JSON, Map.prototype.get].every(Object.isFrozen))`
  const logs = new Set<unknown>()
  await runExperiment(parseExperiment(JSON.stringify(await experimentOf(registerSource({ handler })))), {
    onEvent: (event) => event.kind === 'noted' && 'text' in event.note && logs.add(event.note.text),
  })
  expect([...logs]).toEqual(['undefined undefined undefined undefined undefined true'])
})

test('Opening a run file, an experiment file or a link executes nothing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-code-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const members =
    "view: () => ({ role: '<i>head</i>', size: '<b>7</b>' }), invariants: { '<script>alert(1)</script>': () => false },"
  const experiment = await experimentOf(registerSource({ members, handler: "console.log('<img src=x>')" }))
  const pathOf = (id: string): string => join(folder, `${id}.faultline`)
  const { record } = await runExperiment(experiment, { output: saveAs(pathOf) })

  const calls: string[] = []
  const spy = { call: (name: string) => void calls.push(name), isUsable: true }
  sandboxes.set(experiment.code!.source, spy as never)
  onTestFinished(() => void sandboxes.delete(experiment.code!.source))
  const library = new RunLibrary({ runs: folder, bin: join(folder, 'bin') }, () => undefined)
  expect(library.list().map(({ id }) => id)).toEqual([record.id])
  expect(library.open(record.id).experiment).toEqual(experiment)
  library.measures(record.id, 50)
  const files = (await library.pictures(record.id)).flatMap(({ disks }) => disks?.files ?? [])
  expect(files.flatMap(({ cells }) => cells.flat().map(({ text }) => formatText(text, 'en')))).toContain(
    '<b>7</b>',
  )
  const html = [...renderRunReport(pathOf(record.id), 'html', 'en')].join('')
  expect(parseExperiment(linkedText(`#x=${linkOf(experiment)}`)!)).toEqual(experiment)

  library.close()
  expect(calls).toEqual([])
  expect(html).toContain('&lt;script&gt;alert(1)')
  expect(html).not.toMatch(/<script>alert|<img src=x|<i>head|<b>7|literal:/)
})

test.each([
  [{ protocol: 'raft' }, 'protocol: "raft" does not match the code, expected "custom-mine"'],
  [{ recording: 'light' }, 'recording: a light recording would hide'],
  [{ workload: { mix: { read: 1, cas: 1 } } }, 'workload.mix.cas'],
  [
    { checks: ['durable-before-send'] },
    'expected one of linearizable, read-your-writes, monotonic-reads, exception, agree',
  ],
])('An experiment with code rejects %j', async (change, message) => {
  const experiment = await experimentOf(registerSource())
  expect(() => validExperiment({ ...experiment, ...change })).toThrow(message)
})

test('An experiment rejects source code above the size limit', async () => {
  const { code, ...rest } = await experimentOf(registerSource())
  expect(() => validExperiment({ ...rest, code: { ...code, source: ' '.repeat(200_001) } })).toThrow(
    'code.source: has 200001',
  )
})

test('An invariant is unknown when its code is not loaded, as when a killed run is recovered', async () => {
  const experiment = await experimentOf(
    registerSource({ members: 'view: () => ({}), invariants: { fine: () => true },' }),
  )
  const events: TraceEvent[] = []
  await runExperiment(experiment, { onEvent: (event) => void events.push(event) })
  const answer = () => checkRun(experiment, events).verdicts.find(({ check }) => check === 'fine')?.answer
  expect(answer()).toBe('ok')
  sandboxes.delete(experiment.code!.source)
  expect(answer()).toBe('unknown')
})

test('A message type may have the name of an Object.prototype member', () => {
  expect(purposeOf({}, 'constructor')).toEqual({ purpose: 'other', isAnswer: false })
})
