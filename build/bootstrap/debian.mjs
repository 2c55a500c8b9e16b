import { existsSync } from 'node:fs'
import { announce, timeSince } from './announcement.mjs'
import { runChild } from './child.mjs'
import { root } from './repository.mjs'

const installMsMax = 10 * 60 * 1000

/**
 * Whether this looks like a bare CI machine or container, the only environment where tests may install system packages.
 */
export function isRootOnDebian() {
  return process.getuid?.() === 0 && existsSync('/etc/debian_version') && existsSync('/usr/bin/apt-get')
}

/** Installs the packages and returns whether that succeeded. FAULTLINE_NO_SYSTEM_INSTALL=1 disables it. */
export async function installDebianPackages(names) {
  if (process.env.FAULTLINE_NO_SYSTEM_INSTALL === '1') {
    announce(`not installing ${names.join(' ')}: FAULTLINE_NO_SYSTEM_INSTALL is set`)
    return false
  }
  const startedAtMs = Date.now()
  announce(`installing Debian packages: ${names.join(' ')} ...`)
  const updated = await aptGet(['update'])
  const installed = updated && (await aptGet(['install', '-y', '--no-install-recommends', ...names]))
  if (installed) announce(`installed in ${timeSince(startedAtMs)}`)
  return installed
}

/** Installs the packages if a file is missing. Returns `{ path }` of the first file, or `{ reason }` if one still is. */
export async function ensureDebianFiles(paths, packages) {
  const findMissing = () => paths.find((path) => !existsSync(path))
  if (findMissing() !== undefined && isRootOnDebian()) await installDebianPackages(packages)
  const missing = findMissing()
  return missing === undefined ? { path: paths[0] } : { reason: `no ${missing}` }
}

/**
 * Test workers install side by side, and apt-get fails while another one runs, so they take turns by locking the
 * repository's folder. With `--close`, a service that a package starts does not inherit the lock.
 */
async function aptGet(args) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const { code } = await runChild('flock', ['--close', root, 'apt-get', '-qq', ...args], {
    env,
    stdio: ['ignore', 'ignore', 2],
    timeoutMs: installMsMax,
  })
  return code === 0
}
