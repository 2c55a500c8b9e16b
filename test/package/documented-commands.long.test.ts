/**
 * Runs the `faultline ...` lines in the fenced code blocks of README.md and docs/*.md, and the examples of `--help`.
 *
 * - The commands of a page run in order in one scratch folder. It starts with a link to `resources` and a copy of
 *   test/inputs/documented, which holds the files that a reader would bring.
 * - A command must exit with 0, unless its comment says `# exits with 2`.
 * - A command whose comment says `needs ...`, `takes ...` or `runs until ...` is only parsed: `# needs Redis`, `# takes an hour`.
 *   This is also required of a command with a pipe or a shell variable.
 * - A code block becomes a file if the paragraph before it ends with a colon and its last code span is the name of a
 *   .json, .jsonl, .edn, .csv, .mjs or .ts file. Save this as `race.json`:
 * - Quotes, `> file` and lines continued with a backslash work as in a POSIX shell.
 */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { commandsOf, helpGroups } from '../../src/cli/command-help.ts'
import { createProgram } from '../../src/cli/command-line.ts'
import { stepsOf, type DocumentedCommand } from './documented-commands.ts'
import { faultline } from '../bundle.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))
const pages = ['README.md', ...readdirSync(join(root, 'docs')).map((name) => `docs/${name}`)].filter((name) =>
  name.endsWith('.md'),
)
let scratch: string

beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'faultline-docs-'))
  cpSync(join(root, 'test/inputs/documented'), scratch, { recursive: true })
  symlinkSync(join(root, 'resources'), join(scratch, 'resources'), 'junction')
  vi.stubEnv('FAULTLINE_DATA', join(scratch, 'data'))
  process.chdir(scratch)
})
afterEach(() => {
  process.chdir(root)
  vi.unstubAllEnvs()
  rmSync(scratch, { recursive: true, force: true })
})

test.each(pages)('the commands in %s', async (page) => {
  expect(await failuresIn(readFileSync(join(root, page), 'utf8'))).toEqual([])
})

test('the examples of --help', async () => {
  const names = Object.values(helpGroups).flatMap((group) => Object.keys(group))
  let printed = ''
  for (const name of names) printed += (await faultline(...name.split(' '), '--help')).out
  const examples = printed.match(/(?<=^ {2}\$ ).*/gm) ?? []
  expect(examples.length).toBeGreaterThanOrEqual(names.length)
  expect(await failuresIn(`\`\`\`\n${examples.join('\n')}\n\`\`\`\n`)).toEqual([])
})

test('a wrong exit code, an unknown flag and an unmarked pipe are found', async () => {
  const lines = [
    'faultline models  # exits with 2',
    'faultline serve --prot 1  # runs until stopped',
    'faultline models | head',
    'faultline serve --port 1  # runs until stopped',
  ]
  const failures = await failuresIn(`\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`)
  expect(failures.map((failure) => failure.split('\n')[0])).toEqual(lines.slice(0, 3))
})

async function failuresIn(markdown: string): Promise<string[]> {
  const failures: string[] = []
  for (const step of stepsOf(markdown)) {
    if (step.kind === 'file') writeFileSync(step.name, step.text)
    else {
      const failure = step.isParsedOnly ? await parseFailure(step) : await runFailure(step)
      if (failure !== null) failures.push(`${step.line}\n${failure}`)
    }
  }
  return failures
}

async function runFailure({
  words,
  exitCode,
  redirect,
  needsShell,
}: DocumentedCommand): Promise<string | null> {
  if (needsShell) return 'needs a shell: mark it with "# needs ..."'
  const { code, out, err } = await faultline(...words)
  if (redirect !== null) writeFileSync(redirect, out)
  return code === exitCode ? null : `exited with ${code}: ${err.slice(-400)}`
}

async function parseFailure({ words }: DocumentedCommand): Promise<string | null> {
  const terminal = { out: () => undefined, err: () => undefined, isInteractive: false }
  const program = await createProgram(words, { terminal, signal: undefined, end: () => undefined })
  for (const [, command] of commandsOf(program)) command.action(() => undefined)
  return program.parseAsync([...words], { from: 'user' }).then(
    () => null,
    (error: Error) => error.message,
  )
}
