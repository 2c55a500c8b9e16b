/** `faultline test`: tests a built-in protocol, or a protocol file once or whenever it is saved. */
import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { UserError } from '../../contract/user-error.ts'
import type { Seeds } from '../../contract/seed-range.ts'
import type { GeneratorVersion } from '../../core/model/settings/generator.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { parseSetting } from '../../host/experiments/setting-text.ts'
import { CodeTester, testResult, type CodeTest } from '../../host/code/code-tester.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'
import { pathExists } from '../../platform/node/files.ts'
import { defaultDataFolder } from '../../platform/node/folders.ts'
import type { Thread } from '../../platform/thread.ts'
import { exitCodes } from '../exit-code.ts'
import { reportSaved, warn } from '../output/notice.ts'
import { checkRunOutputPath } from '../output/out-file.ts'
import { shellCommand } from '../output/shell-command.ts'
import { printJson, type Terminal } from '../output/terminal.ts'
import { counterexampleLines, mutantLine, resultLines } from './test-lines.ts'
import { builtInProtocolOf, fileSubject, withBuiltInSubject, type TestSubject } from './test-subject.ts'
import { escapeLine } from '../output/visible-text.ts'

export interface TestCommand {
  /** A file, or the id of a built-in protocol. */
  readonly file: string
  readonly seeds?: Seeds | undefined
  /** Set by `--seed`, which runs no other seed in place of one that cannot be decided. */
  readonly isExact?: boolean
  /** In seconds. */
  readonly timeout?: number | undefined
  readonly strategy?: string | undefined
  readonly mutant?: string | undefined
  readonly set: readonly string[]
  readonly keepGoing?: boolean | undefined
  readonly generator?: GeneratorVersion | undefined
  readonly sandbox?: boolean | undefined
  readonly workers?: number | undefined
  readonly watch?: boolean | undefined
  readonly out?: string | undefined
  readonly json?: boolean | undefined
  readonly language: Language
}

const statusWidth = 48

/** `thread` is an unused one from `startCodeThread`. */
export async function testCommand(
  command: TestCommand,
  terminal: Terminal,
  signal?: AbortSignal,
  thread?: Thread,
): Promise<number> {
  const { file, out, language } = command
  // Reports a bad setting before any thread starts.
  configOf(command.set)
  if (out !== undefined) checkRunOutputPath(out)
  const builtIn = await builtInProtocolOf(file)
  if (builtIn !== null) {
    for (const flag of ['sandbox', 'watch'] as const)
      if (command[flag] === true)
        throw new UserError(problemAt(`--${flag}`, textFor('source.needsFile', { protocol: builtIn.id })))
    const source = ['ts', 'js', 'mjs'].map((extension) => `${file}.${extension}`).find(pathExists)
    if (source !== undefined)
      warn(terminal, textFor('source.testsBuiltIn', { protocol: builtIn.id, source }), language)
    return withBuiltInSubject(builtIn, { signal, workers: command.workers }, (subject) =>
      testOnce(command, subject, terminal, signal),
    )
  }
  const tester = new CodeTester({
    isTrusted: command.sandbox !== true,
    workers: command.workers ?? 'auto',
    thread,
  })
  const runOnce = async (
    stop: AbortSignal | undefined,
    onImport?: (path: string) => void,
  ): Promise<number> => {
    tester.prepare(testOptions(command, () => undefined))
    return testOnce(
      command,
      await fileSubject(file, tester, stop, onImport, command.watch !== true),
      terminal,
      stop,
    )
  }
  try {
    if (command.watch !== true) return await runOnce(signal)
    const { watchFile } = await import('../../platform/node/file-watch.ts')
    await watchFile(file, signal, async (staleSignal, watchAlso) => {
      await runOnce(staleSignal, watchAlso).catch((error: unknown) => {
        if (!(error instanceof UserError)) throw error
        if (!staleSignal.aborted) warn(terminal, error.sentence, language)
      })
      if (!staleSignal.aborted)
        terminal.err(`${escapeLine(formatText(textFor('source.watching', { file }), language))}\n\n`)
    })
    return exitCodes.stopped
  } finally {
    await tester.close()
  }
}

