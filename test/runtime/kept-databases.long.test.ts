import { join } from 'node:path'
import Database from 'better-sqlite3'
import { expect, test } from 'vitest'
import type { SessionFrame } from '../../src/contract/session.ts'
import { textbookCluster, sandboxOf } from '../../src/core/experiment/sandbox.ts'
import { isSoak } from '../soak.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { LiveTrial } from './live-trial.ts'
import { loadHost } from './load-host.ts'

function loggedEntries(file: string): number {
  const database = new Database(file, { readonly: true })
  try {
    return database.prepare('SELECT count(*) FROM log').pluck().get() as number
  } finally {
    database.close()
  }
}

test("a sandbox's databases can be read in the data folder, during the run and after the app has closed", async () => {
  const dataFolder = scratchFolder()
  const host = await loadHost()({ dataFolder, shell: 'browser' })
  const frameWith = (matches: (frame: SessionFrame) => boolean): Promise<SessionFrame> =>
    new Promise((resolve) => host.listen('session', (frame) => matches(frame) && resolve(frame)))
  let file: string
  let entries: number
  try {
    const answered = frameWith(({ events }) =>
      events.some((event) => 'outcome' in event && event.outcome === 'ok'),
    )
    const state = await host.api['session.start'](
      sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox', nodes: 1 }),
    )
    expect(state.databases).toEqual({ folder: join(dataFolder, 'sandbox', state.runId), isKept: true })
    file = join(state.databases!.folder, 'n1.db')
    await answered
    entries = loggedEntries(file)
    expect(entries).toBeGreaterThan(0)
    const done = frameWith((frame) => frame.state.phase === 'done')
    await host.api['session.finish']()
    const { live } = (await done).measures!
    expect(live).toMatchObject({ restarts: 0, restartMs: null })
    expect(live!.syncs).toBeGreaterThan(0)
    expect(live!.syncMs).toBeGreaterThan(0)
  } finally {
    await host.close()
  }
  expect(loggedEntries(file)).toBeGreaterThanOrEqual(entries)
})

// SQLite waits 5 s for each lock.
test.runIf(isSoak)(
  'a node whose file is locked stops with that reason, and starts again once it is free',
  async () => {
    const trial = await LiveTrial.start({ workload: { ratePerSecond: 40 } })
    const other = new Database(join(trial.setup.dataFolder, 'n1.db'), { timeout: 60_000 })
    try {
      await trial.acknowledged(5)
      other.exec('BEGIN IMMEDIATE')
      expect(await trial.first(({ kind }) => kind === 'crashed')).toMatchObject({
        node: 'n1',
        reason: 'disk.locked',
      })
      expect(trial.problems).toEqual([expect.stringContaining('Another program holds a lock on n1.db.')])
      other.exec('ROLLBACK')
      other.pragma('locking_mode = EXCLUSIVE')
      other.exec('BEGIN EXCLUSIVE')
      await trial.cluster.restart('n1')
      await trial.first(({ kind }) => kind === 'refused')
      expect(trial.problems).toHaveLength(2)
      other.close()
      await trial.cluster.restart('n1')
      const { seq } = await trial.first((event) => event.kind === 'started' && event.incarnation > 1)
      await trial.first((event) => event.kind === 'synced' && event.node === 'n1' && event.seq > seq)
      await trial.finish()
    } finally {
      other.close()
      await trial.dispose()
    }
  },
)
