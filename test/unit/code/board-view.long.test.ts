import { expect, test } from 'vitest'
import type { CodeBoardView, CodeViewRequest } from '../../../src/contract/code-board.ts'
import { joinBundle } from '../../../src/core/code/bundle.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { viewCode } from '../../../src/host/code/board-view.ts'

/** `onTimer` is on line 7, and `onMessage` on line 10. */
function source({
  onTimer = "ctx.send('n2', { type: 'Ping' })",
  onMessage = 'state.count += 1',
  top = '',
} = {}) {
  return `import { defineProtocol } from 'faultline'; ${top}
export default defineProtocol({
  name: 'mine', workload: 'register', nodes: [2],
  init(ctx) { ctx.setTimer('tick', 10); return { count: 0 } },
  onRequest(ctx, state, request) {},
  onTimer(ctx, state) {
    ${onTimer}
  },
  onMessage(ctx, state) {
    ${onMessage}
  },
})`
}

const start = {
  file: 'mine.ts',
  requirements: null,
  board: null,
  check: null,
  moves: [],
  at: 0,
  next: null,
  before: null,
}

async function view(request: Partial<CodeViewRequest>): Promise<CodeBoardView> {
  const result = await viewCode({ ...start, source: source(), ...request })
  if (result.kind === 'refused') throw new Error(formatText(result.sentence, 'en'))
  return result
}

const fired = await view({ next: 'fire n1 tick' })
const { moves } = await view({ moves: fired.moves, at: 1, next: 'deliver n1>n2 Ping' })
const edited = (parts: Parameters<typeof source>[0]) =>
  view({ source: source(parts), before: source(), moves, at: 2 })
const number = (text: string) => ({ kind: 'scalar', text })

test('a move shows its lines, and its changes to the state and the disk', async () => {
  const { steps, changes } = await edited({ onMessage: "state.count = 5; ctx.persist('count', 5)" })
  expect(steps).toMatchObject([{ node: 'n2', lines: [10] }])
  expect(changes).toMatchObject([
    { node: 'n2', label: 'count', before: number('0'), after: number('5'), line: 10, isOnDisk: false },
    { node: 'n2', label: 'count', before: null, after: number('5'), isOnDisk: true },
  ])
})

test('the events of a move lie after the end of the move before it, and not after its own', async () => {
  const { listed, latest } = await view({ moves, at: 2 })
  expect(latest!.events[0]!.timeUs).toBeGreaterThan(listed[0]!.endUs)
  expect(latest!.events.at(-1)!.timeUs).toBeLessThanOrEqual(listed[1]!.endUs)
})

test('the next move of a play keeps the rest, and any other replaces it', async () => {
  expect(await view({ moves, next: 'fire n1 tick' })).toMatchObject({ moves, at: 1 })
  expect(await view({ moves, next: 'crash n2' })).toMatchObject({ moves: ['crash n2'], at: 1 })
})

test.each([
  ['moves only lines', { top: '\n\n' }, null],
  ['changes a message', { onTimer: "ctx.send('n2', { type: 'Ping', n: 1 })" }, 1],
  ['changes a field', { onMessage: 'state.count += 2' }, 2],
  ['adds a write', { onMessage: "state.count += 1; ctx.persist('count', 1)" }, 2],
])('an edit that %s first matters in the right move', async (_, parts, differsAt) => {
  expect((await edited(parts)).edit).toMatchObject({ differsAt, changes: [{ after: number('1') }] })
})

test('a move whose message is no longer sent is skipped', async () => {
  expect(await edited({ onTimer: '' })).toMatchObject({
    skippedCount: 1,
    latest: null,
    violation: null,
    moves,
  })
})

test('an edit keeps the messages that the move sent before it', async () => {
  const { edit } = await view({ source: source({ onTimer: '' }), before: source(), moves, at: 1 })
  expect(edit!.sent).toMatchObject([{ from: 'n1', to: 'n2', message: { type: 'Ping' } }])
})

test.each([
  ['false', undefined],
  ['null.field', true],
])('an invariant that returns `%s` is violated, and says whether it has thrown', async (body, hasThrown) => {
  const own = source().replace(
    "name: 'mine',",
    `name: 'mine', view: () => ({}), invariants: { Mine: () => ${body} },`,
  )
  const { violation } = await view({ source: own, moves, at: 2 })
  expect([violation!.check, violation!.hasThrown]).toEqual(['Mine', hasThrown])
})

test('a syntax error is refused with its line', async () => {
  await expect(edited({ onMessage: 'state.count +== 1' })).rejects.toThrow('mine.ts:10')
})

test.each(["throw new Error('no')", 'for (;;) {}'])(
  '`%s` stops at its line, and the other node still moves',
  async (onMessage) => {
    const { steps, violation } = await edited({ onMessage })
    expect(steps[0]!.failure?.line).toBe(10)
    expect(violation?.check).toBe('exception')
    const later = await view({ source: source({ onMessage }), moves, at: 2, next: 'restart n1' })
    expect(later.steps).toMatchObject([{ node: 'n1', failure: null }])
  },
)

test('a huge and cyclic state gives a view of bounded size', async () => {
  const shown = await edited({
    onMessage: 'state.self = state; state.all = Array.from({ length: 20_000 }, (_, i) => i)',
  })
  expect(shown.nodes['n2']!.state).toMatchObject({
    entries: [
      { key: 'count' },
      { key: 'self', value: { text: '(circular)' } },
      { key: 'all', value: { size: 20_000 } },
    ],
  })
  expect(JSON.stringify(shown).length).toBeLessThan(200_000)
})

test('the lines of an imported file count in the whole source', async () => {
  const main = source({ top: "import { add } from './add.ts'", onMessage: 'add(state)' })
  const add = 'export function add(state) {\n  state.count++\n}'
  const bundle = joinBundle([
    { path: 'mine.ts', text: main },
    { path: 'add.ts', text: add },
  ])
  const { steps, changes } = await view({ source: bundle, moves, at: 2 })
  expect(steps[0]!.lines).toEqual([10, 15])
  expect(changes).toMatchObject([{ label: 'count', line: 15 }])
})
