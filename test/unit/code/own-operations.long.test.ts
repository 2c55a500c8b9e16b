import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { checkSeed } from '../../../src/core/campaign/code-seed.ts'
import { testSeeds } from '../../../src/core/campaign/code-test.ts'
import { withEngine } from '../../../src/core/code/engine.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import { operationText } from '../../../src/core/model/display/operation-text.ts'
import { sequenceOf } from '../../../src/core/narrative/sequence/sequence-of.ts'
import type { TraceEvent } from '../../../src/core/trace/event.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { breadth } from '../../soak.ts'
import { enginesOf, loadProtocolCode, testProtocol } from './sources.ts'
import { typedOperation } from '../workload/typed-operation.ts'

const source = readFileSync(new URL('../../inputs/lock-server.ts', import.meta.url), 'utf8')
const lineOf = (text: string): number => source.split('\n').findIndex((line) => line.includes(text)) + 1

test('a lock server passes its specification, and fails it if anyone can unlock', async () => {
  expect((await testProtocol(source, 'native', { seeds: breadth(3, 200) })).verdict).toBe('ok')
  const { verdict, first } = await testProtocol(source, 'sandbox', { seeds: 5, mutant: 'anyone-unlocks' })
  expect([verdict, first?.check]).toEqual(['illegal', 'linearizable'])
})

const queue = `export default {
  name: 'queue', workload: 'custom', nodes: [2], tolerates: 'none', faults: ['crash', 'loss', 'delay', 'reorder'],
  mutants: { 'rejects-late': 'Rejects an element that it has added.' },
  specification: {
    init: () => [],
    operations: {
      enqueue: { args: { value: 'unique' }, apply: (items, { value }) => void items.push(value) },
      dequeue: { apply: (items) => items.shift() },
      size: { readOnly: true, apply: (items) => items.length },
    },
  },
  init: (ctx, disk) => disk.get('items') ?? [],
  onRequest: (ctx, items, request) => ctx.send('n1', { type: 'Forward', request }),
  onMessage(ctx, items, { request }) {
    if (request.f === 'size') return ctx.reply(request, items.length)
    const result = request.f === 'enqueue' ? void items.push(request.value) : items.shift()
    ctx.persist('items', items)
    if (ctx.mutant !== null && request.f === 'enqueue') ctx.reject(request)
    else ctx.reply(request, result)
  },
}`

const jobQueue = readFileSync(new URL('../../inputs/real-bugs/job-queue.ts', import.meta.url), 'utf8')

test.each([
  ['queue', queue],
  ['job queue', jobQueue],
])('a correct %s passes, although many of its operations have unknown outcomes', async (_, protocol) => {
  const { verdict, passed } = await testProtocol(protocol, 'native', { seeds: 8, generator: 3 })
  expect([verdict, passed]).toEqual(['ok', 8])
})

test('a counterexample shows that an update which took effect had failed', async () => {
  const code = await loadProtocolCode(queue)
  const engines = enginesOf(code, 'native')
  const { first } = await testSeeds(code, { mutant: 'rejects-late' }, (work, audit) =>
    checkSeed(work, engines, audit),
  )
  const trace: TraceEvent[] = []
  const experiment = { ...first!.experiment, code: withEngine(code, await engines.fast!()) }
  const { verdicts } = checkExperiment(experiment, { onEvent: (event) => void trace.push(event) })
  const verdict = verdicts.find(({ answer }) => answer === 'illegal')!
  const { steps } = sequenceOf({ trace, verdict, nodes: ['n1', 'n2'], explain: () => [] })
  const failure = trace.find((event) => event.kind === 'completed' && event.outcome === 'fail')!
  expect(steps.map(({ seq }) => seq)).toContain(failure.seq)
})

describe.each(['native', 'sandbox'] as const)(
  'a broken specification ends the test as unknown in the %s engine',
  (engine) => {
    test.each([
      ['return holders.get(name) === client', 'return holders.none.get(name)', 'TypeError'],
      ['Object.fromEntries(holders)', 'holders.clear()', 'holders is declared readOnly'],
      ['Object.fromEntries(holders)', 'holders', 'the result of holders is an instance of Map'],
    ])('%s → %s', async (right, wrong, message) => {
      const options = { seeds: 100, strategy: engine === 'native' ? 'short-runs' : 'random-faults' }
      const { verdict, seeds, first } = await testProtocol(source.replace(right, wrong), engine, options)
      expect([verdict, seeds]).toEqual(['unknown', 1])
      expect(first?.message).toMatch(
        new RegExp(`^mine.ts:${lineOf(right)}: .*${message}.*in the specification`),
      )
    })
  },
)

test.each([
  ["workload: 'custom'", "workload: 'kv'", /^mine.ts: specification: is required for/],
  ['  specification,\n', '', /^mine.ts: specification: is required for/],
  [
    "{ name: ['a', 'b'] }",
    '{ name: [] }',
    /^mine.ts: specification.operations.lock.args.name: .* nor a list/,
  ],
  [
    "{ name: ['a', 'b'] }",
    "{ seq: 'unique' }",
    /^mine.ts: specification.operations.lock.args.seq: .* every request/,
  ],
])('%s replaced by %s is refused', (right, wrong, message) =>
  expect(loadProtocolCode(source.replace(right, wrong))).rejects.toThrow(message),
)

test('a typed or stored request must be a declared operation', async () => {
  const code = await loadProtocolCode(source)
  const parse = (text: string) => typedOperation(text, 'custom', code.manifest.operations)
  const lock = { f: 'call', name: 'lock', args: { name: 'a b' } } as const
  expect(parse(operationText(lock))).toEqual(lock)
  expect(parse('holders')).toEqual({ f: 'call', name: 'holders', args: {}, readOnly: true })
  expect(['lock', 'open name=a', 'lock name=a other=1'].map(parse)).toEqual([null, null, null])
  const asking = (operation: object) => () =>
    validExperiment({ ...codeExperiment(code), deeds: [{ kind: 'ask', atMs: 1, client: 'c1', operation }] })
  expect(asking(lock)).not.toThrow()
  expect(asking({ ...lock, readOnly: true })).toThrow(/lock\(name\) readOnly/)
})
