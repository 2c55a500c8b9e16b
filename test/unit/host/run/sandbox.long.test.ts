import { expect, test } from 'vitest'
import type { SessionState } from '../../../../src/contract/session.ts'
import { textbookCluster, isOpenEnded, sandboxOf } from '../../../../src/core/experiment/sandbox.ts'
import { createHost, type Host } from '../../../../src/host/host.ts'
import { isSoak } from '../../../soak.ts'
import { scratchFolder } from '../scratch-folder.ts'

/** One nearly idle node, so that simulating an hour is cheap. */
const sandbox = sandboxOf({
  ...textbookCluster('raft'),
  name: 'Sandbox',
  driver: 'simulated',
  nodes: 1,
  config: { heartbeatMs: 1_000, electionTimeoutMs: 2_000 },
  workload: { ...textbookCluster('raft').workload, clients: 1, ratePerSecond: 1 },
})

function waitForState(host: Host, predicate: (state: SessionState) => boolean): Promise<SessionState> {
  return new Promise((resolve) => host.listen('session', ({ state }) => predicate(state) && resolve(state)))
}

test.runIf(isSoak)(
  'a sandbox serves past events while it runs, and is saved when it reaches the run length limit',
  async () => {
    const host = await createHost({ dataFolder: scratchFolder(), shell: 'browser' })
    try {
      const done = waitForState(host, ({ phase }) => phase === 'done' || phase === 'failed')
      const { runId } = await host.api['session.start'](sandbox)
      await host.api['session.setSpeed'](100)
      await waitForState(host, ({ nowUs }) => nowUs > 200_000_000)
      const query = {
        fromUs: 0,
        untilUs: 30_000_000,
        countMax: 1_000,
        nearUs: null,
        kinds: null,
        node: null,
      }
      const early = await host.api['runs.window'](runId, { ...query, lanes: ['operations'] })
      const state = await done
      expect(state.phase).toBe('done')
      expect(isOpenEnded(state.experiment)).toBe(true)
      const [saved] = await host.api['runs.list']()
      expect(saved).toMatchObject({ id: runId, answer: 'ok' })
      expect(saved!.durationUs).toBeGreaterThanOrEqual(3_600_000_000)
      const recorded = await host.api['runs.window'](runId, { ...query, lanes: ['operations'] })
      expect(early.events.length).toBeGreaterThan(0)
      expect(early.events).toEqual(recorded.events)
    } finally {
      await host.close()
    }
  },
)