async function testOnce(
  command: TestCommand,
  subject: TestSubject,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const { json, out, language } = command
  const print = (lines: readonly string[]): void => terminal.out(`${lines.map(escapeLine).join('\n')}\n`)
  const showStatus = (text: string): void => {
    // A carriage return is escaped unless it begins a write.
    if (terminal.isInteractive) for (const line of [text.padEnd(statusWidth), '']) terminal.err(`\r${line}`)
  }
  const { mutants } = subject
  // A protocol's own mutant of that name goes first.
  const testsAll = command.mutant === 'all' && !mutants.includes('all')
  if (testsAll && mutants.length === 0)
    throw new UserError(problemAt('--mutant', textFor('source.noMutants')))
  const mutant = testsAll ? undefined : command.mutant
  const testWith = (injected: string | undefined): Promise<CodeTest> =>
    subject.test({ ...testOptions(command, showStatus), mutant: injected }).finally(() => showStatus(''))
  const test = await testWith(mutant)
  if (testsAll && test.verdict === 'ok') {
    if (json !== true) print([...resultLines(subject.name, test, language), ''])
    if (out !== undefined) warn(terminal, textFor('source.outNeedsOneMutant', { out }), language)
    const results: [string, ReturnType<typeof testResult>][] = []
    for (const name of mutants) {
      const mutated = await testWith(name)
      results.push([name, testResult(mutated, language)])
      if (json !== true) print([mutantLine(name, mutated, language)])
    }
    const survived = results.flatMap(([name, { verdict }]) => (verdict === 'illegal' ? [] : name))
    const caught = mutants.length - survived.length
    if (json === true)
      printJson(terminal, {
        survived,
        protocol: testResult(test, language),
        mutants: Object.fromEntries(results),
      })
    else print([formatText(textFor('source.mutantsCaught', { caught, count: mutants.length }), language)])
    return caught === mutants.length ? exitCodes.ok : exitCodes.illegal
  }
  if (testsAll) warn(terminal, textFor('source.mutantsNotTested'), language)
  if (json === true) printJson(terminal, testResult(test, language))
  else print(resultLines(subject.name, test, language))
  if (test.verdict !== 'illegal' && out !== undefined)
    warn(terminal, textFor('source.noSeedFailed', { out }), language)
  if (test.first === null) return exitCodes.ok
  const destination = out ?? join(defaultDataFolder(), 'counterexamples', `${subject.name}.faultline`)
  if (test.verdict === 'illegal' && (json !== true || out !== undefined)) {
    const mode = out === undefined ? 0o700 : undefined
    withDiskErrors(destination, () => mkdirSync(dirname(destination), { recursive: true, mode }))
    showStatus(formatText(textFor('source.shrinking'), language))
    // While watching, the signal also means that the file has changed, which makes the failure obsolete.
    const [abandon, interrupt] = command.watch === true ? [signal, undefined] : [undefined, signal]
    const counterexample = await subject
      .counterexample(test.first, destination, { abandon, interrupt })
      .finally(() => showStatus(''))
    if (interrupt?.aborted === true) warn(terminal, textFor('sequence.interrupted'), language)
    else if (counterexample?.isCutShort === true) warn(terminal, textFor('sequence.cutShort'), language)
    if (counterexample !== null && json !== true) {
      const sequence = await subject.sequence(counterexample, test.first.finding!.check, abandon)
      print(counterexampleLines(counterexample, sequence, test.first, language))
    }
    if (counterexample !== null && out !== undefined) reportSaved(terminal, out, language)
    if (counterexample === null && out !== undefined)
      warn(terminal, textFor('source.noSingleFailingRun', { out }), language)
  }
  if (json !== true)
    print([
      formatText(
        textFor('source.repeatHint', {
          command: repeatCommand({ ...command, mutant }, test.first.experiment.seed),
        }),
        language,
      ),
    ])
  return exitCodes[test.verdict]
}

/** The time of `--timeout` counts from this call. */
function testOptions(command: TestCommand, showStatus: (text: string) => void) {
  const { seeds, set, keepGoing, generator, strategy, language } = command
  const first = seeds?.first ?? 1
  const endMs = command.timeout === undefined ? null : performance.now() + 1000 * command.timeout
  return {
    seeds: seeds && ([first, first + seeds.count - 1] as const),
    isExact: command.isExact,
    config: configOf(set),
    keepGoing,
    generator,
    strategy,
    more: endMs === null ? undefined : () => performance.now() < endMs,
    onProgress({ seeds: done, shortRuns = 0 }: CodeTest, total: number): void {
      const leftMs = (endMs ?? 0) - performance.now()
      const status =
        leftMs > 0
          ? textFor('source.timedProgress', { done, seconds: Math.ceil(leftMs / 1000) })
          : textFor(shortRuns === 0 ? 'source.seedProgress' : 'source.shortRunProgress', {
              done,
              total: Math.max(done, total),
              shortRuns,
            })
      showStatus(formatText(status, language))
    },
  }
}

function configOf(settings: readonly string[]): { readonly [name: string]: number } {
  return Object.fromEntries(
    settings.map(parseSetting).map(({ path, value }) => {
      if (path.startsWith('config.') && typeof value === 'number')
        return [path.slice('config.'.length), value]
      throw new UserError(
        problemAt('--set', textFor('source.unknownSetting', { path, value: String(value) })),
      )
    }),
  )
}

function repeatCommand(
  { file, mutant, set, generator, strategy, sandbox }: TestCommand,
  seed: number,
): string {
  return shellCommand([
    ...['test', file, '--seed', String(seed)],
    ...(mutant === undefined ? [] : ['--mutant', mutant]),
    ...set.flatMap((setting) => ['--set', setting]),
    ...(generator === undefined ? [] : ['--generator', String(generator)]),
    ...(strategy === undefined ? [] : ['--strategy', strategy]),
    ...(sandbox === true ? ['--sandbox'] : []),
  ])
}
