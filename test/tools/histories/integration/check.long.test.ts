import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import * as bundle from '../../../bundle.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'
import { isSoak } from '../../../soak.ts'
import { acceptingArguments } from '../../../integration/cli/accepting-command.ts'

// The soak run tests the limits of time and memory, which need new threads.
if (!isSoak) usePooledThreads('history-check')

let folder: string
let printed: bundle.CommandOutput

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-check-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Returns the exit code, and leaves the output in `printed`. */
async function faultline(...parameters: string[]): Promise<number> {
  printed = await bundle.faultline(...parameters)
  return printed.code
}

function writeInput(name: string, content: string | Uint8Array): string {
  const path = join(folder, name)
  writeFileSync(path, content)
  return path
}

const validHistory = [
  '{:process 0, :type :invoke, :f :write, :value 1}',
  '{:process 0, :type :ok, :f :write, :value 1}',
  '{:process 1, :type :invoke, :f :read, :value nil}',
  '{:process 1, :type :ok, :f :read, :value 1}',
].join('\n')
const staleReadHistory = validHistory.replace(':f :read, :value 1', ':f :read, :value nil')

test('check exits 0 for a linearizable history, and exits 2 with the offending operations for a stale read', async () => {
  expect(await faultline('check', writeInput('good.edn', validHistory))).toBe(0)
  expect(printed.out).toContain(
    'good.edn: edn, 2 operations (2 ok, 0 fail, 0 info), 2 processes; model register',
  )
  expect(printed.out).toContain('ok      linearizable:')
  expect(
    await faultline(
      'check',
      writeInput('stale.edn.gz', gzipSync(staleReadHistory)),
      '--model',
      'cas-register',
    ),
  ).toBe(2)
  expect(printed.out).toContain('illegal linearizable:')
  expect(printed.out).toMatch(/^ {9}1\. /m)
  expect(printed.out).toMatch(/^T +line {2}process {2}f /m)
  expect(printed.out).toMatch(/call {2}return {2}outcome$/m)
  expect(printed.out).toMatch(/^T1\s+3\s+p1\s+read\s+null\s+2\s+3\s+ok$/m)
})

test('check --json prints the summary, the verdicts and the operations', async () => {
  expect(
    await faultline('check', writeInput('stale.edn', staleReadHistory), '--json', '--language', 'zh-CN'),
  ).toBe(2)
  const result = JSON.parse(printed.out) as { [member: string]: unknown }
  expect(result).toMatchObject({
    answer: 'illegal',
    model: 'register',
    summary: { format: 'edn', operations: 2, chosen: 'register' },
    verdicts: [{ check: 'linearizable', answer: 'illegal' }],
    operations: [
      { line: 1, f: 'write' },
      { line: 3, f: 'read' },
    ],
  })
})

test('a folder of logs is checked with a mapping, which can be saved and used again', async () => {
  writeInput('a.csv', 'op,value,code,start_ms,end_ms\nput,1,200,0,4\nput,2,409,10,14')
  writeInput('b.csv', 'op,value,code,start_ms,end_ms\nget,2,200,20,24')
  const mapping = join(folder, 'mapping.json')
  expect(await faultline('check', folder, '--save-mapping', mapping)).toBe(3)
  expect(printed.out).toContain('2. illegal with code: 409=fail\n')
  expect(await faultline('convert', folder, join(folder, 'all.edn'))).toBe(1)
  expect(printed.err).toContain('illegal with code: 409=fail')
  expect(await faultline('check', folder, '--mapping', mapping)).toBe(1)
  writeFileSync(mapping, readFileSync(mapping, 'utf8').replace('? info or fail', 'fail'))
  expect(await faultline('check', folder, '--mapping', mapping, '--strict')).toBe(2)
  expect(await faultline('check', folder, '--mapping', mapping, '--map', 'code: 409=ok')).toBe(0)
})

const accept = (output: string): Promise<number> => faultline(...acceptingArguments(output)!)

