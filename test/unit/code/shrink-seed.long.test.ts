import { expect, test } from 'vitest'
import { withEngine } from '../../../src/core/code/engine.ts'
import { traceOf, violationTimeUs } from '../../../src/core/debug/reproduce.ts'
import { isScriptable, shrinkAsScript } from '../../../src/core/debug/shrink/script.ts'
import { shrinkSeed } from '../../../src/core/debug/shrink/shrink-seed.ts'
import { shrink } from '../../../src/core/debug/shrink/shrink.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { historyOf } from '../../../src/core/trace/history.ts'
import { idleRatePerSecond } from '../../../src/core/workload/client-timing.ts'
import { trustedEngine } from '../../../src/drivers/code/trusted-source.ts'
import { readSource } from '../../../src/host/code/read-source.ts'
import { experimentOf, forwarding } from './forwarding-protocol.ts'
import { loadExample } from './sources.ts'

/** An election in which a node grants every request, so that two candidates can win a term. */
const source = `
import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'generous', workload: 'register', nodes: [3],
  init(ctx) { ctx.setTimer('election', 20, 40); return { term: 0 } },
  onRequest: (ctx, state, request) => ctx.reject(request),
  onTimer(ctx, state) {
    ctx.setTimer('election', 20, 40)
    ctx.send(ctx.peers, { type: 'Ask', term: ++state.term })
  },
  onMessage(ctx, state, { type, term }, from) {
    if (type === 'Ask') ctx.send(from, { type: 'Vote', term })
    else ctx.agree('leader of term ' + term, ctx.id)
  },
})`

async function failingExperiment() {
  const read = await readSource('generous.ts', source)
  if (read.kind !== 'code') throw new Error('The protocol was refused.')
  const { code } = read
  const engine = trustedEngine(code.source)
  const faults = [{ kind: 'duplicate', links: 'all', probability: 0.5, atMs: 0, untilMs: 1_000 }] as const
  const experiment: Experiment = { ...codeExperiment(withEngine(code, engine)), durationSeconds: 1, faults }
  return { experiment, engine }
}

test('a double election shrinks to two timers, two requests for a vote and two votes', async () => {
  const { experiment } = await failingExperiment()
  const smallest = (await shrinkAsScript(experiment, ['agree'], () => Promise.resolve(true)))!
  const kinds = smallest.deeds!.slice(3, -1).map(({ kind }) => kind)
  expect(kinds.sort()).toEqual(['fire', 'fire', 'handle', 'handle', 'handle', 'handle'])
  expect(smallest.faults).toEqual([])
  expect(violationTimeUs(smallest, ['agree'], traceOf(smallest))).not.toBeNull()
})

test('timers are not fired early for a protocol that does not claim to tolerate clock faults', async () => {
  const { experiment, engine } = await failingExperiment()
  const code = experiment.code!
  const faults = code.manifest.faults.filter((kind) => kind !== 'clock')
  const timely = {
    ...experiment,
    code: withEngine({ ...code, manifest: { ...code.manifest, faults } }, engine),
  }
  const smallest = (await shrinkAsScript(timely, ['agree'], () => Promise.resolve(true)))!
  expect(smallest.deeds!.map(({ kind }) => kind)).not.toContain('fire')
  expect(smallest.faults).toEqual([])
  expect(violationTimeUs(smallest, ['agree'], traceOf(smallest))).not.toBeNull()
})

test('a broadcast that is never sent again shrinks to one request whose messages are lost', async () => {
  const code = await loadExample('broadcast')
  const engine = trustedEngine(code.source)
  const faults = [{ kind: 'loss', links: 'all', probability: 0.2, atMs: 0, untilMs: 1_000 }] as const
  const experiment = { ...codeExperiment(code), mutant: 'sends-once', durationSeconds: 1, faults }
  const { after } = (await shrinkSeed({ experiment, check: 'broadcast-validity' }, engine))!
  expect(after).toMatchObject({ faults: 0, operations: 1 })
})

