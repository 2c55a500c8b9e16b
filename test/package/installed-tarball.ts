/**
 * Installs the `npm pack` tarball in a path with a space and Chinese characters. Its command runs on the Node.js that
 * started npm, not on the checkout's private one, and never as root. Needs the npm registry or a warm cache.
 */
import { execFile } from 'node:child_process'
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { rootFolder } from '../../src/platform/node/shipped.ts'

interface Tarball {
  readonly filename: string
  readonly size: number
  readonly files: readonly { readonly path: string }[]
}

export type Installation = Awaited<ReturnType<typeof installTarball>>
export type User = ReturnType<typeof newUser>

const execute = promisify(execFile)
const isRoot = process.getuid?.() === 0
const nobody = { uid: 65_534, gid: 65_534 }

export async function installTarball() {
  const folder = mkdtempSync(join(tmpdir(), 'faultline 安装-'))
  chmodSync(folder, 0o755)
  for (const name of ['bin', 'compile-cache']) mkdirSync(join(folder, name))
  chmodSync(join(folder, 'compile-cache'), 0o777)
  // Root's Node.js may be in a folder that other users cannot read.
  const provide = isRoot ? copyFileSync : symlinkSync
  provide(process.env.npm_node_execpath ?? process.execPath, join(folder, 'bin/node'))

  const packed = await execute('npm', ['pack', '--json', '--silent', '--pack-destination', folder], {
    cwd: rootFolder,
  })
  const tarball = (JSON.parse(packed.stdout) as Tarball[])[0]!
  const env = { ...process.env, PATH: [join(folder, 'bin'), process.env.PATH].join(delimiter) }
  const flags = ['--prefix', folder, '--prefer-offline', '--no-audit']
  await execute('npm', ['install', ...flags, `./${tarball.filename}`], { cwd: folder, env })
  return {
    folder,
    tarball,
    packageFolder: join(folder, 'node_modules/faultline'),
    newUser: () => newUser(folder),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}

/** A user with an empty home folder, which is also the working directory. */
function newUser(installed: string) {
  const home = mkdtempSync(join(installed, '工作 目录-'))
  chmodSync(home, 0o777)
  const PATH = [join(installed, 'bin'), join(installed, 'node_modules/.bin'), '/usr/bin', '/bin'].join(
    delimiter,
  )
  const env = { PATH, HOME: home, TMPDIR: home, NODE_COMPILE_CACHE: join(installed, 'compile-cache') }
  const options = { cwd: home, env, ...(isRoot ? nobody : {}) }
  return {
    home,
    /** The options of `spawn`. */
    options,
    /** Returns the standard output; rejects unless the exit code is 0. */
    shell: async (line: string): Promise<string> =>
      (await execute('sh', ['-c', line], { ...options, maxBuffer: Infinity })).stdout,
  }
}
