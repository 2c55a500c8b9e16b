import { afterEach, expect, test } from 'vitest'
import { nodeIds } from '../../src/core/model/identity.ts'
import { raft } from '../../src/core/protocol/raft/machine.ts'
import type { LiveFrame } from '../../src/drivers/live/cluster/live-frame.ts'
import { signaturesOfRun } from '../../src/drivers/live/cluster/node-keys.ts'
import { causalityOf, storyOfWrite, writeStory } from '../unit/replay/causes.ts'
import { LiveTrial } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

/** The frame after so many that are wanted. */
function frames(count: number, wanted: (frame: LiveFrame) => boolean): Promise<LiveFrame> {
  let left = count
  return new Promise((resolve) => {
    const stop = trial.cluster.onFrame((frame) => {
      if (!wanted(frame) || --left > 0) return
      stop()
      resolve(frame)
    })
  })
}

test('time stands still for a whole run, for much longer than anybody would wait, and no node notices', async () => {
  const crash = { kind: 'crash', target: 'n1', atMs: 60_000, untilMs: null } as const
  trial = await LiveTrial.start({ protocol: raft, faults: [crash] })
  await trial.acknowledged(50)
  await trial.cluster.pause()
  const { nowUs } = await frames(1, ({ isHalted }) => isHalted)
  // An election would begin after 150 to 300 ms.
  const later = await frames(30, ({ isHalted }) => isHalted)
  expect(later.nowUs).toBe(nowUs)
  expect(trial.trace.at(-1)!.timeUs).toBeLessThanOrEqual(nowUs)
  const fault = await trial.cluster.inject({
    kind: 'loss',
    links: 'all',
    probability: 0.1,
    atMs: 0,
    untilMs: null,
  })
  await trial.cluster.resume()
  await trial.acknowledged(50)
  await trial.cluster.heal(fault)
  const trace = await trial.finish()

  // Had time gone on, every follower would miss its leader now.
  const soon = trace.filter(({ timeUs }) => timeUs >= nowUs && timeUs < nowUs + 20_000)
  expect(soon.length).toBeGreaterThan(1)
  expect(soon.some((event) => event.kind === 'fired' && event.timer === 'election')).toBe(false)
  expect(trace.filter(({ kind }) => kind === 'injected').map(({ timeUs }) => timeUs)).toEqual([nowUs])
  const { nodes, seed } = trial.setup
  const authenticator = signaturesOfRun(nodeIds(nodes), seed)
  const causality = causalityOf({ ...trial.setup, driver: 'live', authenticator }, trace)
  // On its way an entry may bring word of the one before: a follower then commits that, too.
  const withoutCommits = (story: readonly string[]): string[] =>
    story.filter((step) => step !== 'committed' && step !== 'applied')
  expect(withoutCommits(storyOfWrite(causality, trace))).toEqual(withoutCommits(writeStory))
})

test('a run that stands still can be ended, and stopped', async () => {
  trial = await LiveTrial.start()
  await trial.acknowledged(20)
  await trial.cluster.pause()
  const trace = await trial.finish()
  expect(trace.length).toBeGreaterThan(20)
  await trial.dispose()
  trial = await LiveTrial.start()
  await trial.cluster.pause()
  await trial.cluster.stop()
})
