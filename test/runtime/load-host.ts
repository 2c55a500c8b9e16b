import { createRequire } from 'node:module'
import type { createHost } from '../../src/host/host.ts'

/** The stage runner has built the bundle, whose threads start three times as fast. Vitest alone takes the sources. */
export function loadHost(): typeof createHost {
  const path = process.env.FAULTLINE_TESTS === undefined ? 'src/host/host.ts' : 'out/main/host.js'
  return (createRequire(import.meta.url)(`../../${path}`) as { createHost: typeof createHost }).createHost
}