test('shrinking that is told to stop makes no further attempt, and returns a run that still fails', async () => {
  const { experiment, engine } = await failingExperiment()
  let attempts = 0
  const shrunk = await shrinkSeed({ experiment, check: 'agree' }, engine, () =>
    Promise.resolve(++attempts === 2 ? 'stop' : 'continue'),
  )
  expect(attempts).toBe(2)
  expect(violationTimeUs(shrunk!.experiment, ['agree'], traceOf(shrunk!.experiment))).not.toBeNull()
})

test('shrinking ends with the attempt that reaches the limit of events, and says that it was cut short', async () => {
  const { experiment, engine } = await failingExperiment()
  const eventsMax = 200
  const spent: number[] = []
  const shrunk = await shrinkSeed(
    { experiment, check: 'agree' },
    engine,
    async (_runs, _size, events) => void spent.push(events),
    eventsMax,
  )
  expect(spent.filter((events) => events >= eventsMax)).toHaveLength(1)
  expect(shrunk!.isCutShort).toBe(true)
  expect(violationTimeUs(shrunk!.experiment, ['agree'], traceOf(shrunk!.experiment))).not.toBeNull()
})

test('a failure that no script shows is shrunk within a small budget', async () => {
  const onForward =
    "if (request.f === 'read' && Math.abs(ctx.wallClock - ctx.now) > 1) return ctx.reply(request, 0)"
  const source = forwarding("faults: ['delay', 'reorder', 'wall-clock'],", onForward)
  const faults = [
    { kind: 'clock-offset', target: 'n1', aheadMs: 100, driftPercent: 0, atMs: 500, untilMs: 900 },
  ] as const
  const experiment = { ...(await experimentOf(source)), durationSeconds: 1, faults }
  const { before, after } = (await shrinkSeed(
    { experiment, check: 'linearizable' },
    trustedEngine(source),
    undefined,
    20_000,
  ))!
  expect(before.operations).toBeGreaterThan(10)
  expect(after.operations).toBeLessThanOrEqual(1)
})

/** A sequencer that sends an entry before it is durable, and so reuses its position after a crash. */
const sequencerSource = `
import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'sequencer', workload: 'broadcast', order: ['fifo'], nodes: [3], tolerates: 'none',
  init: (ctx, disk) => ({ log: disk.get('log') ?? [] }),
  onRequest(ctx, state, request) {
    if (ctx.id !== 'n1') return ctx.reject(request, 'n1')
    ctx.send(ctx.peers, { type: 'Order', at: state.log.length, value: request.value })
    state.log.push(request.value)
    ctx.persist('log', state.log)
    ctx.deliver(request.value)
    ctx.reply(request)
  },
  onMessage(ctx, state, { at, value }) {
    if (at !== state.log.length) return
    state.log.push(value)
    ctx.deliver(value)
  },
})`

test('a crash between a send and its sync shrinks to the operations before and after it', async () => {
  const read = await readSource('sequencer.ts', sequencerSource)
  if (read.kind !== 'code') throw new Error('The protocol was refused.')
  const engine = trustedEngine(read.code.source)
  const calm = { ...codeExperiment(withEngine(read.code, engine)), durationSeconds: 2 }
  const sync = traceOf(calm).filter((event) => event.kind === 'synced')[20]!
  const atMs = (sync.timeUs - 1) / 1000
  const faults = [{ kind: 'crash', target: 'n1', atMs, untilMs: atMs + 0.05 }] as const
  const { experiment, after } = (await shrinkSeed(
    { experiment: { ...calm, faults }, check: 'fifo-order' },
    engine,
  ))!
  expect(after.faults).toBe(1)
  expect(after.operations).toBeLessThanOrEqual(2)
  const smallest = { ...experiment, code: calm.code! }
  expect(violationTimeUs(smallest, ['fifo-order'], traceOf(smallest))).not.toBeNull()
})

/** A single node that keeps its registers in memory. It declares no clock faults, so it cannot be scripted. */
const volatileSource = `
import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'volatile', workload: 'kv', nodes: [1], tolerates: 'none', faults: ['crash'],
  init: () => ({}),
  onRequest(ctx, state, request) {
    if (request.f === 'read') return ctx.reply(request, state[request.key] ?? null)
    state[request.key] = request.value
    ctx.reply(request)
  },
  onMessage() {},
})`

