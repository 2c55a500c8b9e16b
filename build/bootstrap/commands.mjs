import { announce } from './announcement.mjs'
import { build, buildPage, ensureBuilt } from './app-build.mjs'
import { dev } from './app-dev.mjs'
import { start } from './app-start.mjs'
import { callerFolder } from './caller-folder.mjs'
import { format, lint, types } from './source-checks.mjs'
import { runStages } from './test-run.mjs'
import { runSource, runTool } from './tool.mjs'

/** What `npm run <name>` may ask for: each takes the remaining arguments and answers an exit code. */
export const commands = {
  start,
  dev,
  build: async ([edition]) => report('build', await (edition === 'page' ? buildPage() : build())),
  package: packageApp,
  test: (args) => runStages(args),
  'test:long': (args) => runStages(args, 'long'),
  'test:soak': soak,
  check: (args) => runStages(['types', 'lint', 'tidy', 'unit', ...args]),
  typecheck: types,
  lint,
  format,
  faultline,
  bench,
}

/** The long tests, which read the variable in `test/soak.ts`. */
function soak(args) {
  process.env.FAULTLINE_SOAK = '1'
  return runStages(args, 'long')
}

/** The command line runs from source; only what it serves to a browser has to be built. */
async function faultline(args) {
  if (args.includes('serve') && !args.includes('--help') && !(await ensureBuilt())) return 1
  return runSource('src/cli/index.ts', args, callerFolder())
}

/** Some benches measure what is built, which must not be what an earlier change left there. */
async function bench(args) {
  if (!(await ensureBuilt())) return 1
  const wantsPage = args.includes('page') || args.every((arg) => arg === '--json')
  if (wantsPage && (await buildPage()) !== 0) return 1
  return runSource('test/bench/index.ts', args)
}

/** Installers are made from a fresh build only. */
async function packageApp(args) {
  const built = await build()
  if (built !== 0) return built
  const webUrl = process.env.FAULTLINE_WEB_URL?.trim()
  const homepage = webUrl ? [`-c.extraMetadata.homepage=${webUrl}`] : []
  const { code } = await runTool('electron-builder', [
    '--config',
    'build/electron-builder.yml',
    ...homepage,
    ...args,
  ])
  return code
}

function report(what, code) {
  announce(code === 0 ? `${what} done` : `${what} failed`)
  return code
}
