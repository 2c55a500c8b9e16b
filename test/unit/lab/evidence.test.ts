import { expect, test } from 'vitest'
import { collectRunData } from '../../../src/core/lab/run/run-data.ts'
import { measureRun } from '../../../src/host/recording/remeasure.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

test('a forged response without a reply does not count as an acknowledgement', () => {
  const experiment = validExperiment({ name: 'forged', protocol: 'raft' })
  const message = { type: 'Response' }
  const events = [{ kind: 'sent', id: 1, from: 'n1', to: 'c1', message, seq: 1, timeUs: 0 }] as const
  expect(
    collectRunData({ experiment, events, verdicts: [], measures: measureRun(experiment, events) })
      .acknowledgements,
  ).toEqual([])
})
