import { runCommandLine } from '../../../src/cli/command-line.ts'

export interface Printed {
  readonly code: number
  readonly out: string
  readonly err: string
}

/** Runs a command in this process and collects its output. */
export async function faultline(...parameters: readonly string[]): Promise<Printed> {
  const printed = { out: '', err: '' }
  const code = await runCommandLine([...parameters], {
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
