import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fromRoot } from './repository.ts'

export type Tier = 'quick' | 'long' | 'soak' | 'check' | 'both'

export interface TestStage {
  readonly name: string
  readonly kind: 'check' | 'vitest' | 'playwright'
  readonly title: string
  /** Below test/, and below each tool's folder in test/tools/. */
  readonly folders?: readonly string[]
  /** Playwright's. */
  readonly config?: string
  readonly onlyByName?: true
  readonly together?: true
  readonly needsBuild?: true
  readonly needsWebEdition?: true
}

/**
 * The stages of a test run, in order. A `check` stage counts as one test; adjacent ones run side by side, because each
 * keeps one processor busy. `vitest` and `playwright` stages are counted from the runner's report. Adjacent stages marked
 * `together` share one run of the runner, so that no worker waits for the last file of each. `needsBuild`: the stage
 * tests the bundle, not the sources.
 */
export const testStages: readonly TestStage[] = [
  { name: 'types', kind: 'check', title: 'type check of the source' },
  { name: 'lint', kind: 'check', title: 'lint rules and formatting' },
  { name: 'build', kind: 'check', title: 'the bundle builds and loads', onlyByName: true },
  { name: 'tidy', kind: 'vitest', title: 'import table, purity, names', folders: ['tidy'], together: true },
  {
    name: 'unit',
    kind: 'vitest',
    title: 'unit and renderer',
    folders: ['unit', 'renderer'],
    together: true,
  },
  {
    name: 'app',
    kind: 'vitest',
    title: 'the whole app on the real host',
    folders: ['app'],
    needsBuild: true,
    together: true,
  },
  {
    name: 'protocol',
    kind: 'vitest',
    title: 'scenarios, random fault schedules, injected bugs',
    folders: ['protocol', 'storm'],
    together: true,
  },
  {
    name: 'integration',
    kind: 'vitest',
    title: 'commands and routes of the bundle',
    folders: ['integration'],
    needsBuild: true,
    together: true,
  },
  {
    name: 'package',
    kind: 'vitest',
    title: 'the main process and the packages',
    folders: ['package'],
    needsBuild: true,
    together: true,
  },
  {
    name: 'runtime',
    kind: 'vitest',
    title: 'live threads, processes and disks',
    folders: ['runtime', 'alone'],
    needsBuild: true,
  },
  {
    name: 'e2e',
    kind: 'playwright',
    title: 'the app in a browser',
    folders: ['e2e'],
    config: 'test/playwright.config.ts',
    needsBuild: true,
    needsWebEdition: true,
  },
  {
    name: 'desktop',
    kind: 'playwright',
    title: 'the desktop app in Electron',
    folders: ['desktop'],
    config: 'test/desktop/playwright.config.ts',
    onlyByName: true,
    needsBuild: true,
  },
  {
    name: 'windows',
    kind: 'vitest',
    title: 'the tarball on Node.js for Windows, under Wine',
    folders: ['windows'],
    needsBuild: true,
  },
]

/** The test files of a stage's folder, as paths below test/. */
export function testFilesOf(folder: string): string[] {
  return globSync(`{${folder},tools/*/${folder}}/**/*.{test,spec}.ts`, { cwd: fromRoot('test') })
}

/**
 * Returns a predicate for the paths below test/ of the Vitest files that a command runs: `quick` for `npm test`, `long`
 * for `npm run test:long`, `soak` for `npm run test:soak`, `check` for `npm run check`, or `both`. A file is quick unless
 * its name says `.long` or `.soak`.
 */
export function tierFilter(tier: Tier): (path: string) => boolean {
  const isLong = (path: string): boolean => /\.long\.(test|spec)\.ts$/.test(path)
  const isSoak = (path: string): boolean => path.endsWith('.soak.test.ts')
  const isQuick = (path: string): boolean => !isLong(path) && !isSoak(path)
  return {
    quick: isQuick,
    long: isLong,
    soak: (path: string): boolean => isSoak(path) || (isLong(path) && readsSoakMode(fromRoot('test', path))),
    check: (path: string): boolean => isQuick(path) || /^tidy[\\/]/.test(path),
    both: () => true,
  }[tier]
}

/** Whether a file imports `test/soak.ts`, itself or through other files in test/. Any other would repeat the long tier. */
function readsSoakMode(file: string, seen = new Set<string>()): boolean {
  if (file === fromRoot('test', 'soak.ts')) return true
  if (seen.has(file) || !file.startsWith(fromRoot('test')) || !existsSync(file)) return false
  seen.add(file)
  const imports = readFileSync(file, 'utf8').matchAll(/ from '(\.[^']+\.ts)'$/gm)
  return [...imports].some(([, path]) => readsSoakMode(join(dirname(file), path!), seen))
}
