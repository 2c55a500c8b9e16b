import { globSync, readFileSync } from 'node:fs'
import ts from 'typescript'
import { describe, expect, test } from 'vitest'
import { compilerData } from '../../build/typescript-plugin.ts'
import { joinBundle } from '../../src/core/code/bundle.ts'
import { createProject, type Compiler } from '../../src/renderer/panels/code/language/project.ts'
import { createQueries } from '../../src/renderer/panels/code/language/queries.ts'
import { everyNth } from '../soak.ts'

const queries = createQueries(createProject({ ts, ...compilerData('.') } as Compiler, 'en'))
const read = (path: string): string => readFileSync(path, 'utf8')
const starter = read('resources/protocols/starter.ts')
const shipped = globSync('resources/{protocols,labs/*}/*.ts').filter((path) => !path.endsWith('.d.ts'))
const marked = (source: string): string[] =>
  queries.problems(source).map(({ from, to }) => source.slice(from, to))
const asJavaScript = (source: string): string =>
  ts.transpileModule(source, { compilerOptions: { target: ts.ScriptTarget.ESNext } }).outputText
/** The starter with a statement in a handler. */
const withStatement = (statement: string): string =>
  starter.replace('state.value = request.value', `${statement};\n$&`)

describe('type errors', () => {
  test('the examples, skeletons and solutions have none, with or without their types', () => {
    expect(shipped.length).toBeGreaterThan(10)
    for (const path of everyNth(3, shipped))
      expect([path, marked(read(path)), marked(asJavaScript(read(path)))]).toEqual([path, [], []])
  })

  test.each([
    ["ctx.persit('value', 1)", 'persit'],
    ['ctx.reply(requets)', 'requets'],
    ['document.title', 'document'],
    ['process.exit()', 'process'],
    ['Date.now()', 'Date'],
    ['Math.random()', 'Math.random'],
    ['setTimeout(() => 1, 5)', 'setTimeout'],
    ['new Intl.Collator()', 'Intl'],
  ])('%s is marked in TypeScript and in JavaScript', (statement, word) => {
    expect(marked(withStatement(statement))).toEqual([word])
    expect(marked(asJavaScript(withStatement(statement)))).toEqual([word])
  })

  test('a field of the wrong type and an unknown message are marked', () => {
    expect(marked(withStatement("state.value = 'one'"))).toEqual(['state.value'])
    expect(marked(withStatement("ctx.send('n2', { type: 'Froward', request })"))).toEqual(['type'])
  })

  test('what the sandbox has is not marked, nor a local that has the name of an unavailable global', () => {
    const statement = `console.log(structuredClone(state), Object.groupBy([1], String), new Set().union(new Set()))
      const performance = { Date: 1 }; console.log(performance.Date)`
    expect(marked(withStatement(statement))).toEqual([])
  })

  test('a CommonJS protocol with classes and growing objects has only its misspelling marked', () => {
    const source = `const { defineProtocol } = require('faultline')
      class Log extends Array { constructor() { super(); this.commit = 0 } }
      function count(votes) { let n = 0; for (const v in votes) n += votes[v]; return n }
      module.exports = defineProtocol({
        name: 'mine', workload: 'kv', init: () => ({ leader: null, log: new Log(), seen: [] }),
        onRequest(ctx, state, request) { state.extra = count(request.value); ctx.send(ctx.peers, { type: 'A', n: 1 }) },
        onMessage(ctx, state, message, from) { state.leader = from; state.seen.push(message.n); ctx.sned(from, message) },
      })`
    expect(marked(source)).toEqual(['sned'])
  })

  test('the files of a bundle see each other, and an error is placed in its file', () => {
    const source = joinBundle([
      { path: 'main.ts', text: "import { double } from './lib/math.js'\nconst text: string = double(1)" },
      {
        path: 'lib/math.ts',
        text: "import { two } from '../two'\nexport const double = (n: number) => n * two * tow",
      },
      { path: 'two.ts', text: 'export const two: number = 2' },
    ])
    expect(marked(source)).toEqual(['text', 'tow'])
  })

  test('an import from outside the source is marked once, and not at all if it has only types', () => {
    const use = 'export const sizes = (log: Log) => log.map((entry) => entry.size)'
    expect(marked(`import { Log } from '../log.ts'\n${use}`)).toEqual([])
    expect(marked(`import { Log, empty } from './log.ts'\n${use}\nsizes(empty)`)).toEqual(["'./log.ts'"])
    expect(marked("import fs from 'node:fs'\nimport './setup'\nfs.rm()")).toEqual(["'node:fs'", "'./setup'"])
  })

  test.each([
    '',
    '//# file "a.ts" of "b.ts"',
    '//# file "a.ts" of "a.ts"\n//# file "a.ts" of "a.ts"\n',
    '"😀"',
  ])('the source %j has no errors, and can be queried at every position', (source) => {
    expect(marked(source)).toEqual([])
    for (let position = 0; position <= source.length; position++)
      expect(queries.hover(source, position)).toBeNull()
  })
})

describe('completion and hover', () => {
  /** The labels at the `|` of a statement, and the part of the word that they replace. */
  function complete(statement: string): { labels: string[]; typed: string } {
    const [before, after] = withStatement(statement.replace('|', '\0')).split('\0') as [string, string]
    const { from, options } = queries.completions(before + after, before.length)!
    return { labels: options.map(({ label }) => label), typed: before.slice(from) }
  }

  test('the members of the context, message types and deterministic functions are offered', () => {
    expect(complete('ctx.|').labels).toEqual(expect.arrayContaining(['persist', 'send', 'setTimer']))
    expect(complete('ctx.per|').typed).toBe('per')
    expect(complete("ctx.send('n2', { type: 'Fo|' })")).toEqual({ labels: ['Forward'], typed: 'Fo' })
    expect(complete('Math.|').labels).toContain('floor')
    expect(complete('Math.|').labels).not.toContain('random')
    expect(complete('ctx.|').labels).toContain('random')
  })

  test('hovering over a member shows its signature and its comment in faultline.d.ts', () => {
    const from = starter.indexOf("persist('value'")
    expect(queries.hover(starter, from + 2)).toEqual({
      from,
      to: from + 'persist'.length,
      signature: expect.stringContaining('persist<"value">(key: "value", value: Json | undefined): void'),
      documentation: expect.stringContaining('The writes of one handler call are atomic.'),
    })
  })
})
