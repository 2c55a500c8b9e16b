import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { RunSummary } from '../../../src/contract/run.ts'
import { frameWith, startServer } from '../../integration/server-process.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-crash-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const experiment = {
  name: 'Interrupted',
  protocol: 'raft',
  nodes: 3,
  driver: 'simulated',
  durationSeconds: 600,
}

test('a run interrupted by SIGKILL is recovered into the library at the next start, up to its last checked time', async () => {
  const first = await startServer(folder)
  await first.ask('session.start', experiment)
  await frameWith(first, (frame) => frame.state.phase === 'running')
  const fault = { kind: 'crash', target: 'n2', atMs: 0, untilMs: null }
  await first.ask('session.inject', fault)
  const { checkedUs } = await frameWith(first, (frame) => frame.checkedUs > 2_000_000)
  // Events become durable between two checks, however slow the machine is.
  const last = await frameWith(first, (frame) => frame.checkedUs > checkedUs)
  first.child.kill('SIGKILL')
  await once(first.child, 'exit')
  // The folder may also contain a SQLite rollback journal, if the kill interrupted a write.
  expect(readdirSync(join(folder, 'journals'))).toContain(`${last.state.runId}.faultline`)

  const second = await startServer(folder)
  const runs = await second.ask<RunSummary[]>('runs.list')
  expect(runs).toMatchObject([{ id: last.state.runId, name: 'Interrupted' }])
  expect(runs[0]!.durationUs).toBeGreaterThanOrEqual(checkedUs)
  const detail = await second.ask('runs.open', runs[0]!.id)
  expect(detail).toMatchObject({ experiment: { faults: [{ kind: 'crash', target: 'n2' }] } })
  expect(readdirSync(join(folder, 'journals'))).toEqual([])
})
