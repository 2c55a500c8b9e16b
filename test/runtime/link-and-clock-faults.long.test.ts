import { afterEach, expect, test } from 'vitest'
import { protocolOf } from '../../src/core/protocol/protocol-of.ts'
import type { FaultAction } from '../../src/core/model/fault.ts'
import type { EventKind, EventOf } from '../../src/core/trace/event.ts'
import { LiveTrial } from './live-trial.ts'

let trial: LiveTrial
afterEach(() => trial.dispose())

async function begin(protocol: string, action: FaultAction, config = {}): Promise<string> {
  trial = await LiveTrial.start({
    protocol: protocolOf({ protocol }),
    config,
    workload: { kind: 'register', mix: { read: 1, write: 3, cas: 0 } },
  })
  await trial.acknowledged(5)
  return trial.cluster.inject({ ...action, atMs: 0, untilMs: null })
}

const all = <K extends EventKind>(kind: K): EventOf<K>[] =>
  trial.trace.filter((event): event is EventOf<K> => event.kind === kind)

/** Messages from n1 to n2 while 600 operations are done, from when the rule is surely in force. */
async function journeys(action: FaultAction): Promise<{ bytes: number; sentUs: number; cameUs: number }[]> {
  const id = await begin('multi-primary', action)
  const from = await trial.acknowledged(100)
  const until = await trial.acknowledged(600)
  await trial.cluster.heal(id)
  await trial.finish()
  const arrivals = new Map(all('delivered').map((event) => [event.id, event.timeUs]))
  return all('sent')
    .filter((sent) => sent.from === 'n1' && sent.to === 'n2' && sent.seq > from.seq && sent.seq < until.seq)
    .map((sent) => ({
      bytes: JSON.stringify(sent.message).length,
      sentUs: sent.timeUs,
      cameUs: arrivals.get(sent.id) ?? Infinity,
    }))
}

test('a clog lets nothing through, and then everything', async () => {
  const seen = await journeys({ kind: 'clog', links: 'n1>n2' })
  const came = seen.map(({ cameUs }) => cameUs)
  expect(Math.min(...came)).toBeGreaterThan(seen.at(-1)!.sentUs)
  expect(came).not.toContain(Infinity)
})

test('a narrow link carries no more than it can', async () => {
  const seen = await journeys({ kind: 'bandwidth', links: 'n1>n2', kilobytesPerSecond: 10 })
  const came = seen.filter(({ cameUs }) => cameUs < Infinity)
  const bytes = came.reduce((sum, one) => sum + one.bytes, 0)
  expect((bytes * 1000) / (came.at(-1)!.cameUs - came[0]!.sentUs)).toBeLessThanOrEqual(10)
})

test('with a long tail most messages are faster than the mean, and some far slower', async () => {
  const seen = await journeys({ kind: 'delay', links: 'n1>n2', meanMs: 200, jitterMs: 0, spread: 'tail' })
  const tookUs = seen.map(({ sentUs, cameUs }) => cameUs - sentUs).sort((a, b) => a - b)
  expect(tookUs[0]).toBeGreaterThan(66_000)
  expect(tookUs[tookUs.length >> 1]).toBeLessThan(200_000)
  expect(tookUs.at(-1)).toBeGreaterThan(500_000)
})

test('damage reaches nodes without a checksum, and the run comes to its end', async () => {
  await begin('raft', { kind: 'corrupt', links: 'all', probability: 0.3 })
  let left = 10
  await trial.next(
    (event) => event.kind === 'crashed' || (event.kind === 'delivered' && 'message' in event && --left === 0),
  )
  await trial.finish()
  const { id, message } = all('delivered').find((event) => 'message' in event)!
  expect(all('sent').find((sent) => sent.id === id)!.message).not.toEqual(message)
})

test('none passes a CRC', async () => {
  await journeys({ kind: 'corrupt', links: 'all', probability: 0.3, checksum: 'crc32' })
  expect(all('delivered').filter((event) => 'message' in event)).toEqual([])
  expect(all('healed')[0]!.effect.messagesCaught).toBeGreaterThan(10)
})

test('a rolling restart has one thread down at a time', async () => {
  await begin('raft', { kind: 'rolling-restart', target: 'all', downMs: 50, gapMs: 50 })
  await trial.next((event) => event.kind === 'started' && event.node === 'n3')
  await trial.acknowledged(5)
  const lives = trial.trace.flatMap((event) =>
    event.kind === 'crashed' || event.kind === 'started' ? [event.node] : [],
  )
  expect(lives.slice(3).join(' ')).toBe('n1 n1 n2 n2 n3 n3')
})

test('a strobing wall clock stamps writes with both of its times', async () => {
  await begin(
    'multi-primary',
    { kind: 'clock-strobe', target: 'all', aheadMs: -3_600_000, flipMs: 7 },
    { resolution: 'last-writer-wins' },
  )
  await trial.acknowledged(200)
  const said = JSON.stringify(
    all('noted')
      .filter(({ note }) => note.kind === 'updated')
      .slice(-50),
  )
  expect(said).toMatch(/"time":-35\d{8}/)
  expect(said).toMatch(/"time":\d/)
})
