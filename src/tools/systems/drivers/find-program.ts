/**
 * Turns a program and its arguments into something that the operating system can start: it searches PATH, chooses the
 * interpreter of a script, and uses Faultline's own runtime for its own JavaScript files and where Node.js is missing.
 */
import {
  accessSync,
  closeSync,
  constants,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  statSync,
} from 'node:fs'
import { basename, delimiter, extname, join, resolve, sep } from 'node:path'
import { desktopRuntime, type DesktopRuntime } from '#platform/desktop-runtime.ts'
import { resourcesFolder } from '#platform/shipped.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { foldersOf, terminalPath } from './search-path.ts'

export interface Machine {
  readonly platform: NodeJS.Platform
  readonly path: readonly string[]
  readonly desktop: DesktopRuntime | null
}

export interface Executable {
  readonly file: string
  readonly args: readonly string[]
  /** The environment variables without which it would not run. */
  readonly env?: NodeJS.ProcessEnv
  /** The arguments are already quoted for cmd.exe. */
  readonly isVerbatim?: true
}

const interpreters: Readonly<Record<string, readonly string[]>> = {
  '.js': ['node'],
  '.mjs': ['node'],
  '.cjs': ['node'],
  '.py': ['python3'],
  '.rb': ['ruby'],
  '.sh': ['sh'],
  '.jar': ['java', '-jar'],
}

const windowsExtensions = ['.com', '.exe', '.bat', '.cmd']

export async function detectMachine(): Promise<Machine> {
  const desktop = desktopRuntime()
  const path = desktop?.hasWindow === true ? await terminalPath(process.env) : foldersOf(process.env['PATH'])
  return { platform: process.platform, path, desktop }
}

/**
 * The environment variables that give a program the PATH that `findProgram` uses. On Windows the inherited ones
 * suffice.
 */
export function pathVariables({ platform, path }: Machine): NodeJS.ProcessEnv {
  return platform === 'win32' || path.length === 0 ? {} : { PATH: path.join(delimiter) }
}

/**
 * Resolves `command`, which is a name or a path relative to `cwd`. Returns null if there is no such program, and throws
 * if its interpreter is missing. `process.execPath` stands for Faultline's own runtime.
 */
