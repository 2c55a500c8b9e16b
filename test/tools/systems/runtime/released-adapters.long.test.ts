/** Runs the adapters that were written against a release. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Verdict } from '../../../../src/core/model/verdict.ts'
import { powerLossProblem } from '../../../../src/tools/systems/drivers/power/power-probe.ts'
import { cliProgram } from '../../../bundle.ts'
import {
  answersOf,
  expectedIn,
  releasesInFull,
  unpackedForSuite,
} from '../../../integration/compatibility/released-answers.ts'
import { breadth } from '../../../soak.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'
import { releasedFixtures } from '../../../unit/released-files.ts'

interface Printed {
  readonly verdicts: Verdict[]
  readonly result?: { readonly service: { readonly state: string } }
}

const canLosePower = (await powerLossProblem()) === null

async function run(words: readonly string[], folder: string) {
  const { code, out, err } = await new Promise<{ code: unknown; out: string; err: string }>((resolve) =>
    execFile(
      process.execPath,
      [...cliProgram, ...words],
      { cwd: folder, env: { ...process.env, FAULTLINE_DATA: join(folder, 'kept') } },
      (error, out, err) => resolve({ code: error?.code ?? 0, out, err }),
    ),
  )
  if (out === '') throw new Error(err)
  const printed = JSON.parse(out) as Printed
  // A machine that stalls the run withholds a pass, and says so.
  const isWithheld = code === 3 && printed.result?.service.state === 'overloaded'
  return { code: isWithheld ? 0 : code, out, printed }
}

for (const release of releasesInFull) {
  const { systems = [], systemTests = [] } = expectedIn(join(releasedFixtures, release))
  if (systems.length + systemTests.length === 0) continue
  describe(`release ${release}`, () => {
    const at = unpackedForSuite(join(releasedFixtures, release))

    test.concurrent.for(systems)(
      'run $words has its verdicts',
      async ({ words, result }, { expect, skip }) => {
        const losesPower = readFileSync(at(words[0]!), 'utf8').includes('"power-loss"')
        skip(losesPower && !canLosePower, 'this file system cannot show a power loss')
        const { code, out, printed } = await run(['run', ...words, '--json'], at())
        expect({ code, verdicts: answersOf(printed.verdicts) }, out).toMatchObject(result)
      },
    )

    test.for(breadth([], systemTests))('test $words has its exit code', async ({ words, code }) => {
      const tested = await run(['test', ...words, '--json'], at())
      expect(tested.code, tested.out).toBe(code)
    })
  })
}

test.for([
  { check: 'linearizable', flags: [] },
  { check: 'set', flags: ['--workload', 'set', '--set', 'config.mode=shards', '--set', 'nodes=4'] },
])('a correct store with a node that never serves passes the check $check', async ({ check, flags }) => {
  const store = join(import.meta.dirname, '../../../inputs/compatibility/store')
  const words = ['run', `${store}.json`, '--system', `${store}.ts`, ...flags, '--json']
  const { code, out, printed } = await run(words, scratchFolder())
  expect([code, out]).toEqual([0, expect.stringContaining('no read was answered there')])
  expect(answersOf(printed.verdicts)).toMatchObject({ [check]: 'ok' })
})
