import { expect, test } from 'vitest'
import { runExperiment } from '../unit/host/traced-run.ts'
import { planned } from '../unit/experiment/budget-trial.ts'

test.each(['full', 'light'] as const)(
  'a refused command is inert in a live %s recording',
  async (recording) => {
    const { measures } = await runExperiment(
      planned({
        protocol: 'primary-backup',
        driver: 'live',
        recording,
        durationSeconds: 2,
        faults: [{ kind: 'promote', target: 'n1', atMs: 500, untilMs: 501 }],
      }),
    )
    expect(measures.faults).toMatchObject([
      { inert: true, refusals: [{ node: 'n1', reason: 'viewService' }] },
    ])
  },
)