async function lostWriteExperiment() {
  const read = await readSource('volatile.ts', volatileSource)
  if (read.kind !== 'code') throw new Error('The protocol was refused.')
  const engine = trustedEngine(read.code.source)
  const calm = codeExperiment(withEngine(read.code, engine))
  const experiment: Experiment = {
    ...calm,
    durationSeconds: 0.1,
    workload: {
      ...calm.workload,
      mix: { read: 1, write: 1, cas: 0 },
      clients: 2,
      keys: 3,
      ratePerSecond: idleRatePerSecond,
    },
    deeds: [{ kind: 'ask', client: 'c2', operation: { f: 'write', key: 'k3', value: 1 }, atMs: 1 }],
    faults: [{ kind: 'crash', target: 'n1', atMs: 20, untilMs: 30 }],
  }
  return { experiment, engine }
}

test('the final reads of other keys do not precede a shrunk violation', async () => {
  const { experiment, engine } = await lostWriteExperiment()
  const shrunk = await shrinkSeed({ experiment, check: 'linearizable' }, engine)
  const smallest = { ...shrunk!.experiment, code: experiment.code! }
  const [write, read] = historyOf(traceOf(smallest))
  expect([write, read]).toMatchObject([
    { operation: { f: 'write', key: 'k3' } },
    { operation: { f: 'read', key: 'k3' }, value: null },
  ])
  expect(shrunk!.isCutShort).toBe(false)
})

test('shrinking a protocol that cannot be scripted ends at its budget with a run that still fails', async () => {
  const { experiment } = await lostWriteExperiment()
  const busy = { ...experiment, workload: { ...experiment.workload, ratePerSecond: 2_000 } }
  const budget = 3 * traceOf(busy).length
  let attempts = 0
  const shrunk = await shrink(busy, ['linearizable'], async (runs) => void (attempts = runs), budget)
  expect(isScriptable(busy)).toBe(false)
  expect(shrunk!.isCutShort).toBe(true)
  expect(attempts).toBeLessThanOrEqual(3)
  expect(violationTimeUs(shrunk!.experiment, ['linearizable'], traceOf(shrunk!.experiment))).not.toBeNull()
})

/** Forgets a request when the timer named after it fires, and so applies a later duplicate. */
const forgetfulSource = `
import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'forgetful', workload: 'counter', nodes: [2], tolerates: 'none',
  init: () => ({ sum: 0, seen: {} }),
  onRequest(ctx, state, request) { ctx.send('n1', { type: 'Forward', request }) },
  onMessage(ctx, state, { request }) {
    if (request.f === 'read') return ctx.reply(request, state.sum)
    const id = request.client + '/' + request.seq
    if (state.seen[id]) return
    state.seen[id] = true
    ctx.setTimer(id, 5)
    state.sum += request.by
    ctx.reply(request)
  },
  onTimer(ctx, state, id) { delete state.seen[id] },
})`

test('an operation is removed although that renames the timer of a later one', async () => {
  const read = await readSource('forgetful.ts', forgetfulSource)
  if (read.kind !== 'code') throw new Error('The protocol was refused.')
  const calm = codeExperiment(withEngine(read.code, trustedEngine(read.code.source)))
  const increment = { kind: 'ask', client: 'c2', operation: { f: 'increment', key: 'c1', by: 1 } } as const
  const experiment: Experiment = {
    ...calm,
    durationSeconds: 0.2,
    workload: { ...calm.workload, clients: 2, keys: 1, ratePerSecond: idleRatePerSecond, targeting: 'home' },
    deeds: [
      { ...increment, atMs: 1 },
      { kind: 'intercept', next: { type: 'Forward' }, how: { kind: 'double', afterMs: 20 }, atMs: 40 },
      { ...increment, atMs: 50 },
    ],
  }
  const smallest = (await shrinkAsScript(experiment, ['counter'], () => Promise.resolve(true)))!
  const operations = smallest.deeds!.flatMap((item) => (item.kind === 'ask' ? item.operation.f : []))
  expect(operations).toEqual(['increment', 'read'])
})