export function findProgram(
  command: string,
  args: readonly string[],
  cwd: string,
  machine: Machine,
): Executable | null {
  if (command === process.execPath) return ownRuntime(args, machine)
  const isPath = (machine.platform === 'win32' ? /[\\/]/ : /\//).test(command)
  if (!isPath && (command === 'node' || command === 'python3'))
    return findInterpreter(command, command, args, machine)
  const file = isPath
    ? candidateNames(resolve(cwd, command), machine).find(isFile)
    : findOnPath(command, machine)
  if (file === undefined) return null
  const [name, ...options] = interpreterOf(file, machine) ?? []
  if (name === undefined) return toExecutable(file, args, machine)
  return findInterpreter(command, name, [...options, file, ...args], machine)
}

/** The interpreter in a script's shebang line; undefined if it has none. */
export function shebangInterpreter(file: string): string | undefined {
  return parseShebang(file)[0]
}

function parseShebang(file: string): string[] {
  return /^\uFEFF?#!\s*(\S.*)/.exec(readHead(file))?.[1]?.trim().split(/\s+/) ?? []
}

/** Returns the interpreter command of a script, or null to let the operating system start the file directly. */
function interpreterOf(file: string, { platform }: Machine): readonly string[] | null {
  const byExtension = interpreters[extname(file).toLowerCase()] ?? null
  const [program, ...words] = parseShebang(file)
  if (program === undefined) return byExtension
  if (basename(program) === 'env') {
    const named = words[0] === '-S' ? words.slice(1) : words
    // Options, assignments and quotes are left to env.
    if (/^[^-=][^=]*$/.test(named[0] ?? '') && !/["'$\\]/.test(named.join(''))) return named
  } else if (platform === 'win32') return [basename(program), ...words]
  return platform !== 'win32' && isExecutable(file) ? null : byExtension
}

function findInterpreter(
  command: string,
  name: string,
  args: readonly string[],
  machine: Machine,
): Executable {
  if (name === 'node' && isShipped(args[0])) return ownRuntime(args, machine)
  const found = name === 'python3' && machine.platform === 'win32' ? windowsPython(args, machine) : null
  if (found !== null) return found
  const file = name.includes('/') ? [name].find(isFile) : findOnPath(name, machine)
  if (file !== undefined) return toExecutable(file, args, machine)
  if (name === 'node') return ownRuntime(args, machine)
  if (name === 'python3') throw new UserError(textFor('process.pythonNotFound'))
  throw new UserError(problemAt(command, textFor('process.notOnPath', { name })))
}

/** Electron acts as Node.js if this variable is set. */
function ownRuntime(args: readonly string[], { desktop }: Machine): Executable {
  if (desktop === null) return { file: process.execPath, args }
  return { file: desktop.executable, args, env: { ELECTRON_RUN_AS_NODE: '1' } }
}

/** Whether it is one of Faultline's samples or templates, which the Node.js on PATH may be too old to run. */
function isShipped(script = ''): boolean {
  return orElse(() => realpathSync(script).startsWith(realpathSync(resourcesFolder) + sep), false)
}

/** The installer of python.org provides `py` and `python`, and no `python3`. */
function windowsPython(args: readonly string[], machine: Machine): Executable | null {
  for (const [name, ...options] of [['python3'], ['python'], ['py', '-3']]) {
    const file = findOnPath(name!, machine)
    if (file !== undefined) return toExecutable(file, [...options, ...args], machine)
  }
  return null
}

function findOnPath(name: string, machine: Machine): string | undefined {
  for (const folder of machine.path) {
    const found = candidateNames(resolve(folder, name), machine).find((file) =>
      machine.platform === 'win32' ? runsOnWindows(folder, file) : isFile(file) && isExecutable(file),
    )
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Whether Windows can run the file. Microsoft Store aliases cannot be stat'ed, and the Python alias only opens the
 * Store until Python is installed.
 */
function runsOnWindows(folder: string, file: string): boolean {
  if (!windowsExtensions.includes(extname(file).toLowerCase())) return false
  if (basename(folder).toLowerCase() !== 'windowsapps') return isFile(file)
  const names = orElse(() => readdirSync(folder), [])
  const isPlaceholder =
    basename(file).startsWith('python') && !names.some((name) => name.startsWith('PythonSoftwareFoundation.'))
  return !isPlaceholder && names.includes(basename(file))
}

function candidateNames(file: string, { platform }: Machine): string[] {
  return platform === 'win32' ? [...windowsExtensions.map((extension) => file + extension), file] : [file]
}

/** Only cmd.exe runs a batch file. Within quotes it still expands % and ends at a quote or line break. */
function toExecutable(file: string, args: readonly string[], { platform }: Machine): Executable {
  if (platform !== 'win32' || !/\.(bat|cmd)$/i.test(file)) return { file, args }
  const words = [file, ...args]
  const unsafe = words.find((word) => /["%\r\n]/.test(word))
  if (unsafe !== undefined) throw new UserError(textFor('process.unsafeBatchArgument', { argument: unsafe }))
  const line = words.map((word) => `"${word.replace(/\\+$/, '$&$&')}"`).join(' ')
  const shell = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'cmd.exe')
  return { file: shell, args: ['/d', '/v:off', '/s', '/c', `"${line}"`], isVerbatim: true }
}

function readHead(file: string): string {
  return orElse(() => {
    const descriptor = openSync(file, 'r')
    try {
      const bytes = Buffer.alloc(512)
      return bytes.toString('utf8', 0, readSync(descriptor, bytes))
    } finally {
      closeSync(descriptor)
    }
  }, '')
}

function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false)
}

function isExecutable(path: string): boolean {
  return orElse(() => {
    accessSync(path, constants.X_OK)
    return true
  }, false)
}

function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read()
  } catch {
    return fallback
  }
}
