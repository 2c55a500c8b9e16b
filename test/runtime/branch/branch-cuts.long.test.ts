import { expect, test } from 'vitest'
import { isClient } from '../../../src/core/model/identity.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { branchRun } from '../../../src/host/branch/branch.ts'
import type { RunFile } from '../../../src/host/recording/run-file.ts'
import { replay } from '../../../src/host/replay/replay.ts'
import { replayExactly } from '../../../src/host/replay/run-snapshot.ts'
import { saveAs } from '../../../src/host/run/run-experiment.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { isSoak } from '../../soak.ts'
import { frameWith } from '../frame-with.ts'
import { ContinuingHost } from './continuing-host.ts'

usePooledThreads()

/** Each fault has a node to itself, with the event that shows its effect. */
const cases = [
  { fault: { kind: 'crash' }, shown: 'crashed' },
  { fault: { kind: 'wipe' }, shown: 'wiped' },
  { fault: { kind: 'pause' }, shown: 'paused' },
  { fault: { kind: 'truncation', share: 1 }, shown: 'damaged' },
  { fault: { kind: 'read-error' }, shown: 'refused' },
  { fault: { kind: 'clock', offsetMs: 500, driftPercent: 0 }, shown: 'woke' },
  { fault: { kind: 'rolling-restart', downMs: 60_000, gapMs: 10 }, shown: 'crashed' },
].map(({ fault, shown }, i) => ({
  fault: { ...fault, target: `n${i + 2}`, atMs: 1_000 + 10 * i, untilMs: null },
  shown,
}))

const liveFromUs = 990_000

/** A simulated opening fills the disks and the links. Then n1 crashes live, and the run lasts until every fault has begun. */
async function liveParent(lab: ContinuingHost): Promise<RunFile> {
  const opening = await lab.record({
    protocol: 'dynamo',
    nodes: cases.length + 1,
    durationSeconds: 1.2,
    workload: { clients: 8, keys: 20, ratePerSecond: 80, mix: { read: 0, write: 1, cas: 0 } },
    faults: [
      { kind: 'delay', links: 'all', meanMs: 300, jitterMs: 0, atMs: 750 },
      ...cases.map(({ fault }) => fault),
    ],
  })
  await lab.continue(opening.record.id, { atUs: liveFromUs })
  const crashed = frameWith(lab.host, ({ events }) => events.some(({ kind }) => kind === 'crashed'))
  await lab.host.api['session.inject']({ kind: 'crash', target: 'n1', atMs: 0, untilMs: null })
  await crashed
  const begun = frameWith(lab.host, ({ state }) =>
    state.activeFaults.some(({ fault }) => fault.kind === cases.at(-1)!.fault.kind),
  )
  await lab.host.api['session.resume']()
  return lab.finishAfter((await begun).state.nowUs + 400_000)
}

test('a branch of a live run keeps the messages of a crashed sender, and the effect of a fault just before the cut', async () => {
  const lab = await ContinuingHost.start()
  const parent = await liveParent(lab)
  const endUs = Math.floor(parent.record.experiment.durationSeconds * 1_000_000)
  async function branchAt(atUs: number): Promise<TraceEvent[]> {
    const { record } = await branchRun(
      parent,
      atUs,
      {},
      { output: saveAs((id) => lab.pathOf(id)), skipsBlame: true },
    )
    const file = lab.open(record.id)
    expect((await replay(file, 1, 'en', {})).firstDifference).toBeNull()
    return [...file.trace]
  }

  const { inFlight } = await replayExactly(parent, liveFromUs - 1, {})
  // The live driver may lose a message to a node that crashes without an event.
  const ended = new Set(
    [...parent.trace].flatMap((event) => (event.kind !== 'sent' && 'id' in event ? [event.id] : [])),
  )
  const sent = inFlight.filter(
    ({ id, from, to }) => from === 'n1' && !isClient(to) && to !== from && ended.has(id),
  )
  expect(sent.length).toBeGreaterThan(0)
  const afterCrash = await branchAt(liveFromUs + 1)
  for (const { id, sentUs } of sent)
    expect(afterCrash.findLast((event) => 'id' in event && event.id === id)?.timeUs).toBeGreaterThanOrEqual(
      sentUs + 300_000,
    )

  for (const { fault, shown } of cases) {
    const isInjection = (event: TraceEvent): boolean =>
      event.kind === 'injected' && event.faultKind === fault.kind && event.targets.includes(fault.target)
    const { timeUs } = [...parent.majorEvents].find(isInjection)!
    const isEffect = (event: TraceEvent): boolean =>
      event.kind === shown &&
      'node' in event &&
      event.node === fault.target &&
      event.timeUs >= timeUs &&
      event.timeUs < endUs
    for (const atUs of fault.kind === 'crash' || isSoak ? [timeUs, timeUs + 1] : [timeUs + 1]) {
      const events = await branchAt(atUs)
      expect({
        fault,
        injections: events.filter(isInjection).length,
        effects: events.filter(isEffect).length,
      }).toEqual({ fault, injections: 1, effects: 1 })
    }
  }
})