test.each([
  [1, 0],
  [2, 2],
])('a guessed log that reads %i exits with 3, and the printed command with %i', async (read, code) => {
  vi.stubEnv('FAULTLINE_SHELL', 'posix')
  onTestFinished(() => void vi.unstubAllEnvs())
  const rows = ['1,put,2,0,4', '1,put,1,5,9', `2,get,${read},20,24`]
  const log = writeInput('my log.csv', ['client,op,value,start_ms,end_ms', ...rows].join('\n'))
  const mapping = join(folder, 'mapping.json')
  expect(await faultline('check', log, '--model', 'register')).toBe(3)
  expect(printed.out).toContain('"client": "process"')
  expect(await accept(printed.out)).toBe(code)
  expect(await faultline('check', log, '--save-mapping', mapping)).toBe(3)
  expect(await accept(printed.out)).toBe(code)
  expect(await faultline('check', '--json', '--', log)).toBe(3)
  expect(JSON.parse(printed.out)).toMatchObject({
    answer: 'unknown',
    provisional: true,
    verdicts: [{ answer: 'unknown' }],
  })
  expect(await accept(printed.out)).toBe(code)
  expect(printed.out).toContain('"provisional": false')
  expect(await faultline('convert', log, join(folder, 'log.edn'))).toBe(3)
  expect(existsSync(join(folder, 'log.edn'))).toBe(false)
  expect(await accept(printed.err)).toBe(0)
})

test('a strict check names the line that needs a guess', async () => {
  const log = writeInput('log.csv', 'client,op,value,start_ms,end_ms\n1,put,1,0,4\n2,get,1,20,24')
  expect(await faultline('check', log, '--strict')).toBe(3)
  expect(printed.out).toContain('line 1: the mapping lacks the column "client".')
  expect(await faultline('convert', log, join(folder, 'log.edn'), '--strict')).toBe(3)
})

test('the step after a question names the saved mapping, or advises saving one', async () => {
  const content =
    'client,op,value,code,start_ms,end_ms\n1,put,1,200,0,4\n1,put,2,409,10,14\n2,get,2,200,20,24'
  const step = 'settle the entries with a "?" in'
  const [log, mapping] = [writeInput('log.csv', content), join(folder, 'mapping.json')]
  await faultline('check', log)
  expect(printed.out).toContain(`add --save-mapping FILE, ${step} that file`)
  await faultline('check', log, '--save-mapping', mapping)
  expect(printed.out).toContain(`${step} ${mapping}, and pass it to --mapping.`)
  expect(printed.out).not.toContain('--save-mapping')
})

test('the mapping of a refused log is saved too', async () => {
  const log = writeInput('log.csv', 'client,op,value,early,late\n1,put,1,dawn,dusk')
  const mapping = join(folder, 'mapping.json')
  expect(await faultline('check', log, '--save-mapping', mapping)).toBe(1)
  expect(JSON.parse(readFileSync(mapping, 'utf8'))).toEqual({
    map: { client: 'process', op: 'f', value: 'value', early: '? holds dawn', late: '? holds dusk' },
    values: { op: { put: 'write' } },
  })
})

test.each([
  ['a missing file', ['nothing.edn'], 'nothing.edn: this file or its folder does not exist'],
  ['a folder of logs without times', ['.'], 'good.edn: line 1, column 1: found an event without a time'],
  [
    'a truncated last line',
    ['half.edn'],
    'half.edn: line 4, column 1: found an incomplete record at the end of the file',
  ],
  ['a model that does not exist', ['good.edn', '--model', 'regster'], 'model: "regster" does not exist'],
  [
    'a model that does not match the operations',
    ['good.edn', '--model', 'mutex'],
    'good.edn: line 1: found write of p0, which does not fit the model mutex',
  ],
  [
    'a check that the model does not support',
    ['good.edn', '--check', 'colour'],
    'the model register has no check colour',
  ],
  [
    'an isolation level without transactions',
    ['good.edn', '--level', 'serializable'],
    'level: only the transactions check has isolation levels',
  ],
  ['an EDN file read as JSON', ['good.edn', '--format', 'json'], 'good.edn: line 1, column 2: found'],
  ['an EDN file read as a run file', ['good.edn', '--format', 'run'], 'this is not a run file'],
  ['a timeout of zero', ['good.edn', '--timeout', '0'], '--timeout: 0 is out of range'],
  [
    'a module that does not export a model',
    ['good.edn', '--model', './no-model.mjs'],
    'the default export is not a model: name must be',
  ],
])('check exits 1 with a one-line error for %s', async (_, [name, ...options], message) => {
  writeInput('good.edn', validHistory)
  writeInput('half.edn', validHistory.slice(0, -4))
  const module = writeInput('no-model.mjs', 'export default { init: 0 }')
  const args = options.map((option) => (option === './no-model.mjs' ? module : option))
  expect(await faultline('check', join(folder, name!), ...args)).toBe(1)
  expect(printed.err).toContain(message)
  expect(printed.err.trimEnd().split('\n')).toHaveLength(1)
})

