import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { commandsOf } from '../../../src/cli/command-help.ts'
import { createProgram, faultline, faultlineJson } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

usePooledThreads()

test('the storms command treats --seeds 4..5 like --seeds 2 --from 4', async () => {
  const ranged = await faultlineJson('storms', 'PAXOS', '--seeds', '4..5', '--json')
  expect(ranged).toMatchObject([{ protocol: 'paxos', storms: 2 }])
  expect(ranged).toEqual(await faultlineJson('storms', 'paxos', '--seeds', '2', '--from', '4', '--json'))
})

test.each([
  ['run leader-die', '"leader-die" is neither a file nor a preset; did you mean leader-dies?'],
  ['run my-experiment.json', '"my-experiment.json" is neither a file nor a preset; see `faultline presets`'],
  ['run leader-dies --driver simulate', '--driver: "simulate" does not exist, did you mean simulated?'],
  ...['0', '-1', '1000'].map((speed) => [
    `run leader-dies --speed ${speed}`,
    `The speed ${speed} is out of range, expected 0.01 to 1. 1 is real time, and 0.1 is ten times slower.`,
  ]),
  [
    'run leader-dies --driver simulated --speed 0.1',
    '--speed slows only a live run, and a simulation is computed at once. Add --driver live.',
  ],
  ['storm rafft 1', 'protocol: "rafft" does not exist, did you mean raft?'],
  ['storms --seeds 1..3 --from 2', '--from: cannot be combined with a range in --seeds'],
])('%s exits 1 with a specific error message', async (command, message) => {
  expect(await faultline(...command.split(' '))).toEqual({ code: 1, out: '', err: `faultline: ${message}\n` })
})

/** The options that the command's action would get. */
async function parsedOptions(words: readonly string[]): Promise<unknown> {
  const terminal = { out: () => undefined, err: () => undefined, isInteractive: false }
  const program = await createProgram(words, { terminal, signal: undefined, end: () => undefined })
  let options: unknown
  for (const [, command] of commandsOf(program)) command.action(() => void (options = command.opts()))
  await program.parseAsync([...words], { from: 'user' })
  return options
}

test.each([
  ['test raft', '--timeout', 'timeout', '--for'],
  ['explore run.faultline --at 1 --steps 1', '--timeout', 'timeout', '--seconds'],
  ['check history.edn', '--timeout', 'timeout', '--budget'],
  ['maelstrom test --bin node', '--time-limit', 'timeLimit', '--timeout'],
])('%s takes its time limit as %s, and refuses another name', async (command, flag, key, other) => {
  const words = command.split(' ')
  for (const time of ['90', '90s', '1.5min'])
    expect(await parsedOptions([...words, flag, time])).toMatchObject({ [key]: 90 })
  expect((await faultline(...words, flag, 'soon')).err).toContain(`${flag}: "soon" is not a valid value`)
  const { code, out, err } = await faultline(...words, other, '5')
  expect([code, out, err]).toEqual([1, '', expect.stringContaining(`unknown option '${other}'`)])
})

test('an unknown command of labs is named, and not the options after it', async () => {
  const { code, out, err } = await faultline('labs', 'check', 'class', '--csv')
  expect([code, out, err]).toEqual([1, '', expect.stringContaining("unknown command 'check'")])
})

test.each([
  [['run'], 5],
  [['labs', 'check-file'], 5],
  [['labs', 'grade'], 256],
  [['branch', 'no.faultline', '--at', '1', '--out', 'no-branch.faultline', '--with'], 5],
])('%j refuses a file above %i MB', async (command, megabytes) => {
  const path = join(scratchFolder(), 'large.json')
  writeFileSync(path, '{')
  truncateSync(path, megabytes * 1e6 + 1)
  const { code, err } = await faultline(...command, path)
  expect(err).toContain(`${path}: the file is larger than the limit of ${megabytes} MB`)
  expect(code).toBe(1)
})
