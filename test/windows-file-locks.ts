/**
 * Setup file that imposes a Windows rule on Linux: a file that SQLite has open cannot be deleted, renamed or replaced.
 * It sees the databases of every thread of this process, and guards the synchronous calls of the test's own thread.
 */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { resolve } from 'node:path'

/** Setup files run once per test file, also in a shared process. */
const installed = Symbol.for('faultline.windowsFileLocks')

if (process.platform === 'linux' && !(installed in fs)) {
  const { renameSync, rmSync, unlinkSync } = fs
  fs.rmSync = (path, options) => rmSync(unlessOpen(path, 'EBUSY', 'rm'), options)
  fs.unlinkSync = (path) => unlinkSync(unlessOpen(path, 'EBUSY', 'unlink'))
  fs.renameSync = (from, to) =>
    renameSync(unlessOpen(from, 'EBUSY', 'rename'), unlessOpen(to, 'EPERM', 'rename'))
  Object.assign(fs, { [installed]: true })
  syncBuiltinESMExports()
}

function unlessOpen(path: fs.PathLike, code: string, syscall: string): fs.PathLike {
  const prefix = `${resolve(String(path))}/`
  for (const descriptor of fs.readdirSync('/proc/self/fd')) {
    const file = databaseUnder(prefix, descriptor)
    if (file !== null)
      throw Object.assign(new Error(`${code}: Windows cannot ${syscall} ${file} while it is open`), {
        code,
        syscall,
      })
  }
  return path
}

function databaseUnder(prefix: string, descriptor: string): string | null {
  try {
    const file = fs.readlinkSync(`/proc/self/fd/${descriptor}`)
    if (!`${file}/`.startsWith(prefix)) return null
    // SQLite opens files with O_NOFOLLOW. Node does not, and its own handles permit deletion on Windows.
    const flags = /flags:\s*(\d+)/.exec(fs.readFileSync(`/proc/self/fdinfo/${descriptor}`, 'utf8'))![1]!
    return (parseInt(flags, 8) & fs.constants.O_NOFOLLOW) === 0 ? null : file
  } catch {
    // The descriptor was closed after it was listed.
    return null
  }
}