test('--lenient skips a truncated last line and prints a note', async () => {
  const truncated = `${validHistory.trimEnd()}\n{:type :invoke, :process`
  expect(await faultline('check', writeInput('half.edn', truncated), '--lenient')).toBe(0)
  expect(printed.out).toContain('note: the file is truncated')
})

test.runIf(isSoak)(
  'a custom model is used, and one that loops forever gives unknown at the time limit',
  async () => {
    const model = writeInput(
      'latest.mjs',
      "export default { name: 'latest', init: null, step: (s, { f, input, output, outputKnown }) => f === 'write' ? input : !outputKnown || s === output ? s : undefined }",
    )
    expect(await faultline('check', writeInput('good.edn', validHistory), '--model', model)).toBe(0)
    expect(printed.out).toContain('model latest')
    expect(await faultline('check', writeInput('stale.edn', staleReadHistory), '--model', model)).toBe(2)
    const endless = writeInput(
      'endless.mjs',
      "export default { name: 'endless', init: 0, step() { for (;;); } }",
    )
    expect(await faultline('check', join(folder, 'good.edn'), '--model', endless, '--timeout', '0.1')).toBe(3)
    expect(printed.out).toContain('unknown linearizable: Not decided: the time limit was reached.')
  },
)

test.runIf(isSoak)('exceeding --memory gives unknown instead of a crash', async () => {
  const lines = Array.from(
    { length: 200_000 },
    (_, i) => `{"process":${i},"type":"invoke","f":"write","value":[${i}]}`,
  )
  expect(await faultline('check', writeInput('wide.jsonl', lines.join('\n')), '--memory', '64')).toBe(3)
  expect(printed.out).toContain('Not decided: the memory limit was reached')
})

test('the models are listed with their operations and checks', async () => {
  expect(await faultline('models')).toBe(0)
  expect(printed.out).toContain(
    'register: register\n  operations: read, write, cas [from, to], delete, get-and-set\n  checks: linearizable',
  )
  expect(await faultline('models', '--json', '--language', 'zh-CN')).toBe(0)
  expect(JSON.parse(printed.out)).toContainEqual(expect.objectContaining({ id: 'kv', title: '键值' }))
})

test('convert writes EDN from CSV, and overwrites an existing file only with --force', async () => {
  const csv =
    'process,f,key,value,output,call_ms,return_ms,outcome\n0,write,x,1,,1,2,ok\n1,read,x,,1,3,4,ok\n'
  const out = join(folder, 'out.edn')
  expect(await faultline('convert', writeInput('in.csv', csv), out)).toBe(0)
  expect(readFileSync(out, 'utf8').split('\n')).toEqual([
    '{:index 0, :type :invoke, :process 0, :f :write, :value ["x" 1], :time 1000000}',
    '{:index 1, :type :ok, :process 0, :f :write, :value ["x" 1], :time 2000000}',
    '{:index 2, :type :invoke, :process 1, :f :read, :value ["x" nil], :time 3000000}',
    '{:index 3, :type :ok, :process 1, :f :read, :value ["x" 1], :time 4000000}',
    '',
  ])
  expect(await faultline('convert', join(folder, 'in.csv'), out)).toBe(1)
  expect(printed.err).toContain('this file exists; use --force to replace it')
  expect(await faultline('convert', join(folder, 'in.csv'), out, '--force', '--to', 'jsonl')).toBe(0)
  expect(readFileSync(out, 'utf8')).toContain('"format":"history/1"')
  expect(await faultline('convert', join(folder, 'in.csv'), join(folder, 'out.txt'))).toBe(1)
  expect(printed.err).toContain('the extension does not name a format')
})

