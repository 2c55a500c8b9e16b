/**
 * Chinese output has no English prose. The commands run in a copy of the installation whose Chinese messages have
 * full-width letters in place of ASCII ones, so an ASCII word in the output cannot come from a translation. It must then
 * be data: an id that the command also prints with `--json`, a word of its arguments or its input files, or a name
 * in the protocol's code.
 */
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse, type Token } from '@messageformat/parser'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { commandsOf } from '../../../src/cli/command-help.ts'
import type * as CommandLine from '../../../src/cli/command-line.ts'
import { resourcesFolder, rootFolder } from '../../../src/platform/node/shipped.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { releasedFixtures } from '../../unit/released-files.ts'
import { everyNth } from '../../soak.ts'

usePooledThreads()

const folder = mkdtempSync(join(tmpdir(), 'faultline-language-'))
let commandLine: typeof CommandLine

const files = {
  'change.json': '{"faults": [{"kind": "pause", "target": "n2", "atMs": 1500, "untilMs": 2500}]}',
  'history.csv': 'process,f,value,call,return\n0,write,1,0,1\n0,write,2,2,3\n1,read,1,4,5\n',
}

/**
 * A word that starts with `@` is a file in the scratch folder, and later commands use the files of earlier ones. After
 * `=>` comes the command whose JSON has the ids, for a command that has no `--json`.
 */
const commands = [
  'presets',
  'protocols',
  'protocols raft',
  'models',
  'labs',
  'runs',
  'run leader-dies --driver simulated --duration 5 --verbose -o @data/runs/ok.faultline',
  'run lost-write --driver simulated --duration 6 --verbose -o @lost.faultline',
  'run region-lost --driver simulated --duration 2 --budget must-survive --verbose',
  'runs',
  'report ok --format html => report ok --format json',
  'replay ok',
  'moment ok --at 4.5',
  'causes ok --at 1',
  'branch ok --at 1 --with @change.json -o @branch.faultline --verbose',
  'branches ok',
  'compare ok @lost.faultline',
  'shrink @lost.faultline -o @shrunk.faultline',
  'explore ok --at 1 --steps 1',
  'campaign leader-dies --seeds 2 --grid durationSeconds=1,2 --workers 1 -o @small.campaign => campaign --resume @small.campaign --json',
  'report @small.campaign --format md => campaign --resume @small.campaign --json',
  'test paxos --seeds 1 --workers 1',
  'storms paxos --seeds 1',
  'storm paxos 1 --mutant accepts-below-its-promise',
  'detection sharding --seeds 1',
  'detectors --nodes 3 --loss 0 --seeds 1',
  'theory',
  'theory availability --measure --seeds 2',
  'check @history.csv',
  'convert @history.csv @history.edn => check @history.csv --json',
  'init @register.ts => runs --json',
  'labs grade @class',
  'labs check-file @no-answer => labs --json',
  'labs hand-out @own-lab -o @homework.faultlab => labs --json',
  'labs apply @own-lab => labs --json',
]

/** The commands that are not run here, with the reason. */
const omitted = {
  schema: 'It prints only JSON.',
  recover: 'It prints only a path.',
  serve: 'It runs until it is stopped.',
  'maelstrom serve': 'It runs until it is stopped.',
  'campaign-worker': 'It needs Redis.',
  system: 'It only has subcommands.',
  maelstrom: 'It only has subcommands.',
  'system check': 'It needs real processes.',
  'maelstrom test': 'It needs real processes, and prints the lines of `run --verbose`.',
}

const filesIn = (path: string, extension: string): string[] =>
  readdirSync(path)
    .filter((name) => name.endsWith(extension))
    .map((name) => readFileSync(join(path, name), 'utf8'))

