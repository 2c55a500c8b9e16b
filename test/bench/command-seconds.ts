import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { assert } from '../../src/core/base/assert.ts'

/** Makes every process of a command report its CPU time. */
const cpuProbe = `import { isMainThread } from 'node:worker_threads'
if (isMainThread) process.on('exit', () => console.error('cpu', process.cpuUsage().user + process.cpuUsage().system))`

/** Runs the command of a built checkout as a user would. It must end with one of the exit codes. */
export function commandSeconds(
  root: string,
  args: readonly string[],
  exitCodes: readonly number[] = [0],
): { cpu: number; wall: number; stdout: string; exitCode: number } {
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(cpuProbe)}`
  const env = { ...process.env, NODE_OPTIONS, NODE_COMPILE_CACHE: undefined, NODE_EXTRA_CA_CERTS: undefined }
  const launcher = join(root, 'build/launcher/faultline.mjs')
  const fromMs = performance.now()
  const { status, stdout, stderr } = spawnSync(process.execPath, [launcher, ...args], {
    env,
    encoding: 'utf8',
  })
  const wall = (performance.now() - fromMs) / 1000
  assert(exitCodes.includes(status ?? -1), `The command failed in ${root}: ${stderr}`)
  const cpu = [...stderr.matchAll(/^cpu (\d+)$/gm)].reduce((sum, [, us]) => sum + Number(us), 0) / 1e6
  return { wall, cpu, stdout, exitCode: status! }
}