test('a run file can be checked and converted like a history', async () => {
  const experiment = { name: 'x', protocol: 'raft', nodes: 3, driver: 'simulated', durationSeconds: 1 }
  const run = join(folder, 'x.faultline')
  await faultline('run', writeInput('experiment.json', JSON.stringify(experiment)), '--out', run)
  expect(await faultline('check', run)).toBe(0)
  expect(printed.out).toMatch(/x\.faultline: run, \d+ operations .* model register/)
  expect(await faultline('convert', run, join(folder, 'x.edn'))).toBe(0)
  expect(await faultline('check', join(folder, 'x.edn'), '--keyed', 'yes')).toBe(0)
})

test('check - reads the history from standard input', async () => {
  const child = spawn(process.execPath, [...bundle.cliProgram, 'check', '-', '--model', 'register'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  let out = ''
  child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()))
  child.stdin.end(staleReadHistory)
  const [code] = (await once(child, 'close')) as [number]
  expect(code).toBe(2)
  expect(out).toContain('standard input: edn, 2 operations')
})

test('the counterexample table names its time unit and numbers operations T0, T1, …', async () => {
  const header = 'process,f,key,value,output,call_ms,return_ms,outcome'
  const rows = [header, '0,write,x,1,,0,1,ok', '1,read,x,,2,2,3,ok'].join('\n')
  expect(await faultline('check', writeInput('wrong.csv', rows))).toBe(2)
  expect(printed.out).toMatch(/^T +line +process .* call_us {2}return_us {2}outcome$/m)
  expect(printed.out).toMatch(/^T1 +3 +p1 +read/m)
})

test('--initial sets the initial value, which must fit the model', async () => {
  const readsZeroAfterWrite = writeInput(
    'early.edn',
    validHistory.replace(':type :ok, :f :read, :value 1', ':type :ok, :f :read, :value 0'),
  )
  const readsZeroFirst = writeInput(
    'first.edn',
    validHistory.split('\n').slice(2).join('\n').replace(':value 1', ':value 0'),
  )
  expect(await faultline('check', readsZeroFirst)).toBe(3)
  expect(printed.out).toContain('With 0 instead of null, every result is explained')
  expect(await faultline('check', readsZeroFirst, '--initial', '0')).toBe(0)
  expect(await faultline('check', readsZeroFirst, '--initial', 'null')).toBe(2)
  expect(await faultline('check', readsZeroAfterWrite, '--initial', '0')).toBe(2)
  expect(await faultline('check', readsZeroFirst, '--model', 'mutex', '--initial', '0')).toBe(1)
  const counter = writeInput(
    'counter.edn',
    '{:process 0 :type :invoke :f :add :value 1} {:process 0 :type :ok :f :add :value 1} ' +
      '{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 4}',
  )
  expect(await faultline('check', counter, '--model', 'counter', '--initial', '3')).toBe(0)
  expect(await faultline('check', counter, '--model', 'counter', '--initial', 'three')).toBe(1)
  expect(printed.err).toContain(
    'found three, but the initial value of the model counter must be a whole number',
  )
})

test('a history without any successful operation is unknown', async () => {
  const unanswered = validHistory.split('\n').slice(0, 1).join('\n')
  expect(await faultline('check', writeInput('silent.edn', unanswered))).toBe(3)
  expect(printed.out).toContain('no operation succeeded (of 1)')
})

test.each([
  ['outcomes', 'op,value,how\nput,1,done\nput,2,lost\nget,1,done', 'ok or info', 'info'],
  [
    'keys',
    'op,value,how\nput,1,x\nput,2,y\nget,2,y\nget,1,x',
    'process or key_and_process',
    'key_and_process',
  ],
])(
  'a guessed process that may hold %s is saved as a question, whose answer is final',
  async (_, rows, open, choice) => {
    const timed = rows
      .split('\n')
      .map((row, at) => `${row},${at === 0 ? 'start_ms,end_ms' : `${at}0,${at}4`}`)
    const [log, mapping] = [writeInput('log.csv', timed.join('\n')), join(folder, 'mapping.json')]
    expect(await faultline('check', log, '--save-mapping', mapping)).toBe(3)
    const answered = writeInput('answered.json', readFileSync(mapping, 'utf8').replace(`? ${open}`, choice))
    expect(await faultline('check', log, '--mapping', answered, '--strict')).toBe(0)
    expect(printed.out).not.toContain('provisional')
  },
)