/** The Chinese texts of the presets and the lab, and the names of Raft's messages, timers, tables and states. */
const shippedTexts = [
  ...['presets', 'labs/no-answer']
    .flatMap((name) => filesIn(join(resourcesFolder, name), '.json'))
    .flatMap((text) => text.match(/(?<="zh-CN": ").*/g) ?? [])
    .map((text) => text.replaceAll('\\n', ' ')),
  ...filesIn(join(rootFolder, 'src/core/protocol/raft'), '.ts').flatMap((text) => text.match(/'\w+'/g) ?? []),
]

beforeAll(() => {
  const root = join(folder, 'installation')
  for (const name of ['package.json', 'out/main', 'resources/locales'])
    cpSync(join(rootFolder, name), join(root, name), { recursive: true })
  for (const name of ['node_modules', ...readdirSync(resourcesFolder).map((item) => `resources/${item}`)])
    if (name !== 'resources/locales') symlinkSync(join(rootFolder, name), join(root, name), 'junction')
  const chinese = join(root, 'resources/locales/zh-CN')
  for (const path of globSync('**/*.json', { cwd: chinese }).map((name) => join(chinese, name))) {
    const messages = Object.entries(JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>)
    writeFileSync(
      path,
      JSON.stringify(Object.fromEntries(messages.map(([key, text]) => [key, masked(text)]))),
    )
  }
  commandLine = createRequire(import.meta.url)(join(root, 'out/main/command-line.js')) as typeof CommandLine
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  cpSync(join(releasedFixtures, '28ac5f2d/hand-ins/leader-dies.handin'), join(folder, 'class/1.handin'))
  cpSync(join(resourcesFolder, 'labs/no-answer'), join(folder, 'no-answer'), { recursive: true })
  cpSync(join(folder, 'no-answer'), join(folder, 'own-lab'), { recursive: true })
  const own = join(folder, 'own-lab/lab.json')
  writeFileSync(own, readFileSync(own, 'utf8').replace('"no-answer"', '"own-lab"'))
  mkdirSync(join(folder, 'data/runs'), { recursive: true })
  vi.stubEnv('FAULTLINE_DATA', join(folder, 'data'))
})

// Edits are applied only to a lab that has been handed out.
beforeAll(async () => {
  await runInChinese('labs hand-out @own-lab -o @first.faultlab')
})

afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

test.each(everyNth(3, commands))('the Chinese output of `%s` has no English prose', async (row) => {
  const [command = '', idCommand = `${command} --json`] = row.split(' => ')
  const { code, out, err } = await runInChinese(command)
  expect(code, err).not.toBe(1)
  expect(out + err).toMatch(/\p{Script=Han}/u)
  const ids = idsIn(JSON.parse((await runInChinese(idCommand)).out))
  const data = new Set(
    wordsOf(
      ['null', ...ids, ...shippedTexts, ...command.split(' ').slice(1), ...Object.values(files)].join(' '),
    ),
  )
  const lines = proseOf(out + err).split(/[\r\n]/)
  expect(
    lines.flatMap((line) => wordsOf(line).flatMap((word) => (data.has(word) ? [] : `${word} in ${line}`))),
  ).toEqual([])
})

test('every command is run here, or has a reason not to be', async () => {
  const terminal = { out: () => undefined, err: () => undefined, isInteractive: false }
  const program = await commandLine.createProgram([], { terminal, signal: undefined, end: () => undefined })
  const names = commandsOf(program).map(([name]) => name)
  expect(names.filter((name) => !commands.some((row) => `${row} `.startsWith(`${name} `))).sort()).toEqual(
    Object.keys(omitted).sort(),
  )
})

/** Runs as on a terminal, so that the progress lines are printed too. */
async function runInChinese(command: string): Promise<{ code: number; out: string; err: string }> {
  const words = command.split(' ').map((word) => (word.startsWith('@') ? join(folder, word.slice(1)) : word))
  const printed = { out: '', err: '' }
  const code = await commandLine.runCommandLine([...words, '--language', 'zh-CN'], {
    out: (text) => void (printed.out += text),
    tell: (text) => void (printed.err += text),
    isInteractive: true,
  })
  return { code, ...printed }
}

/** Replaces the ASCII letters that a message prints, and keeps those of its syntax. */
function masked(message: string): string {
  const fullWidth = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) + 0xfee0)
  const mask = (text: string, token: Token): string => {
    if ('cases' in token) return token.cases.flatMap(({ tokens }) => tokens).reduce(mask, text)
    if (token.type !== 'content') return text
    const { offset, text: source } = token.ctx
    return text.slice(0, offset) + source.replace(/[a-z]/gi, fullWidth) + text.slice(offset + source.length)
  }
  return parse(message).reduce(mask, message)
}

/**
 * The values without a space, the texts that are data, and the checks that name the members of `answers`. Other keys are
 * left out, since a leftover label is often spelled like one.
 */
function idsIn(value: unknown, key = ''): string[] {
  if (typeof value !== 'object' || value === null) {
    const text = typeof value === 'string' ? value : JSON.stringify(value)
    return !text.includes(' ') || key === 'paper' || key === 'zh-CN' ? [text] : []
  }
  if (key === 'answers') return Object.keys(value)
  return Object.entries(value).flatMap(([name, member]) => idsIn(member, name))
}

/** The text without its code blocks, markup, commands, version, milliseconds and quoted messages, such as `Ack entry={term:1}`. */
function proseOf(output: string): string {
  return output
    .replace(/data:image\/svg\+xml,(\S*)/g, (_, picture: string) => decodeURIComponent(picture))
    .replace(/^```[^]*?^```|<(style|script|pre)\b[^]*?<\/\1>|<[^>]*>|&\w+;/gm, ' ')
    .replace(/\bfaultline(:| [ -~]*)|\bFaultline \d/g, ' ')
    .replace(/\d ms\b|\b[A-Z]\w+(?= \w+=)|\w+:[\w{]+/g, ' ')
}

/** The plain words. A token with a digit, an inner capital or a sign such as `-`, `.`, `/` or `=` is a name. */
function wordsOf(text: string): string[] {
  return (text.match(/[\w./\\=-]+/g) ?? [])
    .map((token) => token.replace(/\.$/, ''))
    .filter((token) => /^[A-Za-z][a-z]+$/.test(token))
}
