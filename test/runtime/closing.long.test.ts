/** The host closes during a run, and the next start lists that run. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { sandboxOf, textbookCluster } from '../../src/core/experiment/sandbox.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import type { Host } from '../../src/host/host.ts'
import type { ServerProcess } from '../integration/server-process.ts'
import { LiveStepPlayer } from './server/live-step-player.ts'
import { scaledTimeout } from '../patience.ts'
import { breadth, isSoak } from '../soak.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'
import { frameWith } from './frame-with.ts'
import { OnCallStudent, startHost } from './on-call-student.ts'
import { loadHost } from './load-host.ts'

const notReadBack = 'Unknown, the data was not read back'
const all = { target: 'all', atMs: 0, untilMs: null } as const

function finishingHost(folder: string, finishMsMax = scaledTimeout(60_000)): Promise<Host> {
  return startHost(folder, (options) => loadHost()({ ...options, finishMsMax }))
}

/** A live cluster with acknowledged writes and no more traffic. `reopen` closes its host. */
async function quietCluster(protocol: string, finishMsMax?: number) {
  const folder = scratchFolder()
  const host = await finishingHost(folder, finishMsMax)
  await host.api['session.start']({ ...sandboxOf(textbookCluster(protocol)), name: 'Closed', driver: 'live' })
  await frameWith(host, ({ measures }) => {
    const { onTime = 0, slow = 0 } = measures?.requests.writes ?? {}
    return onTime + slow >= 5
  })
  await host.api['session.act']({ kind: 'traffic', ratePerSecond: 0 })
  const reopen = async () => {
    await host.close()
    const next = await startHost(folder)
    const runs = await next.api['runs.list']()
    expect(runs).toHaveLength(1)
    return { next, run: runs[0]! }
  }
  return { host, folder, reopen }
}

test('a cluster that is closed in a pause, with every node down, restarts them and says Yes', async () => {
  const { host, reopen } = await quietCluster('sharding')
  await host.api['session.inject']({ kind: 'crash', ...all })
  await Promise.all([frameWith(host, ({ state }) => state.phase === 'paused'), host.api['session.pause']()])
  expect((await reopen()).run).toMatchObject({ name: 'Closed', dataText: { en: 'Yes, 0 writes lost' } })
})

test.each(
  breadth(
    ['sharding'],
    protocols.map(({ id }) => id).filter((id) => id !== 'membership'),
  ),
)('%s that is closed after a wipe of every disk says No', async (protocol) => {
  const { host, reopen } = await quietCluster(protocol)
  await host.api['session.inject']({ kind: 'wipe', ...all })
  expect((await reopen()).run.dataText.en).toMatch(/^No[,.]/)
})

test('a cluster that cannot finish in time is unknown everywhere, until it is continued and finished', async () => {
  // Its clients wait for 3 s before they read.
  const { host, reopen } = await quietCluster('publish-subscribe', 300)
  await host.api['session.inject']({ kind: 'wipe', ...all })
  // The recorder stores its events once a second.
  const { nowUs } = (await host.api['session.get']())!.state
  await frameWith(host, ({ measuredUs }) => measuredUs > nowUs + 2_000_000)
  const { next, run } = await reopen()
  expect(run).toMatchObject({ name: 'Closed', data: 'unknown', dataText: { en: notReadBack } })
  expect((await next.api['runs.summary'](run.id)).result.data.state).toBe('unknown')
  for (const format of ['md', 'html'] as const)
    expect((await next.api['runs.report'](run.id, format, 'en')).content).toContain(notReadBack)
  const { session } = await next.api['runs.branch'](run.id, 0, {}, { atEnd: true })
  await Promise.all([frameWith(next, ({ state }) => state.phase === 'done'), next.api['session.finish']()])
  expect((await next.api['runs.summary'](session!.runId)).result.data.state).toBe('lost')
})

test.runIf(isSoak)('a run that cannot be saved at closing is recovered at the next start', async () => {
  const { host, folder, reopen } = await quietCluster('sharding')
  const library = join(folder, 'runs')
  rmSync(library, { recursive: true })
  writeFileSync(library, '')
  await host.close()
  rmSync(library)
  expect((await reopen()).run.operationCount).toBeGreaterThanOrEqual(5)
})

test('closing during an incident is no giving up, and reveals nothing', async () => {
  const folder = scratchFolder()
  const host = await finishingHost(folder)
  const student = new OnCallStudent(host, 'full-disk')
  await student.start()
  await host.close()
  const later = new OnCallStudent(await startHost(folder), 'full-disk')
  expect(await later.latest()).toMatchObject({
    runId: student.runId,
    note: { key: 'run.attempt.interrupted' },
  })
  expect(await later.ask('runs.list')).toEqual([])
})

test('a lab’s live step that lacks only Finish has its points after closing', async () => {
  const folder = scratchFolder()
  const playerOn = (host: Host) => {
    const ask = (channel: string, ...parameters: unknown[]) => host.request(channel, parameters)
    return LiveStepPlayer.open({ ask } as ServerProcess, 'leader-dies', 'live')
  }
  const host = await finishingHost(folder)
  const player = await playerOn(host)
  await player.run()
  await player.crashAndRestart()
  await host.close()
  expect((await (await playerOn(await startHost(folder))).progress()).passed).toEqual(['live'])
})
