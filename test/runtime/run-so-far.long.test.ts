import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { frameWith } from './frame-with.ts'
import { loadHost } from './load-host.ts'

usePooledThreads()

test.each(['live', 'simulated'])(
  'queries about the past of a %s run give the same results while it runs and after it is saved',
  async (driver) => {
    const folder = temporaryFolder()
    const host = await loadHost()({ dataFolder: join(folder.path, 'lab'), shell: 'browser' })
    onTestFinished(async () => {
      await host.close()
      folder.remove()
    })
    await host.request('session.start', [{ name: 'past', protocol: 'raft', driver, durationSeconds: 600 }])
    await frameWith(host, ({ nodes }) => nodes.some(({ view }) => view?.leads === true))
    const down = frameWith(host, ({ events }) => events.some(({ kind }) => kind === 'crashed'))
    await host.request('session.inject', [{ kind: 'crash', target: 'n2', atMs: 0, untilMs: null }])
    const { runId, nowUs } = (await down).state
    await frameWith(host, ({ events }) => events.some(({ timeUs }) => timeUs > nowUs))
    async function queryPast() {
      const query = { fromUs: 0, untilUs: nowUs, node: null, countMax: 4_000 }
      const { sample } = await host.api['runs.messages'](runId, query)
      const vote = sample.find(({ type }) => type === 'RequestVote')!
      const { causes } = await host.api['runs.causes'](runId, vote.seq)
      return { causes, moment: await host.api['runs.snapshot'](runId, nowUs) }
    }
    const soFar = await queryPast()
    expect(soFar.causes.events).toContainEqual(expect.objectContaining({ kind: 'fired', timer: 'election' }))
    expect(soFar.moment.nodes.filter(({ up }) => !up)).toMatchObject([{ node: 'n2' }])

    await host.request('session.finish', [])
    // The results also stay the same while the file is moved into the library.
    while ((await host.api['session.get']())!.state.phase !== 'done') expect(await queryPast()).toEqual(soFar)
    expect(await queryPast()).toEqual(soFar)
  },
)
