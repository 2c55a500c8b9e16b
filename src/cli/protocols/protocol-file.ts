/** Reads a protocol file that the user names on the command line. */
import { statSync } from 'node:fs'
import { basename } from 'node:path'
import { reasonOf, UserError } from '../../contract/user-error.ts'
import { fileBytesMax } from '../../contract/text-file.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { bundleImports } from '../../host/code/bundle-imports.ts'
import { codeExperiment, CodeTester, type ProtocolCode } from '../../host/code/code-tester.ts'
import { readTextFile } from '../../host/user-json.ts'
import { isFolder, pathExists } from '../../platform/node/files.ts'

/** Throws a `UserError` that begins with the file name, and the line number if there is one. */
export async function readProtocolFile(
  path: string,
  tester: CodeTester,
  signal?: AbortSignal,
  onImport?: (path: string) => void,
): Promise<ProtocolCode> {
  const source = await bundleImports(path, readSource(path), onImport)
  const result = await tester.read(basename(path), source, signal)
  if (result.kind === 'refused') throw new UserError(result.sentence)
  return result.code
}

/** The default experiment of a protocol file, for `run` and `campaign`. */
export async function experimentOfFile(path: string): Promise<ReturnType<typeof codeExperiment>> {
  const tester = new CodeTester()
  try {
    return codeExperiment(await readProtocolFile(path, tester))
  } finally {
    await tester.close()
  }
}

function readSource(path: string): string {
  if (!pathExists(path)) throw new UserError(problemAt(path, textFor('source.noSuchFile')))
  if (isFolder(path)) throw new UserError(problemAt(path, textFor('file.expectedFile')))
  if (!statSync(path).isFile()) throw new UserError(problemAt(path, textFor('cli.notRegularFile')))
  try {
    return readTextFile(path, fileBytesMax.protocol)
  } catch (error) {
    throw new UserError(problemAt(path, reasonOf(error)))
  }
}
