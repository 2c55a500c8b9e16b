import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { maelstromSamples } from '../../../../../src/tools/systems/host/maelstrom-samples.ts'

test.each(maelstromSamples())('the $language sample for $workload names that workload', (sample) => {
  const header = readFileSync(sample.program.args[0]!, 'utf8').split('\n').slice(0, 3).join('\n')
  expect(header).toContain(sample.workload)
})
