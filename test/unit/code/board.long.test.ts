/** A user's protocol on the board: its held timers, the lines that ran, and the fields that changed. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { CodePlay, emptyBoard } from '../../../src/core/board/code-play.ts'
import { importedLine, joinBundle } from '../../../src/core/code/bundle.ts'
import { withEngine } from '../../../src/core/code/engine.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { codeExperiment } from '../../../src/core/experiment/code-experiment.ts'
import { settleMove } from '../../../src/core/lab/board/code-board.ts'
import { loadMarkedSandbox, loadSandbox } from '../../../src/drivers/code/load-code.ts'
import { breadth } from '../../soak.ts'
import { counterexampleOf } from './counterexample.ts'
import { loadExample, loadProtocolCode, registerSource } from './sources.ts'

async function playOf(source: string): Promise<CodePlay> {
  const code = await loadProtocolCode(source)
  return new CodePlay(emptyBoard(code), code, await loadMarkedSandbox(source))
}

const write = 'request r2 n1'

test('A move has the lines that ran in each file, and each change the line that made it', async () => {
  const main = `import { defineProtocol } from 'faultline'
import { bump } from './count.ts'
export default defineProtocol({
  name: 'mine', workload: 'register', nodes: [1], faults: [],
  init: () => ({ value: null, count: 0, sum: 0 }),
  onRequest(ctx, state, request) {
    if (request.f === 'read')
      return ctx.reply(request, state.value)
    outer: for (const step of [1, 2])
      switch (step) {
        case 1: continue outer
        case 3: state.sum = -1
      }
    state.value = bump(state) + request.value
    state.sum++
    state.sum++
    ctx.reply(request)
  },
  view: ({ value }) => ({ value }),
})`
  const count = `export function bump(state) {
  const next = state.count + 1
  state.count = next
  return 0
}`
  const source = joinBundle([
    { path: 'mine.ts', text: main },
    { path: 'count.ts', text: count },
  ])
  const place = (line = 0) => {
    const imported = importedLine(source, line)
    return imported === null ? line : `${imported.file}:${imported.line}`
  }
  const [step] = (await playOf(source)).take(write, { linksLines: true })!.steps
  expect(step!.lines.map(place)).toEqual([
    7,
    9,
    10,
    11,
    14,
    'count.ts:2',
    'count.ts:3',
    'count.ts:4',
    15,
    16,
    17,
  ])
  expect(step!.changes.map(({ label, line }) => [label, place(line)])).toEqual([
    ['value', 14],
    ['count', 'count.ts:3'],
    ['sum', 0],
  ])
})

test.each([
  ['throws', "if (request.f === 'write') state.missing.field = 1", /TypeError/],
  ['never returns', "while (request.f === 'write');", /does not return/],
])('A handler that %s stops at its line, and its node can restart', async (_, handler, message) => {
  const play = await playOf(registerSource({ handler }))
  const [step] = play.take(write)!.steps
  expect(step).toMatchObject({
    lines: [8],
    failure: { line: 8, message: expect.stringMatching(message) as string },
  })
  expect(play.violations().map(({ check }) => check)).toEqual(['exception'])
  expect(play.states()).toEqual({ n1: null })
  play.take('restart n1')
  expect(play.take('request r3 n1')!.steps).toMatchObject([{ lines: [8, 9, 10], failure: null }])
})

test('Timers wait for their move, and a stored move names the same message after an edit', async () => {
  const raft = readFileSync('resources/labs/write-raft/solution.ts', 'utf8')
  const play = await playOf(raft)
  for (let waits = 0; waits < 5; waits++) expect(play.take('wait')!.steps).toEqual([])
  const texts = ['fire n1 election', 'fire n1 election', 'deliver n1>n2 RequestVote #2', 'deliver n2>n1 Vote']
  for (const text of texts) play.take(text)
  expect(play.made.at(-1)!.steps[0]!.changes).toContainEqual(
    expect.objectContaining({ label: 'role', after: { kind: 'scalar', text: '"leader"' } }),
  )
  const replay = async (edited: string) => {
    const other = await playOf(edited)
    return play.made.map((made) => other.take(made!.name)).slice(-2)
  }
  // The first election now sends nothing, so the same message is the only one on its link.
  const [request] = await replay(raft.replace('ctx.send(ctx.peers,', 'if (term > 1) $&'))
  expect(request!.move).toMatchObject({
    text: 'deliver n1>n2 RequestVote',
    message: { message: { term: 2 } },
  })
  expect(await replay(raft.replace('ctx.send(ctx.peers,', 'if (term === 1) $&'))).toEqual([null, null])
})

test.each(breadth(['raft'], ['raft', 'abd', 'outbox']))(
  'Marks do not change a run of the example %s',
  async (name) => {
    const code = await loadExample(name)
    const [plain, marked] = [await loadSandbox(code.source), await loadMarkedSandbox(code.source)].map(
      (engine) =>
        checkExperiment({ ...codeExperiment(withEngine(code, engine)), durationSeconds: 0.4 }).fingerprint,
    )
    expect(marked).toBe(plain)
  },
)

test('The steps of a counterexample show how the state changed, without a view', async () => {
  const source = `import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'mine', workload: 'register', nodes: [1], faults: ['delay', 'reorder'], recoveryMs: null,
  init: () => ({ machine: { data: new Map() } }),
  onRequest(ctx, { machine: { data } }, request) {
    if (request.f === 'write') data.set('b', request.value)
    ctx.reply(request, request.f === 'read' ? (data.get('b') ?? null) : null)
    if (request.f === 'read') data.delete('b')
  },
})`
  const { text } = await counterexampleOf(source)
  expect(text).toMatch(/n1: machine\.data\.b=(\d+)$[^]*n1: machine\.data\.b \1 → deleted$/m)
})

test.each([
  ['eventual', 'puzzle.missedWrite.settled'],
  ['strong', 'puzzle.missedWrite'],
])('A read that misses a write is explained by the rule of %s consistency', async (consistency, key) => {
  const play = await playOf(`import { defineProtocol } from 'faultline'
export default defineProtocol({
  name: 'mine', workload: 'counter', nodes: [1], faults: [], consistency: '${consistency}',
  init: () => ({}),
  onRequest: (ctx, state, request) => ctx.reply(request, request.f === 'read' ? 0 : null),
})`)
  const requests = Object.entries(play.play.rules.requests)
  const request = (f: string): string =>
    `request ${requests.find(([, { operation }]) => operation.f === f)![0]} n1`
  for (const move of [request('increment'), settleMove, request('read')]) play.take(move)
  expect(play.violations()).toMatchObject([{ check: 'counter', sentence: { key } }])
})
