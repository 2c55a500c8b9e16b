/**
 * Returns the path of a built program. The stage runner builds them; run `npm run build` before running vitest by hand.
 */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { engineFlags } from '../build/launcher/engine-flags.mjs'
import type * as CommandLine from '../src/cli/command-line.ts'

export const builtPath = (name: string): string =>
  join(fileURLToPath(import.meta.url), '../../out/main', name)

/** The arguments with which Node starts each program: `spawn(process.execPath, [...cliProgram, 'run', file])`. */
export const cliProgram: readonly string[] = [...engineFlags, builtPath('cli.js')]
export const serverProgram: readonly string[] = [...engineFlags, builtPath('server.js')]

/** `require` leaves the bundle to Node, where `import` would have the test runner transform it. */
const commandLine = () => createRequire(import.meta.url)(builtPath('command-line.js')) as typeof CommandLine

/** Runs the bundled command line, for tests that need their own terminal or an abort signal. */
export const runCommandLine: typeof CommandLine.runCommandLine = (...args) =>
  commandLine().runCommandLine(...args)

export const createProgram: typeof CommandLine.createProgram = (...args) =>
  commandLine().createProgram(...args)

export interface CommandOutput {
  readonly code: number
  readonly out: string
  readonly err: string
}

/** Runs a command of the bundle in this process and collects its output. */
export async function faultline(...parameters: readonly string[]): Promise<CommandOutput> {
  const printed = { out: '', err: '' }
  const code = await runCommandLine(parameters, {
    out: (text) => void (printed.out += text),
    tell: (text) => void (printed.err += text),
    isInteractive: false,
  })
  return { code, ...printed }
}

/** The JSON document that a command prints; throws its error message if it prints none. */
export async function faultlineJson<T>(...parameters: readonly string[]): Promise<T> {
  const { out, err } = await faultline(...parameters)
  if (out === '') throw new Error(err)
  return JSON.parse(out) as T
}
