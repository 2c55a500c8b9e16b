/** Runs the adapters that were written against a release. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { releases } from '../../../src/core/lab/revision.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { powerLossProblem } from '../../../src/drivers/external/power/power-probe.ts'
import { cliProgram } from '../../bundle.ts'
import {
  answersOf,
  expectedIn,
  releasesInFull,
  unpackedForSuite,
} from '../../integration/compatibility/released-answers.ts'
import {
  changedValues,
  systemCommands,
  valueInputs,
  valuesOf,
  wordsOf,
} from '../../integration/compatibility/values.ts'
import { breadth } from '../../soak.ts'
import { releasedFixtures } from '../../unit/released-files.ts'

interface Printed {
  readonly verdicts: Verdict[]
  readonly result?: { readonly service: { readonly state: string } }
}

const canLosePower = (await powerLossProblem()) === null

/** Release 0.5.0 withheld a pass from a system in which a node never serves; see CHANGELOG.md. */
const documented: Record<string, readonly unknown[]> = {
  '14b05486': ['exit: 3 -> 0', expect.stringMatching(/answer: "unknown" -> "ok"$/)],
}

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
  if (systems.length + systemTests.length === 0 && release !== releases[0]) continue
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

    if (release !== releases[0]) return
    test.concurrent.for(systemCommands)(
      'a correct store with a node that never serves passes: %s',
      async (command, { expect }) => {
        const { code, out } = await run(wordsOf(command, valueInputs), at())
        expect([code, out]).toEqual([0, expect.stringContaining('no read was answered there')])
        const values = { [command]: valuesOf(command, code, out) }
        for (const other of releases)
          expect(changedValues(other, values)[command], other).toEqual(documented[other])
      },
    )
  })
}
