import { existsSync, readFileSync } from 'node:fs'
import { runChild } from './child.mjs'
import { computingFlags, engineFlags } from './engine-flags.mjs'
import { nodeProgram, toolEnvironment } from './node-program.mjs'
import { fromRoot } from './repository.mjs'

/** Tools whose package has another name than the program. */
const packageOf = { playwright: '@playwright/test', tsc: 'typescript-native' }

/** The test runners are not among these, because the programs that they test inherit their flags. */
const computingTools = ['electron-vite', 'eslint', 'vite', 'vue-tsc']

/** The native compiler and oxlint's type checker are written in Go. They collect less often while memory allows it. */
const goTools = ['oxlint', 'tsc']
const goCollector = { GOGC: '400', GOMEMLIMIT: '3GiB' }

/** Runs a development tool of ours (`vitest`, `eslint`, …) with our Node and answers how it ended. */
export function runTool(name, args, { env = {}, ...options } = {}) {
  const flags = computingTools.includes(name) ? computingFlags : engineFlags
  const collector = goTools.includes(name) ? goCollector : {}
  return runNode([toolScript(name), ...args], { flags, env: { ...collector, ...env }, ...options })
}

/** Runs the selected Node with these arguments; `env` is added to the environment. */
export function runNode(args, { flags = engineFlags, env = {}, ...options } = {}) {
  return runChild(nodeProgram(), [...flags, ...args], {
    ...options,
    env: toolEnvironment({ ...plainOutput(), ...env }),
  })
}

/** Runs a TypeScript entry point of the repository without building it, and returns its exit code. */
export async function runSource(entry, args, cwd) {
  const path = fromRoot(entry)
  if (!existsSync(path)) throw new Error(`${entry} does not exist`)
  return runWithIpc([path, ...args], cwd)
}

/**
 * Runs a Faultline program and returns its exit code. The child gets an IPC channel that closes however this process
 * ends, so that no app or campaign is left running as an orphan.
 */
export async function runWithIpc(args, cwd) {
  const { code } = await runNode(args, { stdio: ['inherit', 'inherit', 'inherit', 'ipc'], cwd })
  return code
}

function toolScript(name) {
  const packageName = packageOf[name] ?? name
  const { bin } = JSON.parse(readFileSync(fromRoot('node_modules', packageName, 'package.json'), 'utf8'))
  return fromRoot('node_modules', packageName, typeof bin === 'string' ? bin : bin[name])
}

/** Disables colour unless stdout is a terminal; some tools colour piped output by default. */
function plainOutput() {
  return process.stdout.isTTY || process.env.FORCE_COLOR !== undefined ? {} : { NO_COLOR: '1' }
}
