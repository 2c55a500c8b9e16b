import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isNodeSufficient, nodePackageNames, nodeVersionMin } from './node-requirement.mjs'

const folder = fileURLToPath(new URL('../../node_modules/.runtime', import.meta.url))

/**
 * The path of a Node.js that can run the bundle: this one if it is new enough, otherwise a private copy that is
 * downloaded once. As a dependency, that copy would be installed for everyone and replace `node` in their npm scripts.
 * @param {ReturnType<typeof import('./release.mjs').readRelease>} release
 */
export function ensureRuntime({ nodePackages }) {
  if (isNodeSufficient) return process.execPath
  const name = nodePackageNames.find((candidate) => candidate in nodePackages)
  if (name === undefined) throw unavailable(`${process.platform}-${process.arch}`)
  const locked = nodePackages[name]
  const program = join(folder, `${locked.version}-${basename(locked.bin.node)}`)
  if (existsSync(program)) return program
  console.error(`faultline: downloading ${name}@${locked.version} (once) / 正在下载（仅一次）...`)
  try {
    download(name, locked, program)
  } catch (error) {
    // A concurrent command may have finished the same download first.
    if (!existsSync(program)) throw unavailable(error.message)
  }
  return program
}

/**
 * Uses `npm ci`, which honours the user's registry and proxy and verifies the checksum. The final rename is atomic.
 * @param {string} name
 * @param {{ version: string, bin: { node: string } }} locked
 * @param {string} program
 */
function download(name, locked, program) {
  mkdirSync(folder, { recursive: true })
  const cwd = mkdtempSync(join(folder, 'download-'))
  try {
    const manifest = { dependencies: { [name]: locked.version } }
    const packages = { '': manifest, [`node_modules/${name}`]: locked }
    writeFileSync(join(cwd, 'package.json'), JSON.stringify(manifest))
    writeFileSync(join(cwd, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }))
    // During `npm install --global`, the environment would make this npm global too.
    const command =
      'npm ci --prefix=. --global=false --location=project --ignore-scripts --no-audit --loglevel=error'
    const { status } = spawnSync(command, { cwd, shell: true, stdio: ['ignore', 'ignore', 'inherit'] })
    if (status !== 0) throw new Error(`npm ci: exit code ${status}`)
    const downloaded = join(cwd, 'node_modules', name, locked.bin.node)
    // The Linux builds need glibc.
    if (spawnSync(downloaded, ['--version']).status !== 0) throw new Error(`${name} does not start here`)
    renameSync(downloaded, program)
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

/** @param {string} reason */
function unavailable(reason) {
  const found = process.versions.node
  return new Error(
    `on Node.js ${found}, Faultline needs a private copy of a newer Node.js, which could not be installed (${reason}). ` +
      `Install Node.js ${nodeVersionMin} or newer, or run \`faultline --help\` once online, as the user who installed Faultline.\n` +
      `在 Node.js ${found} 上，Faultline 需要一份较新的专用 Node.js，但未能安装。` +
      `请安装 Node.js ${nodeVersionMin} 或更高版本，或由安装 Faultline 的用户联网运行一次 \`faultline --help\`。`,
  )
}
