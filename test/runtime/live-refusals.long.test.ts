import { expect, test } from 'vitest'
import { runExperiment } from '../../src/host/run/run-experiment.ts'
import { buildExperiment } from '../unit/experiment/budget-fixtures.ts'
import { useBundledThreads } from './bundled-threads.ts'

useBundledThreads()

test.each(['full', 'light'] as const)(
  'a rejected admin command is reported as having no effect in a live %s recording',
  async (recording) => {
    let isOver = false
    const { record } = await runExperiment(
      buildExperiment({
        protocol: 'primary-backup',
        driver: 'live',
        recording,
        durationSeconds: 600,
        faults: [{ kind: 'promote', target: 'n1', atMs: 500, untilMs: 501 }],
      }),
      { onEvent: ({ kind }) => (isOver ||= kind === 'healed'), shouldFinish: () => isOver },
    )
    expect(record.measures.faults).toMatchObject([
      { inert: true, refusals: [{ node: 'n1', reason: 'viewService' }] },
    ])
  },
)
