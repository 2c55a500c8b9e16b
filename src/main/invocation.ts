/** Parses the desktop app's command-line arguments. */
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

export type Invocation =
  | { readonly kind: 'command'; readonly args: readonly string[] }
  | ({ readonly kind: 'window' } & WindowArguments)

export interface WindowArguments {
  readonly dataFolder: string | null
  /** The adapter of a real system, as for `serve --system`. */
  readonly adapter: string | undefined
  /** The files to open, as they were typed. */
  readonly files: readonly string[]
}

/** A word that is neither a path nor a link, or an option that only the command line has. */
const commandStart = /^([a-z][a-z-]*|--help|-h|--version|-V)$/

/** Reads `process.argv`. Unknown switches before a command belong to Chromium; an AppImage adds `--no-sandbox` there. */
export function invocationOf(argv: readonly string[], isPackaged: boolean): Invocation {
  // An unpackaged Electron takes the folder of the app as its first operand.
  const first = isPackaged ? 1 : argv.findIndex((arg, index) => index > 0 && !arg.startsWith('-')) + 1
  const values = new Map<string, string>()
  const files: string[] = []
  for (let index = first; index < argv.length; index++) {
    const arg = argv[index]!
    if (commandStart.test(arg))
      return { kind: 'command', args: [...[...values].flat(), ...argv.slice(index)] }
    if (arg !== '' && !arg.startsWith('-')) files.push(arg)
    const [, option, attached] = /^(--data|--system)(?:=(.*))?$/s.exec(arg) ?? []
    if (option === undefined) continue
    const value = attached ?? argv[++index] ?? ''
    // The command line reports the missing value.
    if (value === '') return { kind: 'command', args: ['serve', option] }
    values.set(option, value)
  }
  return { kind: 'window', dataFolder: values.get('--data') ?? null, adapter: values.get('--system'), files }
}

/** The absolute path of a file argument. Linux file managers pass URLs (file:///...); all others pass paths. */
export function pathOf(arg: string): string {
  try {
    return fileURLToPath(arg)
  } catch {
    return resolve(arg)
  }
}
