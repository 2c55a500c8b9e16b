import { describe, expect, test } from 'vitest'
import { withEngine } from '../../../src/core/code/engine.ts'
import { savedStateToJson } from '../../../src/core/code/state-json.ts'
import { createStateCodec } from '../../../src/core/code/state-codec.ts'
import { emptyDisk } from '../../../src/core/model/durable.ts'
import type { Effect } from '../../../src/core/model/effect.ts'
import { codeInvariants } from '../../../src/core/protocol/_user-code/code-invariants.ts'
import { codeProtocol } from '../../../src/core/protocol/_user-code/code-machine.ts'
import { memoryOf, restoreMemory } from '../../../src/core/protocol/_parts/memory.ts'
import { standInAuthenticator } from '../../../src/core/simulator/stand-in-authenticator.ts'
import type { TraceEventBody } from '../../../src/core/trace/event.ts'
import { loadProtocolCode, enginesOf, registerSource, type EngineName } from './sources.ts'

const context = {
  self: 'n1',
  nodes: ['n1', 'n2'],
  config: {},
  mutant: null,
  workload: 'register',
  authenticator: standInAuthenticator('n1', 1),
} as const
const timer = { kind: 'fired', nowUs: 1_500, timer: 't' } as const

describe.each<EngineName>(['native', 'sandbox'])('In the %s engine', (name) => {
  async function loadMachine(members: string, seed = 1) {
    const code = await loadProtocolCode(
      `export default { name: 'mine', workload: 'register', init: () => ({}), onRequest() {}, ${members} }`,
    )
    const { fast, reference } = enginesOf(code, name)
    const protocol = codeProtocol(withEngine(code, await (fast ?? reference)()), seed)
    const create = () => protocol.create(context, emptyDisk(protocol.tables))
    const startNode = (nowUs = 0) => {
      const state = create()
      protocol.step(state, { kind: 'started', nowUs, incarnation: 1 })
      return state
    }
    return { protocol, create, started: startNode }
  }
  const logLines = (effects: readonly Effect[]): string[] =>
    effects.flatMap((effect) =>
      effect.kind === 'note' && 'text' in effect.note ? [String(effect.note.text)] : [],
    )

  test("arguments are copied at the call, and a step's writes form one effect that precedes later sends", async () => {
    const { protocol, started: startNode } = await loadMachine(`onTimer(ctx) {
      const m = { type: 'M', n: 1 }
      ctx.send('n2', m); ctx.persist('a', m); m.n++; ctx.send('n2', m); ctx.persist('b', undefined); m.n++ }`)
    expect(protocol.step(startNode(), timer)).toEqual([
      { kind: 'send', to: 'n2', message: { type: 'M', n: 1 } },
      {
        kind: 'persist',
        writes: [
          { kind: 'put', table: 'data', key: 'a', value: { type: 'M', n: 1 } },
          { kind: 'delete', table: 'data', key: 'b' },
        ],
      },
      { kind: 'send', to: 'n2', message: { type: 'M', n: 2 } },
    ])
  })

  test('a falsy value is persisted like any other, and does not delete its key', async () => {
    const values = [0, false, null, '']
    const { protocol, started: startNode } = await loadMachine(`disk: { k: 'initial' }, onTimer(ctx) {
      for (const value of ${JSON.stringify(values)}) { ctx.persist('k', value); console.log(ctx.disk.k === value) } }`)
    const effects = protocol.step(startNode(), timer)
    expect(effects.filter(({ kind }) => kind === 'persist')).toEqual([
      { kind: 'persist', writes: values.map((value) => ({ kind: 'put', table: 'data', key: 'k', value })) },
    ])
    expect(logLines(effects)).toEqual(values.map(() => 'true'))
  })

  test("a handler cannot mutate the sender's message", async () => {
    const { protocol, started: startNode } = await loadMachine('onMessage(_, __, m) { m.list.push(2) }')
    const message = { type: 'M', list: [1] }
    protocol.step(startNode(), { kind: 'received', nowUs: 1, from: 'n2', message })
    expect(message.list).toEqual([1])
  })

  test('console.log output survives an exception, after which the node has no more effects', async () => {
    const { protocol, started: startNode } = await loadMachine(`onTimer(ctx) {
      console.log('at', ctx.now, new Map([['k', [1, 'x']]])); ctx.send('n2', { type: 'M' }); throw new Error('boom') }`)
    const state = startNode()
    expect(protocol.step(state, timer)).toEqual([
      { kind: 'note', note: { kind: 'log', text: 'at 1.5 Map {"k" => [1, "x"]}' } },
      { kind: 'note', note: { kind: 'exception', message: 'Error: boom', line: 2 } },
    ])
    expect(protocol.step(state, timer)).toEqual([])
  })

  test('ctx.random differs by seed and by restart, and continues in a copy of the node', async () => {
    const members = 'onTimer(ctx) { console.log(ctx.random()) }'
    const { protocol, create, started: startNode } = await loadMachine(members)
    const state = startNode()
    const first = logLines(protocol.step(state, timer))
    const copy = restoreMemory(memoryOf(state), create()) as typeof state
    expect(logLines(protocol.step(copy, timer))).toEqual(logLines(protocol.step(state, timer)))
    expect(logLines(protocol.step(startNode(), timer))).toEqual(first)
    expect(logLines(protocol.step(startNode(7), timer))).not.toEqual(first)
    const other = await loadMachine(members, 2)
    expect(logLines(other.protocol.step(other.started(), timer))).not.toEqual(first)
  })

  test('state survives eviction, including shared references and fields named like built-in ones', async () => {
    const { protocol, started: startNode } = await loadMachine(`onTimer(_, s) {
      s.quorum ??= { count: 0 }; s.out ??= new Map([['same', s.quorum]]); s.quorum.count++; console.log(s.out.get('same').count) }`)
    const state = startNode()
    protocol.step(state, timer)
    for (let others = 0; others < 40; others++) startNode()
    expect(logLines(protocol.step(state, timer))).toEqual(['2'])
  })
})

