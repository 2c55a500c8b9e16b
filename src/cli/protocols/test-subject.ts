/** The protocol that `faultline test` tests: a file, or else a built-in one. */
import { UserError } from '../../contract/user-error.ts'
import type { Sequence } from '../../core/narrative/sequence/sequence.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import type { BuiltInTestOptions } from '../../host/campaigns/built-in-test.ts'
import type { CodeTest, CodeTester, Counterexample } from '../../host/code/code-tester.ts'
import { isFolder, pathExists } from '../../platform/node/files.ts'
import { readProtocolFile } from './protocol-file.ts'

export interface TestSubject {
  readonly name: string
  readonly mutants: readonly string[]
  test(options: BuiltInTestOptions): Promise<CodeTest>
  /** `interrupt` ends the shrinking with the smallest failure so far, whereas `abandon` rejects. */
  counterexample(
    failure: NonNullable<CodeTest['first']>,
    file: string,
    signals: { readonly abandon?: AbortSignal | undefined; readonly interrupt?: AbortSignal | undefined },
  ): Promise<Counterexample | null>
  sequence(counterexample: Counterexample, check: string, abandon?: AbortSignal): Promise<Sequence | null>
}

export interface BuiltInProtocol {
  readonly id: string
  readonly mutants: readonly string[]
}

/** The built-in protocol that the argument names. Null if it is a path, or if a file has that name. */
export async function builtInProtocolOf(argument: string): Promise<BuiltInProtocol | null> {
  if (!/^[\w-]+$/.test(argument) || (pathExists(argument) && !isFolder(argument))) return null
  const all = (await import('../../host/campaigns/storms.ts')).builtInMutants()
  const id = argument.toLowerCase()
  if (all.has(id)) return { id, mutants: all.get(id)! }
  if (pathExists(argument)) return null
  const names = [...all.keys()].join(', ')
  throw new UserError(problemAt(argument, textFor('source.noSuchProtocol', { names })))
}

export async function fileSubject(
  file: string,
  tester: CodeTester,
  signal: AbortSignal | undefined,
  onImport: ((path: string) => void) | undefined,
  keepsFailure: boolean,
): Promise<TestSubject> {
  const code = await readProtocolFile(file, tester, signal, onImport)
  return {
    name: code.manifest.name,
    mutants: Object.keys(code.manifest.mutants),
    test: (options) => tester.test(code, { ...options, signal, keepsFailure }),
    counterexample: (failure, path, { abandon, interrupt }) =>
      tester.counterexample(failure, { file: path }, abandon, interrupt),
    sequence: (counterexample, check, abandon) => tester.sequence(counterexample, check, abandon),
  }
}

/** The subject's threads end with `use`. */
export async function withBuiltInSubject<T>(
  { id, mutants }: BuiltInProtocol,
  pool: { readonly signal: AbortSignal | undefined; readonly workers: number | undefined },
  use: (subject: TestSubject) => Promise<T>,
): Promise<T> {
  const { builtInCounterexample, testBuiltIn } = await import('../../host/campaigns/built-in-test.ts')
  const { withStormLanes } = await import('../../host/campaigns/storm-lanes.ts')
  return withStormLanes(pool, (outcomesOf) =>
    use({
      name: id,
      mutants,
      test: (options) => testBuiltIn(id, options, outcomesOf),
      counterexample: (failure, path, { interrupt }) => builtInCounterexample(failure, path, interrupt),
      sequence: async ({ path }, check) =>
        (await import('../../host/replay/run-sequence.ts')).sequenceOfFile(path, check),
    }),
  )
}
