import { expect, onTestFinished, test } from 'vitest'
import { isSoak } from '../soak.ts'
import { failuresIn, helpExamples } from './documented-commands.ts'
import { installTarball } from './installed-tarball.ts'

test.runIf(isSoak && process.platform !== 'win32')(
  'the examples of --help run, in the order of the overview',
  async () => {
    const installation = await installTarball()
    onTestFinished(installation.remove)
    const lines = (await helpExamples(installation)).flat()
    expect(lines.length).toBeGreaterThan(25)
    expect(await failuresIn([['```sh', ...lines, '```\n'].join('\n')], installation)).toEqual([])
  },
)