test('The state codec round-trips every allowed value, and the inspector marks cycles', () => {
  const { encode, decode } = createStateCodec()
  const state: { [name: string]: unknown } = {
    set: new Set([1, 'a']),
    map: new Map([[{ k: 1 }, undefined]]),
    numbers: [-0, NaN, Infinity, 2n],
    tagged: ['ref', 0],
  }
  state['self'] = state
  expect(decode(encode(state))).toEqual(state)
  expect(savedStateToJson(encode(state))).toMatchObject({
    set: [1, 'a'],
    map: { '{"k":1}': null },
    self: '(circular)',
  })
})

describe('ctx.agree', () => {
  const claim = (node: string, value: number): TraceEventBody => ({
    kind: 'noted',
    node,
    note: { kind: 'agree', key: 'k', value } as never,
  })
  const wrote: TraceEventBody = { kind: 'wrote', node: 'n1', version: 1, writes: [] }
  const synced: TraceEventBody = { kind: 'synced', node: 'n1', upTo: 1 }
  const crashed: TraceEventBody = { kind: 'crashed', node: 'n1', incarnation: 1, lost: [1] }

  test.each<[string, TraceEventBody[], number]>([
    ['a claim counts immediately when no writes are pending', [claim('n1', 1), claim('n2', 2)], 1],
    ['claims with equal values agree', [claim('n1', 1), claim('n2', 1)], -1],
    [
      'a claim counts once the earlier writes are durable',
      [wrote, claim('n1', 1), claim('n2', 2), synced],
      3,
    ],
    [
      'a claim is discarded by a crash before the earlier writes are durable',
      [wrote, claim('n1', 1), crashed, claim('n2', 2), claim('n1', 2)],
      -1,
    ],
    [
      'a claim survives a crash after the earlier writes are durable',
      [wrote, claim('n1', 1), synced, crashed, claim('n2', 2)],
      4,
    ],
  ])('%s', async (_, events, violatedAt) => {
    const fold = codeInvariants(await loadProtocolCode(registerSource()))
      .find(({ id }) => id === 'agree')!
      .begin(context)
    expect(events.findIndex((event, i) => fold.observe({ ...event, seq: i + 1, timeUs: i }) !== null)).toBe(
      violatedAt,
    )
  })
})
