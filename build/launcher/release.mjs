import { existsSync, readFileSync } from 'node:fs'

/**
 * What the build wrote for the launcher: the version, and the lock file entries of the Node.js packages by name.
 * @returns {{ version: string, nodePackages: Record<string, { version: string, bin: { node: string } }> }}
 */
export function readRelease() {
  const file = new URL('../../out/main/release.json', import.meta.url)
  if (!existsSync(file))
    throw new Error(
      'this installation was not built. Install it again without --ignore-scripts, or install a release tarball.\n' +
        '此安装尚未构建。请去掉 --ignore-scripts 重新安装，或安装已发布的 tarball。',
    )
  return JSON.parse(readFileSync(file, 'utf8'))
}
