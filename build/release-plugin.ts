import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { required } from '../src/core/base/assert.ts'
import { sourceVersion } from '../src/platform/node/source-version.ts'

interface LockEntry {
  readonly version: string
  readonly integrity: string
  readonly bin: object
  readonly optionalDependencies: object
}

/** Writes release.json, so that the launcher can print the version and fetch Node.js without loading the bundle. */
export function releasePlugin(root: string): Plugin {
  return {
    name: 'release',
    generateBundle() {
      const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
        readonly packages: Record<string, LockEntry>
      }
      const locked = (path: string): LockEntry => required(packages[path], `package-lock.json lacks ${path}.`)
      const entries = Object.keys(locked('build/node').optionalDependencies).map((name) => {
        const { version, integrity, bin } = locked(`node_modules/${name}`)
        return [name, { version, integrity, bin }] as const
      })
      const release = { version: sourceVersion(root), nodePackages: Object.fromEntries(entries) }
      this.emitFile({ type: 'asset', fileName: 'release.json', source: JSON.stringify(release) })
    },
  }
}
