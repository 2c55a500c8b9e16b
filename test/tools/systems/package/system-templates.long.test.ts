/** The templates of `faultline init --system`, against real engines. Only the soak run has the time for them. */
import { readdirSync } from 'node:fs'
import { afterAll, beforeAll, test } from 'vitest'
import { isSoak } from '../../../soak.ts'
import { installTarball, type Installation } from '../../../package/installed-tarball.ts'
import { ensureEngines, runnableCases, systemCases, systemRunner, type Engine } from './system-cases.ts'

const engines: Engine[] = ['redis', 'redis-lock', 'postgres', 'mongodb', 'zookeeper']
const paths = await ensureEngines(isSoak && process.platform === 'linux' ? engines : [])
const runnable = await runnableCases(paths)
const cases = systemCases.filter(({ fixes }) => fixes.length > 0)

let installation: Installation | undefined
let runner: Awaited<ReturnType<typeof systemRunner>>
beforeAll(async () => {
  if (paths.size === 0) return
  installation = await installTarball()
  runner = await systemRunner(installation, paths)
})
afterAll(() => installation?.remove())

for (const systemCase of cases) {
  const { engine, name, experiment, fixes } = systemCase
  const options = { skip: !runnable.includes(systemCase) }
  test(`${engine} shows ${name}, but not with ${fixes.at(-1)}`, options, async ({ expect, skip }) => {
    const { run } = runner
    const [broken, fixed] = await Promise.all([run(systemCase, []), run(systemCase, fixes.slice(-1))])
    const droppedNothing = broken.faults.every(({ effect }) => effect?.bytesDropped === 0)
    skip(
      experiment === 'power-loss' && droppedNothing && broken.code !== 2,
      'the kernel had written all blocks back before the power failed',
    )
    expect(broken.code, broken.result.data.text).toBe(2)
    if (experiment === 'power-loss' || (experiment === 'experiment' && engine !== 'zookeeper'))
      expect(broken.result.data.lostWrites).toBeGreaterThan(0)
    // A busy machine may make a pass unknown, but never a violation.
    const isOverloaded = fixed.labels.some((label) => label.startsWith('computer overloaded'))
    expect(isOverloaded ? [0, 3] : [0], fixed.result.data.text).toContain(fixed.code)
    for (const { home } of [broken, fixed])
      expect(readdirSync(home).filter((entry) => entry.startsWith('faultline-'))).toEqual([])
  })
}

for (const engine of engines)
  test(`system check passes the template for ${engine}`, { skip: !paths.has(engine) }, async ({ expect }) => {
    // Without fencing, the lock loses updates even in the run without faults.
    const { code, stdout } = await runner.check(
      engine,
      engine === 'redis-lock' ? ['--set', 'config.fencing=true'] : [],
    )
    expect(code, stdout).toBe(0)
  })

const postgres = { skip: !isSoak || !paths.has('postgres') }
const shortTest = ['--workload', 'set', '--nemesis', 'partition,kill', '--timeout', '6s']

test('a test of postgres shows lost commits in four of five runs', postgres, async ({ expect }) => {
  const lost: number[] = []
  for (let run = 0; run < 5; run++)
    lost.push((await runner.test('postgres', shortTest)).rounds[0]!.result.data.lostWrites)
  expect(lost.filter((count) => count > 0).length, lost.join()).toBeGreaterThanOrEqual(4)
})

test(
  'a test of postgres loses nothing when it promotes a synchronous standby',
  postgres,
  async ({ expect }) => {
    const { code, reason, tested, rounds } = await runner.test('postgres', [
      ...shortTest,
      '--set',
      'config.synchronous=true',
    ])
    expect([tested.failovers, rounds[0]!.result.data.lostWrites], reason ?? '').toEqual([1, 0])
    // A busy machine may make a pass unknown, but never a violation.
    expect([0, 3]).toContain(code)
  },
)
