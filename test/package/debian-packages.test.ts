import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { installDebianPackages } from '../../build/bootstrap/debian.mjs'

/** Like the real one, this apt-get exits with 100 while another holds its lock. It records its last argument. */
const aptGet = `#!/bin/sh
cd "$(dirname "$0")"
mkdir lock || exit 100
"${process.execPath}" -p 'process.argv.at(-1)' -- "$@" >> calls
rmdir lock
`

test.runIf(existsSync('/etc/debian_version'))(
  'Debian packages that are requested at the same time are all installed',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'faultline-apt-'))
    onTestFinished(() => {
      vi.unstubAllEnvs()
      rmSync(folder, { recursive: true })
    })
    writeFileSync(join(folder, 'apt-get'), aptGet, { mode: 0o755 })
    vi.stubEnv('PATH', folder + delimiter + process.env.PATH)
    vi.stubEnv('FAULTLINE_NO_SYSTEM_INSTALL', undefined)
    const names = ['example-a', 'example-b', 'example-c']

    const results = await Promise.all(names.map((name) => installDebianPackages([name])))

    expect(results).toEqual([true, true, true])
    expect(readFileSync(join(folder, 'calls'), 'utf8').split('\n')).toEqual(expect.arrayContaining(names))
  },
)
