import { existsSync, readFileSync } from 'node:fs'
import type { ChildResult } from './child.ts'
import { runTool } from './tool.ts'
import { fromRoot } from './repository.ts'

const oxlintConfig = [
  '--config',
  'build/oxlint.json',
  // The patterns in the configuration apply only below its folder.
  '--ignore-pattern=test/released',
  '--deny-warnings',
  '--report-unused-disable-directives',
]
const eslintConfig = ['--config', 'build/eslint.config.js', '--max-warnings', '0']

const renderer = './src/renderer'

/**
 * Type-checks the source, the bootstrap and the protocol template; tests are only linted. The native compiler is ten times faster, so
 * vue-tsc checks just the project that has Vue templates.
 */
export async function types(): Promise<number> {
  const { references } = JSON.parse(readFileSync(fromRoot('tsconfig.json'), 'utf8')) as {
    references: { path: string }[]
  }
  const projects = references
    .map(({ path }) => path)
    .filter((path) => /^\.\/(src|build)\//.test(path) && path !== renderer)
  return firstFailureCode([
    await runTool('tsc', ['-b', ...projects]),
    await runTool('vue-tsc', ['-p', renderer]),
  ])
}

export async function lint(): Promise<number> {
  return firstFailureCode(await Promise.all([runTool('oxfmt', ['--check']), ...runLinters([])]))
}

export async function format(): Promise<number> {
  return firstFailureCode([...(await Promise.all(runLinters(['--fix']))), await runTool('oxfmt', [])])
}

/** eslint takes the files of Vue, oxlint all others: side by side, for eslint keeps one processor busy and no more. */
function runLinters(fix: readonly string[]): Promise<ChildResult>[] {
  return [
    runTool('eslint', [...eslintConfig, ...fix, 'src/**/*.vue']),
    runTool('oxlint', [...oxlintConfig, ...fix, ...lintedFolders()]),
  ]
}

function firstFailureCode(results: readonly ChildResult[]): number {
  return results.find(({ code }) => code !== 0)?.code ?? 0
}

function lintedFolders(): string[] {
  const paths = ['src', 'test', 'build', 'electron.vite.config.ts', 'vitest.config.ts']
  return paths.filter((path) => existsSync(fromRoot(path)))
}
