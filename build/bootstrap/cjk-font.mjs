import { spawnSync } from 'node:child_process'
import { installDebianPackages } from './debian.mjs'

/** Without a CJK font, the Chinese screens show boxes. */
export async function ensureCjkFont() {
  if (!hasChineseFont()) await installDebianPackages(['fontconfig', 'fonts-noto-cjk'])
}

function hasChineseFont() {
  const { status, stdout } = spawnSync('fc-list', [':lang=zh', 'family'], { encoding: 'utf8' })
  return status === 0 && stdout.trim() !== ''
}
