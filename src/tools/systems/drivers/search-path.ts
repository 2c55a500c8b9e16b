/** The folders that are searched for programs. */
import { spawn } from 'node:child_process'
import { homedir, userInfo } from 'node:os'
import { basename, delimiter, join } from 'node:path'
import { isWindows, killGroup } from './process-signals.ts'

const marker = 'FAULTLINE_PATH_FOLLOWS'

/**
 * The PATH that the user has in a terminal. The Finder gives an app only the system's folders, and nvm or Homebrew add
 * theirs in the shell's profile. Inherited folders that the shell lacks, such as an activated environment, stay first.
 */
export async function terminalPath(env: NodeJS.ProcessEnv, timeoutMs = 5_000): Promise<string[]> {
  const inherited = foldersOf(env['PATH'])
  if (isWindows) return inherited
  const login = foldersOf(await loginShellPath(env, timeoutMs))
  const commonFolders = ['/opt/homebrew/bin', '/usr/local/bin', join(homedir(), '.local', 'bin')]
  return [...new Set([...inherited.filter((folder) => !login.includes(folder)), ...login, ...commonFolders])]
}

export function foldersOf(path = ''): string[] {
  // Windows allows quotes around an entry.
  return path.split(delimiter).flatMap((entry) => (entry === '' ? [] : [entry.replace(/^"(.*)"$/, '$1')]))
}

/** Undefined if the shell is missing, fails or hangs. A profile may print anything, so the answer follows a marker. */
function loginShellPath(env: NodeJS.ProcessEnv, timeoutMs: number): Promise<string | undefined> {
  const shell = env['SHELL'] ?? accountShell()
  // The C shells accept -l only as their sole option.
  const options = basename(shell).endsWith('csh') ? ['-i'] : ['-i', '-l']
  const script = `echo ${marker}; /usr/bin/printenv PATH`
  // In a session of its own, an interactive shell cannot take over the terminal.
  const child = spawn(shell, [...options, '-c', script], {
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      if (child.pid !== undefined && child.exitCode === null) killGroup(child.pid)
      finish()
    }, timeoutMs)
    function finish(path?: string): void {
      clearTimeout(timer)
      child.stdout.destroy()
      resolve(path)
    }
    let output = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      output += text
      const path = new RegExp(`${marker}\n(.*)\n`).exec(output)?.[1]
      if (path !== undefined) finish(path)
    })
    child.on('error', () => finish()).on('close', () => finish())
  })
}

function accountShell(): string {
  try {
    return userInfo().shell ?? '/bin/sh'
  } catch {
    // The user has no entry in the password database, as in some containers.
    return '/bin/sh'
  }
}
