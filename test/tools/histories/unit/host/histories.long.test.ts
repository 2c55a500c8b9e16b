import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { HistoryProgress } from '../../../../../src/contract/history.ts'
import type {
  HistoryProblem,
  HistoryCheckRequest,
  OpenedHistory,
} from '../../../../../src/tools/histories/contract/history.ts'
import { formatText } from '../../../../../src/core/text/format.ts'
import { HistoryService } from '../../../../../src/tools/histories/host/histories.ts'
import { measure } from '../../../../../src/core/measure/measures.ts'
import { historyBand } from '../../../../../src/host/run-store/run-history.ts'
import { noEffect } from '../../../../../src/core/trace/fault-effect.ts'
import { injected } from '../../../../injected.ts'
import { usePooledThreads } from '../../../../pooled-threads.ts'

usePooledThreads('history-check')

let folder: string
let histories: HistoryService
const progressUpdates: HistoryProgress[] = []
const warnings: string[] = []
const checkRequest: HistoryCheckRequest = {
  model: 'register',
  checks: null,
  level: null,
  initial: null,
  budgetSeconds: 20,
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-histories-'))
  mkdirSync(join(folder, 'runs'))
  progressUpdates.length = warnings.length = 0
  histories = new HistoryService(
    { path: folder, runs: join(folder, 'runs') },
    (id) => Promise.reject(new Error(`There is no run ${id}.`)),
    (progress) => progressUpdates.push(progress),
    (warning) => warnings.push(warning),
  )
})

afterEach(async () => {
  await histories.close()
  rmSync(folder, { recursive: true, force: true })
})

async function uploadFile(name: string, ...parts: readonly string[]): Promise<string> {
  const id = await histories.upload(name)
  for (const part of parts) await histories.send(id, Buffer.from(part).toString('base64'))
  return id
}

const lines = [
  '{:type :invoke, :process 0, :f :write, :value 1}',
  '{:type :ok, :process 0, :f :write, :value 1}',
  '{:type :invoke, :process 1, :f :read, :value nil}',
  '{:type :ok, :process 1, :f :read, :value 2}',
  '{:type :invoke, :process 0, :f :write, :value 3}',
].join('\n')

describe('An uploaded history', () => {
  test('is assembled from chunks, paged and checked, and leaves no file behind', async () => {
    const id = await uploadFile('mine.edn', lines.slice(0, 70), lines.slice(70))
    const opened = (await histories.open({ kind: 'upload', id }, 'auto')) as OpenedHistory
    expect(opened).toMatchObject({ kind: 'opened', name: 'mine.edn', format: 'edn', model: 'register' })
    expect([opened.operationCount, opened.processCount, opened.clock]).toEqual([3, 2, 'index'])
    const page = await histories.operations(1, 10)
    expect(page.map(({ f, return: end, outcome }) => [f, end, outcome])).toEqual([
      ['read', 3, 'ok'],
      ['write', null, 'info'],
    ])
    const [verdict] = await histories.runChecks(checkRequest)
    expect([verdict!.check, verdict!.answer]).toEqual(['linearizable', 'illegal'])
    expect(progressUpdates.at(-1)).toEqual({ kind: 'idle' })
    expect(readdirSync(join(folder, 'arriving'))).toEqual([])
    await histories.close()
    expect(existsSync(join(folder, 'arriving'))).toBe(false)
  })

  test('that is malformed yields an error with the position and the offending line', async () => {
    const id = await uploadFile('torn.edn', `${lines}\n{:type :ok, :process 0, :f :wri`)
    const answer = await histories.open({ kind: 'upload', id }, 'auto')
    expect(answer).toMatchObject({ kind: 'refused', line: 6, excerpt: '{:type :ok, :process 0, :f :wri' })
    expect(formatText((answer as HistoryProblem).sentence, 'en')).toMatch(
      /^torn\.edn: line 6, column \d+: .*\.$/,
    )
    await expect(histories.operations(0, 10)).rejects.toThrow('The history is no longer open')
  })

  test('is rejected once a newer upload has replaced it', async () => {
    const id = await uploadFile('mine.edn', lines)
    await histories.upload('another.edn')
    await expect(histories.send(id, '')).rejects.toThrow(`There is no upload ${id}`)
    await expect(histories.open({ kind: 'upload', id }, 'auto')).rejects.toThrow('upload the file again')
  })
})

describe('A sample history', () => {
  test('opens and shows a violation for its model', async () => {
    expect(warnings).toEqual([])
    for (const { id, model } of histories.samples()) {
      const opened = (await histories.open({ kind: 'sample', id }, 'auto')) as OpenedHistory
      if (!opened.fitting.includes(model)) continue
      const verdicts = await histories.runChecks({ ...checkRequest, model })
      expect(
        verdicts.some(({ answer }) => answer === 'illegal'),
        id,
      ).toBe(true)
    }
  })

  test('that does not exist is rejected with the list of samples', async () => {
    await expect(histories.open({ kind: 'sample', id: 'x' }, 'auto')).rejects.toThrow(
      /expected one of stale-read/,
    )
  })
})

test("A run's faults become timeline bands, open-ended if never healed", () => {
  const crash = injected({ kind: 'crash', target: 'minority' }, ['n1', 'n2'])
  const partition = injected({ kind: 'partition', shape: 'isolate', target: 'n1' }, ['n1'], [['n1'], ['n2']])
  const { faults } = measure([
    { ...crash, seq: 1, timeUs: 5 },
    { ...partition, fault: 'f2', seq: 2, timeUs: 6 },
    { kind: 'healed', fault: 'f1', faultKind: 'crash', effect: noEffect, seq: 3, timeUs: 9 },
  ])
  expect(faults.map(historyBand)).toEqual([
    { kind: 'crash', text: 'n1 n2', from: 5, to: 9 },
    { kind: 'partition', text: 'n1 | n2', from: 6, to: null },
  ])
})
